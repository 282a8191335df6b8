package dev.metallbj.crd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the warnings for valid settings: the value {@code *}, missing pools and ineffective restrictions. */
class ConfigWarningsTest {
    @Test
    void warnsAboutAWildcardInEverySelectorField() {
        assertEquals(
                List.of(
                        "IPAddressPool ns/p: spec.serviceAllocation.namespaceSelectors[1].matchLabels \"team: *\""
                                + " matches any value of the label; the standard Kubernetes equivalent is the Exists operator"
                                + " in matchExpressions",
                        "IPAddressPool ns/p: spec.serviceAllocation.serviceSelectors[0].matchLabels \"app: *\""
                                + " matches any value of the label; the standard Kubernetes equivalent is the Exists operator"
                                + " in matchExpressions"),
                ConfigWarnings.of(pool(
                        "p",
                        "",
                        "{addresses: [192.0.2.0/28], serviceAllocation: {namespaceSelectors: [{matchLabels: {a: b}},"
                                + " {matchLabels: {team: '*'}}], serviceSelectors: [{matchLabels: {app: '*'}}]}}")));
        List<String> fields = ConfigWarnings.of(
                        advertisement(
                                "x",
                                "{ipAddressPoolSelectors: [{matchLabels: {a: '*'}}], nodeSelectors: [{matchLabels: {b: '*'}}],"
                                        + " serviceSelectors: [{matchLabels: {c: '*', d: e}}],"
                                        + " preferredNodeSelectors: [{weight: 1, preference: {matchLabels: {f: '*'}}}]}"),
                        List.of(),
                        List.of())
                .stream()
                .map(warning -> warning.replaceAll("L2Advertisement ns/x: (.*) matches any.*", "$1"))
                .toList();
        assertEquals(
                List.of(
                        "spec.ipAddressPoolSelectors[0].matchLabels \"a: *\"",
                        "spec.nodeSelectors[0].matchLabels \"b: *\"",
                        "spec.serviceSelectors[0].matchLabels \"c: *\"",
                        "spec.preferredNodeSelectors[0].preference.matchLabels \"f: *\""),
                fields);
    }

    @Test
    void warnsAboutHostBitsInABlock() {
        assertEquals(
                List.of(
                        "IPAddressPool ns/p: spec.addresses[1] \"192.0.2.77/26\" covers all addresses from 192.0.2.64 to"
                                + " 192.0.2.127; for only 192.0.2.77 use 192.0.2.77/32, and for the whole block use 192.0.2.64/26"),
                ConfigWarnings.of(pool("p", "", "{addresses: [192.0.2.0/28, 192.0.2.77/26, 192.0.2.130/32]}")));
    }

    @Test
    void warnsAboutRestrictionsThatAnotherAdvertisementOverrides() {
        L2Advertisement unlimited = advertisement("default", "{ipAddressPools: [a, b]}");
        L2Advertisement limited = advertisement(
                "some", "{ipAddressPools: [a], interfaces: [eth0], nodeSelectors: [{matchLabels: {n: m}}]}");
        List<IPAddressPool> pools = List.of(pool("a", "", "{}"), pool("b", "", "{}"));
        assertEquals(
                List.of(
                        "L2Advertisement ns/some: nodeSelectors, interfaces have no effect for pool a, which L2Advertisement"
                                + " default announces without restrictions"),
                ConfigWarnings.of(limited, pools, List.of(unlimited)));
        assertEquals(
                List.of(
                        "L2Advertisement ns/default: announces pool a without restrictions, so nodeSelectors, interfaces of"
                                + " L2Advertisement some have no effect there"),
                ConfigWarnings.of(unlimited, pools, List.of(limited)));
        // The warning also applies if the pool that both name does not exist yet.
        assertEquals(
                1,
                ConfigWarnings.of(limited, List.of(), List.of(unlimited)).stream()
                        .filter(warning -> warning.contains("no effect"))
                        .count());
    }

    @Test
    void findsIneffectiveRestrictionsForPoolsSelectedByLabel() {
        L2Advertisement everything = advertisement("everything", "{}");
        L2Advertisement limited = advertisement(
                "some",
                "{ipAddressPoolSelectors: [{matchLabels: {zone: x}}], serviceSelectors: [{matchLabels: {s: t}}]}");
        List<IPAddressPool> pools = List.of(
                pool("a", "zone: x", "{}"),
                pool("b", "zone: y", "{}"),
                pool("c", "zone: x", "{}"),
                pool("d", "zone: x", "{}"),
                pool("e", "zone: x", "{}"));
        assertEquals(
                List.of("L2Advertisement ns/some: serviceSelectors have no effect for pools a, c, d and 1 more, which"
                        + " L2Advertisement everything announces without restrictions"),
                ConfigWarnings.of(limited, pools, List.of(everything)));
    }

