package dev.metallbj.lab.cluster;

import static dev.metallbj.lab.cluster.product.Installation.NAMESPACE;

import dev.metallbj.lab.chart.DocumentedCommands;
import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.project.ProjectFiles;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A cluster as a reader of the manual has it after pushing the image: the image is in a registry, and on no node. A
 * command that loses the image's name therefore fails. The sample application and its Service exist. Not thread-safe.
 */
final class UserCluster implements AutoCloseable {
    /** The registry that replaces the manual's placeholder. */
    static final String REGISTRY = Registry.ADDRESS + "/you";

    /** The image that the manual's commands must result in. */
    static final String IMAGE = REGISTRY + "/metallb-java:" + ProjectFiles.version();

    private final LocalCluster cluster;
    private final Registry registry;
    private final Installation installation;

    UserCluster(int nodes) {
        cluster = LocalCluster.start(nodes, List.of(), step -> {});
        try {
            registry = Registry.start(cluster.segment(), new Processes(cluster.run()), List.of());
            registry.push(ProjectFiles.image(), "you/metallb-java:" + ProjectFiles.version());
            installation = new Installation(cluster);
            installation.applyService();
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    LocalCluster cluster() {
        return cluster;
    }

    Registry registry() {
        return registry;
    }

    Installation installation() {
        return installation;
    }

    /** Returns the manual's commands, to run in an empty directory. */
    DocumentedCommands commands(Path directory) {
        return new DocumentedCommands(cluster.apiServer().kubeconfig(), directory, REGISTRY);
    }

    /** Waits until the client reaches the Service, and returns its IP. */
    String awaitService() {
        String ip = installation.awaitAddress();
        installation.awaitAnnouncer(ip);
        installation.get(ip);
        return ip;
    }

    /** Lists the Pods in the release's namespace, except terminating ones. */
    List<Pod> pods() {
        return cluster.kubernetes().pods().inNamespace(NAMESPACE).list().getItems().stream()
                .filter(pod -> !pod.isMarkedForDeletion())
                .toList();
    }

    /** Returns the images of {@link #pods}. */
    Set<String> images() {
        return pods().stream()
                .flatMap(pod -> pod.getSpec().getContainers().stream())
                .map(Container::getImage)
                .collect(Collectors.toSet());
    }

    /** Deletes whatever is installed, also after a failed test, and takes the IP from the Service. */
    void reset() {
        installation.kubectl("delete", "service", Installation.SERVICE);
        installation.kubectl("delete", "validatingwebhookconfigurations,crds", "--all");
        installation.kubectl("delete", "namespace", NAMESPACE, "--ignore-not-found");
        installation.kubectl("delete", "clusterroles,clusterrolebindings", "-l", "app.kubernetes.io/name=metallb");
        for (String role : List.of(
                "metallb:controller", "metallb:speaker", "metallb-system:controller", "metallb-system:speaker")) {
            installation.kubectl("delete", "clusterrole,clusterrolebinding", role, "--ignore-not-found");
        }
        installation.kubectl("label", "nodes", "--all", "example.com/metallb-java-");
        installation.applyService();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
