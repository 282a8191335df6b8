package dev.metallbj.lab.simulation.check;

import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.network.Frame;
import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Counts the frames that one interface of a node sends in any second, separately for ARP and NDP. Claims and replies to
 * clients do not count, because MetalLB sends them too.
 */
public final class FrameBudget implements Consumer<Frame> {
    private static final int SPEAKER_LIMIT = 8;

    /** Includes the kernel's replies to other nodes. By default, ARP inspection shuts a port down at 15. */
    private static final int PORT_LIMIT = 14;

    private record Sent(long at, Frame frame) {}

    private final Cluster cluster;
    private final Node node;
    private final Port port;
    private final Consumer<Violation> onViolation;
    private final Map<IpFamily, Deque<Sent>> lastSecond = new EnumMap<>(IpFamily.class);
    private boolean isExceeded;

    public FrameBudget(Cluster cluster, Node node, Port port, Consumer<Violation> onViolation) {
        this.cluster = cluster;
        this.node = node;
        this.port = port;
        this.onViolation = onViolation;
    }

    @Override
    public void accept(Frame frame) {
        if (isExceeded || !counts(frame)) {
            return;
        }
        long now = cluster.scheduler().now();
        Deque<Sent> sent = lastSecond.computeIfAbsent(frame.target().family(), _ -> new ArrayDeque<>());
        sent.add(new Sent(now, frame));
        while (now - sent.element().at >= Scheduler.SECOND) {
            sent.remove();
        }
        if (sent.size() > SPEAKER_LIMIT) {
            // A new process cannot know what the previous one has sent.
            long bySpeaker = sent.stream()
                    .filter(one -> one.at >= node.speakerStartedAt())
                    .filter(one -> one.frame.origin() == Frame.Origin.SPEAKER && !isReplyForPool(one.frame))
                    .count();
            if (bySpeaker > SPEAKER_LIMIT || (sent.size() > PORT_LIMIT && hasPortLimit())) {
                isExceeded = true;
                sent.forEach(one -> cluster.timeline()
                        .add("  " + (now - one.at) / Scheduler.MILLISECOND + " ms ago: " + port + " "
                                + one.frame.describe(port.segment()::hostOf)));
                onViolation.accept(new Violation(
                        Invariant.FRAME_BUDGET,
                        port + " sent " + sent.size() + " frames in one second, " + bySpeaker + " from its speaker"));
            }
        }
    }

    /** With two interfaces on a segment, a kernel gets twice as many requests, and replies to broadcasts on both. */
    private boolean hasPortLimit() {
        return !cluster.layout().hasSecondPort(1);
    }

    /** A speaker cannot tell whether such a request came from a client. */
    private boolean isReplyForPool(Frame frame) {
        return frame.kind() == Frame.Kind.REPLY
                && frame.senderIp().filter(cluster::isInPool).isPresent();
    }

    private boolean counts(Frame frame) {
        boolean isForPool = frame.senderIp().filter(cluster::isInPool).isPresent();
        if (frame.origin() == Frame.Origin.OTHER) {
            // A kernel that replies for the pool does so with MetalLB too.
            return !isForPool;
        }
        return !(isForPool && frame.isClaim())
                && cluster.clients().stream()
                        .noneMatch(client -> client.port().mac().equals(frame.destination()));
    }
}
