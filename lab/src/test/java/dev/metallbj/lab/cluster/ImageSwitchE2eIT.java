package dev.metallbj.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.cluster.product.DisruptionReport;
import dev.metallbj.lab.cluster.product.Disruptions;
import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.cluster.product.LongLivedClients;
import dev.metallbj.lab.project.ProjectFiles;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Switches an installation from the JVM image to the native image and back, while clients use its Services. */
@NeedsCluster
@Tag("native")
class ImageSwitchE2eIT {
    private static final String REPOSITORY = UserCluster.REGISTRY + "/metallb-java";
    private static final int RESTARTS = Integer.getInteger("restarts", 2);

    @Test
    void switchesAndThrottledRestartsMoveNoIpAndLoseNoRequest() {
        try (UserCluster user = new UserCluster(3)) {
            user.registry().push(ProjectFiles.jvmImage(), "you/metallb-java:jvm");
            Installation installation = user.installation();
            installation.install("--set", image("jvm"));
            installation.applyPool();
            Disruptions disruptions = new Disruptions(user.cluster(), installation, user.awaitService());
            ClusterNode node = disruptions.announcer();
            String limits = ProjectFiles.get(Installation.LIMITED).toString();

            try (LongLivedClients clients = LongLivedClients.connect(user.cluster(), installation)) {
                assertUndisturbed(
                        "to native, 100m",
                        disruptions.upgrade(node, "--set", image(ProjectFiles.version()), "-f", limits));
                assertEquals(Set.of(UserCluster.IMAGE), user.images());
                for (int i = 0; i < RESTARTS; i++) {
                    assertUndisturbed("restart, 100m", disruptions.roll(node));
                }
                assertUndisturbed("to the JVM", disruptions.upgrade(node, "--set", image("jvm")));
                assertEquals(Set.of(REPOSITORY + ":jvm"), user.images());

                assertEquals(List.of(), clients.broken());
                assertTrue(clients.noIpMoved(), () -> clients.announcers().toString());
            }
        }
    }

    private static String image(String tag) {
        return "image.repository=" + REPOSITORY + ",image.tag=" + tag;
    }

    private static void assertUndisturbed(String step, DisruptionReport seen) {
        String report = step + ", " + seen.took().toSeconds() + " s: " + seen;
        System.out.println(report);
        assertTrue(seen.lostNothing(), report);
        assertEquals(0, seen.moves(), report);
    }
}
