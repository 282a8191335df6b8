package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.diagnosis.model.UnreachableIps;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.render.Overview;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Session;
import dev.metallbj.controller.diagnosis.snapshot.DataGap;
import dev.metallbj.controller.diagnosis.snapshot.DataGap.Topic;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A permanent cache that has not been listed is unknown, not empty. */
class UnloadedCachesTest {
    private static final List<Topic> CACHES =
            List.of(Topic.SERVICES, Topic.NODES, Topic.SPEAKER_PODS, Topic.ADVERTISEMENTS, Topic.SPEAKER_REPORTS);

    private final TestCluster cluster = new TestCluster();

    UnloadedCachesTest() {
        cluster.peer("tor", IpFamily.IPV4);
        cluster.bgpAdvertisements.add(
                new Advertisement("all", Set.of("home"), List.of(), List.of(), Set.of(), 32, 128, 0, 0, List.of()));
        for (String node : cluster.nodes.keySet()) {
            cluster.sessions.put(
                    node, List.of(new Session(node, "tor", "198.51.100.1", "Established", "", 1, cluster.now, "")));
        }
        cluster.service("web").on("a").routedBy("a", "b", "c");
    }

    static Stream<List<Topic>> combinations() {
        return IntStream.range(1, 1 << CACHES.size())
                .mapToObj(bits -> CACHES.stream()
                        .filter(cache -> (bits & (1 << CACHES.indexOf(cache))) != 0)
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("combinations")
    void aHealthyClusterIsUnknownWithoutAnyProblem(List<Topic> unloaded) {
        assertEquals(Level.OK, cluster.overview("").health().level());
        cluster.unloaded.addAll(unloaded);

        assertEquals(List.of(), cluster.problems());
        assertEquals(List.of(), cluster.notes());
        Overview page = cluster.overview("");
        assertEquals(Level.UNKNOWN, page.health().level());
        assertFalse(page.health().headline().matches("(No IPs|0 of).*"), page.health()::headline);
        assertEquals(unloaded.size(), page.incomplete().size());
        cluster.run("/doctor").assertHas(1, "The result is incomplete");

        cluster.waitForGracePeriod();
        assertTrue(
                List.of("warning status-unknown/caches").containsAll(cluster.problems()), cluster.problems()::toString);

        cluster.isWatched = false;
        assertEquals(List.of(), cluster.problems(), "the problems in the metric");
        assertEquals(Set.of(), UnreachableIps.find(cluster.cached()).ips());
    }

    @Test
    void aControllerThatDoesNotBecomeReadyIsAnError() {
        cluster.unloaded.add(Topic.SERVICES);
        cluster.readinessProblems.add("caches: configuration not loaded yet");
        assertEquals(List.of(), cluster.problems());
        cluster.run("/status").assertHas(1, "Status unknown until the controller has loaded the Services and pools");

        cluster.waitForGracePeriod();
        assertEquals(List.of("error controller-not-ready"), cluster.problems());
    }

    @Test
    void aCacheThatNeverLoadsIsNamedAndHidesNoOtherProblem() {
        cluster.unloaded.add(Topic.SPEAKER_REPORTS);
        cluster.pending("new", "NoPools", "no pools");
        cluster.waitForGracePeriod();
        cluster.run("/status")
                .assertHas(
                        1,
                        "1 of 1 IP announced",
                        "1 Service is pending",
                        "not loaded the speakers' ConfigurationStates");

        cluster.gaps.add(new DataGap(Topic.SPEAKER_REPORTS, "watch configurationstates"));
        assertEquals(List.of("error no-pools", "warning rights"), cluster.problems());
    }

    @ParameterizedTest
    @CsvSource({
        "SERVICES, /services",
        "SERVICES, /pools",
        "SERVICES, /who?address=198.18.0.1",
        "SERVICES, /why?address=198.18.0.1",
        "SERVICES, /story?service=shop/web",
        "SERVICES, /test?service=shop/web",
        "NODES, /nodes",
        "NODES, /services?node=a",
        "NODES, /story?node=a",
        "SPEAKER_PODS, /move?service=shop/web&node=b",
        "ADVERTISEMENTS, /what-if?node=a",
        "NODES, /spread"
    })
    void aCommandFailsWithoutItsCache(Topic cache, String command) {
        cluster.unloaded.add(cache);
        cluster.run(command).assertHas(1, "error: the controller has not loaded " + cache.phrase());
    }
}
