package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests groups that contain the model of MetalLB's speaker, and so elect by MetalLB's rules (behaviour 5). */
class MigrationTest {
    private static final long POD_RESTART_TIME = 2_000;

    /** Longer than the 10 s after which the speakers change their rule set. */
    private static final long SETTLE_TIME = 15_000;

    /** MetalLB's speaker stops replying before its leave message has spread, and starts before its join has. */
    private static final long MAX_HANDOVER_TIME = 1_000;

    /** MetalLB's speakers need that long to declare a node dead. */
    private static final long MAX_FAILOVER_TIME = 8_000;

    private final Script script = new Script("nodes=3 services=24; always CONTROLLER_DOWN");

    @Test
    void aMigrationAndTheReturnKeepMetalLbsPlacement() {
        List<String> placement = startWithMetalLbOn("n1", "n2", "n3");

        for (boolean runsMetalLb : List.of(false, true)) {
            for (String node : script.nodeNames()) {
                replace(node, runsMetalLb);
                assertEquals(placement, script.owners(), "after replacing " + node);
            }
        }

        script.assertOutageAtMost(MAX_HANDOVER_TIME);
        script.assertConflictAtMost(MAX_HANDOVER_TIME);
    }

    @Test
    void homeNodesCountOnlyWithoutMetalLbsSpeakers() {
        List<String> placement = startWithMetalLbOn("n3");

        script.services().forEach(service -> script.api().setHome(service, "n1"));
        script.run(SETTLE_TIME, 10);
        script.assertNoMoves();

        replace("n3", false);
        assertEquals(placement.size(), script.countOwnedBy("n1"));

        replace("n3", true);
        assertEquals(placement, script.owners());
        script.assertOutageAtMost(MAX_HANDOVER_TIME);
        script.assertConflictAtMost(MAX_HANDOVER_TIME);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n3"})
    void aMixedGroupAgreesOnAFailoverAndTheReturn(String failed) {
        List<String> placement = startWithMetalLbOn("n3");

        script.begin("REBOOT " + failed + " 4000");
        script.run(SETTLE_TIME, 10);
        assertEquals(0, script.countOwnedBy(failed));
        script.end("REBOOT " + failed + " 4000");
        script.run(2 * SETTLE_TIME, 10);

        assertEquals(placement, script.owners());
        script.assertOutageAtMost(MAX_FAILOVER_TIME);
        script.assertConflictAtMost(MAX_HANDOVER_TIME);
    }

    /** Returns the owners once the group has settled. */
    private List<String> startWithMetalLbOn(String... nodes) {
        for (String node : nodes) {
            script.cluster().node(node).setRunsMetalLb(true);
        }
        script.settle(SETTLE_TIME);
        script.nodeNames().forEach(node -> assertTrue(script.countOwnedBy(node) > 0, node));
        return script.owners();
    }

    private void replace(String node, boolean runsMetalLb) {
        script.cluster().node(node).setRunsMetalLb(runsMetalLb);
        script.begin("REPLACE " + node);
        script.run(POD_RESTART_TIME, 10);
        script.end("REPLACE " + node);
        script.run(SETTLE_TIME, 10);
    }
}
