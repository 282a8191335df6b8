package dev.metallbj.speaker.membership;

import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An immutable snapshot of the gossip membership. Times are monotonic nanoseconds.
 *
 * @param phase this speaker's progress in joining
 * @param joinedAt when {@code phase} last changed
 * @param peers the other speakers by node name: those that are live, have left, or died in the last hour
 * @param confirmedAt when this snapshot was last confirmed, because a previously live member responded to
 *     {@link Gossip#confirm} or the request timed out
 * @param fenceNanos the length of a pause after which other members may have declared this speaker dead
 */
public record GroupSnapshot(Phase phase, long joinedAt, Map<String, Peer> peers, long confirmedAt, long fenceNanos) {
    /** Gossip is off. Membership comes from the API, and no speaker is ever declared dead. */
    public static final GroupSnapshot OFF = new GroupSnapshot(Phase.OFF, 0, Map.of(), Long.MIN_VALUE, Long.MAX_VALUE);

    /** This speaker's progress in joining the group. */
    public enum Phase {
        /** Gossip is turned off. */
        OFF,
        /** It has not joined since it started or lost carrier, and must not take over IPs (behaviour 6.5 and 6.6). */
        STARTING,
        /** A push/pull sync with a peer has succeeded. */
        JOINED,
        /** Every peer refused the connection or timed out, or there are no peers. */
        ALONE
    }

    /** A speaker's gossip status. */
    public enum Status {
        ALIVE,
        /** It has not responded recently, but still counts as live. */
        SUSPECT,
        DEAD,
        /** It has announced that it is leaving. */
        LEFT
    }

    /**
     * Another speaker.
     *
     * @param meta its metadata; empty for a MetalLB speaker
     * @param since when its status last changed, in monotonic nanoseconds
     * @param heardAt when this speaker, or presumably another one, last heard it, in monotonic nanoseconds
     */
    public record Peer(Status status, Optional<MemberMeta> meta, long since, long heardAt) {
        public boolean isLive() {
            return status == Status.ALIVE || status == Status.SUSPECT;
        }

        /** Returns whether it has reported an interface on which no host replies. */
        public boolean hasFailedInterface() {
            return meta.filter(MemberMeta::hasFailedInterface).isPresent();
        }

        /** Returns whether it is a MetalLB speaker, which supports none of this project's extensions. */
        public boolean isMetalLb() {
            return meta.isEmpty();
        }

        /** Returns whether the speaker has reported that it is exiting, so that it is no longer a candidate. */
        public boolean isExiting() {
            return isReplaced()
                    || meta.filter(reported -> reported.takeovers().isLeaving()).isPresent();
        }

        /** Returns whether the speaker has reported that it is exiting and that another will start on its node. */
        public boolean isReplaced() {
            return meta.filter(MemberMeta::isReplaced).isPresent();
        }
    }

    public GroupSnapshot {
        peers = Map.copyOf(peers);
    }

    /** Returns a peer's metadata; empty for a MetalLB speaker or an unknown node. */
    public Optional<MemberMeta> meta(String node) {
        Peer peer = peers.get(node);
        return peer == null ? Optional.empty() : peer.meta();
    }

    /** Returns a node's status. A node that gossip does not know counts as dead. */
    public Status status(String node) {
        Peer peer = peers.get(node);
        return peer == null ? Status.DEAD : peer.status();
    }

    /** Returns whether a node's speaker is alive or suspect. */
    public boolean isLive(String node) {
        Peer peer = peers.get(node);
        return peer != null && peer.isLive();
    }

    /** Returns whether a node's speaker has reported that another will start in its place. */
    public boolean isReplaced(String node) {
        Peer peer = peers.get(node);
        return peer != null && peer.isReplaced();
    }

    /** Returns whether a node's speaker has reported that it is exiting. */
    public boolean isExiting(String node) {
        Peer peer = peers.get(node);
        return peer != null && peer.isExiting();
    }

    /** Returns whether any peer is live. */
    public boolean hasLive() {
        for (Peer peer : peers.values()) {
            if (peer.isLive()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether any known speaker is dead or has left. */
    public boolean hasLost() {
        return live().size() < peers.size();
    }

    /** Returns whether more than one peer has become suspect or dead since the given time. */
    public boolean haveSeveralFailed(long since) {
        int failed = 0;
        for (Peer peer : peers.values()) {
            failed += (peer.status == Status.SUSPECT || peer.status == Status.DEAD) && peer.since > since ? 1 : 0;
        }
        return failed > 1;
    }

    /** Returns the peers that are alive and not suspect, in order of their names, starting after the given one. */
    public List<String> aliveAfter(String name) {
        return peers.keySet().stream()
                .filter(node -> status(node) == Status.ALIVE)
                .sorted(Comparator.comparing((String node) -> node.compareTo(name) < 0)
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** Returns the node names of all live peers. */
    public Set<String> live() {
        Set<String> live = HashSet.newHashSet(peers.size());
        peers.forEach((node, peer) -> {
            if (peer.isLive()) {
                live.add(node);
            }
        });
        return live;
    }
}
