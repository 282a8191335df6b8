package dev.metallbj.lab.cluster.product;

import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.chart.Helm;
import dev.metallbj.lab.cluster.ClusterNode;
import dev.metallbj.lab.cluster.LocalCluster;
import dev.metallbj.lab.demo.Check;
import dev.metallbj.lab.probe.ResolutionReply;
import dev.metallbj.lab.project.ProjectFiles;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Manages the Helm release {@code metallb} on a cluster, and a sample application with a Service. Not thread-safe. */
public final class Installation {
    /** The release's namespace. */
    public static final String NAMESPACE = "metallb-system";

    /** The sample Service, in the namespace {@code default}. */
    public static final String SERVICE = "my-service";

    /** The sample Service's port. */
    public static final int PORT = 80;

    /** A values file that limits both components to 100m CPU and 100Mi. */
    public static final String LIMITED = "lab/cluster/values-limited.yaml";

    private static final String CHART = "helm/metallb";
    private static final String MANIFESTS = "lab/manifests/gitops/default/";
    private static final String DEFAULT_PORTS = "32768 60999";
    private static final String SETUP_PORTS = "61000 65535";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final String LOCAL_SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: {name: my-local}
            spec:
              type: LoadBalancer
              externalTrafficPolicy: Local
              ports: [{port: 80, targetPort: 8080}]
              selector: {app: my-app}
            """;

    private final LocalCluster cluster;
    private final Helm helm;

    public Installation(LocalCluster cluster) {
        this.cluster = cluster;
        this.helm = Helm.of(cluster.run().directory(), cluster.apiServer().kubeconfig());
    }

    /** Returns the archive of the image under test. */
    public static Path image() {
        return ProjectFiles.image();
    }

    Helm helm() {
        return helm;
    }

    /** Runs {@code helm install --wait}. */
    public String install(String... more) {
        return installNow(Stream.concat(Stream.of("--wait", "--timeout", "120s"), Stream.of(more))
                .toArray(String[]::new));
    }

    /** Runs {@code helm install} without waiting. */
    public String installNow(String... more) {
        List<String> arguments =
                new ArrayList<>(List.of("install", "metallb", chart(), "-n", NAMESPACE, "--create-namespace"));
        arguments.addAll(List.of(more));
        return helm.run(arguments.toArray(String[]::new));
    }

    /** Runs {@code helm install --wait} with another chart, as in the README. */
    public String installFrom(String chart, String... more) {
        return runWithChart("install", chart, more);
    }

    /** Runs {@code helm upgrade --wait} with another chart. */
    public String upgradeFrom(String chart, String... more) {
        return runWithChart("upgrade", chart, more);
    }

    private String runWithChart(String command, String chart, String... more) {
        List<String> arguments = new ArrayList<>(List.of(
                command, "metallb", chart, "-n", NAMESPACE, "--create-namespace", "--wait", "--timeout", "120s"));
        arguments.addAll(List.of(more));
        return helm.run(arguments.toArray(String[]::new));
    }

    /** Runs {@code helm rollback --wait} to the previous revision. */
    public String rollBack() {
        return helm.run("rollback", "metallb", "-n", NAMESPACE, "--wait", "--timeout", "120s");
    }

    /** Runs {@code helm test}, the chart's own check of the installation. */
    public String test() {
        return helm.run("test", "metallb", "-n", NAMESPACE, "--timeout", "60s");
    }

    /** Runs {@code helm upgrade --wait}, resetting omitted values. Helm would otherwise keep them if none is given. */
    public String upgrade(String... more) {
        List<String> arguments = new ArrayList<>(List.of(
                "upgrade", "metallb", chart(), "-n", NAMESPACE, "--reset-values", "--wait", "--timeout", "120s"));
        arguments.addAll(List.of(more));
        return helm.run(arguments.toArray(String[]::new));
    }

    /** Runs {@code helm uninstall --wait}. */
    public String uninstall() {
        return helm.run("uninstall", "metallb", "-n", NAMESPACE, "--wait", "--timeout", "60s");
    }

    static String chart() {
        return ProjectFiles.get(CHART).toString();
    }

    /** Applies a pool and its advertisement. */
    public void applyPool() {
        kubectl("apply", "-f", manifest("ipaddresspool.yaml"), "-f", manifest("l2advertisement.yaml"));
    }

    /** Deploys the sample application on two nodes with its Service, and waits until the Pods are ready. */
    public void applyService() {
        kubectl("apply", "-f", ProjectFiles.get("lab/cluster/my-app.yaml").toString());
        kubectl("apply", "-f", manifest("service.yaml"));
        kubectl("rollout", "status", "deployment/my-app", "--timeout=60s");
    }

    /**
     * Adds a Service with {@code externalTrafficPolicy: Local} for the sample application.
     *
     * @return its IP, once it is reachable
     */
    public String applyLocalService() {
        cluster.apiServer().manifests().applyText(LOCAL_SERVICE, "default", Map.of());
        String ip = Check.await(
                        TIMEOUT,
                        "an IP for the Service my-local",
                        () -> ServiceAddresses.of(cluster.kubernetes(), "default", "my-local"),
                        addresses -> !addresses.isEmpty())
                .getFirst();
        awaitAnnouncer(ip);
        get(ip); // kube-proxy sees the IP slightly later
        return ip;
    }

    /** Sends a request from the client, and returns the name of the responding Pod's node. */
    public String get(String ip) {
        return Check.await(
                TIMEOUT, "a response from http://" + ip + "/", () -> tryGet(ip), body -> body.startsWith("node-"));
    }

    /** Returns the node of the Pod that responds to a client without a cached MAC address, or the error. */
    public String getOnce(String ip) {
        cluster.client().flushNeighbors();
        try {
            return cluster.client().http(ip, PORT).body().strip();
        } catch (IOException e) {
            return e + "; ARP replies: " + cluster.client().resolve(ip);
        }
    }

    /** Makes the node the home of the sample Service, and waits until it serves the Service's IP. */
    public void moveTo(String ip, ClusterNode node) {
        kubectl("annotate", "--overwrite", "service", SERVICE, "metallb.io/home=" + node.name());
        awaitAnnouncer(ip, node, TIMEOUT);
        get(ip);
    }

    /** Waits until every node and its speaker Pod are ready. */
    public void awaitReadySpeakers() {
        for (ClusterNode node : cluster.nodes()) {
            cluster.awaitReady(node);
            Check.await(TIMEOUT, "a ready speaker on " + node, () -> isReady("speaker", node), ready -> ready);
        }
    }

    /**
     * A connection made before kube-proxy knows the IP stays in conntrack without a Pod for minutes. It uses its own
     * source ports, because a long-lived connection that reused its port would fail to open.
     */
    private String tryGet(String ip) {
        setSourcePorts(SETUP_PORTS);
        try {
            return cluster.client().http(ip, PORT).body();
        } catch (IOException e) {
            return "no response: " + e.getMessage();
        } finally {
            setSourcePorts(DEFAULT_PORTS);
        }
    }

    private void setSourcePorts(String range) {
        cluster.client().host().namespace().sysctl("ipv4/ip_local_port_range", range);
    }

    private static String manifest(String name) {
        return ProjectFiles.get(MANIFESTS + name).toString();
    }

    /** Describes what an uninstall must keep: the CRDs, the user's objects with their UIDs, and the Services' IPs. */
    public String describePreservedState() {
        return PreservedState.of(cluster);
    }

    /** Runs {@code kubectl}. */
    public String kubectl(String... arguments) {
        return cluster.kubectl().run(arguments);
    }

    /** Waits until the Service has an IP, and returns it. */
    public String awaitAddress() {
        return Check.await(TIMEOUT, "an IP for the Service " + SERVICE, this::address, Optional::isPresent)
                .orElseThrow();
    }

    /** Returns the Service's current IP. */
    public Optional<String> address() {
        return ServiceAddresses.of(cluster.kubernetes(), "default", SERVICE).stream()
                .findFirst();
    }

    /** Waits until exactly one node replies to ARP for an IP, and returns that node. */
    public ClusterNode awaitAnnouncer(String ip) {
        return awaitAnnouncer(ip, "exactly one node replies for " + ip, TIMEOUT, node -> true);
    }

    /** Waits until only this node replies for an IP. */
    public void awaitAnnouncer(String ip, ClusterNode wanted, Duration limit) {
        awaitAnnouncer(ip, "only " + wanted + " replies for " + ip, limit, wanted::equals);
    }

    /** Waits until exactly one node other than {@code before} replies for an IP, and returns that node. */
    public ClusterNode awaitOtherAnnouncer(String ip, ClusterNode before) {
        return awaitAnnouncer(
                ip, "a node other than " + before + " replies for " + ip, TIMEOUT, node -> !node.equals(before));
    }

    private ClusterNode awaitAnnouncer(String ip, String expected, Duration limit, Predicate<ClusterNode> wanted) {
        return cluster.nodeWithMac(Check.await(
                                limit,
                                expected,
                                () -> cluster.client().resolve(ip),
                                answers -> answers.size() == 1
                                        && cluster.nodeWithMac(
                                                        answers.getFirst().mac())
                                                .filter(wanted)
                                                .isPresent())
                        .stream()
                        .map(ResolutionReply::mac)
                        .findFirst()
                        .orElseThrow())
                .orElseThrow();
    }

    /** Waits until no ready endpoint of the Service is on a node. */
    void awaitNoEndpoint(ClusterNode node) {
        Check.await(
                TIMEOUT,
                "no ready endpoint of " + SERVICE + " on " + node,
                this::nodesWithEndpoints,
                nodes -> !nodes.contains(node.name()));
    }

    private Set<String> nodesWithEndpoints() {
        return cluster
                .kubernetes()
                .discovery()
                .v1()
                .endpointSlices()
                .inNamespace("default")
                .withLabel("kubernetes.io/service-name", SERVICE)
                .list()
                .getItems()
                .stream()
                .flatMap(slice -> slice.getEndpoints().stream())
                .filter(endpoint -> Boolean.TRUE.equals(endpoint.getConditions().getReady()))
                .map(Endpoint::getNodeName)
                .collect(Collectors.toSet());
    }

    /** Lists the Pods that have a label, except terminating ones. */
    public List<Pod> pods(String namespace, String label, String value) {
        return cluster.kubernetes().pods().inNamespace(namespace).withLabel(label, value).list().getItems().stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .toList();
    }

    /** Returns a component's Pod on a node. */
    public Pod pod(String component, ClusterNode node) {
        return pods(NAMESPACE, "app.kubernetes.io/component", component).stream()
                .filter(pod -> node.name().equals(pod.getSpec().getNodeName()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no Pod of the " + component + " on " + node));
    }

    /** Returns whether a component has a ready Pod on a node. */
    public boolean isReady(String component, ClusterNode node) {
        return runs(component, node)
                && pod(component, node).getStatus().getConditions().stream()
                        .anyMatch(one ->
                                one.getType().equals("Ready") && one.getStatus().equals("True"));
    }

    /** Returns the number of container restarts in a component's Pod on a node. */
    public int restarts(String component, ClusterNode node) {
        return pod(component, node).getStatus().getContainerStatuses().stream()
                .mapToInt(ContainerStatus::getRestartCount)
                .sum();
    }

    /** Returns whether a component has a Pod on a node. */
    public boolean runs(String component, ClusterNode node) {
        return pods(NAMESPACE, "app.kubernetes.io/component", component).stream()
                .anyMatch(pod -> node.name().equals(pod.getSpec().getNodeName()));
    }
}
