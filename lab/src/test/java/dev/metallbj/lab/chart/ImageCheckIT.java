package dev.metallbj.lab.chart;

import static dev.metallbj.lab.chart.ChartCluster.SYSTEM;
import static dev.metallbj.lab.chart.ChartCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.lab.project.ProjectFiles;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which images the migration guide's image check starts. {@code MigrationE2eIT} runs it with kubelets. */
@Tag("chart")
class ImageCheckIT {

    /** Without {@code lookup}, the chart cannot tell whether the user's repository has a tag of MetalLB. */
    @Test
    void theCheckStartsTheImageThatAPinnedTagSelects(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("values.yaml"), "speaker: {image: {tag: v0.15.2}}\n");
        List<DaemonSet> seen = new CopyOnWriteArrayList<>();
        try (ChartCluster cluster = new ChartCluster(directory);
                Watch _ = cluster.client()
                        .apps()
                        .daemonSets()
                        .inNamespace(SYSTEM)
                        .watch(new Watcher<>() {
                            @Override
                            public void eventReceived(Action action, DaemonSet daemonSet) {
                                seen.add(daemonSet);
                            }

                            @Override
                            public void onClose(WatcherException e) {}
                        });
                SimulatedRollouts _ = new SimulatedRollouts(cluster.client())) {
            DocumentedCommands commands = new DocumentedCommands(
                    cluster.server().kubeconfig(), directory, DocumentedCommands.PLACEHOLDER_REGISTRY);
            commands.run("add image", 3);
            commands.run("check image", 3);
            await(() -> "the DaemonSet", () -> !seen.isEmpty());
        }
        String repository = DocumentedCommands.PLACEHOLDER_REGISTRY + "/metallb-java:";
        assertEquals(
                List.of(repository + ProjectFiles.version(), repository + "v0.15.2"),
                seen.getFirst().getSpec().getTemplate().getSpec().getInitContainers().stream()
                        .map(Container::getImage)
                        .toList());
    }
}
