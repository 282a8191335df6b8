package dev.metallbj.speaker.status;

import dev.metallbj.runtime.report.BatchedWrites;
import dev.metallbj.runtime.report.ElectionReport;
import dev.metallbj.runtime.report.NodeReport;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Withholds what a speaker observes while its node is cut off from the API server. Such a report could be delivered
 * only after the node has returned, and would then describe the other nodes as dead. So a report with a new sign of
 * isolation is passed on only if the API server responds at once, or has responded again for {@link #REJOIN_TIME}.
 * Runs on the reporting thread.
 */
final class OutdatedReportFilter implements Consumer<NodeReport> {
    /** How long a returning speaker needs to rejoin, and all speakers to report that. */
    private static final Duration REJOIN_TIME = Duration.ofSeconds(10);

    /** A slower response may have waited for this node's network to return. */
    private static final Duration PROMPT_TIMEOUT = Duration.ofSeconds(1);

    /** An API server that is always slow must not withhold the reports forever. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(5);

    /** A death is normally reported within this time. It takes longer if a request has blocked the reporting thread. */
    private static final Duration MAX_REPORT_DELAY = Duration.ofSeconds(6);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    private final Predicate<Duration> isApiReachable;
    private final BatchedWrites.Timer timer;
    private final InstantSource clock;
    private final Consumer<NodeReport> listener;
    private NodeReport latest = NodeReport.NONE;
    private NodeReport passed = NodeReport.NONE;
    private boolean isWaiting;

    /** @param isApiReachable sends a request with the given timeout, and blocks until it completes */
    OutdatedReportFilter(
            Predicate<Duration> isApiReachable,
            BatchedWrites.Timer timer,
            InstantSource clock,
            Consumer<NodeReport> listener) {
        this.isApiReachable = isApiReachable;
        this.timer = timer;
        this.clock = clock;
        this.listener = listener;
    }

    @Override
    public void accept(NodeReport report) {
        latest = report;
        // The first complete report replaces that of the previous speaker, and is written only if the API responds.
        if (passed.election().isEmpty()
                || isUnremarkable()
                || !isWaiting && !isLate() && isApiReachable.test(PROMPT_TIMEOUT)) {
            pass();
        } else if (!isWaiting) {
            isWaiting = true;
            timer.after(RETRY_INTERVAL, () -> retry(false));
        }
    }

    /** @param hasRejoined whether the API server responded {@link #REJOIN_TIME} ago */
    private void retry(boolean hasRejoined) {
        if (isUnremarkable()) {
            isWaiting = false;
        } else if (!isApiReachable.test(RETRY_TIMEOUT)) {
            timer.after(RETRY_INTERVAL, () -> retry(false));
        } else if (hasRejoined) {
            isWaiting = false;
            pass();
        } else {
            timer.after(REJOIN_TIME, () -> retry(true));
        }
    }

    /** Returns whether the report has waited for a request, which may have ended only when the network returned. */
    private boolean isLate() {
        Map<String, Instant> dead = deadPeers(latest);
        return !deadPeers(passed).keySet().containsAll(dead.keySet())
                && dead.values().stream().allMatch(clock.instant().minus(MAX_REPORT_DELAY)::isAfter);
    }

    private static Map<String, Instant> deadPeers(NodeReport report) {
        return report.election().map(ElectionReport::deadPeers).orElse(Map.of());
    }

    private void pass() {
        passed = latest;
        listener.accept(latest);
    }

    private boolean isUnremarkable() {
        return signsOfIsolation(passed).containsAll(signsOfIsolation(latest));
    }

    /** A single dead peer is no such sign, so an ordinary failover costs no additional request. */
    private static Set<String> signsOfIsolation(NodeReport report) {
        Set<String> signs = new HashSet<>();
        report.links().stream().filter(link -> !link.up()).forEach(link -> signs.add("link " + link.name()));
        report.election().ifPresent(election -> {
            election.heartbeat().ifPresent(_ -> signs.add("heartbeat"));
            if (election.deadPeers().size() > 1) {
                election.deadPeers().keySet().forEach(peer -> signs.add("peer " + peer));
            }
        });
        return signs;
    }
}
