package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.election.ServiceView.TrafficPolicy;
import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.runtime.report.Move;
import dev.metallbj.runtime.report.Move.Cause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the speakers' Events with the replies that a client gets (behaviour 4.10). */
class MoveEventsTest {
    private static final long TOLERANCE_MILLIS = 500;

    private Script script = new Script("nodes=3 services=0");
    private final List<String> services = new ArrayList<>();

    /** Creates the Service with Pods on these nodes, and has the first one announce it. */
    private void start(TrafficPolicy policy, String... nodes) {
        services.add(script.addService(script.poolAddress(0), policy));
        settleOn(nodes);
    }

    /** Creates two Local Services with one IP and a Pod on n1, as for DNS over TCP and UDP. */
    private void startWithSharedIp() {
        services.addAll(List.of(script.addService(script.poolAddress(0), TrafficPolicy.LOCAL), "udp"));
        services.forEach(
                name -> script.api().apply(name, script.poolAddress(0), TrafficPolicy.LOCAL, true, List.of("n1")));
        settleOn("n1");
    }

    private void settleOn(String... nodes) {
        runPodsOn(nodes);
        script.runIdle(Script.BOOT_DELAY + 5_000);
        services.forEach(name -> script.api().setHome(name, nodes[0]));
        script.settle(10_000);
        assertEquals(List.of(nodes[0]), script.owners());
    }

    private void runPodsOn(String... nodes) {
        services.forEach(name -> script.api().setPods(name, List.of(nodes), List.of(nodes)));
    }

    /** Returns the Event of the node that announces the Service now. */
    private Move lastMove() {
        int number = script.nodeNames().indexOf(script.owners().getFirst()) + 1;
        return script.api().moveEvents(script.cluster().node(number)).getLast();
    }

    private void assertLastMove(Optional<String> from, Cause cause) {
        Move move = lastMove();
        assertEquals(List.of(from, cause), List.of(move.from(), move.cause()));
        long outage = script.recorder().longestOutage();
        assertTrue(
                Math.abs(move.silent().orElseThrow().toMillis() - outage) <= TOLERANCE_MILLIS,
                move + " after " + outage + " ms");
    }

    private void removePodsFor(long millis, String... next) {
        runPodsOn();
        script.run(millis, 10);
        runPodsOn(next);
        script.run(5_000, 10);
    }

    @Test
    void aRestoredServiceDoesNotRepeatItsFailover() {
        start(TrafficPolicy.CLUSTER, "n1", "n2", "n3");
        script.begin("CABLE n1 eth0");
        script.run(5_000);
        assertLastMove(Optional.of("n1"), Cause.FAILOVER);
        // The second outage has no Warning, because its cause is the same.
        for (long outage : new long[] {12_000, 20_000}) {
            script.settle(10_000);
            removePodsFor(outage, "n2", "n3");
            assertLastMove(Optional.empty(), Cause.RULES);
        }
    }

    @Test
    void aReturnAfterADrainIsNotARequest() {
        start(TrafficPolicy.CLUSTER, "n1", "n2", "n3");
        script.during(5_000, "CABLE n1 eth0");
        script.runIdle(200_000);
        String home = script.owners().getFirst();
        assertEquals(List.of(home), script.homes());
        script.recorder().reset();
        script.during(2_000, "CORDON " + home);
        String successor = script.owners().getFirst();
        assertLastMove(Optional.of(home), Cause.DRAIN);
        script.run(5_000, 10);
        assertEquals(List.of(home), script.owners());
        assertLastMove(Optional.of(successor), Cause.RETURN);
    }

    @Test
    void aDrainReportsItsOutage() {
        start(TrafficPolicy.LOCAL, "n1");
        script.begin("CORDON n1");
        removePodsFor(8_000, "n2");
        assertLastMove(Optional.of("n1"), Cause.DRAIN);
    }

    @Test
    void aNodeThatFailsAfterItsDrainCausesNoFailover() {
        start(TrafficPolicy.LOCAL, "n1");
        script.begin("CORDON n1");
        runPodsOn();
        script.run(8_000, 10);
        script.begin("CABLE n1 eth0");
        removePodsFor(8_000, "n2");
        assertLastMove(Optional.of("n1"), Cause.DRAIN);
    }

