package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Another speaker as seen from one interface of this node, with the probes that are addressed to it. */
final class Neighbor {
    static final long LONG_AGO = Long.MIN_VALUE / 2;

    /** What the probes and claims on this interface have shown. */
    enum Reachability {
        UNKNOWN,
        REPLYING,
        /** It did not reply while gossip suspected it. This becomes {@link #SILENT} if gossip declares it dead. */
        MISSED,
        SILENT
    }

    final String node;
    final String interfaceName;

    /** The source address of its last frame, or null if it has never been heard on this interface. */
    @Nullable
    MacAddress mac;

    Reachability reachability = Reachability.UNKNOWN;

    /** Whether it has ignored a round of probes, or gossip has lost or found it, since it was last heard. */
    boolean wasOutOfReach;

    /** When any frame was last received from it. */
    long heardAt = LONG_AGO;

    /** When it last replied for an IP that was being probed. */
    long repliedAt = LONG_AGO;

    /** When it last replied to any probe. */
    long answeredAt = LONG_AGO;

    /** When it first became {@link Reachability#MISSED} since it was last heard. */
    long missedAt = Prober.NEVER;

    /** When it last claimed an IP that it had not claimed before. */
    long tookIpAt = LONG_AGO;

    ProbeRateLimiter.Purpose purpose = ProbeRateLimiter.Purpose.BACKGROUND;
    long nextAudit = LONG_AGO;
    int unansweredAudits;

    final Set<IpAddress> queue = new LinkedHashSet<>();
    final Map<IpAddress, ProbeRound> rounds = new LinkedHashMap<>();

    Neighbor(String node, String interfaceName) {
        this.node = node;
        this.interfaceName = interfaceName;
    }

    boolean isBusy() {
        return !queue.isEmpty() || !rounds.isEmpty();
    }

    void enqueue(IpAddress ip) {
        if (!rounds.containsKey(ip)) {
            queue.add(ip);
        }
    }

    /** Stops probing the IP. Returns whether it was being probed. */
    boolean cancel(IpAddress ip) {
        return queue.remove(ip) || rounds.remove(ip) != null;
    }

    /** Stops all probes and returns their IPs. */
    List<IpAddress> cancelAll() {
        List<IpAddress> ips = new ArrayList<>(rounds.keySet());
        ips.addAll(queue);
        rounds.clear();
        queue.clear();
        return ips;
    }
}
