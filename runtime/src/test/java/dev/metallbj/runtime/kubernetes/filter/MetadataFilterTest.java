package dev.metallbj.runtime.kubernetes.filter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MetadataFilterTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int INPUTS = Integer.getInteger("fuzz.inputs", 20_000);

    private static final String OBJECT = """
            {"kind": "Service", "metadata": {"name": "web", "managedFields": [{"fieldsV1": {"f:metadata": {"}": {}}}}],
              "ownerReferences": [], "labels": {"app": "web", "metadata": "x"},
              "annotations": {"example.com/long": "\\"}{", "metallb.io/allow-shared-ip": "key", "other": "y"}, "generation": 3},
             "spec": {"metadata": {"annotations": {"example.com/stays": "1"}}, "text": "\\\\\\"metadata\\":{"}}""";

    private static final String LEFT = """
            {"kind": "Service", "metadata": {"name": "web", "labels": {"app": "web", "metadata": "x"},
              "annotations": {"metallb.io/allow-shared-ip": "key"}, "generation": 3},
             "spec": {"metadata": {"annotations": {"example.com/stays": "1"}}, "text": "\\\\\\"metadata\\":{"}}""";

    @Test
    void dropsUnusedMetadataFromAList() throws IOException {
        String list =
                "{\"metadata\": {\"continue\": \"c\", \"annotations\": {\"x\": \"stays\"}}, \"items\": [%s, {\"metadata\": {}}, %s]}";
        assertEquals(
                JSON.readTree(list.formatted(LEFT, LEFT)),
                JSON.readTree(filter(MetadataFilter.ofList(), list.formatted(OBJECT, OBJECT), 1)));
    }

    @Test
    void dropsUnusedMetadataFromAnObject() throws IOException {
        assertEquals(JSON.readTree(LEFT), JSON.readTree(filter(MetadataFilter.ofObject(), OBJECT, 7)));
    }

    @Test
    void keepsOwnerReferencesOnRequest() throws IOException {
        String line =
                "{\"type\":\"ADDED\",\"object\":{\"metadata\":{\"managedFields\":[{}],\"ownerReferences\":[{\"uid\":\"u\"}]}}}";
        JsonNode metadata = JSON.readTree(filter(MetadataFilter.ofWatch().withOwners(), line, 7))
                .at("/object/metadata");
        assertEquals(JSON.readTree("{\"ownerReferences\":[{\"uid\":\"u\"}]}"), metadata);
    }

    @Test
    void dropsUnusedMetadataFromEachWatchEvent() throws IOException {
        String line = "{\"type\":\"ADDED\",\"object\":%s}\n";
        String two = line.formatted(OBJECT.replace("\n", "")) + line.formatted("{\"metadata\":{\"annotations\":null}}");
        String[] lines = filter(MetadataFilter.ofWatch(), two, 7).split("\n");
        assertEquals(2, lines.length);
        assertEquals(JSON.readTree(line.formatted(LEFT)), JSON.readTree(lines[0]));
        assertEquals("{\"type\":\"ADDED\",\"object\":{\"metadata\":{\"annotations\":null}}}", lines[1]);
    }

    /** Two sharing keys that differ only in their last character must stay different. */
    @Test
    void aLongValueIsShortenedAndStillDiffersFromOthers() throws IOException {
        String beginning = "\\\"ü".repeat(50_000);
        String first = sharingKey(beginning + "a");
        assertTrue(first.length() < MetadataFilter.VALUE_LIMIT + 70, () -> first.length() + " characters");
        assertTrue(first.startsWith("\"ü\"ü"), first);
        assertEquals(first, sharingKey(beginning + "a"));
        assertNotEquals(first, sharingKey(beginning + "b"));
        for (int i = 0; i < 6; i++) {
            String escapes = sharingKey("x".repeat(i) + "\\u2028".repeat(1000));
            assertEquals("x".repeat(i) + "\u2028".repeat(170), escapes.substring(0, i + 170));
            assertTrue(escapes.substring(i + 172).matches("[0-9a-f]+"), escapes);
        }
        String longest = "x".repeat(MetadataFilter.VALUE_LIMIT - 1);
        assertEquals(longest, sharingKey(longest));
    }

    @Test
    void keepsLabelsUpToASizeLimit() throws IOException {
        StringBuilder many = new StringBuilder("{\"type\":\"ADDED\",\"object\":{\"metadata\":{\"labels\":{\"a\":\"b\"");
        for (int i = 0; i < 20_000; i++) {
            many.append(",\"example.com/")
                    .append(i)
                    .append("\":\"")
                    .append("v".repeat(60))
                    .append('"');
        }
        String left = filter(
                MetadataFilter.ofWatch(), many.append("},\"name\":\"n\"}}}").toString(), 16_384);
        JsonNode metadata = JSON.readTree(left).at("/object/metadata");
        assertEquals("n", metadata.path("name").asText());
        assertEquals("b", metadata.at("/labels/a").asText());
        assertTrue(left.length() < 2 * MetadataFilter.MAP_LIMIT, () -> left.length() + " bytes");
    }

    /** Compares the filter with the same rules applied to a JSON tree, for random objects and buffer boundaries. */
    @Test
    void matchesATreeBasedImplementation() throws IOException {
        Random random = new Random(8259);
        for (int i = 0; i < INPUTS / 10; i++) {
            ObjectNode list = JSON.createObjectNode();
            for (int items = random.nextInt(4); items >= 0; items--) {
                list.withArray("items").add(object(random));
            }
            String text = random.nextBoolean() ? list.toString() : list.toPrettyString();
            JsonNode expected = JSON.readTree(text);
            expected.path("items").forEach(MetadataFilterTest::filterTree);
            String seen = filter(MetadataFilter.ofList(), text, 1 + random.nextInt(200));
            assertEquals(expected, JSON.readTree(seen), text);
        }
    }

    private static void filterTree(JsonNode object) {
        if (object.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove(List.of("managedFields", "ownerReferences"));
            if (metadata.path("annotations") instanceof ObjectNode annotations) {
                List<String> names = new ArrayList<>();
                annotations.fieldNames().forEachRemaining(names::add);
                names.removeIf(name -> name.startsWith("metallb."));
                annotations.remove(names);
            }
        }
    }

    private static ObjectNode object(Random random) {
        ObjectNode object = JSON.createObjectNode();
        if (random.nextInt(8) > 0) {
            object.set("metadata", members(random, 3));
        }
        object.set(random.nextBoolean() ? "spec" : "metadataX", members(random, 3));
        return object;
    }

    private static final List<String> NAMES = List.of(
            "name",
            "metadata",
            "labels",
            "annotations",
            "managedFields",
            "ownerReferences",
            "metallb.io/x",
            "metallb.universe.tf/y",
            "a");

    private static JsonNode members(Random random, int depth) {
        return switch (random.nextInt(depth > 0 ? 8 : 5)) {
            case 0 -> JSON.getNodeFactory().numberNode(random.nextInt());
            case 1 -> JSON.getNodeFactory().booleanNode(random.nextBoolean());
            case 2 -> JSON.getNodeFactory().nullNode();
            case 3, 4 -> JSON.getNodeFactory().textNode(text(random));
            case 5 -> JSON.createArrayNode().add(members(random, depth - 1)).add(members(random, depth - 1));
            default -> {
                ObjectNode map = JSON.createObjectNode();
                for (int i = random.nextInt(5); i > 0; i--) {
                    map.set(NAMES.get(random.nextInt(NAMES.size())), members(random, depth - 1));
                }
                yield map;
            }
        };
    }

    private static String text(Random random) {
        String letters = "a\"\\{}[]:, \nü\u2028\ud83d\ude00";
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(12); i > 0; i--) {
            int at = letters.offsetByCodePoints(0, random.nextInt(letters.codePointCount(0, letters.length())));
            text.appendCodePoint(letters.codePointAt(at));
        }
        return text.toString();
    }

    private static String sharingKey(String escaped) throws IOException {
        String line =
                "{\"object\":{\"metadata\":{\"annotations\":{\"metallb.io/allow-shared-ip\":\"" + escaped + "\"}}}}";
        return annotation(filter(MetadataFilter.ofWatch(), line, 1000));
    }

    private static String annotation(String line) throws JsonProcessingException {
        return JSON.readTree(line)
                .path("object")
                .path("metadata")
                .path("annotations")
                .path("metallb.io/allow-shared-ip")
                .asText();
    }

    private static String filter(MetadataFilter filterTree, String text, int length) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream left = new ByteArrayOutputStream();
        for (int at = 0; at < bytes.length; at += length) {
            ByteBuffer piece = filterTree.of(ByteBuffer.wrap(bytes, at, Math.min(length, bytes.length - at)));
            left.write(piece.array(), piece.arrayOffset() + piece.position(), piece.remaining());
        }
        return left.toString(StandardCharsets.UTF_8);
    }
}