    @Test
    void theFailureOfTheOnlyNodeWithAPodIsReportedAtOnce() {
        start(TrafficPolicy.LOCAL, "n1");
        script.begin("CABLE n1 eth0");
        script.run(5_000, 10);
        List<String> warnings = script.api().warningEvents();
        assertTrue(warnings.stream().anyMatch(text -> text.contains("no live speaker: n1")), warnings::toString);
        script.run(50_000, 10);
        script.end("CABLE n1 eth0");
        script.run(30_000, 10);
        assertLastMove(Optional.empty(), Cause.RULES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILL n1", "PAUSE n1", "REPLACE n1"})
    void aSpeakerWithAStandInCausesNoWarning(String fault) {
        start(TrafficPolicy.LOCAL, "n1");
        script.during(20_000, fault);
        script.run(20_000, 10);
        assertEquals(List.of(), script.api().warningEvents());
    }

    @Test
    void theOutageOfASharedIpIsMeasured() {
        startWithSharedIp();
        script.begin("CORDON n1");
        removePodsFor(20_000, "n2");
        assertLastMove(Optional.of("n1"), Cause.DRAIN);
    }

    @Test
    void theStandInOfASharedIpCausesNoWarning() {
        startWithSharedIp();
        script.during(10_000, "REPLACE n1");
        script.run(10_000, 10);
        script.assertOutageAtMost(0);
        assertEquals(List.of(), script.api().warningEvents());
    }

    @ParameterizedTest
    @CsvSource({"CORDON n1, DRAIN", "CABLE n1 eth0, FAILOVER"})
    void aNodeBehindAFirewallHasNotBeenSilent(String fault, Cause cause) {
        start(TrafficPolicy.CLUSTER, "n1", "n2", "n3");
        script.begin("GOSSIP_BLOCKED n1");
        script.runIdle(60_000);
        script.begin(fault);
        script.run(10_000, 10);
        assertLastMove(Optional.of("n1"), cause);
    }

    /** The failed node is still heard, so its successor cannot know when the clients lost it. */
    @ParameterizedTest
    @CsvSource({
        "STORAGE_PORT, CABLE",
        "SECOND_NIC, DEAD_PORT",
        "SECOND_NIC SECOND_PORT_ROUTES, CABLE",
        "SPARE_PORT SLOW_FAILOVER, CABLE"
    })
    void aFailoverBesideASecondPortHasNoDuration(String layout, String fault) {
        script = new Script("nodes=3 services=0 " + layout);
        start(TrafficPolicy.CLUSTER, "n1", "n2", "n3");
        script.begin(fault + " n1 eth0");
        script.run(10_000, 10);
        assertEquals(new Move(Optional.of("n1"), Cause.FAILOVER, Optional.empty()), lastMove());
    }

    @ParameterizedTest
    @CsvSource({
        "SLOW_FAILOVER, CABLE, true",
        "IDLE, DEAD_PORT, false",
        "STORAGE_PORT, CABLE, false",
        "STORAGE_PORT SLOW_FAILOVER, CABLE, false",
        "SPARE_PORT, DEAD_PORT, false",
        "SECOND_NIC, CABLE, false"
    })
    void theOnlyNodeWithAPodReportsTheWholeOutageOrNone(String layout, String fault, boolean isKnown) {
        script = new Script("nodes=3 services=0 " + layout);
        start(TrafficPolicy.LOCAL, "n1");
        for (int i = 0; i < 2; i++) {
            int earlier = script.api().moveEvents(script.cluster().node(1)).size();
            script.during(14_000, fault + " n1 eth0");
            script.run(20_000, 10);
            List<Duration> outages = script.api().moveEvents(script.cluster().node(1)).stream()
                    .skip(earlier)
                    .flatMap(move -> move.silent().stream())
                    .toList();
            assertTrue(!isKnown || !outages.isEmpty());
            outages.forEach(outage ->
                    assertTrue(Math.abs(outage.toMillis() - 14_000) <= 2 * TOLERANCE_MILLIS, outage::toString));
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 1, 20", "1, 0, 20", "0, 1, 400"})
    void anOutageBeginsWhenBothCablesArePulled(int first, int second, long gapMillis) {
        script = new Script("nodes=3 services=0 STORAGE_PORT SLOW_FAILOVER");
        start(TrafficPolicy.LOCAL, "n1");
        List<Port> ports = script.cluster().node(1).servicePorts();
        Runnable plugInFirst = ports.get(first).disconnect();
        script.run(gapMillis);
        Runnable plugInSecond = ports.get(second).disconnect();
        script.run(9_000, 10);
        plugInFirst.run();
        script.run(gapMillis);
        plugInSecond.run();
        script.run(10_000, 10);
        List<Long> outages = script.api().moveEvents(script.cluster().node(1)).stream()
                .flatMap(move -> move.silent().stream())
                .map(Duration::toMillis)
                .filter(millis -> millis > 0)
                .toList();
        assertEquals(1, outages.size(), outages::toString);
        assertTrue(Math.abs(outages.getFirst() - 9_000 - gapMillis) <= TOLERANCE_MILLIS, outages::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CABLE", "DEAD_PORT"})
    void aMemberThatLosesTheClientsNetworkLeavesTheDurationUnknown(String fault) {
        script = new Script("nodes=3 services=0 TWO_NETWORKS SLOW_FAILOVER");
        start(TrafficPolicy.CLUSTER, "n1", "n2", "n3");
        script.begin(fault + " n1 eth1");
        script.run(20_000, 10);
        assertEquals(
                List.of(Optional.of("n1"), Optional.empty()),
                List.of(lastMove().from(), lastMove().silent()));
    }

    @Test
    void aSpeakerThatMayBeCutOffClaimsNoOutage() {
        start(TrafficPolicy.CLUSTER, "n1", "n2", "n3");
        script.during(35_000, "DEAD_PORT n3 eth0");
        assertEquals(
                new Move(Optional.of("n1"), Cause.FAILOVER, Optional.of(Duration.ZERO)),
                script.api().moveEvents(script.cluster().node(3)).getLast());
    }

    /** Kubernetes marks the Pods of a node that has just returned as ready a little later. */
    @Test
    void anOutageJustAfterAMeasuredOneIsMeasuredToo() {
        start(TrafficPolicy.LOCAL, "n1");
        script.cluster().node("n1").skipWatchBackoff();
        script.during(14_000, "CABLE n1 eth0");
        script.run(900, 10);
        removePodsFor(1_700, "n1");
        long outage = lastMove().silent().orElseThrow().toMillis();
        assertTrue(Math.abs(outage - 1_700) <= TOLERANCE_MILLIS, () -> outage + " ms");
    }
}
