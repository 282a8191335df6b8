package dev.metallbj.lab.release;

import static java.util.function.Predicate.not;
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
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Upgrades from each earlier release and rolls back while a client uses a Service, which keeps its IP. From 0.4.0
 * on, no request is lost and the IP does not move. With older releases, it may move, but ends with one announcer.
 */
@NeedsCluster
class RollbackE2eIT {
    /** How long two nodes may both reply while an IP moves. The whole cluster and the client share two cores. */
    private static final Duration OVERLAP_LIMIT = Duration.ofMillis(200);

    /** The election rules change 10 s after the last old speaker leaves; the IP gets a home node 22 s later. */
    private static final Duration ELECTION_CHANGE_TIME = Duration.ofSeconds(37);

    private static final Duration STEADY_PERIOD = Duration.ofSeconds(5);
    private static final Duration PLUGIN_TIMEOUT = Duration.ofSeconds(60);

    private static final int NODES = 3;

    /** The oldest release from which an upgrade moves no IP. */
    private static final Release FIRST_WITHOUT_MOVES = Release.named("0.4.0");

    /** This release only stores the BGP objects. */
    private static final Release WITHOUT_BGP = Release.named("0.1.0");

    static Stream<Release> recentReleases() {
        return Release.all().stream()
                .dropWhile(not(FIRST_WITHOUT_MOVES::equals))
                .filter(not(Release.previous()::equals));
    }

    static Stream<Release> earlyReleases() {
        return Release.all().stream().takeWhile(not(FIRST_WITHOUT_MOVES::equals));
    }

    @Test
    void upgradeFromThePreviousReleaseAndRollbackDoNotMoveTheIp() throws IOException {
        assertRoundTripMovesNoIp(Release.previous().build(), Duration.ZERO);
    }

    @ParameterizedTest
    @MethodSource("recentReleases")
    @Tag("release")
    void upgradeFromARecentReleaseAndRollbackDoNotMoveTheIp(Release from) throws IOException {
        assertRoundTripMovesNoIp(from.build(), ELECTION_CHANGE_TIME);
    }

    /** @param watchTime how long to keep watching after the upgrade, while a newer rule set takes effect */
    private static void assertRoundTripMovesNoIp(Path release, Duration watchTime) throws IOException {
        try (LocalCluster cluster = startCluster(release)) {
            Installation installation = new Installation(cluster);
            String ip = install(installation, release);
            ClusterRouter router = new ClusterRouter(cluster, installation);
            router.awaitNodes(ip, NODES);
            Disruptions disturbances = new Disruptions(cluster, installation, ip);

            assertNoMove("upgrade", upgrade(disturbances));
            if (watchTime.isPositive()) {
                assertNoMove("after the upgrade", disturbances.none(watchTime));
            }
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

    @ParameterizedTest
    @MethodSource("earlyReleases")
    @Tag("release")
    void upgradeFromAnEarlyReleaseAndRollbackEndWithOneAnnouncer(Release from) throws IOException {
        Path release = from.build();
        int bgpNodes = from.equals(WITHOUT_BGP) ? 0 : NODES;
        try (LocalCluster cluster = startCluster(release)) {
            Installation installation = new Installation(cluster);
            String ip = install(installation, release);
            ClusterRouter router = new ClusterRouter(cluster, installation);
            router.awaitNodes(ip, bgpNodes);
            Disruptions disturbances = new Disruptions(cluster, installation, ip);

            System.out.println("upgrade: " + upgrade(disturbances));
            assertSettles("after the upgrade", disturbances);
            assertEquals(ip, installation.awaitAddress());
            router.awaitNodes(ip, NODES);
            awaitPlugin(cluster, ip);

            System.out.println("rollback: " + disturbances.rollBack());
            assertSettles("after the rollback", disturbances);
            assertEquals(ip, installation.awaitAddress());
            router.awaitNodes(ip, bgpNodes);
            installation.get(ip);
        }
    }

    private static void assertSettles(String step, Disruptions disturbances) {
        Await.pause(ELECTION_CHANGE_TIME);
        assertNoMove(step, disturbances.none(STEADY_PERIOD));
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
