package dev.metallbj.speaker.layer2.capture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ArpPacket;
import dev.metallbj.speaker.layer2.packet.ArpResponder;
import dev.metallbj.speaker.layer2.packet.ArpView;
import dev.metallbj.speaker.layer2.packet.ArpWriter;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.packet.EthernetFrame;
import dev.metallbj.speaker.layer2.packet.LivenessProbe;
import dev.metallbj.speaker.layer2.packet.NdpPacket;
import dev.metallbj.speaker.layer2.packet.NdpResponder;
import dev.metallbj.speaker.layer2.packet.NdpWriter;
import dev.metallbj.speaker.layer2.packet.ReceivedFrame;
import dev.metallbj.speaker.layer2.packet.Responder;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.layer2.table.AnnouncementsFactory;
import dev.metallbj.speaker.membership.PauseDetector;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class FrameHandlerTest {
    private static final MacAddress OURS = MacAddress.parse("02:00:5e:10:00:02");
    private static final MacAddress CLIENT = MacAddress.parse("02:00:5e:10:00:01");
    private static final int CLIENT_IP = ip("192.0.2.1");
    private static final String ANNOUNCED = "198.51.100.77";
    private static final String ANNOUNCED_IPV6 = "2001:db8::1";

    private final Metrics metrics = new Metrics();
    private Announcements announced = AnnouncementsFactory.addresses(metrics, ANNOUNCED, ANNOUNCED_IPV6);
    private final List<ReceivedFrame> claims = new ArrayList<>();
    private final List<ArpPacket> replies = new ArrayList<>();
    private long now;
    private long sendTakes;
    private final PauseDetector pauses = new PauseDetector(0);
    private long gossipDueAt = Long.MAX_VALUE;
    private long captured;
    private boolean linkWorks = true;
    private boolean claimsFit = true;
    private final CaptureDependencies dependencies = new CaptureDependencies(
            () -> announced, this::claim, new CaptureMetrics(metrics), () -> {}, () -> now, pauses, () -> gossipDueAt);
    private final FrameHandler handler = new FrameHandler(new ArpResponder("eth0", OURS), dependencies, this::send);

    @Test
    void repliesAndCounts() throws IOException {
        handler.accept(request(ANNOUNCED), () -> captured);
        assertEquals(1, replies.size());
        assertEquals(OURS, replies.getFirst().senderMac());
        assertEquals(IpAddress.parse(ANNOUNCED), replies.getFirst().senderIp());
        assertEquals(CLIENT, replies.getFirst().destination());
        assertCounted("metallb_layer2_requests_received{ip=\"" + ANNOUNCED + "\"} 1");
        assertCounted("metallb_layer2_responses_sent{ip=\"" + ANNOUNCED + "\"} 1");
    }

    @Test
    void repliesToArpProbesOnlyForAnnouncedIps() throws IOException {
        handler.accept(probe(OURS, LivenessProbe.TARGET.v4Bits()), () -> captured);
        assertEquals(0, replies.size());

        // Any host may broadcast a probe before it uses an address.
        handler.accept(probe(MacAddress.BROADCAST, ip(ANNOUNCED)), () -> captured);
        assertCounted("metallb_layer2_requests_received{ip=\"" + ANNOUNCED + "\"} 1");
        assertCounted("metallb_layer2_responses_sent{ip=\"" + ANNOUNCED + "\"} 1");
    }

    @Test
    void recordsReplyLatencyByProtocol() throws IOException {
        sendTakes = 150_000;
        handler.accept(request(ANNOUNCED), () -> captured);
        String arp = "metallb_layer2_answer_duration_seconds_bucket{protocol=\"arp\",le=";
        assertCounted(arp + "\"0.0001\"} 0");
        assertCounted(arp + "\"0.0002\"} 1");
        assertCounted("metallb_layer2_answer_duration_seconds_sum{protocol=\"arp\"} 0.00015");
        assertCounted("metallb_layer2_answer_duration_seconds_count{protocol=\"ndp\"} 0");
        linkWorks = false;
        handler.accept(request(ANNOUNCED), () -> captured);
        assertCounted("metallb_layer2_answer_duration_seconds_count{protocol=\"arp\"} 1");
    }

    @Test
    void aFailedReplyIsNotCountedAsSent() throws IOException {
        linkWorks = false;
        handler.accept(request(ANNOUNCED), () -> captured);
        assertCounted("metallb_layer2_requests_received{ip=\"" + ANNOUNCED + "\"} 1");
        assertTrue(!scrape().contains("metallb_layer2_responses_sent"));
    }

    @Test
    void countsDroppedFramesByReason() throws IOException {
        handler.accept(request("198.51.100.78"), () -> captured);
        handler.accept(Arrays.copyOf(request(ANNOUNCED), 30), () -> captured);
        byte[] own = request(ANNOUNCED);
        OURS.writeTo(own, MacAddress.LENGTH);
        handler.accept(own, () -> captured);
        assertCounted("metallb_layer2_frames_dropped{reason=\"not_announced\"} 1");
        assertCounted("metallb_layer2_frames_dropped{reason=\"truncated\"} 1");
        assertCounted("metallb_layer2_frames_dropped{reason=\"own_frame\"} 1");
        assertEquals(0, replies.size());
    }

    /** In IEEE 802.1Q, a tag with VLAN ID 0 carries only a priority. */
    @Test
    void acceptsPriorityTagsAndDropsVlanTags() throws IOException {
        handler.accept(tagged(request(ANNOUNCED), 0x8100, 0), () -> captured);
        handler.accept(tagged(request(ANNOUNCED), 0x88a8, 0xe000), () -> captured);
        assertEquals(2, replies.size());
        assertEquals(CLIENT, replies.getFirst().destination());
        byte[] claim = new byte[EthernetFrame.MIN_LENGTH];
        ArpWriter.gratuitousReply(claim, CLIENT.bits(), ip(ANNOUNCED));
        handler.accept(tagged(claim, 0x8100, 0xa000), () -> captured);
        assertEquals(1, claims.size());

        handler.accept(tagged(request(ANNOUNCED), 0x8100, 0xa005), () -> captured);
        handler.accept(tagged(tagged(request(ANNOUNCED), 0x8100, 5), 0x8100, 0), () -> captured);
        handler.accept(Arrays.copyOf(tagged(request(ANNOUNCED), 0x8100, 0), 17), () -> captured);
        assertEquals(2, replies.size());
        assertCounted("metallb_layer2_frames_dropped{reason=\"vlan_tagged\"} 3");
    }

    @Test
    void queuesClaimsAndCountsOverflow() throws IOException {
        byte[] claim = new byte[EthernetFrame.MIN_LENGTH];
        ArpWriter.gratuitousReply(claim, CLIENT.bits(), ip(ANNOUNCED));
        handler.accept(claim, () -> captured);
        assertEquals(
                List.of(new Claim(IpAddress.parse(ANNOUNCED), CLIENT, Claim.Form.GRATUITOUS_REPLY, "eth0")), claims);
        claimsFit = false;
        handler.accept(claim, () -> captured);
        assertCounted("metallb_layer2_frames_dropped{reason=\"claim_queue_full\"} 1");
    }

    @Test
    void repliesWithTheNewMacAfterAChange() {
        MacAddress changed = MacAddress.parse("02:00:5e:10:00:99");
        handler.setResponder(new ArpResponder("eth0", changed));
        handler.accept(request(ANNOUNCED), () -> captured);
        assertEquals(changed, replies.getFirst().senderMac());
    }

    @Test
    void mutatedFramesCauseNoException() {
        Random random = new Random(11);
        for (int i = 0; i < 50_000; i++) {
            byte[] frame = request(ANNOUNCED);
            for (int j = random.nextInt(6); j >= 0; j--) {
                frame[random.nextInt(frame.length)] = (byte) random.nextInt();
            }
            handler.accept(Arrays.copyOf(frame, random.nextInt(65)), () -> captured);
        }
        assertTrue(replies.size() > 100, "most mutations are somewhere in the padding: " + replies.size());
    }

    @Test
    void anArpReplyDoesNotAllocate() {
        assertAllocatesNothing(new ArpResponder("eth0", OURS), request(ANNOUNCED), request("198.51.100.78"));
    }

    @Test
    void anAdvertisementAllocatesNothing() {
        assertAllocatesNothing(
                new NdpResponder("eth0", OURS, IpAddress.parse("fe80::2")),
                solicitation(ANNOUNCED_IPV6),
                solicitation("2001:db8::2"));
    }

    private void assertAllocatesNothing(Responder responder, byte[] ours, byte[] foreign) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        int[] sent = {0};
        FrameHandler silent = new FrameHandler(
                responder,
                new CaptureDependencies(
                        () -> announced,
                        _ -> true,
                        new CaptureMetrics(new Metrics()),
                        () -> {},
                        () -> now,
                        pauses,
                        () -> gossipDueAt),
                (_, _) -> ++sent[0] > 0);
        LongSupplier capturedNever = () -> captured;
        long allocated = Long.MAX_VALUE;
        // The first rounds run in the interpreter and load classes.
        for (int round = 0; round < 5; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < 10_000; i++) {
                silent.accept(ours, capturedNever);
                silent.accept(foreign, capturedNever);
            }
            allocated = Math.min(allocated, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertEquals(50_000, sent[0]);
        assertTrue(allocated < 1_000, allocated + " bytes for 20,000 frames");
    }

    @Test
    void handlesIpv6LikeIpv4() throws IOException {
        String ip = ANNOUNCED_IPV6;
        pauses.setThreshold(200);
        IpAddress local = IpAddress.parse("fe80::2");
        List<NdpPacket> advertised = new ArrayList<>();
        FrameHandler ndp = new FrameHandler(
                new NdpResponder("eth0", OURS, local),
                dependencies,
                (frame, length) -> NdpPacket.decode(frame, length) instanceof NdpPacket.Decoded.Valid(NdpPacket packet)
                        && advertised.add(packet));
        ndp.accept(solicitation(ip), () -> captured);
        assertEquals(1, advertised.size());
        assertEquals(IpAddress.parse(ip), advertised.getFirst().target());
        assertEquals(CLIENT, advertised.getFirst().destination());
        ndp.accept(solicitation("2001:db8::2"), () -> captured);
        ndp.accept(Arrays.copyOf(solicitation(ip), 60), () -> captured);
        byte[] claim = new byte[NdpWriter.LENGTH];
        IpAddress ours = IpAddress.parse(ip);
        NdpWriter.unsolicitedAdvertisement(claim, CLIENT.bits(), local.high(), local.low(), ours.high(), ours.low());
        ndp.accept(claim, () -> captured);
        now = 201;
        ndp.accept(solicitation(ip), () -> captured);
        assertEquals(1, advertised.size(), "after a pause, another node may have taken over");
        assertCounted("metallb_layer2_requests_received{ip=\"2001:db8::1\"} 2");
        assertCounted("metallb_layer2_responses_sent{ip=\"2001:db8::1\"} 1");
        assertCounted("metallb_layer2_frames_dropped{reason=\"not_announced\"} 1");
        assertCounted("metallb_layer2_frames_dropped{reason=\"truncated\"} 1");
        assertCounted("metallb_layer2_frames_dropped{reason=\"fenced\"} 1");
        // A claim from the time of the pause is outdated, so only the first is reported.
        ndp.accept(claim, () -> captured);
        assertEquals(List.of(new Claim(ours, CLIENT, Claim.Form.UNSOLICITED_ADVERTISEMENT, "eth0")), claims);
    }

    @Test
    void doesNotReplyFromASnapshotTakenBeforeAPause() throws IOException {
        pauses.setThreshold(200);
        now = 200;
        handler.accept(request(ANNOUNCED), () -> captured);
        assertEquals(1, replies.size());
        now += 201;
        handler.accept(request(ANNOUNCED), () -> captured);
        assertEquals(1, replies.size(), "after a pause, another node may have taken over");
        assertCounted("metallb_layer2_frames_dropped{reason=\"fenced\"} 1");
    }

    @Test
    void repliesFromAnOldSnapshotWhileGossipRuns() throws IOException {
        pauses.setThreshold(200);
        for (now = 0; now < 5_000; now += 100) {
            pauses.recordLoopRun(now);
        }
        handler.accept(request(ANNOUNCED), () -> captured);
        assertEquals(1, replies.size(), "the announcer is busy, but gossip keeps the speaker alive");
    }

    @Test
    void doesNotReplyToAFrameCapturedBeforeAPauseEnded() throws IOException {
        announced = AnnouncementsFactory.notBefore(5_000, new Metrics(), ANNOUNCED);
        captured = 4_999;
        handler.accept(request(ANNOUNCED), () -> captured);
        assertEquals(List.of(), replies);
        captured = 5_000;
        handler.accept(request(ANNOUNCED), () -> captured);
        assertEquals(1, replies.size());
        assertCounted("metallb_layer2_frames_dropped{reason=\"fenced\"} 1");
    }

    @Test
    void shedsRequestsWhileGossipWaitsForTheCpu() throws IOException {
        now = 1_000_000_000L;
        gossipDueAt = now - 150_000_000L;
        sendRequests(500);
        assertEquals(500, replies.size(), "gossip is in time");
        gossipDueAt--;
        sendRequests(500);
        assertEquals(500 + ReplyRateLimiter.PER_WINDOW, replies.size());
        assertCounted("metallb_layer2_frames_dropped{reason=\"shed\"} " + (500 - ReplyRateLimiter.PER_WINDOW));
        assertCounted("metallb_layer2_requests_received{ip=\"" + ANNOUNCED + "\"} 1000");
        now += ReplyRateLimiter.WINDOW_NANOS;
        sendRequests(1);
        assertEquals(501 + ReplyRateLimiter.PER_WINDOW, replies.size(), "a few requests still get a reply");
    }

    private void sendRequests(int times) {
        for (int i = 0; i < times; i++) {
            handler.accept(request(ANNOUNCED), () -> captured);
        }
    }

    private boolean send(byte[] frame, int length) {
        now += sendTakes;
        if (linkWorks && ArpPacket.decode(frame, length) instanceof ArpPacket.Decoded.Valid(ArpPacket packet)) {
            replies.add(packet);
        }
        return linkWorks;
    }

    private boolean claim(ReceivedFrame claim) {
        if (claimsFit) {
            claims.add(claim);
        }
        return claimsFit;
    }

    private void assertCounted(String line) throws IOException {
        assertTrue(scrape().contains(line + "\n"), line + " is not in:\n" + scrape());
    }

    private String scrape() throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        metrics.writeTo(text);
        return text.toString(StandardCharsets.UTF_8);
    }

    private static byte[] request(String target) {
        byte[] frame = new byte[EthernetFrame.MIN_LENGTH];
        ArpWriter.write(frame, MacAddress.BROADCAST.bits(), CLIENT.bits(), ArpView.REQUEST, CLIENT_IP, 0, ip(target));
        return frame;
    }

    private static byte[] probe(MacAddress to, int target) {
        byte[] frame = new byte[EthernetFrame.MIN_LENGTH];
        ArpWriter.write(frame, to.bits(), CLIENT.bits(), ArpView.REQUEST, 0, 0, target);
        return frame;
    }

    private static byte[] solicitation(String target) {
        byte[] frame = new byte[NdpWriter.LENGTH];
        IpAddress requester = IpAddress.parse("fe80::1");
        IpAddress ip = IpAddress.parse(target);
        NdpWriter.unicastSolicitation(
                frame, OURS.bits(), CLIENT.bits(), requester.high(), requester.low(), ip.high(), ip.low());
        return frame;
    }

    /** @param tag priority and VLAN ID */
    private static byte[] tagged(byte[] plain, int type, int tag) {
        ByteBuffer frame = ByteBuffer.allocate(plain.length + 4);
        frame.put(plain, 0, 12).putShort((short) type).putShort((short) tag);
        return frame.put(plain, 12, plain.length - 12).array();
    }

    private static int ip(String text) {
        return IpAddress.parse(text).v4Bits();
    }
}
