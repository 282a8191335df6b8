package dev.metallbj.lab.plugin;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.NetworkEmulator;
import dev.metallbj.lab.network.Relay;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.product.ProductFixture;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the advice of {@code frames-blocked} on a port that allows only its node's addresses, as on OpenStack. */
@NeedsLab
@Tag("slow")
class PortSecurityAdviceIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final String CONFIGURATION = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: lan}
            spec: {addresses: [POOL]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: lan}
            """;

    /** Has the name of the node that runs its only Pod. */
    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: {name: NODE}
            spec: {type: LoadBalancer, externalTrafficPolicy: Local, ports: [{port: 80}]}
            """;

    @AutoClose
    private final ProductFixture product =
            ProductFixture.start(Lab.withSharedApiServer().nodes(2));

    private final Lab lab = product.lab();

    @Test
    void theAdviceFindsAndRepairsUnreachableIpsBeforeItTurnsOffStandIns() throws IOException {
        LabNode filtered = lab.nodes().getFirst();
        NetworkEmulator network = new NetworkEmulator(lab.segment());
        network.enablePortSecurityWithoutPool(filtered.host());
        createServices();

        assertTrue(Await.until(TIMEOUT, () -> doctor().contains("frames-blocked")), this::doctor);
        assertTrue(
                doctor().matches("(?s).*can also block.*kubectl metallb test.*allow the pools.*speaker.standIn=0.*"),
                this::doctor);
        testFromClient(filtered).expect(1, "no ARP reply");

        lab.segment().heal();
        network.enablePortSecurity(filtered.host());
        testFromClient(filtered).expect(0, "connected");

        for (LabNode node : lab.nodes()) {
            product.speaker(node).stop();
            product.startSpeaker(node, "--stand-in=0s").awaitReady(TIMEOUT);
        }
        assertTrue(Await.until(TIMEOUT, () -> !doctor().contains("frames-blocked")), this::doctor);
        assertFalse(doctor().contains("\"level\":\"error\""), this::doctor);
        testFromClient(filtered).expect(0, "connected");
    }

    private void createServices() {
        var manifests = lab.apiServer().manifests();
        manifests.applyText(CONFIGURATION.replace("POOL", NetworkEmulator.POOL_V4), lab.namespace(), Map.of());
        for (LabNode node : lab.nodes()) {
            manifests.applyText(SERVICE.replace("NODE", node.name()), "default", Map.of());
            lab.endpoints().setReady("default", node.name(), List.of(node));
        }
    }

    private String doctor() {
        return ProductFixture.statusPage(lab, "/doctor?format=json");
    }

    private Plugin.Result testFromClient(LabNode announcer) throws IOException {
        Namespace client = lab.client().host().namespace();
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), ComponentProcess.STATUS_PAGE_PORT);
        try (Relay statusPage = Relay.start(lab.segment().namespace(), address);
                Relay relay = Relay.startInside(client, statusPage.port());
                Plugin plugin = Plugin.forwardingTo(relay.port())) {
            plugin.install("bash");
            plugin.install("ip");
            return plugin.finish(client.call(() -> plugin.start("test default/" + announcer.name())));
        }
    }
}
