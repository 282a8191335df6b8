package dev.metallbj.controller.webhook.admission;

import static dev.metallbj.controller.webhook.admission.WebhookFixture.POOLS;
import static dev.metallbj.controller.webhook.admission.WebhookFixture.SYSTEM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.webhook.admission.WebhookFixture.Response;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks which pools are allowed, and their warnings. */
class PoolValidatorTest {
    private static final String OUTSIDE =
            "IPAddressPool shop/p: metadata.namespace \"shop\" is not the controller's namespace, so"
                    + " the object would have no effect; create it in the namespace \"metallb-system\"";

    private final WebhookFixture webhook = new WebhookFixture();

    @AfterEach
    void close() {
        webhook.close();
    }

    @Test
    void reportsAllProblemsInOneResponse() {
        assertAllowed(webhook.pool("m", "{addresses: [192.0.2.0/28]}"));
        Response response = webhook.pool(
                "a",
                "{addresses: [rubbish, 192.0.2.9-192.0.2.5, 192.0.2.3-192.0.2.4], serviceAllocation: {namespaces: [x, x]}}");
        assertEquals(
                List.of(
                        "IPAddressPool metallb-system/a: spec.addresses[0] \"rubbish\" is neither a CIDR block nor"
                                + " a range; use a block such as 192.0.2.0/28 or a range such as 192.0.2.10-192.0.2.20",
                        "IPAddressPool metallb-system/a: spec.addresses[1] \"192.0.2.9-192.0.2.5\" starts after its"
                                + " end; did you mean 192.0.2.5-192.0.2.9?",
                        "IPAddressPool metallb-system/a: spec.serviceAllocation.namespaces[1] \"x\" is listed twice; remove one",
                        "IPAddressPool metallb-system/a: spec.addresses[2] \"192.0.2.3-192.0.2.4\" overlaps \"192.0.2.0/28\""
                                + " (spec.addresses[0] of IPAddressPool metallb-system/m); an address may be in only one entry of"
                                + " one pool"),
                List.of(response.message().split("\n", -1)));
        assertTrue(response.body().contains("\"code\":422,\"reason\":\"Invalid\""), response.body());
    }

    @Test
    void anOverlapWithAnotherPoolExplainsHowToRenameOrSplit() {
        assertAllowed(webhook.pool("first", "{addresses: [198.51.100.16/28]}"));
        assertDenied(
                webhook.pool("second", "{addresses: [198.51.100.24/29]}"),
                "one pool. To move a range to another pool and keep its Services' IPs, add that pool to the"
                        + " advertisements, remove the range from its old pool or delete that, and apply this pool within 15 s");
        Response withinPool = webhook.pool("third", "{addresses: [192.0.2.0/28, 192.0.2.8/29]}");
        assertTrue(withinPool.message().endsWith("only one entry of one pool"), withinPool.message());
    }

    @Test
    void warnsAboutNodeAddresses() {
        webhook.nodes.put(IpAddress.parse("192.0.2.12"), "node-b");
        webhook.nodes.put(IpAddress.parse("192.0.2.11"), "node-a");
        webhook.nodes.put(IpAddress.parse("198.51.100.1"), "node-c");
        Response response = webhook.pool("home", "{addresses: [192.0.2.0/24]}");
        assertTrue(response.allowed());
        assertEquals(
                List.of("IPAddressPool metallb-system/home contains node addresses: 192.0.2.11 of node-a,"
                        + " 192.0.2.12 of node-b. They are assigned only on request, or if the pool holds nothing else;"
                        + " remove them from spec.addresses"),
                response.warnings());
        assertEquals(
                List.of(), webhook.pool("home", "{addresses: [192.0.2.64/26]}").warnings());
    }

