package dev.metallbj.lab.chart;

import static dev.metallbj.lab.chart.ChartCluster.SYSTEM;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.demo.Check;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.Http;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests on which of a node's addresses a speaker serves metrics without a token. */
class MetricsAddressIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String PUBLIC_ADDRESS = "203.0.113.11";
    private static final String NEW_ADDRESS = "198.51.100.77";

    @TempDir
    Path directory = Path.of("");

    /** A speaker without peers is not restarted when its node gets a new address. */
    @Test
    void theChartsSpeakerServesOnlyOnLoopbackAndTheNodesCurrentAddresses() {
        try (Lab lab = Lab.builder().nodes(1).withoutDataPath().start()) {
            Host client = lab.client().host();
            LabNode node = lab.node("node-a");
            addPublicAddress(client, node);
            String values = Charts.file(directory, "controller: {webhookMode: disabled}");
            Helm.of(directory, lab.apiServer().kubeconfig())
                    .run("install", "metallb", Charts.CHART, "-n", SYSTEM, "-f", values);
            InstalledRelease release = new InstalledRelease(lab, SYSTEM, "metallb-");
            release.startController();
            ComponentProcess speaker = release.startSpeaker(node);
            speaker.awaitReady(TIMEOUT);

            node.addresses().ips().forEach(ip -> awaitServed(client, ip));
            List.of("127.0.0.1", "::1").forEach(ip -> awaitServed(node.host(), ip));
            assertRefused(client, PUBLIC_ADDRESS);

            node.host().namespace().ip("addr", "add", NEW_ADDRESS + "/24", "dev", "eth0");
            node.setInternalIp(NEW_ADDRESS);
            awaitServed(client, NEW_ADDRESS);
            assertRefused(client, node.addresses().v6());
        }
    }

    @Test
    void hostSelectsAnotherAddressEvenIfItAppearsLater() {
        try (Lab lab = Lab.withSharedApiServer().nodes(2).withoutDataPath().start()) {
            Host client = lab.client().host();
            LabNode late = lab.node("node-a");
            LabNode local = lab.node("node-b");
            ComponentProcess speaker = lab.startSpeaker(late, "--host=" + PUBLIC_ADDRESS);
            lab.startSpeaker(local, "--host=localhost").awaitReady(TIMEOUT);
            speaker.awaitReady(TIMEOUT);
            speaker.awaitLog(line -> line.message().startsWith("cannot listen on this address"), TIMEOUT);

            addPublicAddress(client, late);
            awaitServed(client, PUBLIC_ADDRESS);
            for (LabNode node : lab.nodes()) {
                awaitServed(node.host(), "127.0.0.1");
                assertRefused(client, node.addresses().ip());
            }
        }
    }

    @Test
    @Tag("slow")
    void anIpv6OnlyNodeServesOnItsAddressAndForAPortForward() {
        try (Lab lab = Lab.builder()
                .crds(ProjectFiles.get("crds/manifests"))
                .nodes(1)
                .withoutV4()
                .withoutDataPath()
                .start()) {
            LabNode node = lab.node("node-a");
            String ip = node.addresses().ip();
            lab.startSpeaker(node, List.of(), Map.of("METALLB_HOST", ip), Optional.empty());
            awaitServed(lab.client().host(), ip);
            awaitServed(node.host(), "127.0.0.1");
        }
    }

    private static void addPublicAddress(Host client, LabNode node) {
        client.namespace()
                .ip("addr", "add", "203.0.113.50/24", "dev", client.port().interfaceName());
        node.host().namespace().ip("addr", "add", PUBLIC_ADDRESS + "/24", "dev", "eth0");
    }

    private static void awaitServed(Host from, String ip) {
        Check.await(TIMEOUT, "metrics on " + ip, () -> tryScrape(from, ip), "200"::equals);
    }

    private static void assertRefused(Host from, String ip) {
        assertThrows(ConnectException.class, () -> scrape(from, ip), ip);
    }

    private static String tryScrape(Host from, String ip) {
        try {
            return String.valueOf(scrape(from, ip));
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static int scrape(Host from, String ip) throws IOException {
        String url =
                "http://" + (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + ComponentProcess.METRICS_PORT + "/metrics";
        return Http.get(from.namespace(), url, TIMEOUT, Map.of()).status();
    }
}
