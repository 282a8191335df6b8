package dev.metallbj.speaker.layer2.capture;

import dev.metallbj.speaker.layer2.packet.ArpView;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.packet.EthernetFrame;
import dev.metallbj.speaker.layer2.packet.IpMap;
import dev.metallbj.speaker.layer2.packet.NdpView;
import dev.metallbj.speaker.layer2.packet.Responder;
import dev.metallbj.speaker.layer2.packet.Verdict;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.layer2.telemetry.AddressCounters;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles each captured frame of one interface: replies to it, counts it, and reports any claim.
 *
 * <p>Runs on the interface's capture thread. A reply is a hash lookup and a send from a preallocated buffer. It does
 * not allocate, and no frame content makes it throw.
 */
public final class FrameHandler {
    private static final Logger LOG = LoggerFactory.getLogger(FrameHandler.class);

    /**
     * If gossip is later than this, it is starved of CPU. An exhausted quota alone delays it by up to 90 ms, and a
     * starting container nearby by somewhat more. Most requests are then dropped ({@link ReplyAllowance}). That costs one
     * client a second, whereas stalled gossip could cost all clients the IP.
     */
    private static final long GOSSIP_LATE_NANOS = 150_000_000L;

    /** Sends a frame on the interface. */
    public interface Sender {
        /** Returns whether the kernel accepted the first {@code length} bytes. */
        boolean send(byte[] frame, int length);
    }

    private final CaptureDependencies wiring;
    private final Sender sender;
    private final byte[] reply;
    private final ReplyAllowance spare = new ReplyAllowance();
    private volatile Responder responder;

    public FrameHandler(Responder responder, CaptureDependencies wiring, Sender sender) {
        this.wiring = wiring;
        this.sender = sender;
        this.reply = new byte[responder.replyLength()];
        this.responder = responder;
    }

    /** Replaces the responder, with one for the same protocol, after the interface has changed. Thread-safe. */
    void identify(Responder changed) {
        responder = changed;
    }

    /**
     * Handles one frame, which starts with its Ethernet header.
     *
     * @param frame may be modified
     * @param capturedMillis when the kernel captured it, in epoch milliseconds; called only if needed
     */
    public void accept(byte[] frame, LongSupplier capturedMillis) {
        try {
            handle(frame, capturedMillis);
        } catch (RuntimeException defect) {
            // This would be a bug, but it must not end the loop that replies for all IPs.
            wiring.metrics().broken();
            LOG.debug("frame not handled", defect);
        }
    }

    private void handle(byte[] frame, LongSupplier capturedMillis) {
        long begun = wiring.nanoTime().getAsLong();
        wiring.stops().capturing(begun);
        Announcements announced = wiring.published().get();
        Responder current = responder;
        int length = EthernetFrame.withoutPriority(frame, frame.length);
        Verdict verdict = current.respond(frame, length, announced, reply);
        if (verdict == Verdict.ANSWER) {
            answer(frame, announced, capturedMillis, begun);
        } else {
            wiring.metrics().unanswered(verdict);
        }
        if (current.isForeignClaim(frame, length, announced)) {
            Claim.read(frame, length, current.interfaceName()).ifPresent(claim -> report(claim, announced));
        }
    }

    private void answer(byte[] frame, Announcements announced, LongSupplier capturedMillis, long begun) {
        boolean isArp = EthernetFrame.etherType(frame) == EthernetFrame.TYPE_ARP;
        long high = isArp ? 0 : NdpView.targetHigh(frame);
        long low = isArp ? IpMap.lowOfIpv4(ArpView.targetIp(frame)) : NdpView.targetLow(frame);
        AddressCounters counters = announced.counters(high, low);
        counters.requests().increment();
        long now = wiring.nanoTime().getAsLong();
        if (wiring.stops().anySince(announced.turnNanos(), now)
                || announced.asksForFrameTime() && !announced.mayAnswerFrameOf(capturedMillis.getAsLong())) {
            wiring.metrics().fenced();
        } else if (announced.isOfAnother(high, low, now, capturedMillis)) {
            wiring.metrics().otherOwner();
        } else if (now - wiring.gossipDueAt().getAsLong() > GOSSIP_LATE_NANOS && !spare.take(now)) {
            wiring.metrics().shed();
        } else if (sender.send(reply, reply.length)) {
            counters.responses().increment();
            wiring.metrics()
                    .replied(
                            isArp ? Protocol.ARP : Protocol.NDP,
                            wiring.nanoTime().getAsLong() - begun);
        }
    }

    private void report(Claim claim, Announcements announced) {
        if (claim.form().isGratuitous()) {
            announced.claimed(claim.ip(), wiring.nanoTime().getAsLong());
        }
        if (!wiring.claims().test(claim)) {
            wiring.metrics().claimDropped();
        }
    }
}
