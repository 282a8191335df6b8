package dev.metallbj.lab.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.router.Router;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Causes each fault in {@link Faults}, and checks that every view names its cause, exits with the right code and
 * returns to healthy after the fix. It also checks that routine maintenance causes no warning.
 *
 * <p>{@code -Dfaults=wrong-interface,drain} runs only the named rows.
 */
@NeedsLab
@Tag("router")
class FaultsIT {
    private static final List<String> SELECTED =
            List.of(System.getProperty("faults", "all").split(","));

    @AutoClose
    private final FaultRunner objects;

    @AutoClose
    private final FaultRunner network;

    FaultsIT() {
        objects = new FaultRunner(serviceCount());
        // Two cores cannot run two clusters with many Services within the time limits.
        network = serviceCount() == 1 ? new FaultRunner(1) : objects;
    }

    /** Returns how many Services the faults affect. */
    int serviceCount() {
        return 1;
    }

    @TestFactory
    List<DynamicTest> everyViewReportsTheSameDiagnosis() {
        Optional<String> missing = Router.unavailable();
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        List<DynamicTest> tests = new ArrayList<>();
        selected(Faults.inObjects()).forEach(faults -> tests.add(objects.diagnose(faults)));
        if (isSelected("rolling-restart")) {
            tests.add(objects.maintain("rolling-restart", (cluster, _) -> cluster.rollSpeakers()));
        }
        if (isSelected("drain")) {
            tests.add(objects.maintain("drain", FaultsIT::drain));
        }
        selected(Faults.inNetwork()).forEach(faults -> tests.add(network.diagnose(faults)));
        assertFalse(tests.isEmpty(), () -> "no row is named " + SELECTED);
        return tests;
    }

    /** Drains a node that announces IPs, and uncordons it once they have moved. */
    private static void drain(FaultCluster cluster, StatusViews views) {
        String node = views.announcingNode();
        cluster.node(node).setUnschedulable(true);
        cluster.runPodsOn(Stream.of("node-a", "node-b", "node-c")
                .filter(name -> !name.equals(node))
                .toArray(String[]::new));
        StatusViews.await(
                Fault.DEFAULT_TIMEOUT,
                () -> assertEquals(
                        "[]",
                        views.json("services?node=" + node, 0).path("items").toString()));
        cluster.node(node).setUnschedulable(false);
        cluster.runPodsOn("node-a", "node-b", "node-c");
    }

    private static List<List<Fault>> selected(List<List<Fault>> table) {
        return table.stream()
                .map(faults ->
                        faults.stream().filter(fault -> isSelected(fault.name)).toList())
                .filter(faults -> !faults.isEmpty())
                .toList();
    }

    private static boolean isSelected(String row) {
        return SELECTED.contains("all") || SELECTED.contains(row);
    }
}
