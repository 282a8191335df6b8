package dev.metallbj.lab.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.SelectorText;
import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import dev.metallbj.runtime.metrics.ClientMetrics;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.cluster.ClusterCaches;
import dev.metallbj.speaker.cluster.ClusterCaches.Scope;
import dev.metallbj.speaker.layer2.Inbox;
import dev.metallbj.speaker.membership.SpeakerPod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a speaker discovers the other speakers even when the CRDs are not installed. */
@Tag("api")
class SpeakerPodsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String NAMESPACE = "default";
    private static final String SELECTOR = "app=metallb,component in (speaker)";

    @AutoClose
    private static LocalApiServer server;

    @BeforeAll
    static void start() {
        server = LocalApiServer.builder().startOnLoopback();
    }

    @Test
    void gossipDiscoveryNeedsOnlyPods() {
        create("speaker-a", "node-a", "192.0.2.1", "speaker");
        create("controller", "node-a", "192.0.2.7", "controller");
        Metrics metrics = new Metrics();
        AtomicInteger changes = new AtomicInteger();
        Config config = Config.fromKubeconfig(server.kubeconfig().toFile());
        try (KubernetesClient client = Clients.connect(config, "metallb-test");
                EventRecorder events = new EventRecorder(client, "metallb-test", "node-a", metrics, Clock.systemUTC());
                ClusterCaches caches = new ClusterCaches(
                        client,
                        new Scope(NAMESPACE, "", Optional.of(SELECTOR), "node-1", ""),
                        new Inbox(),
                        new ClientMetrics(metrics),
                        events)) {
            caches.onSpeakerPods(changes::incrementAndGet);
            caches.start();
            assertTrue(Await.until(TIMEOUT, () -> changes.get() > 0));
            assertEquals(List.of(pod("node-a", "192.0.2.1")), List.copyOf(caches.speakerPods()));
            assertEquals(1, changes.get());
            assertFalse(caches.isSynced(), "there are no pools to read");

            create("speaker-b", "node-b", "192.0.2.2", "speaker");
            assertTrue(Await.until(TIMEOUT, () -> caches.speakerPods().contains(pod("node-b", "192.0.2.2"))));
            server.client()
                    .pods()
                    .inNamespace(NAMESPACE)
                    .withName("speaker-b")
                    .withGracePeriod(0)
                    .delete();
            assertTrue(Await.until(TIMEOUT, () -> caches.speakerPods().size() == 1));
            assertTrue(Await.until(TIMEOUT, () -> changes.get() >= 3));
        }
    }

    /** The validation of {@code --ml-labels} must agree with the API server's selector parser. */
    @Test
    void selectorsAreCheckedAsTheServerDoes() {
        Random random = new Random(7946);
        List<String> pieces = List.of(
                "a", "app", "in", "notin", "=", "==", "!", "!=", "(", ")", ",", " ", "<", ">", "5", "-", "x.y/z");
        int accepted = 0;
        for (int i = 0; i < 150; i++) {
            StringBuilder text = new StringBuilder("app");
            for (int j = random.nextInt(7); j > 0; j--) {
                text.append(pieces.get(random.nextInt(pieces.size())));
            }
            boolean ours = isAccepted(text.toString());
            assertEquals(isAcceptedByTheServer(text.toString()), ours, () -> "selector \"" + text + "\"");
            accepted += ours ? 1 : 0;
        }
        assertTrue(accepted > 15 && accepted < 135, "of 150 accepted: " + accepted);
    }

    private static boolean isAccepted(String text) {
        try {
            SelectorText.check(text);
            return true;
        } catch (InvalidTextException e) {
            return false;
        }
    }

    private static boolean isAcceptedByTheServer(String text) {
        try {
            server.client()
                    .pods()
                    .inNamespace(NAMESPACE)
                    .withLabelSelector(text)
                    .list();
            return true;
        } catch (KubernetesClientException e) {
            assertEquals(400, e.getCode(), e::getMessage);
            return false;
        }
    }

    private static SpeakerPod pod(String node, String address) {
        return new SpeakerPod(node, List.of(IpAddress.parse(address)), "v0.16.1");
    }

    private static void create(String name, String node, String address, String component) {
        server.client()
                .resource(new PodBuilder()
                        .withNewMetadata()
                        .withNamespace(NAMESPACE)
                        .withName(name)
                        .withLabels(Map.of("app", "metallb", "component", component))
                        .endMetadata()
                        .withNewSpec()
                        .withNodeName(node)
                        .addNewContainer()
                        .withName(component)
                        .withImage("example.com/metallb/" + component + ":v0.16.1")
                        .endContainer()
                        .endSpec()
                        .build())
                .create();
        server.client()
                .pods()
                .inNamespace(NAMESPACE)
                .withName(name)
                .editStatus(pod -> new PodBuilder(pod)
                        .editOrNewStatus()
                        .withPhase("Running")
                        .withPodIP(address)
                        .addNewPodIP(address)
                        .endStatus()
                        .build());
    }
}
