package dev.metallbj.lab.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.simulation.check.Invariant;
import dev.metallbj.lab.simulation.check.IpRecord;
import dev.metallbj.lab.simulation.check.Limits;
import dev.metallbj.lab.simulation.check.Violation;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.fault.Plan;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.speaker.membership.meta.WatchedKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the checker rejects speakers that behave badly. It runs one plan and judges the result by another. */
class CheckerTest {
    @ParameterizedTest
    @ValueSource(strings = {"KILL", "PAUSE", "REPLACE"})
    void speakersWithoutStandInsFail(String fault) {
        String plan = "; 15..27 " + fault + " n1";

        List<Violation> violations =
                compare("nodes=3 NO_STAND_IN" + plan, "nodes=3" + plan).withWorstCase(0);

        assertTrue(violations.toString().contains("a stand-in should have replied"), violations::toString);
    }

    @Test
    void movesAtEveryChangeOfAFlappingCableFail() {
        String layout = "nodes=3 TWO_NETWORKS";

        List<Violation> violations = compare(
                        layout + "; 15..17 LABEL n1; 20..22 LABEL n1",
                        layout + "; 15..17 CABLE n1 eth1; 20..22 CABLE n1 eth1")
                .withWorstCase(0);

        assertTrue(violations.toString().contains("moved 4 times"), violations::toString);
    }

    /** The IPs of n1 stay down in the first plan, because no other node can know that it does not reach the clients. */
    @Test
    void anOutageThatMetalLbDoesNotHaveFails() {
        Comparison comparison = compare(
                "nodes=2 TWO_NETWORKS NO_GATEWAY; 15..45 DEAD_PORT n1 eth1",
                "nodes=2 TWO_NETWORKS NO_GATEWAY; 15..45 REBOOT n1 4000");

        assertTrue(has(comparison.withSamePlacement(), Invariant.DOWNTIME));
        assertTrue(has(comparison.withWorstCase(1), Invariant.LONG_OUTAGE));
    }

    /** A user moves an IP to n1, which has no address from which to check its port. */
    @Test
    void aMoveToAnUndetectableDeadPortCountsOnlyInTheTotals() {
        Outcome outcome =
                History.runRandom(Plan.parse("nodes=2 services=2 seed=800509 TWO_NETWORKS NAMED_INTERFACE NO_ADDRESS;"
                        + " 15..30 DEAF n1 eth1; 16..35 MOVE_HOME n1 1"));

        assertEquals(List.of(), outcome.violations());
        assertTrue(outcome.comparison().ours().downtime()
                > outcome.comparison().theirs().downtime() + 10 * Scheduler.SECOND);
    }

    @Test
    void totalsAreJudgedOnlyInAFullSample() {
        Outcome sameAsMetalLb =
                History.runRandom(Plan.parse("nodes=2 TWO_NETWORKS NO_GATEWAY; 15..45 DEAD_PORT n1 eth1"));
        Summary summary = new Summary();
        for (int i = 1; i < Summary.FULL_SAMPLE; i++) {
            summary.add(sameAsMetalLb);
        }
        assertEquals(List.of(), summary.failures());

        summary.add(sameAsMetalLb);

        assertEquals(List.of("downtime must be below 0.9 of MetalLB's"), summary.failures());
    }

    @Test
    void aHistoryIsCheckedToItsEndAfterAViolation() {
        Outcome outcome = History.run(
                Plan.parse("nodes=3; 20.. SWITCH_OFF eth0"), Limits.DEFAULT, history -> history.expect(false, "never"));

        assertTrue(has(outcome.violations(), Invariant.EXPECTATION));
        assertEquals(Invariant.SETTLED, outcome.invariant().orElseThrow());
        Summary summary = new Summary();
        summary.add(outcome);
        assertFalse(summary.failures().isEmpty());
    }

    /** The third node relays the gossip of the other two, so no invariant demands a move. */
    @Test
    void anOutageThatNoSpeakerCanNoticeCountsAsDowntime() {
        Outcome outcome = History.runRandom(
                Plan.parse("nodes=3 services=12 TWO_NETWORKS FEW_PODS; 15..45 PAIR_BLOCKED n1 eth0 2"));
        assertEquals(List.of(), outcome.invariants());
        assertTrue(outcome.comparison().ours().downtime() >= 30 * Scheduler.SECOND);
    }

    /** The API keeps listing n1 as Ready, so the speakers leave its IPs where they are. */
    @Test
    void speakersThatLeaveIpsOnANodeWithStaleRulesFail() {
        Outcome outcome = History.run(
                Plan.parse("nodes=3 FEW_PODS; 15..110 AGENTS_DOWN n1; 20..21 ROLLOUT"),
                Limits.DEFAULT,
                history -> history.cluster()
                        .scheduler()
                        .every(
                                10 * Scheduler.MILLISECOND,
                                () -> history.cluster().api().overwriteReadyNodes(Set.of("n1", "n2", "n3"))));
        assertEquals(List.of(Invariant.AVAILABLE), outcome.invariants());
    }

    /** The watch on the Nodes resumes first, so n2 has a newer object than the holders, and old home nodes or Pods. */
    @ParameterizedTest
    @ValueSource(strings = {"; 15..73 CABLE n2 eth0", " local=12; 15..73 CABLE n2 eth0; 30..110 ENDPOINTS n2"})
    void aReturningSpeakerThatTrustsItsOutdatedViewFails(String plan) {
        Outcome outcome = History.run(Plan.parse("nodes=3 services=12" + plan), Limits.DEFAULT, history -> {
            Node returning = history.cluster().node(2);
            returning.ignoreReportedRevisions();
            List<Runnable> watches = List.of(
                    returning.closeWatch(WatchedKind.SERVICES), returning.closeWatch(WatchedKind.ENDPOINT_SLICES));
            history.runUntil(85);
            watches.forEach(Runnable::run);
        });

        assertTrue(outcome.violations().toString().contains("with an outdated view"), outcome::toString);
    }

    @Test
    void anAcceptedFailureExcusesOnlyItsOwnInvariantsAndExcess() {
        Plan plan = AcceptedFailures.plans().getFirst();
        Outcome known = History.replay(plan);
        assertTrue(known.violation().isPresent());
        assertFalse(AcceptedFailures.hasNewViolation(known));
        List<Violation> other = List.of(new Violation(Invariant.SETTLED, "a new fault"));
        assertTrue(AcceptedFailures.hasNewViolation(new Outcome(plan, 0, other, known.timeline(), known.comparison())));

        Comparison longer = compare("nodes=2; 15..115 SWITCH_OFF eth0", "nodes=2");
        assertTrue(
                AcceptedFailures.hasNewViolation(new Outcome(plan, 0, known.violations(), known.timeline(), longer)));
    }

    private static Comparison compare(String actual, String expected) {
        List<IpRecord> records = new ArrayList<>();
        History.run(
                Plan.parse(actual),
                Limits.DEFAULT,
                history -> records.addAll(history.monitor().records()));
        return new Comparison(Plan.parse(expected), records);
    }

    private static boolean has(List<Violation> violations, Invariant invariant) {
        return violations.stream().anyMatch(violation -> violation.invariant() == invariant);
    }
}
