package dev.metallbj.speaker.layer2.listen;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.probe.Target;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Tracks announced IPs for which another node's kernel also replies. No frame signals the end of that condition, so the
 * IP is probed while it lasts. Owned by the announcer's loop thread.
 */
final class DuplicateReplyTracker {
    static final long NEVER = Long.MAX_VALUE;

    private static final long AGAIN = Duration.ofSeconds(60).toNanos();

    /** Covers two unanswered probes. */
    private static final long EXPIRY_TIMEOUT = Duration.ofSeconds(150).toNanos();

    private static final int MOST = 1024;

    private static final class Heard {
        final Target target;
        long at;
        long askAt;

        Heard(Target target) {
            this.target = target;
        }
    }

    private final Map<IpAddress, Map<String, Heard>> present = new LinkedHashMap<>();

    /**
     * Records that a node's kernel replied for an IP that this node announces.
     *
     * @return true for a new duplicate; false if it is known or the table is full
     */
    boolean heard(Claim claim, String other, long now) {
        if (!present.containsKey(claim.ip()) && present.size() == MOST) {
            return false;
        }
        Map<String, Heard> nodes = present.computeIfAbsent(claim.ip(), _ -> new LinkedHashMap<>());
        boolean isNew = !nodes.containsKey(other);
        Heard heard = nodes.computeIfAbsent(other, _ -> new Heard(new Target(claim.ip(), claim.interfaceName())));
        heard.at = now;
        heard.askAt = now + AGAIN;
        return isNew;
    }

    boolean isEmpty() {
        return present.isEmpty();
    }

    /**
     * Expires the duplicates that have not been heard again.
     *
     * @param isOurs whether this node still announces the IP
     * @param ask receives the targets to probe now
     * @param over receives the IPs for which no other node replies any longer
     */
    void conclude(long now, Predicate<IpAddress> isOurs, Consumer<Target> ask, Consumer<IpAddress> over) {
        for (Iterator<Map.Entry<IpAddress, Map<String, Heard>>> all =
                        present.entrySet().iterator();
                all.hasNext(); ) {
            Map.Entry<IpAddress, Map<String, Heard>> one = all.next();
            Map<String, Heard> nodes = one.getValue();
            nodes.values().removeIf(heard -> now - heard.at >= EXPIRY_TIMEOUT);
            if (nodes.isEmpty() || !isOurs.test(one.getKey())) {
                all.remove();
                over.accept(one.getKey());
                continue;
            }
            for (Heard heard : nodes.values()) {
                if (now - heard.askAt >= 0) {
                    heard.askAt = now + AGAIN;
                    ask.accept(heard.target);
                }
            }
        }
    }

    /** Returns when {@link #conclude} has work next. */
    long nextDue() {
        long next = NEVER;
        for (Map<String, Heard> nodes : present.values()) {
            for (Heard heard : nodes.values()) {
                next = Math.min(next, Math.min(heard.askAt, heard.at + EXPIRY_TIMEOUT));
            }
        }
        return next;
    }
}
