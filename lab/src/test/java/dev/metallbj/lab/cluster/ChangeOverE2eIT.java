package dev.metallbj.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.cluster.product.ChangeOvers;
import dev.metallbj.lab.cluster.product.Disturbance;
import dev.metallbj.lab.cluster.product.Installation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests the procedures of docs/guides/migration.md under traffic. A client that has resolved the IP loses no request,
 * and only replacing everything at once delays new clients.
 */
@NeedsCluster
class ChangeOverE2eIT {
    /** On a busy machine, ARP requests can go unanswered briefly even without a migration. */
    private static final Duration MOMENT = Duration.ofSeconds(1);

    private static final Duration START_OF_A_SPEAKER = Duration.ofSeconds(20);

    @AutoClose
    private static Cluster cluster;

    private static ChangeOvers ways;

    @BeforeAll
    static void start() {
        cluster = Cluster.start(3, List.of(Installation.image()), step -> {});
        Installation installation = new Installation(cluster);
        installation.applyService();
        ways = new ChangeOvers(cluster, installation);
    }

    @Test
    void upgradeOfMetalLbsChart() {
        assertNothingLost("helm upgrade of MetalLB's chart", ways.upgrade(), MOMENT);
    }

    @Test
    void manifestsReplacedAtOnce() {
        assertNothingLost("manifests, both deleted", ways.replace(), START_OF_A_SPEAKER);
    }

    @Test
    void manifestsReplacedNodeByNode() {
        assertNothingLost("manifests, node by node", ways.nodeByNode(), MOMENT);
    }

    private static void assertNothingLost(String way, Disturbance seen, Duration silence) {
        System.out.println(way + ": " + seen + "; took " + seen.took().toSeconds() + " s");
        assertTrue(seen.lostNothing() && seen.outage().compareTo(silence) < 0, () -> way + ": " + seen);
    }
}