    @Test
    void doesNotWarnAboutEffectiveRestrictions() {
        List<IPAddressPool> pools = List.of(pool("a", "", "{}"), pool("b", "", "{}"));
        L2Advertisement limited = advertisement("some", "{ipAddressPools: [a], interfaces: [eth0]}");
        // No warning for a different pool, for a restricted second advertisement, or for a selector that matches
        // everything.
        assertEquals(
                List.of(), ConfigWarnings.of(limited, pools, List.of(advertisement("x", "{ipAddressPools: [b]}"))));
        assertEquals(
                List.of(),
                ConfigWarnings.of(
                        limited, pools, List.of(advertisement("x", "{serviceSelectors: [{matchLabels: {a: b}}]}"))));
        assertEquals(
                List.of(),
                ConfigWarnings.of(
                        advertisement("some", "{nodeSelectors: [{}]}"), pools, List.of(advertisement("x", "{}"))));
        // With preferences, the node and Service selectors still have an effect, but the interfaces do not.
        assertEquals(
                List.of("L2Advertisement ns/some: interfaces have no effect for pools a, b, which L2Advertisement x"
                        + " announces without restrictions"),
                ConfigWarnings.of(
                        advertisement(
                                "some",
                                "{interfaces: [eth0], nodeSelectors: [{matchLabels: {a: b}}], preferredNodeSelectors:"
                                        + " [{weight: 1, preference: {matchLabels: {c: d}}}]}"),
                        pools,
                        List.of(advertisement("x", "{}"))));
        // An invalid stored advertisement causes no warning.
        assertEquals(
                List.of(),
                ConfigWarnings.of(
                        limited,
                        pools,
                        List.of(advertisement("x", "{ipAddressPoolSelectors: [{matchLabels: {'b c': d}}]}"))));
    }

    @Test
    void theParserAlsoReportsIneffectiveRestrictions() {
        String yaml = yaml("IPAddressPool", "a", "", "{addresses: [192.0.2.0/28]}")
                + yaml("L2Advertisement", "default", "", "{}")
                + yaml("L2Advertisement", "some", "", "{interfaces: [eth0]}");
        ParsedConfig.Valid valid =
                assertInstanceOf(ParsedConfig.Valid.class, ResourceYaml.of(yaml).parse());
        assertEquals(
                List.of("L2Advertisement some: interfaces have no effect for pool a, which L2Advertisement default"
                        + " announces without restrictions"),
                valid.warnings());
    }

    /** One advertisement makes the restrictions of 500 others ineffective. Finding them must not compare all pairs. */
    @Test
    void parsesAThousandPoolsAndAdvertisementsQuickly() {
        List<IPAddressPool> pools = new ArrayList<>();
        List<L2Advertisement> advertisements = new ArrayList<>(List.of(advertisement("everything", "{}")));
        for (int i = 0; i < 1_000; i++) {
            pools.add(pool("pool-" + i, "", "{addresses: [198.18." + i / 250 + "." + i % 250 + "/32]}"));
            advertisements.add(advertisement(
                    "of-" + i, "{ipAddressPools: [pool-" + i + "]" + (i % 2 == 0 ? "" : ", interfaces: [eth0]") + "}"));
        }
        ParsedConfig parsed = assertTimeout(Duration.ofSeconds(5), () -> ConfigParser.parse(pools, advertisements));
        ParsedConfig.Valid valid = assertInstanceOf(ParsedConfig.Valid.class, parsed);
        assertEquals(500, valid.warnings().size());
        assertEquals(
                List.of("everything", "of-77"),
                valid.config().advertisementsOf("pool-77").stream()
                        .map(dev.metallbj.config.Layer2Advertisement::name)
                        .toList());
    }

    private static IPAddressPool pool(String name, String labels, String spec) {
        return ResourceYaml.of(yaml("IPAddressPool", name, labels, spec))
                .pools()
                .getFirst();
    }

    private static L2Advertisement advertisement(String name, String spec) {
        return ResourceYaml.of(yaml("L2Advertisement", name, "", spec))
                .advertisements()
                .getFirst();
    }

    private static String yaml(String kind, String name, String labels, String spec) {
        return "---\napiVersion: metallb.io/v1beta1\nkind: " + kind + "\nmetadata: {name: " + name
                + ", namespace: ns, labels: {" + labels + "}}\nspec: " + spec + "\n";
    }
}
