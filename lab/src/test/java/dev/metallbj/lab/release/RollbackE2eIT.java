package dev.metallbj.lab.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.cluster.Cluster;
import dev.metallbj.lab.cluster.NeedsCluster;
import dev.metallbj.lab.cluster.product.Disturbance;
import dev.metallbj.lab.cluster.product.Disturbances;
import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.probe.AnswerReport;
import dev.metallbj.lab.project.BuildScript;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.router.ClusterRouter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * From the release before to this one and back, while a client uses the Service: what this one has stored does not disturb the one before, and the address moves no more often than in a
 * rolling update of the one before.
 */
@NeedsCluster
class RollbackE2eIT {
    /** So long two may answer while an address moves: the machine's two cores have three speakers, a client and the rest of the cluster to run. */
    private static final Duration TWICE = Duration.ofMillis(200);

    /** The release before moves an address away from a speaker that is replaced, and back. */
    private static final int MOVES = 2;

    /** Ten seconds after the last speaker of the release before the election has this one's rules, and ten seconds later the address a home. */
    private static final Duration SETTLED = Duration.ofSeconds(25);

    @Test
    void anAddressStaysAndNobodyLosesARequest() {
        Path before = BuildScript.run("lab/previous/build.sh");
        List<Path> images = List.of(ProjectFiles.image(), before.resolve("image.tar"));
        try (Cluster cluster = Cluster.start(3, images, step -> {})) {
            Installation installation = new Installation(cluster);
            installation.applyService();
            installation.installFrom(before.resolve("chart").toString(), "--set", "image.tag=before");
            installation.applyPool();
            String ip = installation.awaitAddress();
            installation.awaitAnnouncer(ip);
            installation.get(ip);
            // The release before stores these objects, and only this one acts on them.
            ClusterRouter router = new ClusterRouter(cluster, installation);
            Disturbances disturbances = new Disturbances(cluster, installation, ip);

            expectMoves(MOVES, "speakers of the release before restarted", disturbances.restartSpeakers());
            expectMoves(
                    MOVES,
                    "upgrade",
                    disturbances.upgradeFrom(ProjectFiles.get("helm/metallb").toString(), "--reset-values"));
            expectMoves(0, "the new rules begin to hold", disturbances.none(SETTLED));
            assertEquals(ip, installation.awaitAddress());

            router.awaitNodes(ip, 3);
            expectMoves(MOVES, "rollback", disturbances.rollBack());
            router.awaitNodes(ip, 0);
            assertEquals(ip, installation.awaitAddress());
            installation.get(ip);
        }
    }

    private static void expectMoves(int most, String deed, Disturbance seen) {
        AnswerReport answers = seen.arp();
        int moves = answers.owners().size() - 1;
        String story = answers.story(answers.questions().getFirst().sentAt());
        System.out.println(deed + ": " + moves + " moves; " + seen + "; " + story);
        assertTrue(seen.lostNothing(), seen::toString);
        assertTrue(moves <= most, () -> deed + ": " + moves + " moves, " + most + " at most; " + story);
        assertTrue(answers.longestDoubled().compareTo(TWICE) < 0, story);
    }
}
