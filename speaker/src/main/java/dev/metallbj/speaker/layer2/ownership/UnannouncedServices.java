package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.election.AnnounceFailedMessage;
import dev.metallbj.election.Decision;
import dev.metallbj.election.Decision.Excluded;
import dev.metallbj.election.Decision.Unannounced;
import dev.metallbj.election.Exclusion;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.election.Placement;
import dev.metallbj.election.ServiceView;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reports why no node announces a Service that has an IP. All speakers reach the same decision, so only the first live
 * speaker in the IP's node order emits the Warning, and the other speakers record that it did. A new cause is reported
 * after {@link #SETTLE_TIME}, and an unchanged cause at most once per {@link #REPEAT_INTERVAL}. Times are monotonic
 * nanoseconds. Owned by the announcer's loop thread.
 */
final class UnannouncedServices {
    /** The view combines several watches and gossip, so a failure that ends within this time is not reported. */
    private static final long SETTLE_TIME = Duration.ofSeconds(3).toNanos();

    /** Without this limit, a flapping node would cause a Warning for every Service each time it joins or leaves. */
    private static final long REPEAT_INTERVAL = Duration.ofMinutes(5).toNanos();

    private static final long NEVER = Long.MAX_VALUE;

    /** The reporting state of one Service. It keeps only hashes, because a message can be a kilobyte long. */
    private static final class Failure {
        boolean active;

        /** When to report an active failure, or when to forget one that has ended. */
        long dueAt = NEVER;

        boolean reported;
        int messageHash;
        int causeHash;
        long reportedAt;
        String reportedBy = "";

        /** Returns the first time, not before {@code time}, at which this cause may be reported. */
        long earliestReport(int cause, long time) {
            return reported && cause == causeHash ? Math.max(time, reportedAt + REPEAT_INTERVAL) : time;
        }
    }

    private final String node;
    private final Consumer<Notice> notices;
    private final Map<String, Failure> failures = new HashMap<>();
    private GroupSnapshot group = GroupSnapshot.OFF;
    private Members members = Members.EVERY_NODE;
    private long nextDue = NEVER;

    UnannouncedServices(String node, Consumer<Notice> notices) {
        this.node = node;
        this.notices = notices;
    }

    /** Updates the membership. A report that was due from a dead speaker after its last contact becomes due again. */
    void follow(GroupSnapshot present, Members live) {
        members = live;
        if (group.equals(present)) {
            return;
        }
        group = present;
        for (Failure failure : failures.values()) {
            Peer reporter = present.peers().get(failure.reportedBy);
            if (failure.active
                    && failure.reported
                    && reporter != null
                    && reporter.status() == Status.DEAD
                    && reporter.heardAt() - failure.reportedAt < 0) {
                failure.reported = false;
                schedule(failure, Math.min(failure.dueAt, failure.reportedAt));
            }
        }
    }

    /**
     * Records the result of a Service's election, and reports a failure if it is due.
     *
     * @param state provides the node order for the Service's IP, its pool and its last node
     */
    void decided(String service, ServiceView view, ServiceState state, Decision decision, long now) {
        if (!(decision instanceof Unannounced failed) || !isReportable(failed, state)) {
            close(service);
            return;
        }
        Failure failure = failures.computeIfAbsent(service, _ -> new Failure());
        int cause = causeHash(view, state.placement, failed);
        long settledAt = failure.earliestReport(cause, now + SETTLE_TIME);
        if (!failure.active) {
            failure.active = true;
            failure.messageHash = 0; // A recurrence is reported even if its message is the same.
            schedule(failure, settledAt);
            return;
        }
        if (failure.dueAt > now && failure.dueAt != NEVER) {
            schedule(failure, Math.min(failure.dueAt, settledAt));
            return;
        }
        String message = AnnounceFailedMessage.of(view, state.placement, failed);
        if (failure.reported && message.hashCode() == failure.messageHash) {
            failure.dueAt = NEVER;
        } else if (failure.dueAt == NEVER || failure.earliestReport(cause, now) > now) {
            schedule(failure, settledAt);
        } else {
            failure.dueAt = NEVER;
            failure.reported = true;
            failure.messageHash = message.hashCode();
            failure.causeHash = cause;
            failure.reportedAt = now;
            failure.reportedBy = selectReporter(state.order);
            if (failure.reportedBy.equals(node)) {
                notices.accept(new Notice.Unannounced(
                        service,
                        view.rankingIp(),
                        message,
                        state.receiver,
                        state.isOutageMeasured ? state.silence(now) : 0));
            }
        }
    }

    /** A new Service normally has no endpoints at first, but losing the last one is an outage. */
    private static boolean isReportable(Unannounced failed, ServiceState state) {
        return switch (failed.reason()) {
            case NO_ENDPOINTS -> !state.receiver.isEmpty();
            case IP_NOT_ALLOWED -> false; // The controller reports this, or the IP is another load balancer's.
            default -> true;
        };
    }

    /** Hashes the rules and the configuration behind a failure, but not which nodes exist or have a live speaker. */
    private static int causeHash(ServiceView view, Optional<Placement> placement, Unannounced failed) {
        List<Exclusion> rules = failed.excluded().stream()
                .map(Excluded::rule)
                .filter(rule -> rule != Exclusion.NO_LIVE_SPEAKER)
                .toList();
        return Objects.hash(failed.reason(), rules, placement, view.rankingIp(), view.labels());
    }

    /** Ends the failure of a Service that is announced again, was deleted or needs no announcement. */
    void close(String service) {
        Failure failure = failures.get(service);
        if (failure == null) {
            return;
        }
        failure.active = false;
        if (failure.reported) {
            schedule(failure, failure.reportedAt + REPEAT_INTERVAL); // Kept so that a recurrence is rate-limited.
        } else {
            failures.remove(service);
        }
    }

    /**
     * Handles the timers that have expired.
     *
     * @param mayReport whether this speaker's view of the membership is reliable
     * @param again receives the Services whose report is due; the caller must run their election again
     */
    void tick(long now, boolean mayReport, Consumer<String> again) {
        if (now < nextDue) {
            return;
        }
        nextDue = NEVER;
        for (Iterator<Map.Entry<String, Failure>> entries = failures.entrySet().iterator(); entries.hasNext(); ) {
            Map.Entry<String, Failure> entry = entries.next();
            Failure failure = entry.getValue();
            if (failure.dueAt > now) {
                nextDue = Math.min(nextDue, failure.dueAt);
            } else if (!failure.active) {
                entries.remove();
            } else {
                if (mayReport) {
                    again.accept(entry.getKey());
                } else {
                    failure.dueAt = now + SETTLE_TIME;
                }
                nextDue = Math.min(nextDue, now + SETTLE_TIME); // Retries if the election does not run.
            }
        }
    }

    /** Returns when {@link #tick} must be called next. */
    long nextDue() {
        return nextDue;
    }

    private void schedule(Failure failure, long time) {
        failure.dueAt = time;
        nextDue = Math.min(nextDue, time);
    }

    private String selectReporter(NodeOrder order) {
        for (String name : order.nodes()) {
            if (canReport(name)) {
                return name;
            }
        }
        return node; // No known node has a live speaker. A duplicate Event is better than none.
    }

    /** MetalLB's speakers do not emit this Event, but they can be recognized only through gossip. */
    private boolean canReport(String name) {
        if (group.phase() == GroupSnapshot.Phase.OFF) {
            return members.isLive(name);
        }
        Peer peer = group.peers().get(name);
        return name.equals(node) || peer != null && peer.isLive() && !peer.isMetalLb();
    }
}
