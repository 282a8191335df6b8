package dev.metallbj.speaker.membership.config;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.GossipKey;
import dev.metallbj.memberlist.wire.KeyChoice;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.StreamEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Tests the derivation of the gossip key from the secret. */
final class GossipKeyDerivationTest {
    /** The SHA-256 of empty input (FIPS 180-4 test value). */
    private static final String EMPTY_INPUT_SHA256 = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

    private static final byte[] ABC = "abc".getBytes(StandardCharsets.UTF_8);

    /** The SHA-256 of {@link #ABC} (FIPS 180-4 test value). */
    private static final String ABC_SHA256 = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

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

    @Test
    void theAlternateKeyIsTheSha256OfTheSecret() {
        GossipKey hashed = GossipKey.of(HexFormat.of().parseHex(ABC_SHA256));
        assertArrayEquals(
                encrypt(hashed, KeyChoice.PRIMARY),
                encrypt(GossipKeyDerivation.of(ABC).orElseThrow(), KeyChoice.ALTERNATE));
    }

    /** MetalLB 0.14 to 0.16.1 has only that key. */
    @Test
    void gossipAndProofFramesUseThePaddedSecretByDefault() {
        GossipKey padded = GossipKey.of(GossipKeyDerivation.bytes(ABC));
        GossipKey key = GossipKeyDerivation.of(ABC).orElseThrow();
        assertArrayEquals(encrypt(padded, KeyChoice.PRIMARY), encrypt(key, KeyChoice.PRIMARY));
        assertArrayEquals(padded.derive("layer2 proof"), key.derive("layer2 proof"));
    }

    private static byte[] encrypt(GossipKey key, KeyChoice choice) {
        return new StreamEncoder(Encryption.with(key), false).encode(new Message.Failure("text"), new byte[12], choice);
    }

    private static String derived(String secret) {
        return HexFormat.of().formatHex(GossipKeyDerivation.bytes(HexFormat.of().parseHex(secret)));
    }
}
