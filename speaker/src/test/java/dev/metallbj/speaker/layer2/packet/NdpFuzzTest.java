package dev.metallbj.speaker.layer2.packet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.NdpPacket.Message;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Feeds seeded mutations of valid frames to the responder, most with a correct checksum. {@code -Dfuzz.inputs=N} sets
 * the number of frames.
 */
final class NdpFuzzTest {
    private static final int INPUTS = Integer.getInteger("fuzz.inputs", 20_000);
    private static final long SEED = Long.getLong("fuzz.seed", 4861);
    private static final IpAddress OURS = IpAddress.parse("2001:db8::10");
    private static final MacAddress NODE = MacAddress.parse("02:00:5e:00:53:02");
    private static final MacAddress HOST = MacAddress.parse("02:00:5e:00:53:07");
    private static final IpAddress NODE_LOCAL = IpAddress.parse("fe80::2");
    private static final MacAddress ALL_NODES = MacAddress.parse("33:33:00:00:00:01");

    private final NdpResponder responder = new NdpResponder("eth0", NODE, NODE_LOCAL);
    private final FakeAnnouncedAddresses announced = FakeAnnouncedAddresses.on(OURS.toString());
    private final byte[] reply = new byte[NdpWriter.LENGTH];

    @Test
    void everyMutatedFrameGetsTheCorrectVerdict() {
        Random random = new Random(SEED);
        int replies = 0;
        int claims = 0;
        for (int i = 0; i < INPUTS; i++) {
            byte[] frame = mutated(random);
            int length = random.nextInt(8) == 0 ? random.nextInt(130) - 5 : frame.length;
            byte[] before = frame.clone();
            Arrays.fill(reply, (byte) 0x55);
            FrameVerdict verdict = responder.respond(frame, length, announced, reply);
            boolean claimed = responder.isForeignClaim(frame, length, announced);
            assertArrayEquals(before, frame, "a captured frame is never written to");
            check(verdict, claimed, frame, length);
            replies += verdict == FrameVerdict.REPLY ? 1 : 0;
            claims += claimed ? 1 : 0;
        }
        assertTrue(replies > INPUTS / 100, "too few mutated frames got a reply: " + replies);
        assertTrue(claims > INPUTS / 100, "too few mutated frames were claims: " + claims);
        assertTrue(replies < INPUTS, "no mutation had an effect");
    }

    /** Compares a verdict with the one that follows from the decoded packet. */
    private void check(FrameVerdict verdict, boolean claimed, byte[] frame, int length) {
        Optional<Claim> claim = Claim.read(frame, length, "eth0");
        switch (NdpPacket.decode(frame, length)) {
            case NdpPacket.Decoded.Invalid(FrameVerdict reason) -> {
                assertEquals(reason, verdict);
                assertTrue(EnumSet.range(FrameVerdict.TRUNCATED, FrameVerdict.SOLICITED_BUT_MULTICAST)
                        .contains(verdict));
                assertTrue(claim.isEmpty());
            }
            case NdpPacket.Decoded.Valid(NdpPacket packet) -> {
                assertEquals(mustReply(packet), verdict == FrameVerdict.REPLY, packet::toString);
                assertEquals(isClaim(packet), claim.isPresent(), packet::toString);
                assertEquals(
                        isClaim(packet)
                                && !packet.source().equals(NODE)
                                && (packet.target().equals(OURS) || packet.message() instanceof Message.Advertisement),
                        claimed,
                        packet::toString);
                claim.ifPresent(one -> assertEquals(packet.target(), one.ip()));
                if (verdict == FrameVerdict.REPLY) {
                    assertArrayEquals(replyTo(packet).encode(), reply);
                }
            }
        }
    }

    private static boolean isClaim(NdpPacket packet) {
        return packet.message() instanceof Message.Advertisement || hasUnspecifiedSource(packet);
    }

    private static boolean hasUnspecifiedSource(NdpPacket packet) {
        return packet.ipSource().equals(new IpAddress(0, 0));
    }

    private static boolean isOwn(NdpPacket packet) {
        Optional<MacAddress> linkLayerAddress =
                packet.message() instanceof Message.Solicitation ? packet.sourceLinkLayer() : packet.targetLinkLayer();
        return packet.source().equals(NODE) || linkLayerAddress.equals(Optional.of(NODE));
    }

    private static boolean mustReply(NdpPacket packet) {
        boolean unicast = packet.destination().equals(NODE);
        boolean group = packet.destination().bits() >>> 32 == 0x3333;
        return packet.message() instanceof Message.Solicitation
                && !isOwn(packet)
                && (unicast || group)
                && packet.target().equals(OURS)
                && (unicast
                        || hasUnspecifiedSource(packet)
                        || packet.sourceLinkLayer().isPresent());
    }

    private static NdpPacket replyTo(NdpPacket request) {
        boolean unspecified = hasUnspecifiedSource(request);
        return new NdpPacket(
                unspecified ? ALL_NODES : request.sourceLinkLayer().orElse(request.source()),
                NODE,
                NODE_LOCAL,
                unspecified ? IpAddress.parse("ff02::1") : request.ipSource(),
                new Message.Advertisement(false, !unspecified, unspecified),
                request.target(),
                Optional.empty(),
                Optional.of(NODE));
    }

    private static byte[] mutated(Random random) {
        MacAddress host = random.nextInt(10) == 0 ? NODE : HOST;
        boolean unspecified = random.nextInt(4) == 0;
        IpAddress target = new IpAddress(OURS.high(), OURS.low() + random.nextInt(2));
        byte[] frame = new NdpPacket(
                        random.nextBoolean() ? NODE : MacAddress.parse("33:33:ff:00:00:10"),
                        host,
                        unspecified ? new IpAddress(0, 0) : new IpAddress(OURS.high(), random.nextInt(3)),
                        random.nextInt(4) == 0 ? OURS : IpAddress.parse("ff02::1:ff00:10"),
                        random.nextInt(3) == 0
                                ? new Message.Advertisement(
                                        random.nextBoolean(), random.nextInt(4) == 0, random.nextBoolean())
                                : new Message.Solicitation(),
                        target,
                        unspecified || random.nextInt(4) == 0 ? Optional.empty() : Optional.of(host),
                        random.nextInt(3) == 0 ? Optional.of(host) : Optional.empty())
                .encode();
        for (int flips = random.nextInt(3); flips > 0; flips--) {
            frame[random.nextInt(frame.length)] = (byte) random.nextInt();
        }
        if (random.nextInt(8) != 0 && NdpView.ICMP + NdpView.payloadLength(frame) <= frame.length) {
            NetworkOrder.writeU16(frame, NdpView.CHECKSUM, 0);
            NetworkOrder.writeU16(frame, NdpView.CHECKSUM, ~NdpView.sum(frame));
        }
        return random.nextInt(6) == 0 ? Arrays.copyOf(frame, random.nextInt(140)) : frame;
    }
}
