package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.state.Member;
import dev.metallbj.memberlist.state.Output.Way;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Counts the probes that each address has acked over TCP or through a relay since its last ack over UDP. A count outlives
 * the member's process, as a firewall does, because a large group needs seconds to probe its successor. Written by the
 * gossip thread, and read by any thread.
 */
final class IndirectAckCounter {
    /** One lost packet is no evidence of a firewall. */
    private static final int BLOCKED_COUNT = 2;

    /** @param lastAt when the latest ack that changed or confirmed the count arrived */
    private record Acks(int count, long lastAt) {}

    private final Map<Endpoint, Acks> counts = new ConcurrentHashMap<>();

    /**
     * Records that a member acked a probe. An indirect ack counts only if its probe was sent after the previous ack,
     * because a throttled member acks several probes at once, and each on several paths.
     */
    void recordAck(Endpoint member, Way way, long sentAt, long now) {
        Acks before = counts.getOrDefault(member, new Acks(0, sentAt));
        if (way == Way.DIRECT) {
            counts.put(member, new Acks(0, now));
        } else if (sentAt >= before.lastAt) {
            counts.put(member, new Acks(Math.min(before.count + 1, BLOCKED_COUNT), now));
        }
    }

    /** Records an ack that proves that UDP works both ways, however late it is. */
    void recordUdpAck(Endpoint member, long now) {
        counts.replace(member, new Acks(0, now));
    }

    boolean isUdpBlocked(Endpoint member) {
        Acks acks = counts.get(member);
        return acks != null && acks.count >= BLOCKED_COUNT;
    }

    /** Forgets the addresses of all other members. */
    void retain(Collection<Member> members) {
        counts.keySet().retainAll(members.stream().map(Member::endpoint).collect(Collectors.toSet()));
    }
}
