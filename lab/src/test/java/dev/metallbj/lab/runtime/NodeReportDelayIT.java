package dev.metallbj.lab.runtime;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.election.Interfaces;
import dev.metallbj.lab.apiserver.InterceptingProxy;
import dev.metallbj.lab.apiserver.SharedApiServer;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.metrics.ClientMetrics;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.runtime.report.NodeReport;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.status.StatusReporter;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a speaker reports a failed interface while other requests to the API server are slow or throttled. */
@Tag("api")
class NodeReportDelayIT {
    private static final int IFF_UP_AND_BROADCAST = 0x3;

    /** Shorter than the 10 s for which a returning speaker withholds its report. */
    private static final Duration TIMEOUT = Duration.ofSeconds(9);

    private SharedApiServer shared;
    private InterceptingProxy proxy;
    private KubernetesClient client;
    private StatusReporter reporter;

    @BeforeEach
    void start() throws Exception {
        shared = SharedApiServer.onLoopback();
        proxy = new InterceptingProxy(shared.server());
        client = Clients.connect(proxy.config(), "metallb-speaker");
        reporter = new StatusReporter(
                client,
                "default",
                "n1",
                "",
                Optional::empty,
                Optional::empty,
                "test",
                new ClientMetrics(new Metrics()));
        reporter.reportElection(false, 7946, () -> 1);
        reporter.configParsed(ConfigParser.parse(List.of(), List.of()));
        setCarrier(true);
        reporter.allDecided();
        awaitReportedCarrier(true, Duration.ofSeconds(30));
    }

    @AfterEach
    void stop() {
        client.close();
        proxy.close();
        shared.close();
    }

    @Test
    void slowListsDoNotDelayTheReport() {
        proxy.hold("GET .*/(nodes|pods|configurationstates)$");
        setCarrier(false);
        awaitReportedCarrier(false, TIMEOUT);
    }

    @Test
    void throttledReadsDoNotDelayTheReport() {
        proxy.throttle("GET .*/(nodes|pods)");
        setCarrier(false);
        awaitReportedCarrier(false, TIMEOUT);
    }

    @Test
    void theReportFollowsAStallOfAllRequestsAtOnce() {
        proxy.hold(".");
        setCarrier(false);
        Await.pause(Duration.ofSeconds(5)); // The rate limit, and then more than the timeout of the speaker's check.
        proxy.release();
        awaitReportedCarrier(false, TIMEOUT);
    }

    @Test
    void theReportDoesNotWaitForTheStatusOfAService() {
        proxy.hold("POST .*/servicel2statuses");
        reporter.announced("shop/web", Interfaces.ALL, false);
        assertTrue(Await.until(TIMEOUT, proxy::hasHeldRequest), "the speaker writes the Service's status");
        setCarrier(false);
        awaitReportedCarrier(false, TIMEOUT);
    }

    private void setCarrier(boolean hasCarrier) {
        MacAddress mac = MacAddress.parse("02:00:00:00:00:01");
        reporter.links(List.of(
                new Link(2, "eth1", mac, IFF_UP_AND_BROADCAST, hasCarrier, false, true, Optional.empty(), Set.of())));
    }

    private void awaitReportedCarrier(boolean hasCarrier, Duration timeout) {
        Await.require(
                Duration.ofMillis(100),
                timeout,
                () -> reportedLinks().stream().anyMatch(link -> link.up() == hasCarrier),
                () -> "the report has " + reportedLinks());
    }

    private List<NodeReport.Link> reportedLinks() {
        ConfigurationState state = shared.server()
                .client()
                .resources(ConfigurationState.class)
                .inNamespace("default")
                .withName("speaker-n1")
                .get();
        return state == null ? List.of() : NodeReport.of(state.getStatus()).links();
    }
}
