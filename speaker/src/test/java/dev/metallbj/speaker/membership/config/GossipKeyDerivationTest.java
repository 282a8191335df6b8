package dev.metallbj.speaker.membership.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Tests the derivation of the gossip key from the secret. */
final class GossipKeyDerivationTest {
    /** The SHA-256 of empty input (FIPS 180-4 test value). */
    private static final String EMPTY_INPUT_SHA256 = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

    @Test
    void aShortSecretIsPadded() {
        assertEquals("61620a" + EMPTY_INPUT_SHA256.substring(0, 58), derived("61620a"));
    }

    @Test
    void aLongSecretIsTruncated() {
        assertEquals("00".repeat(32), derived("00".repeat(200)));
    }

    @Test
    void anEmptySecretYieldsNoKey() {
        assertTrue(GossipKeyDerivation.of(new byte[0]).isEmpty());
        assertTrue(GossipKeyDerivation.of(new byte[1]).isPresent());
    }

    private static String derived(String secret) {
        return HexFormat.of().formatHex(GossipKeyDerivation.bytes(HexFormat.of().parseHex(secret)));
    }
}
