package dev.metallbj.speaker.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.runtime.report.ElectionReport;
import dev.metallbj.runtime.report.InterfaceSubnets;
import dev.metallbj.runtime.report.NodeReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OutdatedReportFilterTest {
    private static final NodeReport HEALTHY = report(true, Map.of());
    private static final NodeReport ONE_DEAD = report(true, Map.of("b", Instant.EPOCH));
    private static final NodeReport UNPLUGGED = report(false, Map.of());
    private static final NodeReport ISOLATED = report(true, Map.of("b", Instant.EPOCH, "c", Instant.EPOCH));

    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final Queue<Runnable> dueTasks = new ArrayDeque<>();
    private final List<NodeReport> passed = new ArrayList<>();
    private final OutdatedReportFilter filter =
            new OutdatedReportFilter(this::request, this::schedule, this::reconnected, passed::add);
    private boolean isApiReachable = true;
    private Duration latency = Duration.ZERO;
    private int reconnects;
    private int requests;

    OutdatedReportFilterTest() {
        filter.accept(HEALTHY);
    }

    private void schedule(Duration delay, Runnable task) {
        (delay.isZero() ? dueTasks : timers).add(task);
    }

    /** Runs the next timer, and then the tasks that need no time to pass. */
    private void runTimer() {
        timers.remove().run();
        while (!dueTasks.isEmpty()) {
            dueTasks.remove().run();
        }
    }

    private void reconnected() {
        reconnects++;
    }

    private boolean request(Duration timeout) {
        requests++;
        return isApiReachable && latency.compareTo(timeout) < 0;
    }

    private static NodeReport report(boolean isUp, Map<String, Instant> dead) {
        Optional<Instant> heartbeat = Optional.of(Instant.EPOCH).filter(_ -> dead.size() > 1);
        var election =
                new ElectionReport(1, false, 7946, false, true, List.of(), dead, Set.of(), heartbeat, Optional.empty());
        var link = new NodeReport.Link("eth0", "02:00:00:00:00:01", isUp);
        return new NodeReport(
                "1.0.0", List.of(link), List.of(), Optional.of(election), InterfaceSubnets.NONE, Set.of());
    }

    @Test
    void aFailoverCostsNoRequest() {
        filter.accept(ONE_DEAD);
        assertEquals(List.of(HEALTHY, ONE_DEAD), passed);
        assertEquals(0, requests);
    }

    @Test
    void aSpeakerBehindAFirewallReportsAtOnce() {
        filter.accept(ISOLATED);
        filter.accept(ISOLATED);
        assertEquals(List.of(HEALTHY, ISOLATED, ISOLATED), passed);
        assertEquals(1, requests);
        assertEquals(0, reconnects);
    }

    @Test
    void aReturningSpeakerDoesNotReportItsOwnOutage() {
        isApiReachable = false;
        filter.accept(UNPLUGGED);
        runTimer();
        isApiReachable = true;
        // The cable's return and the lost peers are reported while the request blocks the thread.
        dueTasks.add(() -> filter.accept(ISOLATED));
        runTimer();
        filter.accept(ISOLATED);
        filter.accept(HEALTHY);
        runTimer();
        assertEquals(Set.of(HEALTHY), Set.copyOf(passed));
        assertEquals(List.of(), List.copyOf(timers));
    }

    @Test
    void theWritersRestartOnceTheApiServerRespondsEvenIfGossipHasRecoveredFirst() {
        isApiReachable = false;
        filter.accept(ISOLATED);
        filter.accept(HEALTHY);
        runTimer();
        assertEquals(0, reconnects);
        isApiReachable = true;
        runTimer();
        assertEquals(1, reconnects);
        runTimer();
        assertEquals(1, reconnects);
        assertEquals(List.of(), List.copyOf(timers));
    }

    @Test
    void aSecondOutageIsWithheldToo() {
        isApiReachable = false;
        filter.accept(ISOLATED);
        isApiReachable = true;
        runTimer();
        isApiReachable = false;
        runTimer();
        isApiReachable = true;
        runTimer();
        assertEquals(2, reconnects);
        assertEquals(List.of(HEALTHY), passed);
    }

    @Test
    void aSlowApiServerOnlyDelaysAReport() {
        latency = Duration.ofSeconds(2);
        filter.accept(UNPLUGGED);
        runTimer();
        runTimer();
        assertEquals(List.of(HEALTHY, UNPLUGGED), passed);
    }

    @Test
    void aFailedInterfaceIsReportedAsSoonAsAStalledApiServerResponds() {
        isApiReachable = false;
        filter.accept(UNPLUGGED);
        isApiReachable = true;
        runTimer();
        assertEquals(List.of(HEALTHY, UNPLUGGED), passed);
    }

    @Test
    void aFailedInterfaceIsWithheldIfItHasCutOffThePeers() {
        isApiReachable = false;
        filter.accept(UNPLUGGED);
        filter.accept(report(false, Map.of("b", Instant.EPOCH, "c", Instant.EPOCH)));
        isApiReachable = true;
        runTimer();
        assertEquals(List.of(HEALTHY), passed);
    }

    @Test
    void anIsolationThatOutlastsTheOutageIsReported() {
        isApiReachable = false;
        filter.accept(ISOLATED);
        isApiReachable = true;
        runTimer();
        assertEquals(List.of(HEALTHY), passed);
        runTimer();
        assertEquals(List.of(HEALTHY, ISOLATED), passed);
    }
}
