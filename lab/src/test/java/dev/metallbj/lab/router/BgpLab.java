package dev.metallbj.lab.router;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.product.ProductFixture;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A lab with the controller, the speakers and one Service for BGP, and methods that inspect it. Not thread-safe. */
final class BgpLab extends ProductFixture {
    static final String PREFIX = BgpManifests.IP + "/32";
    static final String PREFIX_V6 = "2001:db8:100::53/128";
    static final String ONLY_NODE_A = "nodeSelectors: [{matchLabels: {kubernetes.io/hostname: node-a}}]";
    static final Duration TIMEOUT = Duration.ofSeconds(45);

    final Lab lab = lab();
    final BgpManifests objects = new BgpManifests(lab);
    private int hosts = 10;

    BgpLab(Lab.Builder builder) {
        super(startLab(builder));
    }

    private static Lab startLab(Lab.Builder builder) {
        Router.unavailable().ifPresent(reason -> abort(reason));
        return builder.crds(ProjectFiles.get("crds/manifests")).start();
    }

    /** Also creates the Service, and waits until the speakers are ready. */
    @Override
    public void startComponents(String... flags) {
        super.startComponents(flags);
        objects.dns("Cluster");
        speakers().forEach(speaker -> speaker.awaitReady(TIMEOUT.multipliedBy(2)));
    }

    Host host(String name) {
        return lab.segment().addClient(name, hosts++);
    }

    static Set<String> addresses(List<LabNode> nodes) {
        return nodes.stream().map(node -> node.addresses().v4()).collect(Collectors.toSet());
    }

    /** Returns the sorted values of a status field in all objects of a kind. */
    List<String> statuses(String kind, String field) {
        return objects.list(kind).stream()
                .map(one -> String.valueOf(one.<Object>get("status", field)))
                .sorted()
                .toList();
    }

    /** Returns the type and message of each condition in the ConfigurationState of a node's speaker. */
    String conditions(LabNode node) {
        return objects.list("ConfigurationState").stream()
                .filter(state -> state.getMetadata().getName().equals("speaker-" + node.name()))
                .map(state -> String.valueOf(state.<Object>get("status", "conditions")))
                .collect(Collectors.joining());
    }

    /** Returns one line of {@code reason: message} for each Event on an object with this name. */
    String events(String name) {
        return lab.kubernetes().v1().events().inAnyNamespace().list().getItems().stream()
                .filter(event -> name.equals(event.getInvolvedObject().getName()))
                .map(event -> event.getReason() + ": " + event.getMessage())
                .collect(Collectors.joining("\n"));
    }

    <T> void await(T expected, Supplier<T> seen) {
        await(expected.toString(), seen, expected::equals);
    }

    void awaitText(String part, Supplier<String> seen) {
        await(part, seen, text -> text.contains(part));
    }

    private <T> void await(String expected, Supplier<T> seen, Predicate<T> holds) {
        assertTrue(
                Await.every(Duration.ofMillis(100), TIMEOUT, () -> holds.test(seen.get())),
                () -> "expected " + expected + ", seen " + seen.get() + "\n"
                        + speaker(lab.nodes().getFirst()).process().logTail(8));
    }
}
