package dev.metallbj.memberlist.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Tests the gossip key and the cipher. */
final class GossipKeyTest {
    @Test
    void rejectsAnInvalidKeyLength() {
        assertThrows(IllegalArgumentException.class, () -> GossipKey.of(new byte[31]));
    }

    @Test
    void theKeyIsNotPrinted() {
        assertEquals("GossipKey", GossipKey.of(new byte[16]).toString());
    }

    /** The expected value was computed with Python's hmac module. */
    @Test
    void aDerivedKeyIsTheHmacOfItsPurpose() {
        assertEquals(
                "51f8c3de471e4b1dd9f0714da6927c37bf05139957ffe5c99cf0486823ad9460",
                HexFormat.of().formatHex(GossipKey.of(new byte[16]).derive("layer2 proof")));
    }

    /** AES-GCM test case 2 of the GCM specification (McGrew, Viega): key, nonce and 16 plain bytes are all zero. */
    @Test
    void encryptionMatchesTheGcmTestVector() {
        byte[] sealed = new PacketCipher(GossipKey.of(new byte[16]))
                .seal(KeyChoice.PRIMARY, new byte[12], new byte[0], new byte[16]);
        byte[] expected = HexFormat.of()
                .parseHex("01" + "00".repeat(12) + "0388dace60b6a392f328c2b971b2fe78"
                        + "ab6e47d42cec13bdf53a67b21257bddf");
        assertArrayEquals(expected, sealed);
    }
}
