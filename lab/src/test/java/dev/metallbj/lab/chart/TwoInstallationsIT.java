package dev.metallbj.lab.chart;

import static dev.metallbj.lab.chart.ChartCluster.SYSTEM;
import static dev.metallbj.lab.chart.InstalledRelease.TIMEOUT;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.run.Await;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/guides/two-installations.md on two nodes, with the chart's roles and the real webhook. */
@NeedsLab
@Tag("slow")
class TwoInstallationsIT {
    @TempDir
    Path directory = Path.of("");

    @Test
    void eachInstallationServesItsClassOnTheSameNodes() {
        try (Lab lab = Lab.builder().nodes(2).withoutDataPath().start()) {
            DocumentedCommands commands = new DocumentedCommands(
                    lab.apiServer().kubeconfig(), directory, DocumentedCommands.PLACEHOLDER_REGISTRY);
            commands.save("lan", "lan.yaml");
            commands.save("dmz", "dmz.yaml");
            commands.run("two installations", 3);
            InstalledRelease lan = new InstalledRelease(lab, SYSTEM, "metallb-");
            InstalledRelease dmz = new InstalledRelease(lab, "dmz", "dmz-metallb-");
            lan.routeWebhook();
            lan.startController().awaitReady(TIMEOUT);
            // The controllers share a network namespace only in the lab.
            dmz.startController("--health-probe-port=0", "--status-page-port=0");
            Map<LabNode, ComponentProcess> dmzSpeakers = new HashMap<>();
            for (LabNode node : lab.nodes()) {
                lan.startSpeaker(node);
                dmzSpeakers.put(node, dmz.startSpeaker(node, "--stand-in=0"));
            }

            String service = DocumentedCommands.block("dmz service");
            lab.apiServer().manifests().applyText(service, "default", Map.of());
            lab.apiServer().manifests().applyText(service, "default", Map.of("shop", "wiki", "/dmz", "/lan"));
            String shop = dmz.serve("shop");
            String wiki = lan.serve("wiki");
            assertEquals(List.of("198.51.100.20", "198.51.100.10"), List.of(shop, wiki));
            LabNode failed = dmz.awaitAnnouncer(shop);
            lan.awaitAnnouncer(wiki);
            assertOtherNamespacesAreStillRejected(lan);

            // Only the second installation loses a speaker.
            requireNonNull(dmzSpeakers.get(failed)).kill();
            assertTrue(Await.until(TIMEOUT, () -> !dmz.replying(shop).contains(failed)));
            assertNotEquals(failed, dmz.awaitAnnouncer(shop));
            lan.awaitAnnouncer(wiki);
        }
    }

    private void assertOtherNamespacesAreStillRejected(InstalledRelease release) {
        String file = Charts.file(directory, """
                {apiVersion: metallb.io/v1beta1, kind: L2Advertisement, metadata: {name: lost, namespace: default}}""");
        RuntimeException e = assertThrows(RuntimeException.class, () -> release.kubectl("create", "-f", file));
        assertTrue(String.valueOf(e.getMessage()).contains("is not the controller's namespace"), e::getMessage);
    }
}
