package dev.metallbj.controller.webhook.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.controller.SkippedRules;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.vectors.Vectors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Applies the configurations in {@code pools.json} one object at a time. The webhook must deny what MetalLB denies, and
 * the allowed objects must form a valid configuration.
 */
class AdmissionVectorsTest {
    private static final String DUPLICATE_NAME =
            "a second object of one name: the API server itself says AlreadyExists";

    /** The text that a denial must contain, by the class of MetalLB's error. */
    private static final Map<String, String> WORDS = Map.ofEntries(
            Map.entry("overlap", "overlaps"),
            Map.entry("noAddresses", "spec.addresses is empty"),
            Map.entry("noName", "metadata.name is missing"),
            Map.entry("badCIDR", "CIDR block"),
            Map.entry("badRange", "is not an IP address"),
            Map.entry("rangeReversed", "starts after its end"),
            Map.entry("duplicateNamespace", "is listed twice"),
            Map.entry("duplicatePoolName", "is listed twice"),
            Map.entry("duplicateSelector", "is the same as"),
            Map.entry("duplicateExpression", "twice"),
            Map.entry("badSelector", "elector"));

    @Test
    void configurations() {
        SkippedRules skipped = new SkippedRules("pools.json, admission");
        int accepted = 0;
        int refused = 0;
        try (WebhookFixture webhook = new WebhookFixture()) {
            for (JsonNode configuration : Vectors.list("pools.json", "configurations")) {
                String id = configuration.get("id").asText();
                JsonNode expected = configuration.get("expect");
                String errorClass = expected.path("errorClass").asText();
                List<String> messages = apply(webhook, id, configuration);
                if (errorClass.equals("duplicatePool")) {
                    skipped.count(DUPLICATE_NAME);
                    continue;
                }
                if (expected.get("accepted").asBoolean()) {
                    assertEquals(List.of(), messages, id);
                    accepted++;
                } else {
                    assertTrue(!messages.isEmpty(), id + " is accepted");
                    String word = WORDS.get(errorClass);
                    messages.forEach(message -> assertTrue(message.contains(word), id + ": " + message));
                    refused++;
                }
            }
        }
        skipped.print();
        System.out.println("pools.json, admission: " + accepted + " accepted, " + refused + " refused");
    }

    /** Returns the denial messages. */
    private static List<String> apply(WebhookFixture webhook, String id, JsonNode configuration) {
        List<String> messages = new ArrayList<>();
        webhook.pools.clear();
        webhook.advertisements.clear();
        for (JsonNode pool : configuration.path("pools")) {
            String name = pool.path("name").asText();
            collect(id, name, webhook.pool(name, pool.path("spec").toString()), messages);
        }
        for (JsonNode advertisement : configuration.path("l2Advertisements")) {
            String name = advertisement.path("name").asText();
            collect(
                    id,
                    name,
                    webhook.advertisement(name, advertisement.path("spec").toString()),
                    messages);
        }
        assertInstanceOf(
                ParsedConfig.Valid.class,
                ConfigParser.parse(webhook.pools.values(), webhook.advertisements.values()),
                id);
        return messages;
    }

    private static void collect(String id, String name, WebhookFixture.Response response, List<String> messages) {
        assertEquals(200, response.code(), () -> id + ": " + response);
        if (!response.allowed()) {
            String object = name.isEmpty() ? "(unnamed): " : WebhookFixture.SYSTEM + "/" + name + ": ";
            for (String line : response.message().split("\n", -1)) {
                assertTrue(line.contains(object), id + ": " + line);
                messages.add(line);
            }
        }
    }
}
