package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.election.ServiceView.TrafficPolicy;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that IPs go to the nodes that can forward their traffic, and move no more than that needs (behaviour 5.12). */
@Tag("long")
class ForwardingTest {
    private static final int SERVICES = 9;
    private static final String LAYOUT = "nodes=3 services=" + SERVICES + " ";

    /** The time from a kubelet's last heartbeat until its Node is NotReady. */
    private static final int GRACE_PERIOD = 50_000;

    @ParameterizedTest
    @CsvSource({"API_BLOCKED n1, IDLE", "API_BLOCKED n1, ''", "AGENTS_DOWN n1, IDLE", "AGENTS_DOWN n1, ''"})
    void theIpsOfANodeThatStaysNotReadyMoveOnce(String fault, String option) {
        Script script = start(option);
        int owned = script.countOwnedBy("n1");
        script.begin(fault);
        script.runIdle(GRACE_PERIOD + 19_000);
        script.assertNoMoves();
        script.run(3_000);
        assertEquals(0, script.countOwnedBy("n1"));

        // The node returns while it is still the home of its IPs.
        script.end(fault);
        script.runIdle(60_000);
        assertEquals(owned, script.recorder().moveCount());
        script.assertOutageAtMost(0);
    }

    /** The speakers learn of the condition at different times, so they disagree about how long it has lasted. */
    @Test
    void aPreferredNodeGetsItsIpsBackOnlyWhenItIsReady() {
        Script script = startPreferringN1();
        script.begin("API_BLOCKED n1", "AGENTS_DOWN n1");
        script.runIdle(GRACE_PERIOD + 22_000);
        script.end("API_BLOCKED n1");
        script.runIdle(30_000);
        script.during(3_000, "REPLACE n2");
        script.runIdle(30_000);
        assertEquals(0, script.countOwnedBy("n1"));
        script.assertMovesPerIpAtMost(1);

        script.begin("NOT_READY n3");
        script.end("AGENTS_DOWN n1");
        script.runIdle(30_000);
        assertEquals(SERVICES, script.countOwnedBy("n1"));
        script.assertMovesPerIpAtMost(2);
    }

    @Test
    void aFailoverAvoidsANodeThatHasJustBecomeNotReady() {
        Script script = start("IDLE");
        int owned = script.countOwnedBy("n2");
        script.begin("NOT_READY n2");
        script.runIdle(1_000);
        script.begin("REBOOT n1");
        script.run(1_000);
        assertEquals(SERVICES - owned, script.countOwnedBy("n3"));
        script.assertOutageAtMost(500);
    }

