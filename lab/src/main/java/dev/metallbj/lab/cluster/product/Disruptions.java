package dev.metallbj.lab.cluster.product;

import dev.metallbj.lab.cluster.ClusterNode;
import dev.metallbj.lab.cluster.LocalCluster;
import dev.metallbj.lab.demo.Check;
import dev.metallbj.lab.linux.Signal;
import dev.metallbj.lab.probe.HttpProbe;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Disrupts a cluster with maintenance operations and failures while a client continuously uses the Service. Each method
 * waits for recovery and returns what the client observed. Not thread-safe.
 */
public final class Disruptions {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String SPEAKER = "speaker";
    /** Identifies a speaker in a command line, whose arguments are separated by NUL. */
    private static final String SPEAKER_COMMAND =
            ProjectFiles.isNative() ? "/metallb\0speaker" : "dev.metallbj.speaker.Speaker";

    /** Shorter than the time in which the kubelet restarts the speaker. */
    private static final Duration SHUTDOWN_DELAY = Duration.ofMillis(500);

    private static final Duration LEAD_TIME = Duration.ofMillis(500);
    // Long enough for the last ARP requests to time out.
    private static final Duration TRAILING_TIME = ResolutionProbe.REPLY_TIMEOUT.plusMillis(200);

    private final LocalCluster cluster;
    private final Installation installation;
    private final String ip;

    /** Creates the operations for a Service whose IP is already announced. */
    public Disruptions(LocalCluster cluster, Installation installation, String ip) {
        this.cluster = cluster;
        this.installation = installation;
        this.ip = ip;
    }

    /** The operation that disrupts the cluster. */
    @FunctionalInterface
    public interface Operation {
        void run();
    }

    /** Runs the operation, and probes the Service from shortly before until shortly after it. */
    public DisruptionReport measure(Operation operation) {
        try (HttpProbe http = HttpProbe.start(cluster.client(), ip, Installation.PORT);
                ResolutionProbe arp = ResolutionProbe.start(cluster.client(), ip, HttpProbe.INTERVAL)) {
            Await.pause(LEAD_TIME);
            long begin = System.nanoTime();
            operation.run();
            Duration took = Duration.ofNanos(System.nanoTime() - begin);
            Await.pause(TRAILING_TIME);
            return new DisruptionReport(http.report(), arp.report(), took);
        }
    }

    /** Returns the announcing node. */
    public ClusterNode announcer() {
        return installation.awaitAnnouncer(ip);
    }

    /** Drains the announcing node, and waits until another node announces the IP and its speaker has logged that. */
    public DisruptionReport drain(ClusterNode node) {
        return measure(() -> {
            installation.kubectl(
                    "drain", node.name(), "--ignore-daemonsets", "--delete-emptydir-data", "--timeout=60s");
            ClusterNode other = installation.awaitOtherAnnouncer(ip, node);
            String speaker = installation.pod("speaker", other).getMetadata().getName();
            Check.await(
                    TIMEOUT,
                    "serviceAnnounced for " + ip + " in the log of " + speaker,
                    () -> installation.kubectl("logs", "-n", Installation.NAMESPACE, speaker),
                    log -> log.lines().anyMatch(line -> line.contains("\"serviceAnnounced\"") && line.contains(ip)));
            awaitPods();
        });
    }

    /** Uncordons a node, and waits until exactly one node announces the IP. */
    public DisruptionReport uncordon(ClusterNode node) {
        return measure(() -> {
            installation.kubectl("uncordon", node.name());
            installation.awaitAnnouncer(ip);
        });
    }

    /** Moves the controller to the announcing node, and checks that the node still announces the IP. */
    public void moveController(ClusterNode node) {
        List<String> others = cluster.nodes().stream()
                .filter(other -> !other.equals(node))
                .map(ClusterNode::name)
                .toList();
        others.forEach(other -> installation.kubectl("cordon", other));
        if (!installation.runs("controller", node)) {
            installation.kubectl("rollout", "restart", "-n", Installation.NAMESPACE, "deployment/metallb-controller");
        }
        awaitPods();
        others.forEach(other -> installation.kubectl("uncordon", other));
        installation.awaitAnnouncer(ip, node, TIMEOUT);
    }

    /** Deletes the announcing speaker's Pod, and waits until its replacement is ready and announces the IP. */
    public DisruptionReport deleteSpeaker(ClusterNode node) {
        return measure(() -> {
            String pod = installation.pod("speaker", node).getMetadata().getName();
            installation.kubectl("delete", "pod", "-n", Installation.NAMESPACE, pod);
            awaitPods();
            installation.awaitAnnouncer(ip, node, TIMEOUT);
        });
    }

    /** Restarts the DaemonSet, and waits until the same node announces the IP. */
    public DisruptionReport roll(ClusterNode node) {
        return measure(() -> {
            restart();
            installation.awaitAnnouncer(ip, node, TIMEOUT);
        });
    }

    private void restart() {
        installation.kubectl("rollout", "restart", "-n", Installation.NAMESPACE, "daemonset/metallb-speaker");
        awaitPods();
    }

    /** Runs {@code helm upgrade --wait} with other values, and waits until the same node announces the IP. */
    public DisruptionReport upgrade(ClusterNode node, String... values) {
        return measure(() -> {
            installation.upgrade(values);
            awaitPods();
            installation.awaitAnnouncer(ip, node, TIMEOUT);
        });
    }

