package dev.metallbj.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.chart.Helm;
import dev.metallbj.lab.cluster.product.DisruptionReport;
import dev.metallbj.lab.cluster.product.Disruptions;
import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.cluster.product.LongLivedClients;
import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.probe.HttpProbe;
import dev.metallbj.lab.process.CgroupHierarchy;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.router.ClusterRouter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests a cluster's lifecycle in order while a client continuously uses the Service: installation with resource limits,
 * an upgrade, speaker restarts, drains, node failures and an uninstall.
 *
 * <p>Each test continues from the previous one, so {@code make test-release} runs the whole class, and {@code make e2e}
 * omits the steps that are tagged {@code release}.
 */
@NeedsCluster
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterE2eIT {
    /** The host-wide sysctls that the kubelet changes unless it is prevented. */
    private static final List<String> MACHINE_SETTINGS = List.of(
            "vm/overcommit_memory",
            "vm/panic_on_oom",
            "kernel/panic",
            "kernel/panic_on_oops",
            "kernel/keys/root_maxkeys");

    /**
     * One second of ARP requests. Fewer than these may go unanswered while an IP moves, because two speakers and a
     * client share two cores. No HTTP request may fail.
     */
    private static final int MAX_UNANSWERED_ARP_REQUESTS = 100;

    /** The replicas in {@code lab/cluster/my-app.yaml}. */
    private static final int APPLICATION_REPLICAS = 2;

    /** How often the speakers are rolled out with resource limits. {@code make rollouts} raises it. */
    private static final int ROLLOUTS = Integer.getInteger("cluster.rollouts", 1);

    /** In CI, the simulations run at the same time, and can stall a speaker that has a CPU limit. */
    private static final boolean IS_MACHINE_IDLE = System.getProperty("cluster.rollouts") != null;

    private Optional<LocalCluster> started = Optional.empty();
    private Optional<Installation> installed = Optional.empty();
    private Optional<LongLivedClients> clients = Optional.empty();
    private String ip = "";
    private Map<String, String> settingsBefore = Map.of();

    @AfterAll
    void takeDown() {
        clients.ifPresent(LongLivedClients::close);
        started.ifPresent(LocalCluster::close);
    }

    private LocalCluster cluster() {
        return started.orElseThrow(() -> new IllegalStateException("the cluster did not start"));
    }

    private Installation installation() {
        return installed.orElseThrow(() -> new IllegalStateException("the installation failed"));
    }

    private Disruptions disturbances() {
        return new Disruptions(cluster(), installation(), ip);
    }

    private AnnouncementScenario scenario() {
        Helm helm = Helm.of(cluster().run().directory(), cluster().apiServer().kubeconfig());
        return new AnnouncementScenario(
                helm,
                cluster().kubernetes(),
                address -> !cluster().client().resolve(address).isEmpty());
    }

    private LongLivedClients clients() {
        return clients.orElseThrow(() -> new IllegalStateException("the clients did not connect"));
    }

    @Test
    @Order(0)
    void threeNodesBecomeReadyAndHostSysctlsAreUnchanged() throws IOException {
        settingsBefore = machineSettings();
        long begin = System.nanoTime();
        started = Optional.of(LocalCluster.start(3, List.of(Installation.image()), step -> {}));
        System.out.println("cluster up in " + seconds(begin));
        cluster().nodes().forEach(node -> assertTrue(cluster().isReady(node), node.name()));
        assertEquals(settingsBefore, machineSettings(), "kubelet must not change the machine's settings");
    }

    @Test
    @Order(1)
    void announcesTheFirstIpWithinResourceLimits() throws IOException {
        Installation installation = new Installation(cluster());
        installed = Optional.of(installation);
        installation.applyService();
        long begin = System.nanoTime();
        scenario().install("-f", ProjectFiles.get(Installation.LIMITED).toString());
        ip = installation.awaitAddress();
        installation.awaitAnnouncer(ip);
        System.out.println("helm install to the first ARP reply: " + seconds(begin));
        assertTrue(installation.get(ip).startsWith("node-"), "HTTP through the address");
        String tested = installation.test();
        assertTrue(tested.contains("Phase:          Succeeded"), tested);
    }

    /** Checks the rollouts only after the last one, so that a series counts every move. */
    @Test
    @Order(2)
    void aRolloutWithResourceLimitsLosesNoRequest() {
        List<LimitedRollout> rollouts =
                Stream.generate(this::rollOutWithLimits).limit(ROLLOUTS).toList();
        System.out.printf(
                "%d rollouts, 100m and 100Mi: %d moves in %d rollouts, %d lost requests%n",
                rollouts.size(),
                rollouts.stream().mapToInt(rollout -> rollout.seen().moves()).sum(),
                rollouts.stream().filter(rollout -> rollout.seen().moves() > 0).count(),
                rollouts.stream()
                        .mapToLong(rollout -> rollout.seen().http().lost())
                        .sum());
        assertAll(rollouts.stream().map(rollout -> () -> assertUndisturbed(rollout)));
    }

    /** What the client saw during a rollout, what the speakers logged, and how many Pods they ran in. */
    private record LimitedRollout(DisruptionReport seen, List<LogLine> lines, int pods) {}

    private LimitedRollout rollOutWithLimits() {
        try (SpeakerLogs logs = new SpeakerLogs(cluster().kubernetes())) {
            DisruptionReport seen = disturbances().restartSpeakers();
            System.out.println("rollout restart, 100m and 100Mi, " + seen.took().toSeconds() + " s: " + seen);
            return new LimitedRollout(seen, logs.lines(), logs.pods().size());
        }
    }

    private void assertUndisturbed(LimitedRollout rollout) {
        Supplier<String> evidence = () -> rollout.seen() + "\n" + join(rollout.lines());
        assertTrue(rollout.seen().lostNothing(), evidence);
        assertEquals(
                List.of(),
                rollout.lines().stream()
                        .filter(line -> !line.level().equals("info") && !showsStall(line))
                        .map(LogLine::text)
                        .toList());
        boolean wasStalled =
                rollout.seen().moves() > 0 || rollout.lines().stream().anyMatch(ClusterE2eIT::showsStall);
        if (IS_MACHINE_IDLE) {
            assertFalse(wasStalled, evidence);
        } else if (wasStalled) {
            System.out.println(evidence.get());
        }
        assertEquals(2 * cluster().nodes().size(), rollout.pods(), "the old and the new Pods");
    }

    /** Returns whether the line reports a dead speaker, or warns that a speaker declared dead is still running. */
    private static boolean showsStall(LogLine line) {
        return line.field("state").equals("dead") || line.event().equals("splitBrainAvoided");
    }

    private static String join(List<LogLine> lines) {
        return lines.stream().map(LogLine::text).collect(Collectors.joining("\n"));
    }

    /**
     * The upgrade removes the limits. Speakers with limits hand over slowly (docs/reference/performance.md,
     * "Startup").
     */
    @Test
    @Order(3)
    void anUpgradeLosesNoRequestAndBreaksNoConnection() {
        clients = Optional.of(LongLivedClients.connect(cluster(), installation()));
        DisruptionReport seen =
                withSpeakerLogs(() -> disturbances().upgrade(disturbances().announcer()));
        System.out.println("helm upgrade: " + seen);
        assertTrue(seen.lostNothing(), seen.toString());
        assertTrue(seen.outage().compareTo(Duration.ofSeconds(10)) < 0, seen.toString());
        assertConnectionsSurvive();
    }

    @Test
    @Order(4)
    @Tag("slow")
    void rollingTheDaemonSetBreaksNothing() {
        assertNothingLost("rollout restart", disturbances().roll(disturbances().announcer()));
        assertConnectionsSurvive();
    }

    @Test
    @Order(5)
    @Tag("slow")
    void deletingTheAnnouncingSpeakersPodBreaksNothing() {
        assertNothingLost(
                "delete pod", disturbances().deleteSpeaker(disturbances().announcer()));
        assertConnectionsSurvive();
    }

    /** The same steps as in {@link K3sE2eIT}. */
    @Test
    @Order(6)
    void aNewServiceIsAnnouncedBeforeAndAfterASpeakerRestart() {
        scenario().announceAndRestartSpeaker();
        assertConnectionsSurvive();
    }

    /** The speaker's process keeps running for the drain time after it has left gossip. */
    @Test
    @Order(7)
    void replacingASpeakerWithBgpSessionsLosesNoRequest() {
        ClusterRouter router = new ClusterRouter(cluster(), installation());
        router.awaitNodes(ip, 3);
        assertNothingLost(
                "delete pod, with BGP",
                disturbances().deleteSpeaker(disturbances().announcer()));
        assertConnectionsSurvive();
        router.awaitNodes(ip, 3);
        installation().kubectl("delete", "bgppeers,bgpadvertisements", "--all", "-n", Installation.NAMESPACE);
        router.awaitNodes(ip, 0);
    }

    @Test
    @Order(8)
    void killingEachSpeakerBreaksNothing() {
        DisruptionReport seen = disturbances().killSpeakers(disturbances().announcer());
        System.out.println("each speaker killed: " + seen);
        assertTrue(seen.lostNothing(), seen.toString());
        assertConnectionsSurvive();
    }

    @Test
    @Order(9)
    void aDrainLosesNothing() {
        clients().close();
        drainAndUncordon("drain", disturbances().announcer());
    }

    @Test
    @Order(10)
    @Tag("slow")
    void aDrainOfTheNodeWithTheControllerLosesNothing() {
        ClusterNode node = disturbances().announcer();
        disturbances().moveController(node);
        drainAndUncordon("drain with the controller", node);
    }

    /** Adds the logs to a failure, because a rollout deletes the Pods that could explain it. */
    private DisruptionReport withSpeakerLogs(Supplier<DisruptionReport> rollout) {
        try (SpeakerLogs logs = new SpeakerLogs(cluster().kubernetes())) {
            return assertDoesNotThrow(rollout::get, () -> join(logs.lines()));
        }
    }

    private void drainAndUncordon(String what, ClusterNode node) {
        assertNothingLost(what, disturbances().drain(node));
        assertNothingLost("uncordon", disturbances().uncordon(node));
    }

    /** The Pods move between nodes, and only a node with a Pod accepts requests. A move resets open connections. */
    @Test
    @Order(11)
    void restartingTheApplicationLosesNothingWithLocalTraffic() {
        Disruptions local =
                new Disruptions(cluster(), installation(), installation().applyLocalService());
        DisruptionReport seen = local.restartApplication();
        System.out.println("application restarted, Local: " + seen);
        assertTrue(seen.lostOnlyResetsDuringMoves(), seen.toString());
        assertTrue(
                seen.moves() <= APPLICATION_REPLICAS,
                "more than one move per replaced Pod: " + seen.arp().owners());
    }

    @Test
    @Order(12)
    void applicationsThatShareAnIpKeepTheSourceIpDuringRollingUpdates() {
        new SharedIpScenario(cluster(), installation()).run();
    }

    @Test
    @Order(13)
    void aPowerFailureBreaksOnlyConnectionsThroughTheNode() {
        assertBrief(stopAndRestartNode("power cut", disturbances()::powerOff));
    }

    @Test
    @Order(14)
    @Tag("slow")
    void aRebootBreaksOnlyConnectionsThroughTheNode() {
        assertBrief(stopAndRestartNode("reboot", disturbances()::shutDown));
    }

    /** Measures the remedy that docs/guides/high-availability.md recommends, beside a Service without it. */
    @Test
    @Order(15)
    @Tag("slow")
    void localTrafficAvoidsThePodOnAFailedNode() {
        disturbances().spreadApplication();
        Disruptions local =
                new Disruptions(cluster(), installation(), installation().applyLocalService());
        ClusterNode node = local.announcer();
        List<DisruptionReport> seen = local.powerOffUntilNotReady(node, disturbances());
        disturbances().powerOn(node);

        DisruptionReport withLocal = seen.getFirst();
        DisruptionReport withCluster = seen.getLast();
        String both = "power cut, Local: " + withLocal + "\npower cut, Cluster: " + withCluster;
        System.out.println(both);
        assertBrief(withLocal);
        long duringFailover = withLocal.outage().plusSeconds(1).dividedBy(HttpProbe.INTERVAL);
        assertTrue(withLocal.http().lost() <= duringFailover, both);
        assertTrue(withCluster.http().lost() > withLocal.http().lost(), both);
    }

    /**
     * Checks only the ARP outage. HTTP requests do fail, because Kubernetes routes some to dead Pods until it notices
     * the failure.
     */
    private static void assertBrief(DisruptionReport seen) {
        assertTrue(seen.outage().compareTo(Duration.ofSeconds(10)) < 0, seen.toString());
    }

    /** Stops the announcing node and starts it again, which must not move any IP back. */
    private DisruptionReport stopAndRestartNode(String what, Function<ClusterNode, DisruptionReport> stop) {
        ClusterNode node = disturbances().announcer();
        try (LongLivedClients connections = LongLivedClients.connect(cluster(), installation())) {
            DisruptionReport seen = stop.apply(node);
            System.out.println(what + ": " + seen);
            Map<String, ClusterNode> announcers = connections.announcers();
            DisruptionReport back = disturbances().powerOn(node);
            System.out.println("power again: " + back);
            assertTrue(back.arp().unanswered() < MAX_UNANSWERED_ARP_REQUESTS, back.toString());
            System.out.println(what + " of " + node + ": " + connections);
            assertEquals(List.of(), connections.brokenOnOtherNodes(node));
            assertEquals(announcers, connections.announcers(), "the announcing nodes");
            return seen;
        }
    }

    private void assertConnectionsSurvive() {
        assertEquals(List.of(), clients().broken());
        assertTrue(clients().noIpMoved(), () -> clients().announcers().toString());
    }

    @Test
    @Order(16)
    @Tag("slow")
    void poolsAndIpsSurviveAReinstall() {
        String before = installation().describePreservedState();
        System.out.println("helm uninstall: " + disturbances().uninstall());
        assertEquals(before, installation().describePreservedState());
        System.out.println("helm install again: " + disturbances().installAgain());
        assertEquals(Optional.of(ip), installation().address());
    }

    /** With {@code helm install ... && kubectl apply -f pools.yaml}, the controller validates the pools later. */
    @Test
    @Order(17)
    @Tag("slow")
    void poolsMayBeAppliedBeforeAnythingRuns() {
        disturbances().uninstall();
        installation().kubectl("delete", "ipaddresspools,l2advertisements", "--all", "-n", Installation.NAMESPACE);
        installation().installNow("-f", ProjectFiles.get(Installation.LIMITED).toString());
        installation().applyPool();
        installation().awaitAnnouncer(ip);
    }

    @Test
    @Order(18)
    void closingTheClusterLeavesNothingOnTheHost() throws IOException {
        String id = cluster().run().id();
        Path folder = cluster().run().directory();
        cluster().close();
        assertTrue(Files.notExists(folder), folder.toString());
        assertEquals(List.of(), namedAfter(id, Path.of("/run/netns")), "network namespaces");
        for (String controller : List.of("cpu", "cpuset", "memory", "pids")) {
            assertEquals(List.of(), namedAfter(id, CgroupHierarchy.root(controller)), "cgroups");
        }
        assertTrue(Files.readAllLines(Path.of("/proc/mounts")).stream().noneMatch(line -> line.contains(id)), "mounts");
        assertEquals(settingsBefore, machineSettings());
    }

    private static void assertNothingLost(String what, DisruptionReport seen) {
        System.out.println(what + ": " + seen);
        assertTrue(
                seen.lostNothing() && seen.arp().unanswered() < MAX_UNANSWERED_ARP_REQUESTS, () -> what + ": " + seen);
    }

    private static List<String> namedAfter(String id, Path folder) throws IOException {
        List<String> names = new ArrayList<>();
        try (var files = Files.newDirectoryStream(folder, "*lab-" + id + "-*")) {
            files.forEach(file -> names.add(file.getFileName().toString()));
        }
        return names;
    }

    private static Map<String, String> machineSettings() throws IOException {
        Map<String, String> settings = new TreeMap<>();
        for (String key : MACHINE_SETTINGS) {
            settings.put(key, Files.readString(Path.of("/proc/sys", key)).trim());
        }
        return settings;
    }

    private static String seconds(long begin) {
        return "%.1f s".formatted((System.nanoTime() - begin) / 1e9);
    }
}
