package dev.metallbj.lab.demo;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.component.MetricsScrape;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.node.ServiceHome;
import dev.metallbj.lab.project.ProjectFiles;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The cluster and components of an act, with the steps that all acts share. Not thread-safe. */
final class DemoCluster implements AutoCloseable {
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(20);

    private final StepRunner runner;
    private final Lab lab;
    private final ServiceChecker visitor;
    private final Map<String, ComponentProcess> components = new LinkedHashMap<>();

    private DemoCluster(StepRunner runner, Lab lab) {
        this.runner = runner;
        this.lab = lab;
        this.visitor = new ServiceChecker(lab);
    }

    /** Starts the cluster as a demo step. */
    static DemoCluster open(StepRunner runner, Lab.Builder builder) {
        Lab lab = runner.step(
                "Start etcd, kube-apiserver, three nodes and a client on one Ethernet segment",
                () -> builder.crds(ProjectFiles.get("crds/manifests"))
                        .onProgress(runner::print)
                        .start(),
                started -> String.join(
                                ", ",
                                started.nodes().stream().map(LabNode::name).toList()) + ", client; "
                        + started.apiServer().url());
        return new DemoCluster(runner, lab);
    }

    Lab lab() {
        return lab;
    }

    ServiceChecker visitor() {
        return visitor;
    }

    /** Starts the controller and a speaker on each node, without waiting. */
    void startComponents(String... flags) {
        add("controller", lab.startController(flags));
        for (LabNode node : lab.nodes()) {
            add(node.speakerPod(), lab.startSpeaker(node, flags));
        }
    }

    /** Restarts a node's speaker after it has exited, without waiting. */
    void startSpeaker(LabNode node) {
        add(node.speakerPod(), lab.startSpeaker(node));
    }

    private void add(String name, ComponentProcess component) {
        components.put(name, component);
        runner.print("started " + component);
    }

    /** Waits until all components are ready and all speakers have joined. */
    void awaitReady() {
        components.values().forEach(component -> component.awaitReady(READY_TIMEOUT));
        awaitMembers();
    }

    /** Waits until all speakers have joined. Before that, a speaker may announce another node's IPs. */
    void awaitMembers() {
        int nodes = lab.nodes().size();
        Check.await(
                READY_TIMEOUT,
                "every speaker reports " + nodes + " live members",
                () -> lab.nodes().stream()
                        .map(node -> speaker(node).members("alive"))
                        .toList(),
                counts -> counts.stream().allMatch(count -> count == nodes));
    }

    /** Returns the started components, the controller first. */
    List<ComponentProcess> components() {
        return List.copyOf(components.values());
    }

    ComponentProcess controller() {
        return component("controller");
    }

    ComponentProcess speaker(LabNode node) {
        return component(node.speakerPod());
    }

    private ComponentProcess component(String name) {
        ComponentProcess component = components.get(name);
        if (component == null) {
            throw new IllegalStateException(name + " was not started; started components: " + components.keySet());
        }
        return component;
    }

    /**
     * Applies a file in {@code lab/manifests} unchanged.
     *
     * @param namespace the default for objects without one
     */
    void apply(String file, String namespace) {
        Path path = ProjectFiles.get("lab/manifests").resolve(file);
        runner.print("kubectl -n " + namespace + " apply -f lab/manifests/" + file);
        lab.apiServer().manifests().apply(path, namespace, Map.of());
    }

    /** Writes a Service's EndpointSlice, because the lab has no EndpointSlice controller. */
    void setEndpoints(String namespace, String service, LabNode... nodes) {
        List<LabNode> all = List.of(nodes);
        runner.print("Service " + service + " has ready endpoints on "
                + String.join(", ", all.stream().map(LabNode::name).toList()));
        lab.endpoints().setReady(namespace, service, all);
    }

    /** Prints the kubectl command that moves a Service's IPs to a node. */
    void showHome(String namespace, String service, LabNode node) {
        runner.print("kubectl -n " + namespace + " annotate service " + service + " --overwrite metallb.io/home="
                + node.name());
    }

    /** Moves a Service's IPs to a node, without waiting. */
    void setHome(String namespace, String service, LabNode node) {
        ServiceHome.set(lab.kubernetes(), namespace, service, node);
    }

    /** Waits until a Service has an IP. */
    ConnectionResult.Target awaitAddress(String namespace, String name) {
        List<String> addresses = Check.await(
                STATUS_TIMEOUT,
                "one IP in the status of " + namespace + "/" + name,
                () -> ServiceAddresses.of(service(namespace, name)),
                list -> list.size() == 1);
        int port = service(namespace, name).getSpec().getPorts().getFirst().getPort();
        return new ConnectionResult.Target(name, addresses.getFirst(), port);
    }

    private Service service(String namespace, String name) {
        return lab.kubernetes().services().inNamespace(namespace).withName(name).require();
    }

    /** Waits for a Service's Event with this reason, and prints it like {@code kubectl get events}. */
    Event showEvent(String namespace, String service, String reason) {
        Event event = Check.await(
                        STATUS_TIMEOUT,
                        "an Event with reason " + reason + " for " + namespace + "/" + service,
                        () -> event(namespace, service, reason),
                        Optional::isPresent)
                .orElseThrow();
        runner.print("kubectl -n " + namespace + " get events");
        Table table = new Table("TYPE", "REASON", "OBJECT");
        table.row(event.getType(), event.getReason(), "service/" + service);
        runner.show(table);
        runner.print(event.getNote());
        return event;
    }

    private Optional<Event> event(String namespace, String service, String reason) {
        return lab.kubernetes().events().v1().events().inNamespace(namespace).list().getItems().stream()
                .filter(event -> event.getReason().equals(reason)
                        && event.getRegarding().getName().equals(service))
                .findFirst();
    }

    /** Finds the node that announces a UDP Service, and prints the result as a table. */
    ConnectionResult visitUdp(ConnectionResult.Target target) {
        ConnectionResult visit = visitor.visitUdp(target);
        Table table = ConnectionResult.table();
        visit.addTo(table);
        runner.show(table);
        return visit;
    }

    /** Connects to each Service, and prints the results as a table. */
    List<ConnectionResult> visit(List<ConnectionResult.Target> targets) {
        List<ConnectionResult> visits = targets.stream().map(visitor::visit).toList();
        Table table = ConnectionResult.table();
        visits.forEach(visit -> visit.addTo(table));
        runner.show(table);
        return visits;
    }

    /**
     * Scrapes a component and prints the matching series.
     *
     * @param names metric name prefixes
     * @param labels a substring of the labels
     */
    MetricsScrape showMetrics(ComponentProcess component, List<String> names, String labels) {
        MetricsScrape metrics = component.metrics();
        List<String> lines = new ArrayList<>();
        for (String line : metrics.text().split("\n")) {
            if (names.stream().anyMatch(line::startsWith) && line.contains(labels)) {
                lines.add(line);
            }
        }
        runner.print("from " + component.process().name() + ":");
        lines.forEach(line -> runner.print("  " + line));
        return metrics;
    }

    /** Stops the components with SIGTERM as a demo step, and removes the cluster. */
    void end() {
        runner.step("Send SIGTERM to all components: they withdraw their announcements and exit", () -> {
            for (ComponentProcess component : components.values()) {
                Check.equal("the exit code of " + component, 0, component.stop());
            }
            return "all exited with code 0";
        });
        close();
    }

    /** Removes the cluster. Idempotent. */
    @Override
    public void close() {
        lab.close();
    }
}