    @Test
    void thousandsOfProblemsStayReadable() {
        String entries = IntStream.range(0, 5_000).mapToObj(i -> "rubbish" + i).collect(Collectors.joining(", "));
        Response response = webhook.pool("p", "{addresses: [" + entries + ", " + "x".repeat(100_000) + "]}");
        assertFalse(response.allowed());
        assertTrue(response.message().endsWith("\nand 4901 more problems"), response.message());
        assertTrue(
                response.message().length() < 30_000, () -> response.message().length() + " characters");
        Response longValue = webhook.pool("p", "{addresses: [" + "x".repeat(100_000) + "]}");
        assertTrue(
                longValue.message().length() < 1_100, () -> longValue.message().length() + " characters");
        assertTrue(longValue.message().endsWith("192.0.2.10-192.0.2.20"), longValue.message());
    }

    @Test
    void validatesFiveThousandEntriesQuickly() {
        String entries = IntStream.range(0, 5_000)
                .mapToObj(i -> "2001:db8:0:%x::/64".formatted(i))
                .collect(Collectors.joining("', '", "'", "'"));
        String more = entries + ", '2001:db8:1::/64'";
        assertTimeout(Duration.ofSeconds(10), () -> {
            assertAllowed(webhook.pool("p", "{addresses: [" + entries + "]}"));
            assertAllowed(webhook.pool("p", "{addresses: [" + more + "]}"));
            assertDenied(
                    webhook.pool("q", "{addresses: ['2001:db8:0:1387::8/127']}"),
                    "overlaps \"2001:db8:0:1387::/64\" (spec.addresses[4999] of IPAddressPool metallb-system/p)");
        });
    }

    @Test
    void deniesAPoolWithTooManyEntries() {
        String entries = "192.0.2.1/32, ".repeat(10_001);
        assertEquals(
                "IPAddressPool metallb-system/p: spec.addresses has 10001 entries; at most 10000 are allowed, so combine adjacent"
                        + " addresses into ranges such as 192.0.2.10-192.0.2.20",
                webhook.pool("p", "{addresses: [" + entries + "]}").message());
    }

    @Test
    void poolsThatDifferOnlyInWhitespaceOverlap() {
        assertAllowed(webhook.pool("p", "{addresses: [192.0.2.1-192.0.2.9]}"));
        assertDenied(
                webhook.pool("q", "{addresses: ['192.0.2.1 - 192.0.2.9 ']}"),
                "\"192.0.2.1 - 192.0.2.9 \" overlaps \"192.0.2.1-192.0.2.9\"");
        webhook.service("shop", "web", 0, Map.of(), "192.0.2.3");
        assertAllowed(webhook.pool("p", "{addresses: [' 192.0.2.1 -192.0.2.9']}"));
    }

    @Test
    void quotesSpecialCharactersAndLongNames() {
        String name = "n".repeat(63);
        assertAllowed(webhook.pool(name, "{addresses: [192.0.2.0/28]}"));
        assertDenied(
                webhook.pool("\u00fcber-\ud83d\ude00", "{addresses: [192.0.2.0/28, \"\u0661\u0669\u0662.0.2.1/32\"]}"),
                "IPAddressPool metallb-system/\u00fcber-\ud83d\ude00: spec.addresses[1] \"\u0661\u0669\u0662.0.2.1/32\" has U+0661 (ARABIC-INDIC DIGIT ONE)");
        assertDenied(webhook.pool("p", "{addresses: [192.0.2.0/28]}"), "IPAddressPool metallb-system/" + name + ")");
    }

    @Test
    void deniesPoolsInOtherNamespaces() {
        Response response = webhook.pool("p", "shop", "{addresses: [192.0.2.0/28]}");
        assertEquals(OUTSIDE, response.message());
        // An existing pool in another namespace can still be cleaned up.
        Map<String, Object> object =
                WebhookFixture.object("IPAddressPool", "p", "shop", WebhookFixture.json("{addresses: [192.0.2.0/28]}"));
        assertAllowed(webhook.review(POOLS, "IPAddressPool", object, Optional.of(object)));
        assertAllowed(webhook.review(POOLS, "IPAddressPool", Optional.empty(), Optional.of(object)));
        Map<String, Object> other =
                WebhookFixture.object("IPAddressPool", "p", "shop", WebhookFixture.json("{addresses: [192.0.2.0/29]}"));
        assertFalse(webhook.review(POOLS, "IPAddressPool", other, Optional.of(object))
                .allowed());
    }

