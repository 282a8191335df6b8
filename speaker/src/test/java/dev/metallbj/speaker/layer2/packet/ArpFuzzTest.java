package dev.metallbj.speaker.layer2.packet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Feeds seeded mutations of valid frames to the responder. {@code -Dfuzz.inputs=N} sets the number of frames. */
final class ArpFuzzTest {
    private static final int INPUTS = Integer.getInteger("fuzz.inputs", 20_000);
    private static final long SEED = Long.getLong("fuzz.seed", 5227);
    private static final String OURS = "192.0.2.10";
    private static final MacAddress NODE = MacAddress.parse("02:00:5e:00:53:02");

    private final ArpResponder responder = new ArpResponder("eth0", NODE);
    private final FakeAnnouncedAddresses announced = FakeAnnouncedAddresses.on(OURS);
    private final byte[] reply = new byte[EthernetFrame.MIN_LENGTH];

    @Test
    void everyMutatedFrameGetsTheCorrectVerdict() {
        Random random = new Random(SEED);
        int replies = 0;
        for (int i = 0; i < INPUTS; i++) {
            byte[] frame = mutated(random);
            int length = random.nextInt(8) == 0 ? random.nextInt(100) - 5 : frame.length;
            byte[] before = frame.clone();
            Arrays.fill(reply, (byte) 0x55);
            FrameVerdict verdict = responder.respond(frame, length, announced, reply);
            assertArrayEquals(before, frame, "a captured frame is never written to");
            check(verdict, frame, length);
            replies += verdict == FrameVerdict.REPLY ? 1 : 0;
        }
        assertTrue(replies > INPUTS / 100, "too few mutated frames got a reply: " + replies);
        assertTrue(replies < INPUTS, "no mutation had an effect");
    }

    /** Compares a verdict with the one that follows from the decoded packet. */
    private void check(FrameVerdict verdict, byte[] frame, int length) {
        switch (ArpPacket.decode(frame, length)) {
            case ArpPacket.Decoded.Invalid(FrameVerdict reason) -> {
                assertEquals(reason, verdict);
                assertTrue(EnumSet.range(FrameVerdict.TRUNCATED, FrameVerdict.SOLICITED_BUT_MULTICAST)
                        .contains(verdict));
                assertTrue(Claim.read(frame, length, "eth0").isEmpty());
            }
            case ArpPacket.Decoded.Valid(ArpPacket packet) -> {
                assertEquals(mustReply(packet), verdict == FrameVerdict.REPLY, packet::toString);
                Claim.read(frame, length, "eth0").ifPresent(claim -> {
                    assertEquals(packet.senderIp(), claim.ip());
                    assertEquals(packet.senderMac(), claim.mac());
                });
                if (verdict == FrameVerdict.REPLY) {
                    assertArrayEquals(replyTo(packet).encode(), reply);
                }
            }
        }
    }

    private static boolean mustReply(ArpPacket packet) {
        return packet.operation() == 1
                && (packet.destination().isBroadcast() || packet.destination().equals(NODE))
                && !packet.source().equals(NODE)
                && !packet.senderMac().equals(NODE)
                && packet.targetIp().equals(IpAddress.parse(OURS))
                && !packet.senderIp().equals(packet.targetIp());
    }

    private static ArpPacket replyTo(ArpPacket request) {
        return new ArpPacket(
                request.senderMac(),
                NODE,
                ArpView.REPLY,
                NODE,
                request.targetIp(),
                request.senderMac(),
                request.senderIp());
    }

    private static byte[] mutated(Random random) {
        MacAddress host = random.nextInt(10) == 0 ? NODE : MacAddress.parse("02:00:5e:00:53:07");
        byte[] frame = new ArpPacket(
                        random.nextBoolean() ? MacAddress.BROADCAST : NODE,
                        host,
                        random.nextInt(4),
                        host,
                        IpAddress.ofV4(random.nextInt(4) == 0 ? 0 : 0xc000_0200 + random.nextInt(16)),
                        new MacAddress(random.nextLong() >>> 16),
                        IpAddress.ofV4(0xc000_0208 + random.nextInt(4)))
                .encode();
        for (int flips = random.nextInt(4); flips > 0; flips--) {
            frame[random.nextInt(frame.length)] = (byte) random.nextInt();
        }
        return random.nextInt(4) == 0 ? Arrays.copyOf(frame, random.nextInt(120)) : frame;
    }
}
