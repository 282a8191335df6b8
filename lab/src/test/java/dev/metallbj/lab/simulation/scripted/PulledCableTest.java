package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a node does not take its IPs back after its cable is reconnected (behaviour 5.9). */
@Tag("long")
class PulledCableTest {
    @ParameterizedTest
    @CsvSource({"3, 4000", "3, 150000", "2, 4000", "2, 150000"})
    void ipsStayOnTheirNewNodes(int nodes, long millisSinceStart) {
        Script script = new Script("services=12 nodes=" + nodes);
        script.runIdle(millisSinceStart);
        assertTrue(script.owners().contains("n2"));
        script.during(1_400, "CABLE n2 eth0");
        assertFalse(script.owners().contains("n2"));
        script.recorder().reset();

        script.run(3_000);
        script.runIdle(150_000);

        script.assertOutageAtMost(0);
        script.assertNoMoves();
    }

    @Test
    void nodesRegainTheirIpsAfterASwitchRestart() {
        Script script = new Script("nodes=3 services=12");
        script.runIdle(150_000);
        List<String> before = script.owners();
        script.begin("CABLE n1 eth0", "CABLE n2 eth0", "CABLE n3 eth0");
        script.run(5_000);

        for (String node : script.nodeNames()) {
            script.end("CABLE " + node + " eth0");
            script.run(500);
        }
        script.runIdle(30_000);

        assertEquals(before, script.owners());
    }
}
