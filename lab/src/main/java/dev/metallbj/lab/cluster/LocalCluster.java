package dev.metallbj.lab.cluster;

import dev.metallbj.lab.apiserver.Binaries;
import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.project.BuildScript;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.run.Run;
import dev.metallbj.speaker.ethernet.MacAddress;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A real Kubernetes cluster on one machine: a control plane, nodes with kubelets, and a client on one segment.
 *
 * <p>{@link ClusterRequirements} lists the prerequisites. Everything is removed on {@link #close}, after a failed start
 * and on Ctrl-C. After a {@code kill -9}, the next lab run removes it. Thread-safe, unless a part documents otherwise.
 */
public final class LocalCluster implements AutoCloseable {
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private enum Networks {
        ONE,
        ONE_WITHOUT_V4,
        VPN_AND_LAN
    }

    private final Run run;
    private final NetworkSegment segment;
    private final LocalControlPlane controlPlane;
    private final List<ClusterNode> nodes = new ArrayList<>();
    private final ClientHost client;
    private final Path binaries;

    private LocalCluster(
            int count, Networks networks, NodeTimers timers, List<Path> images, Consumer<String> progress, Run run) {
        this.run = run;
        this.binaries = Binaries.cluster();
        Processes processes = new Processes(run);
        progress.accept("creating the network segment");
        this.segment =
                networks == Networks.ONE_WITHOUT_V4 ? NetworkSegment.createWithoutV4(run) : NetworkSegment.create(run);
        List<Host> hosts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            hosts.add(segment.addNode("node-" + (char) ('a' + i), i, List.of("eth0")));
        }
        this.client = new ClientHost(
                networks == Networks.VPN_AND_LAN
                        ? VpnLayout.apply(run, segment, hosts)
                        : segment.addClient("client", 0),
                run);
        PodNetwork pods = PodNetwork.on(segment);
        pods.connect(segment, hosts);
        progress.accept("powering on " + count + " nodes: containerd, images");
        for (Host host : hosts) {
            nodes.add(ClusterNode.start(host, nodes.size(), pods, processes, binaries, images, timers));
        }
        progress.accept("starting etcd, kube-apiserver, kube-controller-manager and kube-scheduler");
        this.controlPlane = LocalControlPlane.start(
                segment, processes, binaries, hosts.stream().map(Host::name).toList(), timers);
        progress.accept("waiting until the nodes are ready");
        nodes.forEach(node -> node.join(controlPlane.apiServer()));
        nodes.forEach(this::awaitReady);
        progress.accept("waiting until the nodes have the images");
        nodes.forEach(node -> node.awaitImages(READY_TIMEOUT));
    }

    /**
     * Starts a cluster, which takes 10 to 30 s if the binaries are cached and a few minutes otherwise.
     *
     * @param nodes the number of nodes, from 1 to 20; they are named node-a, node-b and so on
     * @param images OCI archives to import on every node, in addition to the lab's own
     * @param progress notified at the beginning of each step
     * @throws IllegalStateException if a prerequisite is missing or a part fails to start; everything is removed
     */
    public static LocalCluster start(int nodes, List<Path> images, Consumer<String> progress) {
        return start(nodes, Networks.ONE, NodeTimers.SHORT, images, progress);
    }

    /** Like {@link #start(int, List, Consumer)}, but hosts, Pods and Services have only IPv6 addresses. */
    public static LocalCluster startWithoutV4(int nodes, List<Path> images, Consumer<String> progress) {
        return start(nodes, Networks.ONE_WITHOUT_V4, NodeTimers.SHORT, images, progress);
    }

    /** Like {@link #start(int, List, Consumer)}, but with Kubernetes' default intervals for the status of Nodes. */
    public static LocalCluster startWithDefaultTimers(int nodes, List<Path> images, Consumer<String> progress) {
        return start(nodes, Networks.ONE, NodeTimers.DEFAULT, images, progress);
    }

    /** Like {@link #startWithDefaultTimers}, but the {@link #segment} is a VPN, and the client is on a separate LAN. */
    public static LocalCluster startOnVpn(int nodes, List<Path> images, Consumer<String> progress) {
        return start(nodes, Networks.VPN_AND_LAN, NodeTimers.DEFAULT, images, progress);
    }

    private static LocalCluster start(
            int nodes, Networks networks, NodeTimers timers, List<Path> images, Consumer<String> progress) {
        ClusterRequirements.check().ifPresent(reason -> {
            throw new IllegalStateException("cannot run a cluster on this machine: " + reason);
        });
        Path own = BuildScript.run("lab/cluster/images/build.sh");
        List<Path> all = new ArrayList<>(List.of(own.resolve("pause.tar"), own.resolve("echo.tar")));
        images.forEach(image -> all.add(image.toAbsolutePath()));
        Run run = Run.begin();
        try {
            return new LocalCluster(nodes, networks, timers, all, progress, run);
        } catch (RuntimeException | Error e) {
            run.close();
            throw e;
        }
    }

    /** Waits up to 90 s until a node is ready. */
    public void awaitReady(ClusterNode node) {
        boolean ready = Await.every(POLL_INTERVAL, READY_TIMEOUT, () -> {
            controlPlane.check();
            return isReady(node) || !node.isOn();
        });
        if (!ready || !node.isOn()) {
            throw new IllegalStateException(
                    node + " is not ready after " + READY_TIMEOUT.toSeconds() + " s\n" + node.logTails());
        }
    }

    /** Returns whether a node is powered on, has renewed its Lease since then, and has the Ready condition. */
    public boolean isReady(ClusterNode node) {
        return node.isOn() && renewedItsLease(node) && hasCondition(node, "Ready");
    }

    /** A node's conditions and Lease stay in the API for a few seconds after it is powered off. */
    private boolean renewedItsLease(ClusterNode node) {
        Lease lease = kubernetes()
                .leases()
                .inNamespace("kube-node-lease")
                .withName(node.name())
                .get();
        return lease != null
                && lease.getSpec().getRenewTime() != null
                && lease.getSpec().getRenewTime().toInstant().isAfter(node.poweredOnAt());
    }

    private boolean hasCondition(ClusterNode node, String condition) {
        Node object = kubernetes().nodes().withName(node.name()).get();
        return object != null
                && object.getStatus() != null
                && object.getStatus().getConditions().stream()
                        .anyMatch(c ->
                                c.getType().equals(condition) && c.getStatus().equals("True"));
    }

    /** Powers a node on again and waits until it is ready. */
    public void powerOn(ClusterNode node) {
        node.powerOn();
        node.awaitImages(READY_TIMEOUT);
        awaitReady(node);
    }

    /** Returns the run, which has the cluster's ID and directory. */
    public Run run() {
        return run;
    }

    public LocalApiServer apiServer() {
        return controlPlane.apiServer();
    }

    /** Returns a Kubernetes client with administrator permissions. */
    public KubernetesClient kubernetes() {
        return apiServer().client();
    }

    /** Returns {@code kubectl} with the administrator's kubeconfig. */
    public Kubectl kubectl() {
        return new Kubectl(binaries.resolve("kubectl"), apiServer().kubeconfig());
    }

    /** Returns the layer 2 network. */
    public NetworkSegment segment() {
        return segment;
    }

    /** Returns the nodes, sorted by name. */
    public List<ClusterNode> nodes() {
        return List.copyOf(nodes);
    }

    public ClusterNode node(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no " + name + ", only " + nodes));
    }

    /** Finds the node that has a MAC address. */
    public Optional<ClusterNode> nodeWithMac(MacAddress mac) {
        return nodes.stream()
                .filter(node -> node.host().portWithMac(mac.toString()).isPresent())
                .findFirst();
    }

    /** Returns the host that connects to Services. */
    public ClientHost client() {
        return client;
    }

    /** Stops all processes and removes everything. Idempotent. */
    @Override
    public void close() {
        run.close();
    }
}
