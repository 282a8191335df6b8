package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Member;
import dev.metallbj.memberlist.wire.MemberStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;

/**
 * Holds the peers to publish: the state machine's members, and for an hour those that it has forgotten. Unknown members
 * are excluded. Used by the gossip thread.
 */
final class PublishedPeers {
    private static final long RETENTION_TIME = Duration.ofHours(1).toNanos();

    /** Limits the remembered dead peers, because members can be forged while the node names are not known. */
    private static final int MAX_GONE = 2_048;

    private final String self;
    private final LoopClock clock;
    private final Map<String, Member> peers = new HashMap<>();
    private final Map<MemberStatus, Integer> counts = new EnumMap<>(MemberStatus.class);
    private int known;
    private int live;
    private int alive;

    PublishedPeers(String self, LoopClock clock) {
        this.self = self;
        this.clock = clock;
    }

    /** Returns the peers by name. The map is live, so the caller must copy it. */
    Map<String, Member> peers() {
        return peers;
    }

    /** Returns whether the node is a member, or was one in the last hour. */
    boolean knows(String node) {
        return peers.containsKey(node);
    }

    boolean isLive(String node) {
        Member peer = peers.get(node);
        return peer != null && peer.isLive();
    }

    boolean anyLive() {
        return live > 0;
    }

    /** Returns whether any peer is live and not suspect. */
    boolean anyAlive() {
        return alive > 0;
    }

    /** Returns the number of nodes in the state machine, including this one and excluding unknown members. */
    int known() {
        return known;
    }

    /** Returns the number of nodes by status, including this one and unknown members. */
    Map<MemberStatus, Integer> counts() {
        return counts;
    }

    /** Copies the state machine's members, and removes the expired peers. */
    void update(Collection<Member> members, long now) {
        counts.clear();
        live = 0;
        alive = 0;
        Set<String> present = new HashSet<>();
        for (Member member : members) {
            counts.merge(member.status(), 1, Integer::sum);
            if (member.isUnknown()) {
                continue;
            }
            present.add(member.name());
            boolean publish = member.isLive() || peers.containsKey(member.name());
            if (!member.name().equals(self) && publish) {
                peers.put(member.name(), clock.toNanoTime(member));
                live += member.isLive() ? 1 : 0;
                alive += member.status() == MemberStatus.ALIVE ? 1 : 0;
            }
        }
        known = present.size();
        // These turned out to be unknown members.
        peers.entrySet().removeIf(peer -> peer.getValue().isLive() && !present.contains(peer.getKey()));
        forget(clock.toNanoTime(now));
    }

    private void forget(long nanoTime) {
        peers.values().removeIf(peer -> !peer.isLive() && nanoTime - peer.since() > RETENTION_TIME);
        Iterator<Member> all = peers.values().iterator();
        while (peers.size() - live > MAX_GONE && all.hasNext()) {
            if (!all.next().isLive()) {
                all.remove();
            }
        }
    }

    /** Compares two sets of peers, ignoring the time of last contact, which changes constantly. */
    static boolean areEquivalent(Map<String, Member> first, Map<String, Member> second) {
        return first.size() == second.size()
                && first.entrySet().stream().allMatch(entry -> {
                    Member member = entry.getValue();
                    Member other = second.get(entry.getKey());
                    return other != null
                            && member.status() == other.status()
                            && member.since() == other.since()
                            && member.meta().equals(other.meta());
                });
    }
}
