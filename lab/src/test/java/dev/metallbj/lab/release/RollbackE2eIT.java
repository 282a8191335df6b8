package dev.metallbj.lab.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.cluster.LocalCluster;
import dev.metallbj.lab.cluster.NeedsCluster;
import dev.metallbj.lab.cluster.product.DisruptionReport;
import dev.metallbj.lab.cluster.product.Disruptions;
import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.demo.Check;
import dev.metallbj.lab.plugin.Plugin;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.project.Release;
import dev.metallbj.lab.router.ClusterRouter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Upgrades from the previous release and rolls back while a client uses a Service. No request is lost, and no IP moves. */
@NeedsCluster
class RollbackE2eIT {
    /** How long two nodes may both reply while an IP moves. The whole cluster and the client share two cores. */
    private static final Duration OVERLAP_LIMIT = Duration.ofMillis(200);

    private static final Duration PLUGIN_TIMEOUT = Duration.ofSeconds(60);

    private static final int NODES = 3;

    @Test
    void upgradeFromThePreviousReleaseAndRollbackDoNotMoveTheIp() throws IOException {
        Path release = Release.previous().build();
        try (LocalCluster cluster = startCluster(release)) {
            Installation installation = new Installation(cluster);
            String ip = install(installation, release);
            ClusterRouter router = new ClusterRouter(cluster, installation);
            router.awaitNodes(ip, NODES);
            Disruptions disturbances = new Disruptions(cluster, installation, ip);

            assertNoMove("upgrade", upgrade(disturbances));
            assertEquals(ip, installation.awaitAddress());
            router.awaitNodes(ip, NODES);
            awaitPlugin(cluster, ip);

            assertNoMove("rollback", disturbances.rollBack());
            router.awaitNodes(ip, NODES);
            assertEquals(ip, installation.awaitAddress());
            installation.get(ip);
            awaitPlugin(cluster, ip);
        }
    }

    private static LocalCluster startCluster(Path release) {
        return LocalCluster.start(NODES, List.of(ProjectFiles.image(), release.resolve("image.tar")), step -> {});
    }

    /** Installs the previous release and returns the Service's IP once it is reachable. */
    private static String install(Installation installation, Path release) {
        installation.applyService();
        installation.installFrom(release.resolve("chart").toString(), "--set", "image.tag=before");
        installation.applyPool();
        String ip = installation.awaitAddress();
        installation.awaitAnnouncer(ip);
        installation.get(ip);
        return ip;
    }

    /** Waits until this version's plugin reaches the running controller through real port forwarding. */
    private static void awaitPlugin(LocalCluster cluster, String ip) throws IOException {
        try (Plugin plugin = Plugin.with(cluster.kubectl())) {
            Check.await(
                    PLUGIN_TIMEOUT,
                    "the Service that has " + ip,
                    () -> plugin.run("who " + ip),
                    result -> result.exit() == 0 && result.out().contains("default/" + Installation.SERVICE));
        }
    }

    private static DisruptionReport upgrade(Disruptions disturbances) {
        return disturbances.upgradeFrom(ProjectFiles.get("helm/metallb").toString(), "--reset-values");
    }

    private static void assertNoMove(String step, DisruptionReport seen) {
        ResolutionReport replies = seen.arp();
        int moves = replies.owners().size() - 1;
        String timeline = replies.timeline(replies.requests().getFirst().sentAt());
        System.out.println(step + ": " + moves + " moves; " + seen + "; " + timeline);
        assertTrue(seen.lostNothing(), seen::toString);
        assertEquals(0, moves, () -> step + ": " + timeline);
        assertTrue(replies.longestOverlap().compareTo(OVERLAP_LIMIT) < 0, timeline);
    }
}
