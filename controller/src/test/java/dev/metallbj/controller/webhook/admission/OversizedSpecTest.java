package dev.metallbj.controller.webhook.admission;

import static dev.metallbj.controller.webhook.admission.WebhookFixture.ADVERTISEMENTS;
import static dev.metallbj.controller.webhook.admission.WebhookFixture.POOLS;
import static dev.metallbj.controller.webhook.admission.WebhookFixture.SYSTEM;
import static java.util.Collections.nCopies;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.webhook.admission.WebhookFixture.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a spec that is too large to read is denied, and does not lock an object that is stored with it. */
class OversizedSpecTest {
    @AutoClose
    private final WebhookFixture webhook = new WebhookFixture();

    @Test
    void deniesANewPool() {
        assertDenied(
                "IPAddressPool", "addresses", webhook.review(POOLS, "IPAddressPool", pool(51_000), Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10_000, 19_998, 50_999, 51_001})
    void deniesAChangeThatLeavesAPoolOversized(int before) {
        assertDenied("IPAddressPool", "addresses", update(pool(before), pool(51_000)));
    }

    @Test
    void aStoredPoolCanBeLabeledShortenedAndDeleted() {
        Map<String, Object> stored = pool(51_000);
        Map<String, Object> labeled = pool(51_000);
        labeled.put("metadata", Map.of("name", "big", "namespace", SYSTEM, "labels", Map.of("team", "a")));
        for (Response response : List.of(
                update(stored, labeled),
                update(stored, pool(10_000)),
                webhook.review(POOLS, "IPAddressPool", Optional.empty(), Optional.of(stored)))) {
            assertTrue(response.allowed(), response::message);
        }
    }

    @Test
    void aShortenedPoolIsValidated() {
        Map<String, Object> invalid = object("IPAddressPool", Map.of("addresses", List.of("192.0.2.300/32")));
        Response response = update(pool(51_000), invalid);
        assertEquals(200, response.code());
        assertTrue(!response.allowed() && response.message().contains("192.0.2.300/32"), response::message);
    }

    /** The padding moves the limit across every token of a selector. */
    @Test
    void deniesAnAdvertisementWhereverTheLimitIsReached() {
        Object selector =
                WebhookFixture.json("{matchExpressions: [{key: a, operator: In, values: [b]}], matchLabels: {c: d}}");
        for (int padding = 0; padding < 20; padding++) {
            Map<String, Object> spec = new TreeMap<>(
                    Map.of("interfaces", nCopies(padding, "eth0"), "nodeSelectors", nCopies(1_100, selector)));
            assertDenied(
                    "L2Advertisement",
                    "nodeSelectors",
                    webhook.review(
                            ADVERTISEMENTS, "L2Advertisement", object("L2Advertisement", spec), Optional.empty()));
        }
    }

    @Test
    void deniesABgpObject() {
        Map<String, Object> spec = Map.of("communities", nCopies(10_000, Map.of("name", "a", "value", "64500:1")));
        assertDenied(
                "Community",
                "communities",
                webhook.review(
                        WebhookFixture.path("Community"), "Community", object("Community", spec), Optional.empty()));
    }

    private Response update(Map<String, Object> before, Map<String, Object> after) {
        return webhook.review(POOLS, "IPAddressPool", after, Optional.of(before));
    }

    private static Map<String, Object> pool(int entries) {
        List<String> addresses = IntStream.range(0, entries)
                .mapToObj(i -> "2001:db8::" + Integer.toHexString(i) + "/128")
                .toList();
        return object("IPAddressPool", Map.of("addresses", addresses));
    }

    private static Map<String, Object> object(String kind, Map<String, Object> spec) {
        return WebhookFixture.object(kind, "big", SYSTEM, spec);
    }

    private static void assertDenied(String kind, String field, Response response) {
        assertEquals(200, response.code(), response::message);
        assertFalse(response.allowed());
        assertEquals(
                kind + " metallb-system/big: spec has more than 20000 values; shorten spec." + field
                        + ". See \"Fixed limits\" in docs/reference/operations.md",
                response.message());
    }
}
