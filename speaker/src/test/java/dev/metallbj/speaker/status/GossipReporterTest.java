package dev.metallbj.speaker.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.runtime.report.BatchedWrites;
import dev.metallbj.runtime.report.ElectionReport;
import dev.metallbj.runtime.report.NodeReport;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GossipReporterTest {
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final List<NodeReport> reports = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(textBlock = """
            JOINED,   3, ALIVE ALIVE,     false
            JOINED,   3, ALIVE DEAD,      false
            JOINED,   3, SUSPECT DEAD,    true
            JOINED,   2, DEAD,            true
            JOINED,   4, ALIVE DEAD DEAD, true
            JOINED,   1, LEFT,            false
            ALONE,    1, '',              false
            ALONE,    3, '',              true
            STARTING, 3, DEAD DEAD,       false
            """)
    void onlyASpeakerThatIsCutOffKeepsWriting(Phase phase, int speakers, String statuses, boolean isCutOff) {
        GossipReporter reporter = newReporter(speakers);
        Map<String, Peer> peers = new HashMap<>();
        for (String status : statuses.isEmpty() ? List.<String>of() : List.of(statuses.split(" "))) {
            peers.put("peer-" + peers.size(), new Peer(Status.valueOf(status), Optional.empty(), 0, 0));
        }

        reporter.changed(new MemberMeta(1, 1, false, List.of(), false), new GroupSnapshot(phase, 0, peers, 0, 0));
        timers.remove().run();

        assertEquals(
                isCutOff,
                reports.getLast().election().flatMap(ElectionReport::heartbeat).isPresent());
        assertEquals(isCutOff, !timers.isEmpty(), "another report is scheduled");
    }

    @Test
    void reportsAStandInUntilItEnds() {
        GossipReporter reporter = newReporter(1);
        reporter.changed(
                new MemberMeta(1, 1, false, List.of(), false), new GroupSnapshot(Phase.JOINED, 0, Map.of(), 0, 0));
        timers.remove().run();

        reporter.standInChanged("b", true);
        reporter.standInChanged("c", true);
        assertEquals(Set.of("b", "c"), nextReportedStandIns());
        reporter.standInChanged("b", false);
        assertEquals(Set.of("c"), nextReportedStandIns());
    }

    @ParameterizedTest
    @CsvSource({"true, ALIVE, true", "false, DEAD, true", "false, ALIVE, false"})
    void aPeerThatHasReturnedIsBlockedOnlyIfItKeepsDying(boolean diesAgain, Status status, boolean isBlocked) {
        GossipReporter reporter = newReporter(2);
        setPeer(reporter, Status.DEAD);
        reporter.probed("b", true);
        reporter.report();

        if (diesAgain) {
            setPeer(reporter, Status.ALIVE);
            setPeer(reporter, Status.DEAD);
        }
        setPeer(reporter, status);
        reporter.report();
        List.copyOf(timers).forEach(Runnable::run);

        assertEquals(
                isBlocked ? List.of("GossipBlocked") : List.of(),
                reports.getLast().problems().stream()
                        .map(NodeReport.Problem::kind)
                        .toList());
    }

    private static void setPeer(GossipReporter reporter, Status status) {
        reporter.changed(
                new MemberMeta(1, 1, false, List.of(), false),
                new GroupSnapshot(Phase.JOINED, 0, Map.of("b", new Peer(status, Optional.empty(), 0, 0)), 0, 0));
    }

    private Set<String> nextReportedStandIns() {
        while (!timers.isEmpty()) {
            timers.remove().run();
        }
        return reports.getLast().election().map(ElectionReport::standInFor).orElseThrow();
    }

    private GossipReporter newReporter(int speakers) {
        var machine = new BatchedWrites.Scheduling(
                Runnable::run, (_, task) -> timers.add(task), Runnable::run, () -> 0, () -> 0);
        return new GossipReporter(
                "a", false, 7946, () -> speakers, machine, new NodeReportAggregator("1.0.0", machine, reports::add));
    }
}
