package dev.metallbj.speaker.membership.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.vectors.Vectors;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Compares the key derivation with MetalLB's. */
final class MemberlistKeysVectorsTest {
    @Test
    void derivesMetalLbsKey() {
        for (JsonNode c : Vectors.cases("memberlist-keys.json")) {
            byte[] secret = c.has("secretHex")
                    ? HexFormat.of().parseHex(c.get("secretHex").asText())
                    : c.get("secret").asText().getBytes(StandardCharsets.UTF_8);
            String expected = c.get("key").isNull() ? "" : c.get("key").asText();
            String key = GossipKeyDerivation.of(secret)
                    .map(_ -> HexFormat.of().formatHex(GossipKeyDerivation.bytes(secret)))
                    .orElse("");
            assertEquals(expected, key, c::toString);
        }
    }
}
