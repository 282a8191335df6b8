package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.chart.DocumentedCommands;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.plugin.Plugin;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Follows the advice about kernel settings, for a pool in a VLAN. The client is in the node's own subnet and connects
 * through a router. The node forwards the Service's port to a Pod, as kube-proxy does.
 */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KernelSettingsIT {
    private static final String IP = "203.0.113.100";
    private static final String VLAN = "eth0.20";

    private static final String OBJECTS = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: vlan-20}
            spec: {addresses: [203.0.113.100-203.0.113.150]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: vlan-20}
            spec: {interfaces: [eth0.20]}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web, namespace: default}
            spec: {type: LoadBalancer, ports: [{port: 80}]}
            """;

    @AutoClose
    private ProductFixture product;

    @AutoClose
    private ServerSocket pod;

    private Lab lab;
    private Namespace node;
    private Namespace router;

    @BeforeAll
    void start() throws IOException {
        assumeTrue(Commands.find("sysctl").isPresent(), "the command sysctl is missing; install procps");
        lab = Lab.withSharedApiServer().nodes(1).withoutDataPath().start();
        LabNode only = lab.nodes().getFirst();
        node = only.host().namespace();
        addVlanAndRouter(only.host());
        addPod(only.host());
        node.sysctl("ipv4/ip_forward", "1");
        node.sysctl("ipv4/conf/all/rp_filter", "2");
        product = ProductFixture.startIn(lab);
        lab.apiServer().manifests().applyText(OBJECTS, lab.namespace(), Map.of());
        product.serveEverywhere("default", "web");
    }

    private void addVlanAndRouter(Host host) {
        Host gateway = lab.segment().addClient("router", 1);
        router = gateway.namespace();
        NetworkSegment vlan = NetworkSegment.createAdditional(lab.run(), "vlan");
        vlan.addInterface(host, VLAN, AddressPlan.node(0, 1));
        vlan.addInterface(gateway, "eth1", AddressPlan.client(2));
        String viaRouter = " via " + gateway.addresses().v4();
        router.ipBatch(List.of("route del 203.0.113.0/24", "addr add 203.0.113.1/24 dev eth1"));
        router.sysctl("ipv4/ip_forward", "1");
        node.ipBatch(List.of("route del 203.0.113.0/24", "addr flush dev " + VLAN, "route add default" + viaRouter));
        lab.client().host().namespace().ipBatch(List.of("route replace 203.0.113.0/24" + viaRouter));
    }

    private void addPod(Host host) throws IOException {
        NetworkSegment pods = NetworkSegment.createAdditional(lab.run(), "pods");
        Namespace inside = pods.addClient("pod", 3).namespace();
        pods.addInterface(host, "cni0", AddressPlan.node(0, 2));
        node.ipBatch(List.of("addr flush dev cni0", "addr add 198.18.0.1/24 dev cni0"));
        inside.ipBatch(
                List.of("addr flush dev eth0", "addr add 198.18.0.2/24 dev eth0", "route add default via 198.18.0.1"));
        node.nft("""
                table ip kube-proxy {
                  chain services {
                    type nat hook prerouting priority dstnat
                    ip daddr %s tcp dport 80 dnat to 198.18.0.2:8080
                  }
                }
                """.formatted(IP));
        pod = inside.call(() -> new ServerSocket(8080));
        Thread.ofPlatform().daemon().start(this::serve);
    }

    private void serve() {
        while (!pod.isClosed()) {
            try (Socket connection = pod.accept()) {
                if (connection.getInputStream().read(new byte[4_096]) > 0) {
                    connection.getOutputStream().write("HTTP/1.0 200 OK\r\n\r\npod".getBytes(StandardCharsets.UTF_8));
                }
            } catch (IOException e) {
                // The client has given up, or the test is over.
            }
        }
    }

    @Test
    @Order(1)
    void anInterfaceWithoutAnAddressNeedsOneOrNoFilter() throws IOException {
        awaitNote("eth0.20 has no IPv4 address and its rp_filter is 2");
        String loose = "net.ipv4.conf.eth0/20.rp_filter=2";
        plugin("test web").expect(1, "timed out", "set " + loose, "net.ipv4.conf.all.rp_filter to 0");

        sysctl("net.ipv4.conf.all.rp_filter=0");
        assertServed();

        node.ip("addr", "add", "203.0.113.11/24", "dev", VLAN);
        sysctl(loose);
        assertServed();
        assertTrue(Await.until(TIMEOUT, () -> !plugin("doctor").out().contains("rp_filter")));
    }

    @Test
    @Order(2)
    void disabledForwardingIsNamed() throws IOException {
        node.sysctl("ipv4/conf/" + VLAN + "/forwarding", "0");
        // A changed setting causes no notification. A new address spares the test the wait for the next check.
        node.ip("addr", "add", "192.0.2.99/32", "dev", "lo");
        String fix = "net.ipv4.conf.eth0/20.forwarding=1";
        awaitNote("set " + fix);
        assertThrows(SocketTimeoutException.class, this::assertServed);

        sysctl(fix);
        assertServed();
    }

    @Test
    @Order(3)
    void aStatefulFirewallNeedsTheManualsRoutingRule() throws IOException {
        router.nft("""
                table ip firewall {
                  chain forward {
                    type filter hook forward priority filter
                    ct state invalid drop
                  }
                }
                """);
        assertThrows(SocketTimeoutException.class, this::assertServed);

        node.call(() -> Commands.run("sh", "-ec", DocumentedCommands.block("route replies through the VLAN")));
        assertServed();
    }

    private void sysctl(String setting) {
        node.call(() -> Commands.run("sysctl", "-w", setting));
    }

    private void awaitNote(String part) {
        Await.until(TIMEOUT, () -> {
            Plugin.Result result = plugin("doctor");
            return result.exit() == 0 && result.out().contains(part);
        });
        plugin("doctor").expect(0, "No problems found", part);
    }

    private Plugin.Result plugin(String arguments) {
        return Plugin.runOn(lab, lab.client().host(), arguments);
    }

    private void assertServed() throws IOException {
        assertEquals("pod", lab.client().http(IP, 80).body());
    }
}
