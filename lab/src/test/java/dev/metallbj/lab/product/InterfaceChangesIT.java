package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes a node's interfaces, addresses and kernel parameters while its speaker announces an IP, and starts a speaker
 * that lacks the capability to open interfaces.
 */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class) // the last test stops the speaker
class InterfaceChangesIT {
    private static final String PORT = "02:00:c6:33:64:f1";
    private static final String OTHER = "02:00:c6:33:64:f2";
    private static final String BRIDGE = "02:00:c6:33:64:f3";

    @AutoClose
    private ProductFixture product;

    private LabNode node;
    private Namespace inside;
    private String first;
    private String ip;

    @BeforeAll
    void start() {
        product = ProductFixture.start(Lab.withSharedApiServer().nodes(1).withoutDataPath());
        node = product.lab().nodes().getFirst();
        inside = node.host().namespace();
        first = node.host().addresses().mac();
        ip = product.announceMyService();
    }

    @Test
    @Order(1)
    void repliesFollowInterfaceChanges() {
        Namespace segment = product.lab().segment().namespace();
        segment.ip(
                "link",
                "add",
                "extra",
                "type",
                "veth",
                "peer",
                "name",
                "eth1",
                "address",
                PORT,
                "netns",
                inside.name());
        segment.ip("link", "set", "extra", "master", NetworkSegment.BRIDGE, "up");
        inside.ip("link", "set", "eth1", "up");
        awaitAnswersFrom(first, PORT);
        inside.ip("link", "set", "eth1", "address", OTHER);
        awaitAnswersFrom(first, OTHER);
        inside.ip("link", "set", "eth1", "name", "ens9");
        awaitAnswersFrom(first, OTHER);
        inside.ipBatch(List.of(
                "link add bridge1 address " + BRIDGE + " type bridge",
                "link set bridge1 up",
                "link set ens9 master bridge1"));
        awaitAnswersFrom(first, BRIDGE);
        inside.ip("link", "del", "bridge1");
        awaitAnswersFrom(first, OTHER);
        inside.ip("link", "del", "ens9");
        awaitAnswersFrom(first);
        assertTrue(product.speaker(node).isReady());
    }

    @Test
    @Order(2)
    void aKernelThatRepliesForAServiceIpIsReported() {
        assertEquals(0, risk("kernel_answers"));
        inside.sysctl("ipv4/conf/all/arp_ignore", "0");
        inside.ip("addr", "add", ip + "/32", "dev", "lo");
        assertTrue(Await.until(TIMEOUT, () -> risk("kernel_answers") == 1), () -> ProductFixture.log(speaker()));
        LogLine line = speaker().awaitLog(logged -> logged.event().equals("dataPathRisk"), TIMEOUT);
        assertTrue(
                line.message().contains(ip) && line.message().contains("the address is assigned to lo"), line.text());
        assertTrue(
                Await.until(TIMEOUT, () -> nodeEvents().stream().anyMatch(event -> event.contains(ip))),
                () -> "events on the node: " + nodeEvents());
        inside.sysctl("ipv4/conf/all/arp_ignore", "1"); // causes no notification; the new address below does
        inside.ip("addr", "add", "203.0.113.99/32", "dev", "lo");
        assertTrue(Await.until(TIMEOUT, () -> risk("kernel_answers") == 0), () -> ProductFixture.log(speaker()));
        speaker().awaitLog(logged -> logged.event().equals("dataPathRiskGone"), TIMEOUT);
    }

    @Test
    @Order(3)
    @Tag("slow")
    void aSpeakerWithoutNetRawLogsOneErrorAndWaits(@TempDir Path folder) throws Exception {
        assumeTrue(Commands.find("setpriv").isPresent(), "the command setpriv is missing; install util-linux");
        speaker().stop();
        ComponentProcess without = product.startSpeakerOf(distWith(folder, "-net_raw"), node);
        LogLine line = without.awaitLog(logged -> logged.message().contains("CAP_NET_RAW"), Duration.ofSeconds(60));
        assertEquals("error", line.level());
        assertTrue(line.message().contains("capabilities.add: [NET_RAW]"), line.message());
        Thread.sleep(1_500); // time for several retries
        assertTrue(without.process().isAlive());
        assertTrue(without.isHealthy());
        assertFalse(without.isReady());
        assertEquals(
                1,
                without.log().stream()
                        .filter(logged -> logged.message().contains("CAP_NET_RAW"))
                        .count());
        assertEquals(List.of(), product.replyMacs(ip));
        without.stop();
        ComponentProcess nothingElse = product.startSpeakerOf(distWith(folder, "-all,+net_raw"), node);
        nothingElse.awaitReady(Duration.ofSeconds(60));
        awaitAnswersFrom(first);
    }

    // Creates a distribution whose start script drops capabilities first.
    private static Path distWith(Path folder, String capabilities) throws IOException {
        Path dist = Files.createTempDirectory(folder, "dist");
        Path script = Files.createDirectories(dist.resolve("speaker/bin")).resolve("metallb-speaker");
        Files.writeString(
                script,
                "#!/bin/sh\nexec setpriv --bounding-set=" + capabilities + " --inh-caps=-all '"
                        + ComponentProcess.Kind.SPEAKER.startScript() + "' \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        return dist;
    }

    private ComponentProcess speaker() {
        return product.speaker(node);
    }

    private double risk(String kind) {
        return speaker()
                .metrics()
                .value("metallb_speaker_data_path_risk{kind=\"" + kind + "\"}")
                .orElse(-1);
    }

    private List<String> nodeEvents() {
        return product.lab().kubernetes().v1().events().inNamespace("default").list().getItems().stream()
                .filter(event -> event.getInvolvedObject().getKind().equals("Node"))
                .filter(event -> "DataPathRisk".equals(event.getReason()))
                .map(event -> event.getInvolvedObject().getName() + ": " + event.getMessage())
                .toList();
    }

    private void awaitAnswersFrom(String... macs) {
        Set<MacAddress> expected = new HashSet<>();
        for (String mac : macs) {
            expected.add(MacAddress.parse(mac));
        }
        ProductFixture.awaitReplies(
                expected, () -> Set.copyOf(product.replyMacs(ip)), () -> ProductFixture.log(speaker()));
    }
}
