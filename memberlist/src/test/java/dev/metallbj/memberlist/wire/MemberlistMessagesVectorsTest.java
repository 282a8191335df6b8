package dev.metallbj.memberlist.wire;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.vectors.Vectors;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares all message types, field widths and invalid inputs with hashicorp/memberlist's codec. */
final class MemberlistMessagesVectorsTest {
    /** The notes that mark constructed messages, which a decoder accepts but no encoder writes. */
    private static final List<String> CONSTRUCTED_NOTES = List.of(
            "ack, payload empty",
            "new msgpack spec",
            "unknown key is ignored",
            "missing keys are zero",
            "empty map",
            "nil value",
            "duplicate key",
            "integer wider than needed",
            "signed positive integer",
            "array instead of a map",
            "trailing bytes");

    @Test
    void acceptsAndRejectsTheSameInput() {
        Vectors.cases("memberlist-messages.json").forEach(c -> WireVectorChecks.decodes(new WireVector(c)));
    }

    @Test
    void writesTheSameCanonicalBytes() {
        int compared = 0;
        for (JsonNode c : Vectors.cases("memberlist-messages.json")) {
            WireVector vector = new WireVector(c);
            boolean constructed =
                    CONSTRUCTED_NOTES.stream().anyMatch(c.get("note").asText()::startsWith);
            if (!vector.isRefused() && !vector.hasBadParts() && !vector.isPadded() && !constructed) {
                WireVectorChecks.encodesTheSameBytes(vector);
                compared++;
            }
        }
        System.out.println("memberlist-messages.json: " + compared + " cases are what an encoder writes");
    }
}
