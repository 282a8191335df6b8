package dev.metallbj.lab.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.lab.Alone;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.page.PageCluster;
import dev.metallbj.lab.product.ProductFixture;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.report.NodeReport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks every overview of an open status page while a node loses its network and returns. */
@NeedsLab
@Alone
@Tag("slow")
class ReturningNodeIT {
    private static final List<String> SERVICES = List.of("shop/web", "shop/mail", "shop/dns");

    /** TCP retransmits 13 s, 26 s and 52 s after a packet was lost, so these outages leave connections stalled. */
    private static final Duration SHORT_OUTAGE = Duration.ofSeconds(15);

    private static final Duration LONG_OUTAGE = Duration.ofSeconds(30);

    /** Includes the time for which the speaker withholds its reports. */
    private static final Duration AFTER_RETURN = Duration.ofSeconds(18);

    private final PageCluster cluster = PageCluster.start(SERVICES);
    private final Lab lab = cluster.lab();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void itsServicesAreNotReportedAsDown() {
        LabNode node = cluster.awaitAnnouncer(cluster.awaitAddress("shop/web"));
        dropFrames(node, SHORT_OUTAGE);
        dropFrames(node, LONG_OUTAGE);
    }

    /** The speaker withdraws the IP, and its request to delete the status is still pending when the cable is back. */
    @Test
    void itsLocalServiceIsNotReportedAsDownAfterACablePull() {
        LabNode node = cluster.awaitAnnouncer(cluster.awaitAddress("shop/web"));
        lab.kubernetes().services().inNamespace("shop").withName("dns").edit(service -> {
            service.getSpec().setExternalTrafficPolicy("Local");
            return service;
        });
        cluster.runPodsOn("shop/dns", List.of(node));
        cluster.awaitAnnouncedBy(cluster.awaitAddress("shop/dns"), node, "eth0");
        checkOutage(node, node.host()::unplug, LONG_OUTAGE, node.host()::plugIn);
    }

    @Test
    void withItsOwnApiServerItDoesNotBlameTheOthers() throws IOException {
        LabNode node = cluster.awaitAnnouncer(cluster.awaitAddress("shop/web"));
        Map<String, String> environment = lab.apiServer().startReplicaOn(node.host(), lab.processes());
        node.terminateSpeakerPod(lab.namespace());
        cluster.speaker(node).stop();
        awaitReportedStandIns(Set.of(node.name()));
        cluster.startSpeaker(node, environment);
        cluster.awaitReady();
        cluster.awaitAllMembers();
        awaitReportedStandIns(Set.of());
        cluster.moveIpTo(cluster.awaitAddress("shop/web"), node);
        dropFrames(node, SHORT_OUTAGE);
        dropFrames(node, LONG_OUTAGE);
    }

    /** Reports are rate limited, so that of a speaker's replacement could otherwise overlap with the outage. */
    private void awaitReportedStandIns(Set<String> nodes) {
        Await.require(
                Duration.ofMillis(250),
                ProductFixture.TIMEOUT,
                () -> reportedStandIns().equals(nodes),
                () -> "the speakers stand in for " + reportedStandIns() + ", not " + nodes);
    }

    private Set<String> reportedStandIns() {
        return lab
                .kubernetes()
                .resources(ConfigurationState.class)
                .inNamespace(lab.namespace())
                .list()
                .getItems()
                .stream()
                .flatMap(state -> NodeReport.of(state.getStatus()).election().stream())
                .flatMap(election -> election.standInFor().stream())
                .collect(Collectors.toSet());
    }

    private void dropFrames(LabNode node, Duration outage) {
        checkOutage(node, node.host().port()::dropFrames, outage, node.host().port()::passFrames);
    }

    private void checkOutage(LabNode node, Runnable disconnect, Duration outage, Runnable reconnect) {
        Set<String> expected = Set.of("node-down " + node.name(), "no-local-endpoint " + node.name());
        try (OpenPage page = new OpenPage(lab)) {
            awaitGreen(page);
            page.takeViewsUntil(System.currentTimeMillis());
            disconnect.run();
            Await.pause(outage);
            reconnect.run();
            long returned = System.currentTimeMillis();
            Await.pause(AFTER_RETURN);
            awaitGreen(page);

            List<OpenPage.View> views = page.takeViewsUntil(System.currentTimeMillis());
            assertFalse(views.isEmpty());
            Map<String, Long> falseProblems = new TreeMap<>();
            for (OpenPage.View view : views) {
                for (JsonNode problem : view.overview().get("findings")) {
                    String found = problem.get("code").asText() + " "
                            + problem.at("/about/name").asText();
                    if (!expected.contains(found)) {
                        falseProblems.putIfAbsent(found, view.time() - returned);
                    }
                }
            }
            assertEquals(Map.of(), falseProblems, "the problems, and how many ms after the return each appeared");
        }
    }

    private static void awaitGreen(OpenPage page) {
        Await.require(
                Duration.ofMillis(250),
                ProductFixture.TIMEOUT,
                () -> page.get("/overview").at("/health/level").asText().equals("ok"),
                () -> "the page is not green: " + page.get("/overview"));
    }
}
