package dev.metallbj.memberlist.state;

import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Sends the queued broadcasts to a few random nodes, both periodically and soon after a new update, so that a failover
 * does not wait for the next round. Recently dead nodes are included so that they can refute.
 */
final class GossipScheduler {
    /** The gossip interval divided by this is the minimum time between rounds. */
    private static final int MIN_GAP_DIVISOR = 5;

    private final NodeTable nodes;
    private final Outbox outbox;
    private final Parameters parameters;
    private long lastRound;
    private long nextRound;

    GossipScheduler(NodeTable nodes, Outbox outbox, Parameters parameters, RandomGenerator random, long now) {
        this.nodes = nodes;
        this.outbox = outbox;
        this.parameters = parameters;
        this.lastRound = now;
        this.nextRound = now + random.nextLong(parameters.gossipInterval().toNanos());
    }

    /** Returns when the next round is due. There are no rounds while the queue is empty. */
    long wakeAt() {
        return outbox.hasBroadcasts() ? nextRound : Long.MAX_VALUE;
    }

    /** Brings the next round forward because of a new update. */
    void expedite(long now) {
        long earliest = lastRound + parameters.gossipInterval().toNanos() / MIN_GAP_DIVISOR;
        nextRound = Math.max(now, Math.min(nextRound, earliest));
    }

    void run(long now) {
        if (now < nextRound || !outbox.hasBroadcasts()) {
            return;
        }
        lastRound = now;
        nextRound = now + parameters.gossipInterval().toNanos();
        List<byte[]> lastSent = List.of();
        for (Node node : nodes.choose(parameters.gossipNodes(), n -> receivesGossip(n, now))) {
            List<byte[]> parts = outbox.gossip(node);
            if (parts.isEmpty()) {
                break;
            }
            lastSent = parts;
        }
        for (Node unknown : nodes.chooseUnknown(n -> receivesGossip(n, now))) {
            // Unknown members get a copy, so that they do not use up the retransmissions meant for real members.
            if (lastSent.isEmpty()) {
                outbox.gossip(unknown);
            } else {
                outbox.send(unknown, lastSent);
            }
        }
    }

    private boolean receivesGossip(Node node, long now) {
        return switch (node.status()) {
            case ALIVE, SUSPECT -> true;
            case DEAD -> now - node.since() <= parameters.gossipToTheDeadTime().toNanos();
            case LEFT -> false;
        };
    }
}
