package dev.metallbj.speaker.layer2.packet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import javax.crypto.Mac;
import org.junit.jupiter.api.Test;

/** Pins the wire format in docs/development/gossip.md, which speakers of different versions must agree on. */
final class ProofFrameTest {
    private static final MacAddress MAC = MacAddress.parse("02:00:5e:10:02:01");
    private static final ProofFrame PROOF =
            new ProofFrame(ProofFrame.sender("n1"), 200, true, ProofFrame.LOST, 0x01020304, -2);

    /** Computed with Python's hmac module. */
    private static final ProofFrame.Signed SIGNED = new ProofFrame.Signed(
            PROOF, 0x019b76daa800L, new Reach(Reach.Side.CUT_OFF_ALONE, Set.of(0, 9, 255)), 0xb56314345656L);

    private static final String FRAME = "ffffffffffff 02005e100201 0806"
            + " 0001 0800 06 04 0001 02005e100201 c000020b 000000000000 cb0071ff"
            + " 0d83 c8 81 01020304 fffffffe 000000000000" + " 019b76daa800 000000000000 02 0102" + "00".repeat(29)
            + "80 b56314345656";

    @Test
    void usesTheDocumentedFormat() {
        assertEquals(SIGNED, PROOF.sign("n1", SIGNED.millis(), SIGNED.reach(), key("secret")));
        assertArrayEquals(
                hex(FRAME), SIGNED.toBytes(MAC, IpAddress.parse("192.0.2.11").v4Bits()));
        assertEquals(
                Optional.of(new ProofFrame.Received(SIGNED, MAC, IpAddress.parse("192.0.2.11"), "eth0")), read(FRAME));
    }

    @Test
    void acceptsAFrameWhoseUnusedBytesAreFilled() {
        String filled =
                FRAME.replace("000000000000 019b76daa800 000000000000", "1a7b197814c8 019b76daa800 50c2349df102");

        assertNotEquals(FRAME, filled);
        assertTrue(read(filled).orElseThrow().signed().isFrom("n1", key("secret")));
    }

    @Test
    void theSlotOfAnIpIsItsLastBytePlusAChecksumOfTheOthers() {
        assertEquals(70, Reach.slot(IpAddress.parse("192.0.2.200")));
        assertEquals(71, Reach.slot(IpAddress.parse("192.0.2.201")));
        assertEquals(225, Reach.slot(IpAddress.parse("203.0.113.200")));
        assertEquals(197, Reach.slot(IpAddress.parse("2001:db8::1c8")));
    }

    @Test
    void theTagDependsOnTheKeyAndTheWholeNodeName() {
        assertEquals(ProofFrame.sender("n1"), ProofFrame.sender("mP"));

        assertFalse(SIGNED.isFrom("mP", key("secret")));
        assertFalse(SIGNED.isFrom("n1", key("other")));
    }

    @Test
    void ignoresOtherArpFrames() {
        assertEquals(Optional.empty(), read(FRAME.replace("ffffffffffff", "02005e100202")), "unicast");
        assertEquals(Optional.empty(), read(FRAME.replace("06 04 0001", "06 04 0002")), "a reply");
        assertEquals(Optional.empty(), read(FRAME.replace("cb0071ff", "cb0071fe")), "another target");
    }

    @Test
    void ignoresAFrameWhosePaddingWasCut() {
        for (int length = 0; length < ProofFrame.LENGTH; length++) {
            assertEquals(Optional.empty(), ProofFrame.read(hex(FRAME), length, "eth0"), length + " bytes");
        }
    }

    @Test
    void noNodeHasAReservedAddressee() {
        for (int i = 0; i < 1_000; i++) {
            int addressee = ProofFrame.addressee("worker-" + i + ".example.com");
            assertTrue(addressee > ProofFrame.LOST && addressee < ProofFrame.ALL, "addressee " + addressee);
        }
    }

    private static Optional<ProofFrame.Received> read(String frame) {
        return ProofFrame.read(hex(frame), ProofFrame.LENGTH, "eth0");
    }

    private static Mac key(String secret) {
        return ProofKeys.of(secret.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits.replace(" ", ""));
    }
}