    /** Runs {@code helm upgrade --wait} with another chart, and waits until exactly one node announces the IP. */
    public DisruptionReport upgradeFrom(String chart, String... values) {
        return measure(() -> {
            installation.upgradeFrom(chart, values);
            awaitPods();
            installation.awaitAnnouncer(ip);
        });
    }

    /** Runs {@code helm rollback --wait}, and waits until exactly one node announces the IP. */
    public DisruptionReport rollBack() {
        return measure(() -> {
            installation.rollBack();
            awaitPods();
            installation.awaitAnnouncer(ip);
        });
    }

    /** Restarts the DaemonSet, and waits until exactly one node announces the IP. */
    public DisruptionReport restartSpeakers() {
        return measure(() -> {
            restart();
            installation.awaitAnnouncer(ip);
        });
    }

    /** Sends SIGKILL to each speaker in turn, and waits until all are back and the same node announces the IP. */
    public DisruptionReport killSpeakers(ClusterNode announcer) {
        return measure(() -> {
            for (ClusterNode node : cluster.nodes()) {
                int before = installation.restarts(SPEAKER, node);
                node.signal(SPEAKER_COMMAND, Signal.KILL);
                Check.await(
                        TIMEOUT,
                        "the speaker of " + node + " is back",
                        () -> installation.restarts(SPEAKER, node) > before && installation.isReady(SPEAKER, node),
                        back -> back);
            }
            installation.awaitAnnouncer(ip, announcer, TIMEOUT);
        });
    }

    /** Restarts the sample application, and waits until it is ready and exactly one node announces the IP. */
    public DisruptionReport restartApplication() {
        return measure(() -> {
            installation.kubectl("rollout", "restart", "deployment/my-app");
            awaitPods();
            installation.awaitAnnouncer(ip);
        });
    }

    /**
     * Shuts a node down as for a reboot: terminates its speaker without notifying the API server, then powers it off.
     * The measurement ends when another node announces the IP. The method returns when the node's endpoints are gone.
     */
    public DisruptionReport shutDown(ClusterNode node) {
        DisruptionReport seen = measure(() -> {
            node.signal(SPEAKER_COMMAND, Signal.TERM);
            Await.pause(SHUTDOWN_DELAY);
            node.powerOff();
            installation.awaitOtherAnnouncer(ip, node);
        });
        installation.awaitNoEndpoint(node);
        return seen;
    }

    /**
     * Powers off the announcing node. The measurement ends when another node announces the IP. The method returns when
     * the node's endpoints are gone, because until then all nodes still send requests to its Pods.
     */
    public DisruptionReport powerOff(ClusterNode node) {
        DisruptionReport seen = measure(() -> {
            node.powerOff();
            installation.awaitOtherAnnouncer(ip, node);
        });
        installation.awaitNoEndpoint(node);
        return seen;
    }

    /**
     * Powers off a node, and measures until Kubernetes has removed its endpoints.
     *
     * @param other the operations for a second Service of the sample application, which is measured at the same time
     * @return the report of this Service, and then that of the other
     */
    public List<DisruptionReport> powerOffUntilNotReady(ClusterNode node, Disruptions other) {
        List<DisruptionReport> reports = new ArrayList<>();
        reports.add(other.measure(() -> reports.add(measure(() -> {
            node.powerOff();
            installation.awaitNoEndpoint(node);
        }))));
        return reports;
    }

    /** Spreads the sample application across the nodes as the high availability guide does, and waits for its Pods. */
    public void spreadApplication() {
        installation.kubectl("patch", "deployment", "my-app", "-p", """
                spec:
                  template:
                    spec:
                      topologySpreadConstraints:
                        - maxSkew: 1
                          topologyKey: kubernetes.io/hostname
                          whenUnsatisfiable: ScheduleAnyway
                          labelSelector: {matchLabels: {app: my-app}}
                          matchLabelKeys: [pod-template-hash]
                """);
        awaitPods();
        Check.await(
                TIMEOUT,
                "the sample application has only its two new Pods, on different nodes",
                () -> installation.kubectl(
                        "get", "pods", "-l", "app=my-app", "-o", "jsonpath={.items[*].spec.nodeName}"),
                nodes -> nodes.strip().matches("(\\S+) (?!\\1$)\\S+"));
    }

    /** Powers a node on, and waits until all Pods are ready and exactly one node announces the IP. */
    public DisruptionReport powerOn(ClusterNode node) {
        return measure(() -> {
            cluster.powerOn(node);
            awaitPods();
            installation.awaitAnnouncer(ip);
        });
    }

    /** Runs {@code helm uninstall --wait}, and waits until no node replies for the IP. */
    public DisruptionReport uninstall() {
        return measure(() -> {
            installation.uninstall();
            Check.await(
                    TIMEOUT, "no ARP reply for " + ip, () -> cluster.client().resolve(ip), List::isEmpty);
        });
    }

    /** Runs {@code helm install --wait} again, and waits until the IP is announced. */
    public DisruptionReport installAgain() {
        return measure(() -> {
            installation.install();
            installation.awaitAnnouncer(ip);
        });
    }

    /** Waits until the Pods of both components and of the sample application are ready. */
    void awaitPods() {
        for (String object : List.of("deployment/metallb-controller", "daemonset/metallb-speaker")) {
            // With a 100m limit, each speaker needs about half a minute.
            installation.kubectl("rollout", "status", "-n", Installation.NAMESPACE, object, "--timeout=4m");
        }
        installation.kubectl("rollout", "status", "deployment/my-app", "--timeout=60s");
    }
}
