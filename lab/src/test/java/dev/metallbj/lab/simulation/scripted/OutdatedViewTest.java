package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.metallbj.election.NodeView;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import dev.metallbj.speaker.membership.meta.WatchedKind;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which speaker prevails while the speakers' watches have read different states of the API (behaviour 7.1). */
class OutdatedViewTest {
    private static final int SERVICES = 6;
    private static final String CABLE = "CABLE n2 eth0";

    /** The Node becomes NotReady after 50 s. */
    private static final long OUTAGE = 58_000;

    /** Longer than a watch's backoff. */
    private static final long RESUME_TIME = 12_000;

    /** The delay of a watch event, and a round trip between the speakers. */
    private static final long HANDOVER_TIME = 100;

    @ParameterizedTest
    @ValueSource(strings = {CABLE, "FREEZE n2", "API_BLOCKED n2"})
    void aReturningNodeWithOldHomeNodesTakesNothing(String fault) {
        Script script = startOnN2(TrafficPolicy.CLUSTER, "IDLE");
        Runnable resume = closeWatches(script, "n2", WatchedKind.SERVICES);
        script.begin(fault);
        script.settle(100_000);
        assertFalse(script.homes().contains("n2"), script.homes()::toString);

        script.end(fault);

        assertOwnersStay(script, resume);
    }

    @ParameterizedTest
    @CsvSource({"40000, false", "58000, false", "58000, true"})
    void aNewerNodeObjectDoesNotOverruleTheHolders(long outage, boolean holdersLoseApi) {
        Script script = startOnN2(TrafficPolicy.CLUSTER, "IDLE");
        Runnable resume = closeWatches(script, "n2", WatchedKind.SERVICES, WatchedKind.ENDPOINT_SLICES);
        script.begin(CABLE);
        script.settle(outage);
        script.cluster()
                .editNode(
                        script.cluster().node("n3"),
                        node -> new NodeView(node.name(), Map.of("rack", "b"), false, false, node.addresses()));
        script.settle(100);
        if (holdersLoseApi) {
            script.begin("API_BLOCKED n1", "API_BLOCKED n3");
        }

        script.end(CABLE);

        assertOwnersStay(script, resume);
    }

    @Test
    void aReturningNodeWithOldEndpointsTakesNothing() {
        Script script = startOnN2(TrafficPolicy.LOCAL, "IDLE");
        Runnable resume = closeWatches(script, "n2", WatchedKind.SERVICES, WatchedKind.ENDPOINT_SLICES);
        script.begin(CABLE);
        movePods(script, "n3");
        script.settle(OUTAGE);
        assertAllOn(script, "n3");

        script.end(CABLE);

        assertOwnersStay(script, resume);
    }

    /** To the returning node, the holder's endpoints are new, and its own are old. */
    @Test
    void aReturningNodeDoesNotTakeIpsFromEndpointsThatItHasJustRead() {
        Script script = startOnN2(TrafficPolicy.LOCAL, "IDLE");
        Runnable resume = closeWatches(script, "n2", WatchedKind.SERVICES, WatchedKind.ENDPOINT_SLICES);
        script.begin(CABLE);
        movePods(script, "n2", "n3");
        script.settle(OUTAGE);
        assertAllOn(script, "n3");

        script.end(CABLE);

        assertOwnersStay(script, resume);
    }

    /** Without a loss of carrier, the speaker still replies when it returns, so it has to withdraw. */
    @ParameterizedTest
    @EnumSource(TrafficPolicy.class)
    void aNodeThatWasIsolatedYieldsBeforeItsWatchesResume(TrafficPolicy policy) {
        Script script = startOnN2(policy, "");
        closeWatches(script, "n2", WatchedKind.SERVICES, WatchedKind.ENDPOINT_SLICES);
        script.begin("ISOLATE n2");
        movePods(script, "n3");
        script.settle(OUTAGE);

        script.end("ISOLATE n2");
        script.settle(3_000);

        assertEquals(0, script.countOwnedBy("n2"), script.cluster().timeline()::toString);
        script.run(RESUME_TIME, 5);
        script.assertNoMoves();
        script.assertConflictAtMost(0);
    }

    @Test
    void theOnlyCandidateAnnouncesBeforeItsWatchesResume() {
        Script script = startOnN2(TrafficPolicy.LOCAL, "");
        closeWatches(script, "n2", WatchedKind.values());
        script.begin(CABLE);
        script.settle(40_000);

        script.end(CABLE);
        script.settle(3_000);

        script.run(1_000);
        script.assertOutageAtMost(0);
        assertAllOn(script, "n2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"REBOOT n2 4000", CABLE})
    void aFailoverNeedsNoApiServer(String fault) {
        Script script = startOnN2(TrafficPolicy.CLUSTER, "");
        // The holder has then read more than its successors.
        script.begin("API_BLOCKED n1", "API_BLOCKED n3");
        script.settle(3_000);

        script.begin("API_BLOCKED n2", fault);
        script.run(2_000);

        assertEquals(0, script.countOwnedBy("n2"));
        script.assertOutageAtMost(500);
    }

    @ParameterizedTest
    @CsvSource({"IDLE, true", "IDLE, false", "'', true", "'', false"})
    void ipsFollowTheirPodsFromAHolderThatMissesTheChange(String option, boolean losesAllWatches) {
        Script script = startOnN2(TrafficPolicy.LOCAL, option);
        closeWatches(
                script, "n2", losesAllWatches ? WatchedKind.values() : new WatchedKind[] {WatchedKind.ENDPOINT_SLICES});
        script.settle(2_500);

        movePods(script, "n3");
        script.run(HANDOVER_TIME);

        assertAllOn(script, "n3");
    }

    @Test
    void aSuccessorTakesOverAsSoonAsItHasCaughtUp() {
        Script script = startOnN2(TrafficPolicy.LOCAL, "IDLE");
        Runnable resume = closeWatches(script, "n3", WatchedKind.NODES);
        script.begin("CORDON n1");
        script.settle(1_000);
        script.begin("API_BLOCKED n2");
        movePods(script, "n3");
        script.settle(3_000);
        assertAllOn(script, "n2");

        resume.run();
        script.run(1_000);

        assertAllOn(script, "n3");
    }

    /** Starts a cluster in which n2 is the home node of all Services, and runs the only Pod of the Local ones. */
    private static Script startOnN2(TrafficPolicy policy, String option) {
        Script script = new Script("nodes=3 services=0 " + option);
        for (int i = 0; i < SERVICES; i++) {
            script.api().setHome(script.addService(script.poolAddress(i), policy), "n2");
        }
        if (policy == TrafficPolicy.LOCAL) {
            movePods(script, "n2");
        }
        script.settle(20_000);
        assertAllOn(script, "n2");
        return script;
    }

    private static void movePods(Script script, String... nodes) {
        script.services().forEach(service -> script.api().setPods(service, List.of(nodes), List.of(nodes)));
    }

    private static Runnable closeWatches(Script script, String node, WatchedKind... kinds) {
        List<Runnable> watches =
                Stream.of(kinds).map(script.cluster().node(node)::closeWatch).toList();
        return () -> watches.forEach(Runnable::run);
    }

    private static void assertOwnersStay(Script script, Runnable resumeWatches) {
        assertEquals(0, script.countOwnedBy("n2"));
        script.run(RESUME_TIME, 5);
        resumeWatches.run();
        script.run(RESUME_TIME, 5);
        script.assertNoMoves();
    }

    private static void assertAllOn(Script script, String node) {
        assertEquals(
                Collections.nCopies(SERVICES, node),
                script.owners(),
                script.cluster().timeline()::toString);
    }
}
