package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.network.Port;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests where the IPs and their clients are after a cable is pulled and reconnected (behaviour 5.9, 6.2 and 6.6). */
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

    @ParameterizedTest
    @CsvSource({
        "nodes=3 SLOW_FAILOVER, eth0, 3500",
        "nodes=2 SLOW_FAILOVER, eth0, 2000",
        "nodes=3 SLOW_FAILOVER SECOND_NIC, eth0, 2000",
        "nodes=3 SLOW_FAILOVER TWO_NETWORKS, eth0, 2000",
        "nodes=3 SLOW_FAILOVER TWO_NETWORKS NAMED_INTERFACE, eth1, 2000",
        "nodes=3, eth0, 100"
    })
    void aLossOfCarrierWithinTheFailoverTimeMovesNothing(String layout, String network, long millis) {
        Script script = new Script("services=12 " + layout);
        script.settle(15_000);
        assertTrue(script.owners().contains("n1"));

        // The interval is no multiple of a gossip timer, so each loss begins at another point of their periods.
        for (int i = 0; i < 10; i++) {
            script.during(millis, "CABLE n1 " + network);
            script.run(1_000);
            script.runIdle(9_137);
        }

        script.assertNoMoves();
        script.assertConflictAtMost(0);
    }

    @ParameterizedTest
    @CsvSource({"'', eth0", "TWO_NETWORKS NAMED_INTERFACE, eth1"})
    void aLinkThatKeepsFlappingLosesItsIps(String options, String network) {
        Script script = new Script("nodes=3 services=12 SLOW_FAILOVER " + options);
        script.settle(15_000);
        int owned = script.countOwnedBy("n1");
        assertTrue(owned > 0);
        script.during(3_000, "CABLE n1 " + network);
        script.run(2_000);
        script.assertNoMoves();

        for (int i = 0; i < 4; i++) {
            script.during(3_000, "CABLE n1 " + network);
            script.runIdle(2_000);
        }

        assertEquals(0, script.countOwnedBy("n1"), script.cluster().timeline()::toString);
        assertEquals(owned, script.recorder().moves().size(), script.cluster().timeline()::toString);
    }

    @ParameterizedTest
    @CsvSource({"'', 100", "SLOW_FAILOVER, 4000"})
    void aLastingLossOfCarrierOnTheClientsNetworkMovesTheIpsWithinTheFailoverTime(String option, long limit) {
        Script script = new Script("nodes=3 services=12 TWO_NETWORKS NAMED_INTERFACE " + option);
        script.settle(15_000);

        script.begin("CABLE n1 eth1");
        script.run(limit);

        assertFalse(script.owners().contains("n1"), script.cluster().timeline()::toString);
    }

    @ParameterizedTest
    @CsvSource({"SECOND_NIC, 1", "STORAGE_PORT, 1", "STORAGE_PORT, 3", "STORAGE_PORT SLOW_FAILOVER, 3"})
    void clientsLearnTheRemainingPortWhenTheSecondCableIsPulled(String ports, int nodes) {
        Script script = new Script("services=0 IDLE " + ports + " nodes=" + nodes);
        IpAddress ip = script.poolAddress(0);
        script.api().apply("local", ip, TrafficPolicy.LOCAL, false, List.of("n1"));
        script.cluster().clients().forEach(client -> client.use(ip));
        script.runIdle(15_000);
        Node node = script.cluster().node(1);
        Port second = node.ports().getLast();
        // A port that comes up claims the IP.
        Runnable plugIn = second.disconnect();
        script.runIdle(6_000);
        plugIn.run();
        script.runIdle(6_000);
        script.assertClientsUse(ip, second);

        second.disconnect();
        script.run(10);

        script.assertClientsUse(ip, node.managementPort());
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
