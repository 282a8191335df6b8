package dev.metallbj.lab.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.bench.fixture.Build;
import dev.metallbj.lab.cluster.LocalCluster;
import dev.metallbj.lab.cluster.NeedsCluster;
import dev.metallbj.lab.cluster.product.DisruptionReport;
import dev.metallbj.lab.cluster.product.Disruptions;
import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.demo.Check;
import dev.metallbj.lab.plugin.Plugin;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.project.BuildScript;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.router.ClusterRouter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Upgrades from each earlier release and rolls back while a client uses a Service. No request is lost, the Service
 * keeps its IP, and the IP moves between nodes no more often than in a rolling update of the earlier release.
 */
@NeedsCluster
class RollbackE2eIT {
    /** How long two nodes may both reply while an IP moves. The whole cluster and the client share two cores. */
    private static final Duration OVERLAP_LIMIT = Duration.ofMillis(200);

    /** 65ebaca moves an IP away from a speaker that is being replaced, and then back. */
    private static final int MOVES_WITHOUT_STAND_IN = 2;

    /** The election rules change 10 s after the last 65ebaca speaker leaves; the IP gets a home node 22 s later. */
    private static final Duration ELECTION_CHANGE_TIME = Duration.ofSeconds(37);

    private static final Duration PLUGIN_TIMEOUT = Duration.ofSeconds(60);

    private static final int NODES = 3;

    @Test
    void upgradeFromThePreviousReleaseAndRollbackDoNotMoveTheIp() throws IOException {
        upgradeAndRollBack(Build.PREVIOUS_RELEASE);
    }

    @Test
    @Tag("release")
    void upgradeFromF5da388bAndRollbackDoNotMoveTheIp() throws IOException {
        upgradeAndRollBack("f5da388b");
    }

    private static void upgradeAndRollBack(String commit) throws IOException {
        Path release = BuildScript.run("lab/previous/build.sh", commit);
        try (LocalCluster cluster = startCluster(release)) {
            Installation installation = new Installation(cluster);
            String ip = install(installation, release);
            ClusterRouter router = new ClusterRouter(cluster, installation);
            router.awaitNodes(ip, NODES);
            Disruptions disturbances = new Disruptions(cluster, installation, ip);

            assertMoves(0, "upgrade", upgrade(disturbances));
            assertEquals(ip, installation.awaitAddress());
            router.awaitNodes(ip, NODES);
            awaitPlugin(cluster, ip);

            assertMoves(0, "rollback", disturbances.rollBack());
            router.awaitNodes(ip, NODES);
            assertEquals(ip, installation.awaitAddress());
            installation.get(ip);
            awaitPlugin(cluster, ip);
        }
    }

    @Test
    @Tag("release")
    void upgradeFrom65ebacaAndRollbackLoseNoRequest() {
        Path release = BuildScript.run("lab/previous/build.sh", "65ebaca");
        try (LocalCluster cluster = startCluster(release)) {
            Installation installation = new Installation(cluster);
            String ip = install(installation, release);
            // 65ebaca stores the BGP objects but does not act on them.
            ClusterRouter router = new ClusterRouter(cluster, installation);
            Disruptions disturbances = new Disruptions(cluster, installation, ip);

            assertMoves(MOVES_WITHOUT_STAND_IN, "restart of the 65ebaca speakers", disturbances.restartSpeakers());
            assertMoves(MOVES_WITHOUT_STAND_IN, "upgrade", upgrade(disturbances));
            assertMoves(0, "change of the election rules", disturbances.none(ELECTION_CHANGE_TIME));
            assertEquals(ip, installation.awaitAddress());
            router.awaitNodes(ip, NODES);

            assertMoves(MOVES_WITHOUT_STAND_IN, "rollback", disturbances.rollBack());
            router.awaitNodes(ip, 0);
            assertEquals(ip, installation.awaitAddress());
            installation.get(ip);
        }
    }

    private static LocalCluster startCluster(Path release) {
        return LocalCluster.start(NODES, List.of(ProjectFiles.image(), release.resolve("image.tar")), step -> {});
    }

    /** Installs the earlier release and returns the Service's IP once it is reachable. */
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

    private static void assertMoves(int limit, String step, DisruptionReport seen) {
        ResolutionReport replies = seen.arp();
        int moves = replies.owners().size() - 1;
        String timeline = replies.timeline(replies.requests().getFirst().sentAt());
        System.out.println(step + ": " + moves + " moves; " + seen + "; " + timeline);
        assertTrue(seen.lostNothing(), seen::toString);
        assertTrue(moves <= limit, () -> step + ": " + moves + " moves, expected at most " + limit + "; " + timeline);
        assertTrue(replies.longestOverlap().compareTo(OVERLAP_LIMIT) < 0, timeline);
    }
}