    @Test
    void aBrokenConfigurationCanBeRepairedStepByStep() {
        WebhookFixture donor = webhook;
        assertAllowed(donor.pool("a", "{addresses: [192.0.2.0/28]}"));
        assertAllowed(donor.pool("b", "{addresses: [198.51.100.0/28]}"));
        // Simulates pools that were stored while the webhook was off.
        donor.pools.put("c", donor.stored("b"));
        String warning = "IPAddressPool metallb-system/new can assign IPs, but no Service loses an IP until this is"
                + " corrected: IPAddressPool"
                + " metallb-system/b: metadata.name \"b\" is also the name of another pool; rename one";
        assertEquals(
                List.of(warning),
                donor.pool("new", "{addresses: [203.0.113.0/28]}").warnings());
        donor.pools.remove("c");

        donor.stored("b").setSpec(donor.stored("a").getSpec());
        assertAllowed(donor.deletePool("new"));
        // Changes to labels and finalizers are allowed. Any other change must fix the pool.
        assertAllowed(donor.pool("b", "{addresses: [192.0.2.0/28]}"));
        assertDenied(donor.pool("b", "{addresses: [192.0.2.0/28], autoAssign: false}"), "overlaps");
        assertAllowed(donor.pool("b", "{addresses: [198.51.100.0/28], autoAssign: false}"));
    }

    @Test
    void leavesDuplicateNamesToTheApiServer() {
        assertAllowed(webhook.pool("p", "{addresses: [192.0.2.0/28]}"));
        Map<String, Object> again =
                WebhookFixture.object("IPAddressPool", "p", SYSTEM, WebhookFixture.json("{addresses: [192.0.2.0/28]}"));
        assertAllowed(webhook.review(POOLS, "IPAddressPool", again, Optional.empty()));
    }

    @Test
    void acceptsGenerateName() {
        Map<String, Object> pool =
                WebhookFixture.object("IPAddressPool", "", SYSTEM, WebhookFixture.json("{addresses: [rubbish]}"));
        pool.put("metadata", Map.of("generateName", "pool-", "namespace", SYSTEM));
        assertTrue(webhook.review(POOLS, "IPAddressPool", pool, Optional.empty())
                .message()
                .startsWith("IPAddressPool metallb-system/pool-: spec.addresses[0]"));
    }

    @Test
    void unavailableApiServerCausesAnErrorInsteadOfADenial() {
        assertAllowed(webhook.pool("p", "{addresses: [192.0.2.0/28]}"));
        webhook.outage = "cannot read the IPAddressPools: no response from the API server within 2 s";
        Response response = webhook.pool("q", "{addresses: [198.51.100.0/28]}");
        assertEquals(500, response.code());
        assertEquals(webhook.outage, response.message());
        // A deletion is never denied.
        webhook.service("shop", "web", 0, Map.of(), "192.0.2.1");
        Response deletion = webhook.deletePool("p");
        assertTrue(deletion.allowed());
        assertEquals(
                List.of("IPAddressPool metallb-system/p: up to 1 Services will lose their IPs; " + webhook.outage),
                deletion.warnings());
    }

    @Test
    void warnsAboutWildcardValues() {
        List<String> warnings = webhook.pool(
                        "p",
                        "{addresses: [192.0.2.0/28], serviceAllocation: {namespaceSelectors: [{matchLabels: {team: '*'}}]}}")
                .warnings();
        assertEquals(1, warnings.size());
        assertTrue(warnings.getFirst().contains("\"team: *\" matches any value of the label"), warnings.getFirst());
    }

    private static void assertAllowed(Response response) {
        assertTrue(response.allowed(), response::toString);
        assertEquals(List.of(), response.warnings());
    }

    private static void assertDenied(Response response, String message) {
        assertEquals(200, response.code());
        assertFalse(response.allowed(), response::toString);
        assertTrue(response.message().contains(message), response.message());
    }
}
