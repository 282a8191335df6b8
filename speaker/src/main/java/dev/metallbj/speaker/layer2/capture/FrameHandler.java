package dev.metallbj.speaker.layer2.capture;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.ArpView;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.packet.EthernetFrame;
import dev.metallbj.speaker.layer2.packet.FrameVerdict;
import dev.metallbj.speaker.layer2.packet.IpMap;
import dev.metallbj.speaker.layer2.packet.NdpView;
import dev.metallbj.speaker.layer2.packet.ProofFrame;
import dev.metallbj.speaker.layer2.packet.ReceivedFrame;
import dev.metallbj.speaker.layer2.packet.Responder;
import dev.metallbj.speaker.layer2.packet.UnansweredRequest;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.layer2.telemetry.AddressCounters;
import java.util.Optional;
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
     * starting container nearby by somewhat more. Most requests are then dropped ({@link ReplyRateLimiter}). That costs
     * one client a second, whereas stalled gossip could cost all clients the IP.
     */
    private static final long GOSSIP_LATE_NANOS = 150_000_000L;

    /** Sends a frame on the interface. */
    public interface Sender {
        /** Returns whether the kernel accepted the first {@code length} bytes. */
        boolean send(byte[] frame, int length);
    }

    private final CaptureDependencies dependencies;
    private final Sender sender;
    private final byte[] reply;
    private final ReplyRateLimiter allowance = new ReplyRateLimiter();
    private volatile Responder responder;
    private volatile boolean hasReceivedRequest;

    public FrameHandler(Responder responder, CaptureDependencies dependencies, Sender sender) {
        this.dependencies = dependencies;
        this.sender = sender;
        this.reply = new byte[responder.replyLength()];
        this.responder = responder;
    }

    /** Replaces the responder, with one for the same protocol, after the interface has changed. Thread-safe. */
    void setResponder(Responder changed) {
        responder = changed;
    }

    /** Returns whether a request from another host has ever arrived. Thread-safe. */
    boolean hasReceivedRequest() {
        return hasReceivedRequest;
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
        } catch (RuntimeException e) {
            // This would be a bug, but it must not end the loop that replies for all IPs.
            dependencies.metrics().internalError();
            LOG.debug("frame not handled", e);
        }
    }

    private void handle(byte[] frame, LongSupplier capturedMillis) {
        long startedAt = dependencies.nanoTime().getAsLong();
        dependencies.pauseDetector().recordCapture(startedAt);
        Announcements announced = dependencies.published().get();
        Responder current = responder;
        int length = EthernetFrame.stripPriorityTag(frame, frame.length);
        FrameVerdict verdict = current.respond(frame, length, announced, reply);
        if (!hasReceivedRequest
                && (verdict == FrameVerdict.REPLY
                        || verdict == FrameVerdict.NOT_ANNOUNCED
                        || verdict == FrameVerdict.OTHER_INTERFACE)) {
            hasReceivedRequest = true;
        }
        if (verdict == FrameVerdict.REPLY) {
            sendReply(frame, announced, capturedMillis, startedAt);
        } else {
            dependencies.metrics().dropped(verdict);
        }
        if (verdict == FrameVerdict.OTHER_INTERFACE) {
            Optional<IpAddress> ip = announced.withheld(targetHigh(frame), targetLow(frame), current.interfaceName());
            if (ip.isPresent()) {
                report(new UnansweredRequest(ip.get(), current.interfaceName()));
            }
        }
        if (current.isForeignClaim(frame, length, announced)) {
            // A stand-in's claim from the time of a pause would look like the reply to a later probe for conflicts.
            Claim.read(frame, length, current.interfaceName())
                    .filter(claim -> !claim.form().isGratuitous() || !isFromPause(announced, capturedMillis, startedAt))
                    .ifPresent(this::report);
        }
        if (verdict == FrameVerdict.NOT_ANNOUNCED) {
            // No method reference, because creating one for each frame would allocate.
            Optional<ProofFrame.Received> proof = ProofFrame.read(frame, length, current.interfaceName());
            if (proof.isPresent()) {
                report(proof.get());
            }
        }
    }

    private void sendReply(byte[] frame, Announcements announced, LongSupplier capturedMillis, long startedAt) {
        AddressCounters counters = announced.counters(targetHigh(frame), targetLow(frame));
        counters.requests().increment();
        long now = dependencies.nanoTime().getAsLong();
        if (isFromPause(announced, capturedMillis, now)) {
            dependencies.metrics().fenced();
        } else if (now - dependencies.gossipDueAt().getAsLong() > GOSSIP_LATE_NANOS && !allowance.take(now)) {
            dependencies.metrics().shed();
        } else if (sender.send(reply, reply.length)) {
            counters.responses().increment();
            dependencies
                    .metrics()
                    .replied(
                            isArp(frame) ? Protocol.ARP : Protocol.NDP,
                            dependencies.nanoTime().getAsLong() - startedAt);
        }
    }

    private static boolean isArp(byte[] frame) {
        return EthernetFrame.etherType(frame) == EthernetFrame.TYPE_ARP;
    }

    private static long targetHigh(byte[] request) {
        return isArp(request) ? 0 : NdpView.targetHigh(request);
    }

    private static long targetLow(byte[] request) {
        return isArp(request) ? IpMap.lowOfIpv4(ArpView.targetIp(request)) : NdpView.targetLow(request);
    }

    private boolean isFromPause(Announcements announced, LongSupplier capturedMillis, long now) {
        return dependencies.pauseDetector().pausedSince(announced.iterationNanos(), now)
                || announced.needsFrameTime() && !announced.mayAnswerFrameOf(capturedMillis.getAsLong());
    }

    private void report(ReceivedFrame frame) {
        if (!dependencies.claims().test(frame)) {
            dependencies.metrics().claimDropped();
        }
    }
}
