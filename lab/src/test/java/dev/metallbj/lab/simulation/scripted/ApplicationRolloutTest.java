package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.election.ServiceView.TrafficPolicy;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rolling update of two Pods behind Services with the Local traffic policy (behaviour 5.9 and 5.10). */
@Tag("long")
class ApplicationRolloutTest {
    private static final int NODES = 3;
    private static final int REPLICAS = 2;

    /** One Service for each combination of a home node and the nodes of the two new Pods. */
    private static final int SERVICES = NODES * NODES * NODES;

    private static final int STEP_MILLIS = 500;
    private static final int WATCH_LAG_MILLIS = 30;
    private static final int TERMINATION_MILLIS = 3_000;
    private static final int END_MILLIS = 7_000;

    /** A Pod that is ready between two times, and then serves until it has terminated. Nodes count from 0. */
    private record Pod(int node, int from, int until) {}

    private final Script script = new Script("services=0 nodes=" + NODES);

    @ParameterizedTest(name = "{0} ms between Pods, {1} lags")
    @CsvSource({"500, n1", "500, n2", "1500, n1", "1500, n3", "2500, n2", "2500, n3"})
    void anIpMovesAtMostOncePerReplacedPod(int interval, String lagging) {
        for (int service = 0; service < SERVICES; service++) {
            String name = script.addService(script.poolAddress(service), TrafficPolicy.LOCAL);
            script.api().setHome(name, script.nodeNames().get(service % NODES));
        }
        writeEndpoints(interval, -1);
        script.settle(5_000);

        script.begin("API_LAG " + lagging + " " + WATCH_LAG_MILLIS);
        for (int time = 0; time < END_MILLIS; time += STEP_MILLIS) {
            writeEndpoints(interval, time);
            script.run(STEP_MILLIS);
        }

        script.assertOutageAtMost(0);
        script.assertMovesPerIpAtMost(REPLICAS);
        for (int service = 0; service < SERVICES; service++) {
            String owner = script.owners().get(service);
            assertTrue(nodes(pods(service, interval), END_MILLIS, 0).contains(owner), owner + " has a new Pod");
        }
    }

    private void writeEndpoints(int interval, int time) {
        for (int service = 0; service < SERVICES; service++) {
            List<Pod> pods = pods(service, interval);
            script.api()
                    .setPods(
                            script.services().get(service),
                            nodes(pods, time, TERMINATION_MILLIS),
                            nodes(pods, time, 0));
        }
    }

    private static List<Pod> pods(int service, int interval) {
        return List.of(
                new Pod(0, Integer.MIN_VALUE, 0),
                new Pod(1, Integer.MIN_VALUE, interval),
                new Pod(service / NODES % NODES, 0, Integer.MAX_VALUE),
                new Pod(service / NODES / NODES, interval, Integer.MAX_VALUE));
    }

    private Set<String> nodes(List<Pod> pods, int time, int grace) {
        return pods.stream()
                .filter(pod -> pod.from() <= time && time - grace < pod.until())
                .map(pod -> script.nodeNames().get(pod.node()))
                .collect(Collectors.toSet());
    }
}
