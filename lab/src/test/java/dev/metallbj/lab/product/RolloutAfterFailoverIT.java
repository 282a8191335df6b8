package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Alone;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.bench.fixture.Build;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.GratuitousArp;
import dev.metallbj.lab.probe.MoveCounter;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.project.Release;
import dev.metallbj.lab.run.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades from the previous release, restarts the speakers and rolls back, while IPs that have failed over are away
 * from their home node. No IP may move.
 */
@NeedsLab
@Alone
@Tag("release")
class RolloutAfterFailoverIT {
    /** So many that a speaker reports its holdings in several messages. */
    private static final int SERVICES = 200;

    /** Longer than a false failover, after which the speaker would raise its failover time. */
    private static final Duration OUTAGE = Duration.ofSeconds(7);

    /** The time between the old and the new Pod, and from the readiness of that Pod until the next one is deleted. */
    private static final Duration ROLLOUT_DELAY = Duration.ofSeconds(2);

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private static final String CONFIGURATION = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: lan}
            spec: {addresses: [192.0.2.0/24]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: lan}
            """;

    @Test
    void noIpMoves(@TempDir Path directory) {
        Path release = Build.unpack("previous", Release.previous().build().resolve("image.tar"), directory)
                .dist();
        try (ProductFixture product = ProductFixture.start(
                        Lab.withSharedApiServer().withoutDataPath().dist(release));
                PacketCapture claims = PacketCapture.onBridge(product.lab().segment(), "arp and broadcast")) {
            MoveCounter counter = announceServices(product, claims);
            // The home nodes would otherwise follow the IPs after 20 s.
            product.controller().stop();
            failOver(product);
            counter.update();
            int failedOver = counter.moves();
            assertTrue(failedOver > 0);

            for (Path build : List.of(ProjectFiles.dist(), ProjectFiles.dist(), release)) {
                // The home node is first, so that each release hands over to the other.
                for (LabNode node : product.lab().nodes()) {
                    replaceSpeaker(product, node, build);
                    counter.update();
                    assertEquals(failedOver, counter.moves(), () -> "after starting " + build + " on " + node);
                }
            }
        }
    }

    private static MoveCounter announceServices(ProductFixture product, PacketCapture claims) {
        Lab lab = product.lab();
        product.awaitMembers(lab.nodes().size());
        lab.apiServer().manifests().applyText(CONFIGURATION, lab.namespace(), Map.of());
        ManyServices.create(lab, SERVICES);
        assertTrue(Await.until(TIMEOUT, () -> claimedIps(claims).size() == SERVICES));
        return new MoveCounter(claims, claimedIps(claims));
    }

    private static Set<String> claimedIps(PacketCapture claims) {
        return claims.frames().stream()
                .flatMap(frame -> GratuitousArp.of(frame).stream())
                .map(claim -> claim.ip().toString())
                .collect(Collectors.toSet());
    }

    private static void failOver(ProductFixture product) {
        List<LabNode> nodes = product.lab().nodes();
        nodes.getFirst().host().unplug();
        Await.pause(OUTAGE);
        nodes.getFirst().host().plugIn();
        product.awaitMembers(nodes.size());
        Await.pause(ROLLOUT_DELAY);
    }

    private static void replaceSpeaker(ProductFixture product, LabNode node, Path build) {
        node.terminateSpeakerPod(product.lab().namespace());
        assertEquals(0, product.speaker(node).stop());
        Await.pause(ROLLOUT_DELAY);
        product.startSpeakerOf(build, node).awaitReady(START_TIMEOUT);
        Await.pause(ROLLOUT_DELAY);
    }
}
