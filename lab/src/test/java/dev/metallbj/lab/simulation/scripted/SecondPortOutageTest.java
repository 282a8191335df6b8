package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.metallbj.election.ServiceView.TrafficPolicy;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.runtime.report.Move;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the outage that the Events report while only a node's second port has returned (behaviour 4.10). */
class SecondPortOutageTest {
    /** The replies to clients leave through the main link, so the Service is down for 20 s. */
    @ParameterizedTest
    @ValueSource(strings = {"SECOND_NIC", "SECOND_NIC VIRTUAL", "STORAGE_PORT", "STORAGE_PORT VIRTUAL", "SPARE_PORT"})
    void theReturnOfTheSecondPortEndsNoOutage(String layout) {
        Script script = new Script("nodes=3 services=0 " + layout);
        String service = script.addService(script.poolAddress(0), TrafficPolicy.LOCAL);
        script.api().setPods(service, List.of("n1"), List.of("n1"));
        script.settle(15_000);
        Node node = script.cluster().node(1);
        int earlier = script.api().moveEvents(node).size();

        script.begin("CABLE n1 eth0");
        Runnable plugInSecond = node.ports().getLast().disconnect();
        script.run(12_000, 10);
        plugInSecond.run();
        script.run(8_000, 10);
        script.end("CABLE n1 eth0");
        script.run(10_000, 10);

        List<Move> moves = script.api().moveEvents(node).stream().skip(earlier).toList();
        assertFalse(moves.isEmpty(), script.cluster().timeline()::toString);
        assertEquals(
                List.of(),
                moves.stream()
                        .flatMap(move -> move.silent().stream())
                        .filter(outage -> Math.abs(outage.toMillis() - 20_000) > 1_000)
                        .toList());
    }
}
