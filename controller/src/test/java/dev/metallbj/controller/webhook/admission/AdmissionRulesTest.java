package dev.metallbj.controller.webhook.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the webhook enforces each validation rule for pools and advertisements, and names the field. */
class AdmissionRulesTest {
    private final WebhookFixture webhook = new WebhookFixture();

    @AfterEach
    void close() {
        webhook.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            []                                | spec.addresses
            [203.0.113.0/40]                  | spec.addresses[0]
            [203.0.113.1-last]                | spec.addresses[0]
            [203.0.113.30-203.0.113.20]       | spec.addresses[0]
            [203.0.113.0/26, 203.0.113.32/27] | spec.addresses[1]
            [192.0.2.127-192.0.2.130]         | spec.addresses[0]
            """)
    void deniesInvalidAddresses(String addresses, String field) {
        assertTrue(webhook.pool("stored", "{addresses: [192.0.2.128/25]}").allowed());
        assertDenied(field, webhook.pool("new", "{addresses: " + addresses + "}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            namespaces: [shop, shop]                                                  | namespaces[1]
            namespaceSelectors: [{}, {}]                                              | namespaceSelectors[1]
            serviceSelectors: [{matchExpressions: [{key: app, operator: Like}]}]      | serviceSelectors[0]
            serviceSelectors: [{matchExpressions: [{key: app, operator: NotIn, values: [a, a]}]}] | serviceSelectors[0]
            """)
    void deniesAnInvalidServiceAllocation(String allocation, String field) {
        assertDenied(
                "spec.serviceAllocation." + field,
                webhook.pool("new", "{addresses: [203.0.113.0/26], serviceAllocation: {" + allocation + "}}"));
    }

    @Test
    void aPoolNeedsAName() {
        assertDenied("metadata.name", webhook.pool("", "{addresses: [203.0.113.0/26]}"));
    }

    @Test
    void overlappingAdvertisementsAreAllowed() {
        assertTrue(webhook.pool("lan", "{addresses: [203.0.113.0/26]}").allowed());
        assertTrue(webhook.advertisement("all", "{}").allowed());
        assertTrue(webhook.advertisement(
                        "preferred", "{interfaces: [bond0], preferredNodeSelectors: [{weight: 5, preference: {}}]}")
                .allowed());
    }

    private static void assertDenied(String field, WebhookFixture.Response response) {
        assertEquals(200, response.code());
        assertFalse(response.allowed());
        assertTrue(response.message().contains(": " + field), response.message());
    }
}
