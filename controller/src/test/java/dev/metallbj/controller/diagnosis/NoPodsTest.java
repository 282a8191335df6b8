package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.controller.diagnosis.TestCluster.TestService;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.row.Summary;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A Service without Pods may be scaled to zero, or may have lost the only node that can run them. */
class NoPodsTest {
    private final TestCluster cluster = new TestCluster();

    NoPodsTest() {
        cluster.service("web").on("a");
        TestService idle = cluster.service("idle");
        idle.endpoints = Set.of();
        idle.hasPods = false;
    }

    @Test
    void theHeadlineIsNeutral() {
        String headline = "1 of 2 IPs announced; 1 Service has no Pods";
        assertEquals(new Summary(Level.NOTE, headline), cluster.overview("").health());
        cluster.run("/status?colour=true").assertHas(0, "\u001b[39m" + headline);
        cluster.run("/doctor?colour=true").assertHas(0, "\u001b[39m" + headline, "No problems found.");
    }

    @Test
    void theTitleClaimsNoCause() {
        assertEquals("No running Pods", cluster.diagnose().notes().getFirst().title());
    }

    @Test
    void scriptsSeeTheSameLevelAndCode() {
        cluster.run("/status?format=json").assertHas(0, "\"health\":{\"level\":\"ok\"", "\"code\":\"scaled-to-zero\"");
        cluster.run("/doctor?format=json").assertHas(0, "[]");
    }
}
