package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rolling update of two Pods behind Services with the Local traffic policy (behaviour 5.9 and 5.10). */
class ApplicationRolloutTest {
    private static final int NODES = 3;
    private static final int REPLICAS = 2;

    /** One Service for each combination of a home node and the nodes of the two new Pods. */
    private static final int SERVICES = NODES * NODES * NODES;

    private static final int STEP_MILLIS = 500;
    private static final int WATCH_LAG_MILLIS = 30;
    private static final int TERMINATION_MILLIS = 3_000;
    private static final int END_MILLIS = 7_000;

    /** A Pod that is ready between two times, and then serves until it has terminated. */
    private record Pod(int node, int from, int until) {}

    private final HomeNodeSimulation segment = new HomeNodeSimulation(NODES, SERVICES);

    @ParameterizedTest(name = "{0} ms between Pods, speaker {1} lags")
    @CsvSource({"500, 0", "500, 1", "1500, 0", "1500, 2", "2500, 1", "2500, 2"})
    void anIpMovesAtMostOncePerReplacedPod(int interval, int lagging) {
        for (int service = 0; service < SERVICES; service++) {
            segment.setHomeNode(service, SimulatedSegment.name(service % NODES));
        }
        writeEndpoints(interval, -1);
        segment.run(2_000);
        segment.takeMoves();

        for (int time = 0; time < END_MILLIS; time += STEP_MILLIS) {
            segment.speakers().setApiReachable(lagging, false);
            if (List.of(0, interval, TERMINATION_MILLIS, interval + TERMINATION_MILLIS)
                    .contains(time)) {
                writeEndpoints(interval, time);
            }
            segment.run(WATCH_LAG_MILLIS);
            segment.speakers().setApiReachable(lagging, true);
            segment.run(STEP_MILLIS - WATCH_LAG_MILLIS);
        }

        assertEquals(0, segment.longestOutage);
        segment.takeMoves().forEach((ip, moves) -> assertTrue(moves.size() <= REPLICAS, () -> ip + ": " + moves));
        for (int service = 0; service < SERVICES; service++) {
            String owner = SimulatedSegment.name(segment.owners().get(service));
            assertTrue(nodes(pods(service, interval), END_MILLIS, 0).contains(owner), owner + " has a new Pod");
        }
    }

    private void writeEndpoints(int interval, int time) {
        for (int service = 0; service < SERVICES; service++) {
            List<Pod> pods = pods(service, interval);
            segment.endpoints(service, nodes(pods, time, TERMINATION_MILLIS), nodes(pods, time, 0));
        }
    }

    private static List<Pod> pods(int service, int interval) {
        return List.of(
                new Pod(0, Integer.MIN_VALUE, 0),
                new Pod(1, Integer.MIN_VALUE, interval),
                new Pod(service / NODES % NODES, 0, Integer.MAX_VALUE),
                new Pod(service / NODES / NODES, interval, Integer.MAX_VALUE));
    }

    private static Set<String> nodes(List<Pod> pods, int time, int grace) {
        return pods.stream()
                .filter(pod -> pod.from() <= time && time - grace < pod.until())
                .map(pod -> SimulatedSegment.name(pod.node()))
                .collect(Collectors.toSet());
    }
}
