package dev.metallbj.lab.demo;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.component.MetricsScrape;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.product.ProductFixture;
import dev.metallbj.lab.project.ProjectFiles;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The cluster and components of an act, with the steps that all acts share. Not thread-safe. */
final class DemoCluster extends ProductFixture {

    private final StepRunner runner;
    private final ServiceChecker visitor;

    private DemoCluster(StepRunner runner, Lab lab) {
        super(lab);
        this.runner = runner;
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

    ServiceChecker visitor() {
        return visitor;
    }

    @Override
    public void startController(String... flags) {
        super.startController(flags);
        runner.print("started " + controller());
    }

    @Override
    public ComponentProcess startSpeaker(LabNode node, String... flags) {
        ComponentProcess speaker = super.startSpeaker(node, flags);
        runner.print("started " + speaker);
        return speaker;
    }

    /** Also waits until all speakers have joined. Before that, a speaker may announce another node's IPs. */
    @Override
    public void awaitReady() {
        super.awaitReady();
        awaitAllMembers();
    }

    @Override
    public void apply(String namespace, String file) {
        runner.print("kubectl -n " + namespace + " apply -f lab/manifests/" + file);
        super.apply(namespace, file);
    }

    /** Writes a Service's EndpointSlice, because the lab has no EndpointSlice controller. */
    void setEndpoints(String namespace, String service, LabNode... nodes) {
        List<LabNode> all = List.of(nodes);
        runner.print("Service " + service + " has ready endpoints on "
                + String.join(", ", all.stream().map(LabNode::name).toList()));
        lab().endpoints().setReady(namespace, service, all);
    }

    /** Prints the kubectl command that moves a Service's IPs to a node. */
    void showHome(String namespace, String service, LabNode node) {
        runner.print("kubectl -n " + namespace + " annotate service " + service + " --overwrite metallb.io/home="
                + node.name());
    }

    /** Waits until a Service has an IP. */
    ConnectionResult.Target awaitTarget(String namespace, String name) {
        String ip = awaitAddress(namespace, name);
        int port = service(namespace, name).getSpec().getPorts().getFirst().getPort();
        return new ConnectionResult.Target(name, ip, port);
    }

    /** Waits for a Service's Event with this reason, and prints it like {@code kubectl get events}. */
    Event showEvent(String namespace, String service, String reason) {
        Event event = Check.await(
                        TIMEOUT,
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
        return lab().kubernetes().events().v1().events().inNamespace(namespace).list().getItems().stream()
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
            for (ComponentProcess component : components()) {
                Check.equal("the exit code of " + component, 0, component.stop());
            }
            return "all exited with code 0";
        });
        close();
    }
}
