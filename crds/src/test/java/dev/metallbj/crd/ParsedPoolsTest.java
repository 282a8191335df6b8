package dev.metallbj.crd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.Pool;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what valid IPAddressPools and L2Advertisements select once they are parsed. */
class ParsedPoolsTest {
    @Test
    void autoAssignIsOnAndAvoidBuggyIpsIsOffByDefault() {
        Config config = parse(pool("lan", "addresses: [203.0.113.0/24]"));
        Pool pool = config.pools().getFirst();
        assertTrue(pool.autoAssign());
        assertEquals(256, pool.size());
        assertEquals(Optional.of(pool), config.poolOf(IpAddress.parse("203.0.113.255")));
    }

    @ParameterizedTest
    @CsvSource({"203.0.113.0, false", "203.0.113.1, true", "203.0.113.254, true", "203.0.113.255, false"})
    void avoidBuggyIpsExcludesTheFirstAndLastAddressOfA24(String text, boolean included) {
        Config config = parse(pool("lan", "addresses: [203.0.113.0/24], avoidBuggyIPs: true"));
        IpAddress address = IpAddress.parse(text);
        assertEquals(included, config.pools().getFirst().contains(address));
        assertEquals(included, config.poolOf(address).isPresent());
    }

    /** The Service has the label app=web and is in the namespace shop, which has the label tier=front. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            priority: 3                                                                  | true
            namespaces: [shop]                                                           | true
            namespaces: [bank]                                                           | false
            namespaceSelectors: [{matchLabels: {tier: back}}]                            | false
            namespaces: [bank], namespaceSelectors: [{matchLabels: {tier: front}}]       | true
            serviceSelectors: [{matchLabels: {app: dns}}, {matchLabels: {app: web}}]     | true
            namespaces: [shop], serviceSelectors: [{matchLabels: {app: dns}}]            | false
            """)
    void serviceAllocationNeedsAMatchingNamespaceAndService(String allocation, boolean matches) {
        Pool pool = parse(pool("lan", "addresses: [203.0.113.0/28], serviceAllocation: {" + allocation + "}"))
                .pools()
                .getFirst();
        assertEquals(
                matches,
                pool.serviceAllocation().orElseThrow().matches("shop", Map.of("tier", "front"), Map.of("app", "web")));
    }

    @Test
    void anAdvertisementAppliesOnceToEachPoolThatItNamesOrSelects() {
        String selector = "ipAddressPoolSelectors: [{matchLabels: {pool: lan}}]";
        Config config = parse(pool("lan", "addresses: [203.0.113.0/28]")
                + pool("dmz", "addresses: [192.0.2.0/28]")
                + advertisement("all", "")
                + advertisement("both", "ipAddressPools: [lan], " + selector)
                + advertisement("selected", selector)
                + advertisement("union", "ipAddressPools: [dmz], " + selector));
        assertEquals(List.of("all", "both", "selected", "union"), names(config.advertisementsOf("lan")));
        assertEquals(List.of("all", "union"), names(config.advertisementsOf("dmz")));
    }

    @Test
    void weightsOfMatchingPreferencesAddUp() {
        Layer2Advertisement advertisement =
                parse(advertisement("edge", """
                nodeSelectors: [{matchLabels: {rack: a}}, {matchLabels: {rack: b}}], preferredNodeSelectors: [
                  {weight: 15, preference: {matchLabels: {rack: a}}},
                  {weight: 40, preference: {matchLabels: {nic: fast}}}]""")).advertisements().getFirst();
        assertEquals(55, advertisement.preference(Map.of("rack", "a", "nic", "fast")));
        assertEquals(0, advertisement.preference(Map.of("rack", "b")));
        assertTrue(advertisement.selectsNode(Map.of("rack", "b")));
        assertFalse(advertisement.selectsNode(Map.of("rack", "c")));
    }

    @Test
    void aSelectorIsPrintedInKubernetesNotation() {
        Layer2Advertisement advertisement = parse(advertisement(
                        "edge",
                        "serviceSelectors: [{matchExpressions: [{key: app, operator: In, values: [web, dns]}]}]"))
                .advertisements()
                .getFirst();
        assertEquals(
                "app in (dns,web)", advertisement.serviceSelectors().getFirst().toString());
    }

    private static List<String> names(List<Layer2Advertisement> advertisements) {
        return advertisements.stream().map(Layer2Advertisement::name).toList();
    }

    private static Config parse(String documents) {
        return assertInstanceOf(
                        ParsedConfig.Valid.class, ResourceYaml.of(documents).parse())
                .config();
    }

    private static String pool(String name, String spec) {
        return document("IPAddressPool", "name: " + name + ", labels: {pool: " + name + "}", spec);
    }

    private static String advertisement(String name, String spec) {
        return document("L2Advertisement", "name: " + name, spec);
    }

    private static String document(String kind, String metadata, String spec) {
        return "---\napiVersion: metallb.io/v1beta1\nkind: %s\nmetadata: {%s}\nspec: {%s}\n"
                .formatted(kind, metadata, spec);
    }
}
