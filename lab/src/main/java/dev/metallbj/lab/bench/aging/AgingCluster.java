package dev.metallbj.lab.bench.aging;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.AddressWatch;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.Build;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.MoveCounter;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.router.BgpManifests;
import dev.metallbj.lab.router.Frr;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.webhook.LoopbackWebhook;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Runs one build in a lab: a controller and a speaker on each node. All but the last speaker are measured, and have a
 * memory limit and their own uncached copy of the build. Not thread-safe.
 */
final class AgingCluster {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Covers the speakers' first election, and MetalLB's repeated claims. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(10);

    private static final Map<String, String> ENVIRONMENT = Map.of("JAVA_OPTS", GcPause.FLAG);

    private final Lab lab;
    private final Build build;
    private final AgingScenario scenario;
    private final List<LabNode> measuredNodes;
    private final Map<ComponentProcess, Cgroup> limits = new LinkedHashMap<>();
    private final Optional<Frr> router;
    private final List<AgingComponent> components;
    private final MoveCounter moves;

    /** FRR can drop a new session once, while BFD comes up. */
    private final int initialDrops;

    private ComponentProcess restartedSpeaker;

    /** Starts everything, and creates the Services that the workload does not change. */
    AgingCluster(Lab lab, Build build, AgingScenario scenario) {
        this.lab = lab;
        this.build = build;
        this.scenario = scenario;
        this.measuredNodes = lab.nodes().subList(0, lab.nodes().size() - 1);
        this.router = scenario.hasBgp() ? Optional.of(startRouter()) : Optional.empty();
        LoopbackWebhook.withCertificate(lab);
        int stable = scenario.services() - ChurnWorkload.SERVICES;
        PacketCapture capture = lab.client().capture("arp");
        lab.run().onClose(capture);

        start("controller", (dist, cgroup) -> lab.startController(dist, LoopbackWebhook.FLAGS, ENVIRONMENT, cgroup));
        for (LabNode node : measuredNodes) {
            start(node.name(), (dist, cgroup) -> lab.startSpeaker(dist, node, List.of(), ENVIRONMENT, cgroup));
        }
        restartedSpeaker = lab.startSpeakerOf(build.dist(), lab.nodes().getLast());
        limits.keySet().forEach(process -> process.awaitReady(TIMEOUT));
        restartedSpeaker.awaitReady(TIMEOUT);
        ManyServices.create(lab, stable);
        Set<String> ips = AddressWatch.await(lab, ManyServices.NAMESPACE, stable, TIMEOUT).values().stream()
                .map(AddressWatch.AssignedIp::ip)
                .collect(Collectors.toSet());
        router.ifPresent(frr -> Await.require(
                POLL_INTERVAL,
                TIMEOUT,
                () -> frr.routes(ips.iterator().next() + "/32").size()
                        == lab.nodes().size(),
                () -> "the router does not have a path through each node"));
        Await.pause(SETTLE_TIME);

        this.initialDrops = countDrops();
        this.moves = new MoveCounter(capture, ips);
        this.components = limits.entrySet().stream()
                .map(each -> new AgingComponent(each.getKey(), each.getValue()))
                .toList();
    }

    /** Uses BFD with the default timers, except for MetalLB, whose native backend has no BFD. */
    private Frr startRouter() {
        Frr frr = new Frr(lab, lab.segment().addClient("frr", 10));
        BgpManifests objects = new BgpManifests(lab);
        objects.apply("BGPAdvertisement", "bench", "");
        if (build.isMetalLb()) {
            frr.start();
            objects.apply("BGPPeer", "frr", "myASN: 64512, peerASN: 64513, peerAddress: " + frr.address());
        } else {
            frr.start(text -> text + " neighbor nodes bfd\n");
            objects.apply("BFDProfile", "default", "");
            objects.peer(frr, "bfdProfile: default");
        }
        return frr;
    }

    private void start(String name, BiFunction<Path, Optional<Cgroup>, ComponentProcess> starter) {
        Build copy = build.copyTo(lab.run().directory().resolve("build-" + name));
        copy.evictFromPageCache();
        int milliCpu = scenario.isThrottled()
                ? BenchLab.USERS_MILLI_CPU
                : 1_000 * Runtime.getRuntime().availableProcessors();
        Cgroup cgroup = Cgroup.create(lab.run(), name, milliCpu, (long) scenario.memoryMiB() << 20);
        limits.put(starter.apply(copy.dist(), Optional.of(cgroup)), cgroup);
    }

    /** Returns the controller, followed by the measured speakers. */
    List<AgingComponent> components() {
        return components;
    }

    /** Replaces the last speaker as a rolling update does, without waiting for the new one. */
    void restartSpeaker() {
        LabNode node = lab.nodes().getLast();
        node.terminateSpeakerPod(lab.namespace());
        restartedSpeaker.stop();
        restartedSpeaker = lab.startSpeakerOf(build.dist(), node);
    }

    /** Samples the components and the network. */
    void sample() {
        components.forEach(AgingComponent::sample);
        moves.update();
    }

    /** Returns how often the IP of an unchanged Service has moved in layer 2. */
    int moves() {
        return moves.moves();
    }

    /** Returns how often the router has lost its session with a measured speaker, which includes BFD failures. */
    int droppedSessions() {
        return countDrops() - initialDrops;
    }

    private int countDrops() {
        return router.map(frr -> frr.show("bgp neighbors"))
                .map(neighbors -> measuredNodes.stream()
                        .mapToInt(node -> neighbors
                                .required(node.addresses().v4())
                                .required("connectionsDropped")
                                .asInt())
                        .sum())
                .orElse(0);
    }
}
