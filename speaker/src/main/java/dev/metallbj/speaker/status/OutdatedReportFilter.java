package dev.metallbj.speaker.status;

import dev.metallbj.runtime.report.BatchedWrites;
import dev.metallbj.runtime.report.NodeReport;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Withholds what a speaker observes while its node is cut off from the API server. Such a report could be delivered
 * only after the node has returned, and would then describe the other nodes as dead. So a report with a new sign of
 * isolation is passed on only if the API server responds at once, or has responded again for {@link #REJOIN_TIME}. A
 * speaker that still reaches its peers need not rejoin, so its report waits only for the response. Also notifies the
 * writers when such an outage ends. Runs on the reporting thread.
 */
final class OutdatedReportFilter implements Consumer<NodeReport> {
    /** How long a returning speaker needs to rejoin, and all speakers to report that. */
    private static final Duration REJOIN_TIME = Duration.ofSeconds(10);

    /** A slower response may have waited for this node's network to return. */
    private static final Duration PROMPT_TIMEOUT = Duration.ofSeconds(1);

    /** An API server that is always slow must not withhold the reports forever. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    private final Predicate<Duration> isApiReachable;
    private final BatchedWrites.Timer timer;
    private final Runnable onReconnect;
    private final Consumer<NodeReport> listener;
    private NodeReport latest = NodeReport.NONE;
    private NodeReport passed = NodeReport.NONE;
    private boolean isWaiting;

    /**
     * Creates the filter.
     *
     * @param isApiReachable sends a request with the given timeout, and blocks until it completes
     * @param onReconnect called when the API server responds again
     */
    OutdatedReportFilter(
            Predicate<Duration> isApiReachable,
            BatchedWrites.Timer timer,
            Runnable onReconnect,
            Consumer<NodeReport> listener) {
        this.isApiReachable = isApiReachable;
        this.timer = timer;
        this.onReconnect = onReconnect;
        this.listener = listener;
    }

    @Override
    public void accept(NodeReport report) {
        latest = report;
        // The first complete report replaces that of the previous speaker, and is written only if the API responds.
        if (passed.election().isEmpty() || isUnremarkable() || !isWaiting && isApiReachable.test(PROMPT_TIMEOUT)) {
            pass();
        } else if (!isWaiting) {
            isWaiting = true;
            timer.after(RETRY_INTERVAL, this::awaitApiServer);
        }
    }

    private void awaitApiServer() {
        if (isApiReachable.test(RETRY_TIMEOUT)) {
            onReconnect.run();
            // The changes that occurred during the request are queued on this thread, and must be applied first.
            timer.after(Duration.ZERO, this::passIfPeersAreReachable);
            timer.after(REJOIN_TIME, this::endWait);
        } else {
            timer.after(RETRY_INTERVAL, this::awaitApiServer);
        }
    }

    private void passIfPeersAreReachable() {
        if (!isUnremarkable() && signsOfLostPeers(latest).isEmpty()) {
            pass();
        }
    }

    private void endWait() {
        if (isUnremarkable()) {
            isWaiting = false;
        } else if (isApiReachable.test(RETRY_TIMEOUT)) {
            isWaiting = false;
            pass();
        } else {
            timer.after(RETRY_INTERVAL, this::awaitApiServer);
        }
    }

    private void pass() {
        passed = latest;
        listener.accept(latest);
    }

    private boolean isUnremarkable() {
        return signsOfIsolation(passed).containsAll(signsOfIsolation(latest));
    }

    private static Set<String> signsOfIsolation(NodeReport report) {
        Set<String> signs = signsOfLostPeers(report);
        report.links().stream().filter(link -> !link.up()).forEach(link -> signs.add("link " + link.name()));
        return signs;
    }

    /** A single dead peer is no such sign, so an ordinary failover costs no additional request. */
    private static Set<String> signsOfLostPeers(NodeReport report) {
        Set<String> signs = new HashSet<>();
        report.election().ifPresent(election -> {
            election.heartbeat().ifPresent(_ -> signs.add("heartbeat"));
            if (election.deadPeers().size() > 1) {
                election.deadPeers().keySet().forEach(peer -> signs.add("peer " + peer));
            }
        });
        return signs;
    }
}
