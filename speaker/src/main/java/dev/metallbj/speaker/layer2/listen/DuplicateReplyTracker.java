package dev.metallbj.speaker.layer2.listen;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.probe.Target;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Tracks announced IPs for which another node's kernel also replies. No frame signals the end of that condition, so the
 * IP is probed while it lasts. Owned by the announcer's loop thread.
 */
final class DuplicateReplyTracker {
    private static final long PROBE_INTERVAL = Duration.ofSeconds(60).toNanos();

    /** Covers two unanswered probes. */
    private static final long EXPIRY_TIMEOUT = Duration.ofSeconds(150).toNanos();

    private static final int MAX_DUPLICATES = 1024;

    private record Key(IpAddress ip, String node) {}

    private record Duplicate(Target target, long expiresAt, long probeAt) {}

    private final Map<Key, Duplicate> duplicates = new LinkedHashMap<>();

    /**
     * Records that a node's kernel replied for an IP that this node announces.
     *
     * @return true for a new duplicate; false if it is known or the table is full
     */
    boolean heard(Claim claim, String node, long now) {
        Key key = new Key(claim.ip(), node);
        Target target = new Target(claim.ip(), claim.interfaceName());
        return (duplicates.size() < MAX_DUPLICATES || duplicates.containsKey(key))
                && duplicates.put(key, new Duplicate(target, now + EXPIRY_TIMEOUT, now + PROBE_INTERVAL)) == null;
    }

    /**
     * Expires the duplicates that have not been heard again.
     *
     * @param isAnnounced whether this node still announces the IP
     * @param probe receives the targets to probe now
     * @param ended receives the IPs for which no other node replies any longer
     */
    void conclude(long now, Predicate<IpAddress> isAnnounced, Consumer<Target> probe, Consumer<IpAddress> ended) {
        Set<IpAddress> expired = new HashSet<>();
        for (Key key : List.copyOf(duplicates.keySet())) {
            Duplicate duplicate = Objects.requireNonNull(duplicates.get(key));
            if (now >= duplicate.expiresAt || !isAnnounced.test(key.ip)) {
                duplicates.remove(key);
                expired.add(key.ip);
            } else if (now >= duplicate.probeAt) {
                duplicates.put(key, new Duplicate(duplicate.target, duplicate.expiresAt, now + PROBE_INTERVAL));
                probe.accept(duplicate.target);
            }
        }
        duplicates.keySet().forEach(key -> expired.remove(key.ip));
        expired.forEach(ended);
    }

    boolean isEmpty() {
        return duplicates.isEmpty();
    }
}
