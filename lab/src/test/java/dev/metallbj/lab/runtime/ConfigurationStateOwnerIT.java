package dev.metallbj.lab.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.lab.apiserver.SharedApiServer;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.metrics.ClientMetrics;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.status.StatusReporter;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the owner of the ConfigurationState of a speaker that reports before its caches have synced. */
@Tag("api")
class ConfigurationStateOwnerIT {
    @Test
    void theSpeakerReadsItsNodeIfItIsNotCachedYet() {
        try (SharedApiServer shared = SharedApiServer.onLoopback();
                KubernetesClient client = Clients.connect(
                        Config.fromKubeconfig(shared.server().kubeconfig().toFile()), "metallb-speaker")) {
            Node node = shared.server()
                    .client()
                    .resource(new NodeBuilder()
                            .withNewMetadata()
                            .withName("slow")
                            .endMetadata()
                            .build())
                    .create();
            StatusReporter reporter = new StatusReporter(
                    client,
                    "default",
                    "slow",
                    "",
                    Optional::empty,
                    Optional::empty,
                    "test",
                    new ClientMetrics(new Metrics()));

            reporter.configParsed(ConfigParser.parse(List.of(), List.of()));
            reporter.allDecided();

            Resource<ConfigurationState> state = client.resources(ConfigurationState.class)
                    .inNamespace("default")
                    .withName("speaker-slow");
            assertTrue(Await.until(
                    Duration.ofSeconds(20),
                    () -> state.get() != null && state.require().getStatus() != null));
            assertEquals(
                    List.of(new OwnerReference(
                            "v1", null, null, "Node", "slow", node.getMetadata().getUid())),
                    state.require().getMetadata().getOwnerReferences());
        }
    }
}
