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

    private final Map<Endpoint, Integer> counts = new ConcurrentHashMap<>();

    /** Records that a member acked a probe. */
    void recordAck(Endpoint member, Way way) {
        if (way == Way.DIRECT) {
            recordUdpAck(member);
        } else if (!isUdpBlocked(member)) {
            counts.merge(member, 1, Integer::sum);
        }
    }

    /** Records an ack that proves that UDP works both ways, however late it is. */
    void recordUdpAck(Endpoint member) {
        counts.remove(member);
    }

    boolean isUdpBlocked(Endpoint member) {
        return counts.getOrDefault(member, 0) >= BLOCKED_COUNT;
    }

    /** Forgets the addresses of all other members. */
    void retain(Collection<Member> members) {
        counts.keySet().retainAll(members.stream().map(Member::endpoint).collect(Collectors.toSet()));
    }
}