    @ParameterizedTest
    @CsvSource({
        "AGENTS_DOWN n1, 60",
        "NOT_READY n1, 15",
        "API_DOWN, 120",
        "CONTROL_PLANE_OUTAGE 15000, 55",
        "CONTROL_PLANE_OUTAGE 15000, 62",
        "CONTROL_PLANE_OUTAGE 15000, 120"
    })
    void aKubeletRestartOrAControlPlaneOutageMovesNothing(String fault, int seconds) {
        Script script = start("IDLE");
        script.begin(fault);
        script.runIdle(seconds * 1_000L);
        script.end(fault);
        script.runIdle(45_000);
        script.assertNoMoves();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 8_000, 90_000})
    void nodesThatAllBecomeNotReadyAndThenReadyKeepTheirIps(int outage) {
        Script script = start("");
        for (String node : script.nodeNames()) {
            script.begin("NOT_READY " + node);
            script.runIdle(5_000);
        }
        script.runIdle(outage);
        for (String node : script.nodeNames().reversed()) {
            script.end("NOT_READY " + node);
            script.runIdle(5_000);
        }
        script.runIdle(30_000);
        script.assertNoMoves();
    }

    /** Kubernetes marks all Pods as not ready. The seed decides the order in which the watches reconnect. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void kubeletsThatReturn70SecondsApartMoveNothing(int seed) {
        Script script = start("IDLE seed=" + seed);
        script.services().forEach(service -> script.api().setPods(service, List.of("n2"), List.of("n2")));
        script.begin("CONTROL_PLANE_OUTAGE 70000");
        script.runIdle(100_000);
        script.end("CONTROL_PLANE_OUTAGE 70000");
        script.runIdle(100_000);
        script.assertNoMoves();
        script.ips().forEach(ip -> assertEquals(1, script.recorder().replies(ip).size()));
    }

    @Test
    void aSpeakerWithStaleCachesTakesNoIpThatItsOwnerHasWithdrawn() {
        Script script = start("IDLE");
        script.begin("API_BLOCKED n1");
        script.services().forEach(service -> script.api().setPods(service, List.of(), List.of()));
        script.runIdle(30_000);
        script.assertNoMoves();
    }

    /** n1 ranks first again after its return, and misses the time without endpoints. */
    @ParameterizedTest(name = "gossip is blocked on a third node: {0}")
    @ValueSource(booleans = {false, true})
    void anIpWhoseOwnerDidNotRankFirstReturnsWithItsEndpoints(boolean isGossipBlocked) {
        Script script = start("IDLE");
        script.begin("CONTROLLER_DOWN");
        script.during(5_000, "CABLE n1 eth0");
        if (isGossipBlocked) {
            script.begin("GOSSIP_BLOCKED n3");
        }
        script.settle(10_000);
        script.begin("API_BLOCKED n1");
        script.services().forEach(service -> script.api().setPods(service, List.of(), List.of()));
        script.runIdle(1_000);
        script.services().forEach(service -> script.api().setPods(service, script.nodeNames(), script.nodeNames()));
        script.end("API_BLOCKED n1");
        script.runIdle(10_000);
        script.ips().forEach(ip -> assertEquals(1, script.recorder().replies(ip).size()));
    }

    @Test
    void kubeletRestartsMoveNothingWhileOneNodeStaysNotReady() {
        Script script = new Script("IDLE nodes=5 services=20");
        script.begin("REBOOT n5");
        script.settle(2 * GRACE_PERIOD);
        for (String node : List.of("n1", "n2", "n3", "n4")) {
            script.begin("NOT_READY " + node);
            script.runIdle(12_000);
            script.end("NOT_READY " + node);
            script.runIdle(6_000);
        }
        script.runIdle(90_000);
        script.assertNoMoves();
    }

    @Test
    void theIpsOfANodeThatDoesNotReturnAfterAnOutageMoveOnce() {
        Script script = start("IDLE");
        int owned = script.countOwnedBy("n2");
        script.begin("CONTROL_PLANE_OUTAGE 70000", "AGENTS_DOWN n2");
        script.runIdle(100_000);
        script.end("CONTROL_PLANE_OUTAGE 70000");
        script.runIdle(120_000);
        assertEquals(0, script.countOwnedBy("n2"));
        script.runIdle(60_000);
        assertEquals(owned, script.recorder().moveCount());
    }

    @Test
    void aNodeWithNetworkUnavailableKeepsOnlyWhatNoOtherNodeCanServe() {
        Script script = start("IDLE");
        String local = script.addService(script.poolAddress(SERVICES), TrafficPolicy.LOCAL);
        script.api().setPods(local, List.of("n1"), List.of("n1"));
        script.settle(5_000);
        script.begin("PLUGIN_RESTART n1");
        script.run(1_000);
        assertEquals(SERVICES, script.owners().indexOf("n1"));
        script.runIdle(30_000);
        script.assertOutageAtMost(0);
    }

    @Test
    void aPreferredNodeGetsNoIpUntilItsPluginHasHadTimeToStart() {
        Script script = startPreferringN1();
        script.during(3_000, "LATE_PLUGIN n1 30000");
        script.recorder().reset();
        script.run(10_000);
        script.api().setHome(script.addService(script.poolAddress(SERVICES), TrafficPolicy.CLUSTER), "n1");
        script.runIdle(50_000);
        assertEquals(0, script.countOwnedBy("n1"));
        assertTrue(script.recorder().moves().values().stream()
                .flatMap(List::stream)
                .noneMatch(move -> move.contains("n1")));
        script.runIdle(10_000);
        assertEquals(SERVICES + 1, script.countOwnedBy("n1"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void afterAPowerFailureTheFirstNodeAnnouncesAtOnceAndTheIpsGoHome(int nodes) {
        Script script = new Script("IDLE nodes=" + nodes + " services=" + SERVICES);
        script.settle(25_000);
        List<String> homes = script.homes();
        script.begin("CONTROLLER_DOWN");
        script.nodeNames().forEach(node -> script.begin("REBOOT " + node));
        script.runIdle(2 * GRACE_PERIOD);
        script.end("CONTROLLER_DOWN");
        for (String node : script.nodeNames()) {
            script.end("REBOOT " + node);
            script.runIdle(3_000);
            script.ips()
                    .forEach(ip -> assertEquals(1, script.recorder().replies(ip).size()));
            script.runIdle(5_000);
        }
        assertEquals(homes, script.owners());

        // The nodes stop counting as just booted one by one.
        script.recorder().reset();
        script.runIdle(90_000);
        script.assertNoMoves();
    }

    /** Only the members of a speaker's own group learn that its node has booted. */
    @Test
    void newIpsAreAnnouncedIfGossipIsBlockedSoonAfterABoot() {
        Script script = start("IDLE");
        script.during(1_000, "POWER_CUT 1000");
        script.settle(15_000);
        script.begin("GOSSIP_BLOCKED n1");
        script.runIdle(5_000);
        for (int i = SERVICES; i < 2 * SERVICES; i++) {
            script.addService(script.poolAddress(i), TrafficPolicy.CLUSTER);
        }
        script.runIdle(1_000);
        script.ips().forEach(ip -> assertEquals(1, script.recorder().replies(ip).size(), ip::toString));
    }

    @ParameterizedTest(name = "the nodes have just booted: {0}")
    @ValueSource(booleans = {false, true})
    void twoRollingUpdatesMoveNothing(boolean haveBooted) {
        Script script = start("IDLE");
        if (haveBooted) {
            script.during(1_000, "POWER_CUT 1000");
            script.settle(20_000);
        }
        for (int round = 0; round < 2; round++) {
            for (String node : script.nodeNames()) {
                script.during(2_500, "REPLACE " + node);
                script.run(4_000);
            }
            script.run(10_000);
            script.runIdle(60_000);
            script.assertNoMoves();
        }
    }

    private static Script start(String options) {
        Script script = new Script(LAYOUT + options);
        script.settle(25_000);
        assertTrue(script.owners().containsAll(script.nodeNames()), "every node has an IP");
        return script;
    }

    private static Script startPreferringN1() {
        Script script = new Script(LAYOUT);
        script.api().prefer("n1");
        script.settle(25_000);
        assertEquals(SERVICES, script.countOwnedBy("n1"));
        return script;
    }
}
