package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.CapturedFrame;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Sends malformed ARP frames to a speaker. It must count them, not reply, and keep replying to valid requests. */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MalformedArpIT {
    // Offsets in an ARP frame (RFC 826).
    private static final int HARDWARE_TYPE = 14;
    private static final int HARDWARE_LENGTH = 18;
    private static final int OPERATION = 20;
    private static final int SENDER_IP = 28;
    // The sender IP of malformed frames. No host has it.
    private static final IpAddress BAD = IpAddress.parse("198.51.100.250");

    @AutoClose
    private ProductFixture product;

    private LabNode node;
    private String ip;
    private int nextGood = 200; // numbers the sender IPs of valid requests

    @BeforeAll
    void start() {
        product = ProductFixture.start(Lab.withSharedApiServer().nodes(1));
        node = product.lab().nodes().getFirst();
        ip = product.announceMyService();
    }

    @Test
    void aWrongHardwareTypeIsDropped() {
        byte[] frame = request();
        frame[HARDWARE_TYPE + 1] = 6; // IEEE 802 networks
        assertDroppedAs("wrong_hardware_type", frame);
    }

    @Test
    void aWrongAddressLengthIsDropped() {
        byte[] frame = request();
        frame[HARDWARE_LENGTH] = 8;
        assertDroppedAs("wrong_address_length", frame);
    }

    @Test
    void aReplyIsNotTreatedAsARequest() {
        byte[] frame = request();
        frame[OPERATION + 1] = 2;
        assertDroppedAs("not_a_request", frame);
    }

    @Test
    void aRequestToAnotherHostIsIgnored() {
        byte[] frame = request();
        Arrays.fill(frame, 0, 6, (byte) 0x02);
        // An interface that is not promiscuous never receives this frame, so no counter changes.
        assertUnanswered(frame);
    }

    @Test
    void aFrameReflectedByALoopIsIgnored() {
        byte[] frame = request();
        ProductFixture.mac(node, "eth0").writeTo(frame, 6);
        assertDroppedAs("own_frame", frame);
    }

    @Test
    void aTaggedFrameBelongsToAnotherInterface() {
        assertDroppedAs("vlan_tagged", tagged(request(), 0, 5));
    }

    /** Cisco UCS sends all frames this way. */
    @Test
    void priorityTaggedFramesCountAsUntagged() {
        IpAddress requester = IpAddress.parse("198.51.100." + nextGood++);
        try (PacketCapture wire = product.lab().client().capture("arp[6:2] = 2")) {
            product.lab().client().inject(tagged(requestFrom(requester), 5, 0));
            assertTrue(wire.await(reply -> isTo(reply, requester), TIMEOUT).isPresent());
        }
    }

    private static byte[] tagged(byte[] plain, int priority, int vlan) {
        byte[] tagged = new byte[plain.length + 4];
        System.arraycopy(plain, 0, tagged, 0, 12);
        tagged[12] = (byte) 0x81;
        tagged[14] = (byte) (priority << 5);
        tagged[15] = (byte) vlan;
        System.arraycopy(plain, 12, tagged, 16, plain.length - 12);
        return tagged;
    }

    @Test
    void aTruncatedFrameIsDropped() {
        assertUnanswered(Arrays.copyOf(request(), 41));
    }

    @Test
    void theSpeakerStillRepliesAfterTenThousandRandomFrames() {
        Random random = new Random(826);
        for (int i = 0; i < 10_000; i++) {
            byte[] frame = request();
            for (int change = 0; change < 3; change++) {
                frame[12 + random.nextInt(frame.length - 12)] = (byte) random.nextInt(256);
            }
            product.lab().client().inject(frame);
        }
        awaitAllRead(); // some random frames may have been valid requests
        byte[] garbage = request();
        garbage[HARDWARE_TYPE + 1] = 6;
        assertUnanswered(garbage);
        assertTrue(product.speaker(node).isHealthy());
        assertTrue(product.speaker(node).isReady());
    }

    /** Returns a valid request for a test to corrupt. No other request has its sender IP. */
    private byte[] request() {
        return requestFrom(BAD);
    }

    private byte[] requestFrom(IpAddress sender) {
        byte[] frame = product.lab().client().arpRequest(IpAddress.parse(ip));
        sender.writeTo(frame, SENDER_IP);
        return frame;
    }

    private void assertDroppedAs(String reason, byte[] frame) {
        double before = dropped(reason);
        assertUnanswered(frame);
        assertTrue(
                Await.until(TIMEOUT, () -> dropped(reason) > before),
                () -> "nothing counted as " + reason + ":\n"
                        + product.speaker(node).metrics().text());
    }

    private double dropped(String reason) {
        return product.speaker(node)
                .metrics()
                .value("metallb_layer2_frames_dropped{reason=\"" + reason + "\"}")
                .orElse(0);
    }

    /**
     * The speaker reads frames in order. Once a later valid request has its reply, the malformed one has been handled.
     */
    private void assertUnanswered(byte[] frame) {
        IpAddress good = IpAddress.parse("198.51.100." + nextGood++);
        try (PacketCapture wire = product.lab().client().capture("arp[6:2] = 2")) {
            wire.clear();
            product.lab().client().inject(frame);
            product.lab().client().inject(requestFrom(good));
            assertTrue(wire.await(reply -> isTo(reply, good), TIMEOUT).isPresent(), "no reply to the valid request");
            assertEquals(List.of(), wire.frames(reply -> isTo(reply, BAD)));
        }
    }

    /**
     * The speaker reads frames in order, so a new request is handled last. It is repeated, because a backlog may drop
     * it.
     */
    private void awaitAllRead() {
        IpAddress good = IpAddress.parse("198.51.100." + nextGood++);
        try (PacketCapture wire = product.lab().client().capture("arp[6:2] = 2")) {
            assertTrue(Await.until(TIMEOUT, () -> {
                product.lab().client().inject(requestFrom(good));
                return wire.await(reply -> isTo(reply, good), Duration.ofMillis(500))
                        .isPresent();
            }));
        }
    }

    private static boolean isTo(CapturedFrame frame, IpAddress requester) {
        return frame.arp().filter(arp -> arp.targetIp().equals(requester)).isPresent();
    }
}
