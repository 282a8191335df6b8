package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.election.ReadinessTracker;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import dev.metallbj.lab.simulation.cluster.ApiClient;
import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.fault.FaultInjector;
import dev.metallbj.lab.simulation.fault.Plan;
import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.lab.simulation.time.LogCapture;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.lab.simulation.time.Timeline;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Runs a simulated cluster for a test that begins and ends faults itself. Layouts and faults have the words of a
 * {@link Plan}. Times are in milliseconds. A logged error fails the test. Not thread-safe.
 */
final class Script {
    /** How long a node that has booted and is Ready takes no IP from another node. */
    static final long BOOT_DELAY = ReadinessTracker.DEFAULT_BOOT_DELAY.toMillis();

    private static final int FIRST_SERVICE_HOST = 120;
    private static final int IDLE_SAMPLE_INTERVAL = 50;

    private final Scheduler scheduler = new Scheduler();
    private final Timeline timeline = new Timeline(scheduler, Boolean.getBoolean("simulation.trace"));
    private final Cluster cluster;
    private final ApiClient api;
    private final FaultInjector injector;
    private final ReplyRecorder recorder;
    private final Map<String, Runnable> activeFaults = new LinkedHashMap<>();
    private final List<String> services = new ArrayList<>();
    private final List<IpAddress> ips = new ArrayList<>();

    /** Starts a cluster. Its Services have the Cluster traffic policy, a Pod on every node, and no home node yet. */
    Script(String layout) {
        Plan plan = Plan.parse(layout);
        cluster = new Cluster(plan.layout(), Optional.empty(), scheduler, timeline, new SplittableRandom(plan.seed()));
        api = new ApiClient(cluster);
        injector = new FaultInjector(cluster, plan);
        recorder = new ReplyRecorder(cluster);
        for (int i = 0; i < plan.layout().services(); i++) {
            addService(poolAddress(i), TrafficPolicy.CLUSTER);
        }
    }

    IpAddress poolAddress(int index) {
        return cluster.serviceSegment().address(IpFamily.IPV4, FIRST_SERVICE_HOST + index);
    }

    /** Creates a Service with a Pod on every node, and returns its name. */
    String addService(IpAddress ip, TrafficPolicy policy) {
        String name = "s" + services.size();
        api.apply(name, ip, policy, false, nodeNames());
        services.add(name);
        ips.add(ip);
        recorder.watch(ip);
        return name;
    }

    /** Begins faults such as {@code KILL n2}. */
    void begin(String... faults) {
        for (String fault : faults) {
            timeline.add("BEGIN " + fault);
            Runnable repair = injector.apply(
                    Plan.parse("nodes=1; always " + fault).faults().getFirst());
            assertEquals(null, activeFaults.put(fault, repair), fault + " has already begun");
        }
    }

    /** Ends faults, which are named as in {@link #begin}. */
    void end(String... faults) {
        for (String fault : faults) {
            timeline.add("END " + fault);
            Optional.ofNullable(activeFaults.remove(fault)).orElseThrow().run();
        }
    }

    /** Lets a fault last for this time. */
    void during(long millis, String fault) {
        begin(fault);
        run(millis);
        end(fault);
    }

    /** Lets time pass, and samples the replies every millisecond. */
    void run(long millis) {
        run(millis, 1);
    }

    /** Lets time pass with fewer samples, for long periods in which no speaker joins or leaves. */
    void runIdle(long millis) {
        run(millis, IDLE_SAMPLE_INTERVAL);
    }

    void run(long millis, int sampleInterval) {
        List<String> errors = new ArrayList<>();
        try (var _ = new LogCapture(timeline, errors::add)) {
            for (long left = millis; left > 0; left -= sampleInterval) {
                scheduler.runUntil(scheduler.elapsed() + Math.min(left, sampleInterval) * Scheduler.MILLISECOND);
                recorder.sample();
            }
        }
        assertEquals(List.of(), errors, timeline::toString);
    }

    /** Lets time pass, and then discards what was recorded. */
    void settle(long millis) {
        runIdle(millis);
        recorder.reset();
    }

    void assertNoMoves() {
        assertEquals(Map.of(), recorder.moves(), timeline::toString);
    }

    void assertMovesPerIpAtMost(int limit) {
        recorder.moves()
                .forEach((ip, moves) -> assertTrue(moves.size() <= limit, () -> ip + ": " + moves + "\n" + timeline));
    }

    void assertOutageAtMost(long millis) {
        assertAtMost(millis, recorder.longestOutage(), "without a reply");
    }

    void assertDuplicateAtMost(long millis) {
        assertAtMost(millis, recorder.longestDuplicate(), "with replies from several speakers");
    }

    void assertConflictAtMost(long millis) {
        assertAtMost(millis, recorder.longestConflict(), "with replies that lead to different nodes");
    }

    /** Checks that every client has the port's MAC address for the IP. */
    void assertClientsUse(IpAddress ip, Port port) {
        cluster.clients()
                .forEach(client -> assertEquals(Optional.of(port.mac()), client.cached(ip), timeline::toString));
    }

    private void assertAtMost(long limit, long measured, String symptom) {
        assertTrue(measured <= limit, () -> measured + " ms " + symptom + ", limit " + limit + "\n" + timeline);
    }

    /** For each Service, the last node to which all replies led. */
    List<String> owners() {
        return recorder.owners();
    }

    int countOwnedBy(String node) {
        return Collections.frequency(owners(), node);
    }

    /** The home node of each Service. */
    List<String> homes() {
        return services.stream().map(api::home).toList();
    }

    List<String> nodeNames() {
        return cluster.nodes().stream().map(Node::name).toList();
    }

    List<String> services() {
        return services;
    }

    /** The IP of each Service. */
    List<IpAddress> ips() {
        return ips;
    }

    Cluster cluster() {
        return cluster;
    }

    ApiClient api() {
        return api;
    }

    ReplyRecorder recorder() {
        return recorder;
    }
}
