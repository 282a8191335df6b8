package dev.metallbj.lab.router;

import static dev.metallbj.lab.router.BgpManifests.IP;
import static dev.metallbj.lab.router.BgpManifests.PORT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Checks through FRR that a node that may be unable to forward gets traffic only as a last resort (behaviour 5.12). */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("router")
@Tag("slow")
class ForwardingRoutesIT {
    private static final Set<String> ALL = Set.of("node-a", "node-b", "node-c");
    private static final Set<String> OTHERS = Set.of("node-b", "node-c");
    private static final Duration WATCH_PERIOD = Duration.ofSeconds(3);

    @AutoClose
    private BgpLab bgp;

    private Frr frr;
    private RoutedClient client;
    private LabNode node;

    @BeforeAll
    void start() {
        bgp = new BgpLab(Lab.withSharedApiServer().withoutGossip());
        node = bgp.lab.node("node-a");
        frr = new Frr(bgp.lab, bgp.host("frr"));
        client = new RoutedClient(bgp.lab, frr, 1);
        frr.start();
        bgp.objects.peer(frr, "");
        bgp.startComponents();
    }

    @BeforeEach
    void allNodesServe() {
        awaitServedBy(ALL);
    }

    @Test
    void aNodeThatStaysNotReadyIsUsedLast() {
        node.setCondition("Ready", "Unknown");
        Await.pause(WATCH_PERIOD);
        assertEquals(ALL, client.nodes(IP, PORT));
        awaitServedBy(OTHERS);
        assertEquals(BgpLab.addresses(bgp.lab.nodes()), frr.nextHops(BgpLab.PREFIX));
        node.setCondition("Ready", "True");
    }

    @Test
    void aNodeWithNetworkUnavailableAdvertisesOnlyWhatNoOtherNodeCanServe() {
        LabNode other = bgp.lab.node("node-b");
        bgp.objects.dns("Local");
        bgp.lab.endpoints().setReady("default", "dns", List.of(node));
        awaitRoutesFrom(List.of(node));
        awaitServedBy(Set.of(node.name()));
        RoutedClient.Report seen = client.during(IP, PORT, () -> {
            node.setCondition("NetworkUnavailable", "True");
            Await.pause(WATCH_PERIOD);
        });
        assertEquals(0, seen.lost(), seen::toString);

        bgp.lab.endpoints().setReady("default", "dns", List.of(node, other));
        awaitRoutesFrom(List.of(other));
        other.setCondition("NetworkUnavailable", "True");
        awaitRoutesFrom(List.of(node, other));

        List.of(node, other).forEach(each -> each.setCondition("NetworkUnavailable", "False"));
        bgp.objects.dns("Cluster");
    }

    @Test
    void aNodeThatHasJustBootedIsUsedLastUntilTheBootDelayEnds(@TempDir Path build) throws IOException {
        // All nodes share one kernel, so only this speaker's mount namespace gets another uptime.
        Path script = Files.writeString(
                Files.createDirectories(build.resolve("speaker/bin")).resolve("metallb-speaker"), """
                #!/bin/sh
                exec unshare --mount sh -c 'mount --bind "$0" /proc/uptime && exec "$@"' '%s' '%s' "$@"
                """.formatted(
                                Files.writeString(build.resolve("uptime"), "42.17 80.02\n"),
                                ComponentProcess.Kind.SPEAKER.startScript()));
        assertTrue(script.toFile().setExecutable(true));
        assertEquals(0, bgp.speaker(node).stop());
        awaitRoutesFrom(bgp.lab.nodes().subList(1, 3));

        bgp.lab.startSpeaker(build, node, List.of("--boot-delay=20s"), Map.of(), Optional.empty());
        awaitRoutesFrom(bgp.lab.nodes());
        Await.pause(WATCH_PERIOD);
        assertEquals(OTHERS, client.nodes(IP, PORT));
        awaitServedBy(ALL);
    }

    private void awaitRoutesFrom(List<LabNode> nodes) {
        bgp.await(BgpLab.addresses(nodes), () -> frr.nextHops(BgpLab.PREFIX));
    }

    private void awaitServedBy(Set<String> nodes) {
        bgp.await(nodes, () -> client.nodes(IP, PORT));
    }
}
