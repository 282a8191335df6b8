package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.chart.DocumentedCommands;
import dev.metallbj.lab.linux.CommandException;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.plugin.Plugin;
import dev.metallbj.lab.probe.Http;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows the advice about kernel settings, for a pool in a VLAN. The client is in the node's own subnet and connects
 * through a router. The node forwards the Service's port to a Pod, as kube-proxy does.
 */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KernelSettingsIT {
    private static final String IP = "203.0.113.100";
    private static final String IPV6 = "2001:db8:20::100";
    private static final String POD_CIDR = "198.18.0.0/16";
    private static final String POD_CIDR_V6 = "2001:db8:18::/56";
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

    private static final String IPV6_OBJECTS = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: vlan-20-v6}
            spec: {addresses: ["2001:db8:20::100/128"]}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web-v6, namespace: default}
            spec: {type: LoadBalancer, ipFamilies: [IPv6], ports: [{port: 80}]}
            """;

    @AutoClose
    private ProductFixture product;

    @AutoClose
    private ServerSocket pod;

    private Lab lab;
    private Namespace node;
    private Namespace router;
    private NetworkSegment vlan;
    private int triggeredChecks;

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
        vlan = NetworkSegment.createAdditional(lab.run(), "vlan");
        vlan.addInterface(host, VLAN, AddressPlan.node(0, 1));
        vlan.addInterface(gateway, "eth1", AddressPlan.client(2));
        String viaRouter = " via " + gateway.addresses().v4();
        String viaRouterV6 = " via " + gateway.addresses().v6();
        router.ipBatch(List.of(
                "route del 203.0.113.0/24",
                "addr add 203.0.113.1/24 dev eth1",
                "addr add 2001:db8:20::1/64 dev eth1 nodad"));
        router.sysctl("ipv4/ip_forward", "1");
        router.sysctl("ipv6/conf/all/forwarding", "1");
        node.ipBatch(List.of(
                "route del 203.0.113.0/24",
                "addr flush dev " + VLAN + " scope global",
                "addr add 2001:db8:20::11/64 dev " + VLAN + " nodad",
                "route add default" + viaRouter,
                "route add ::/0" + viaRouterV6));
        lab.client()
                .host()
                .namespace()
                .ipBatch(List.of(
                        "route replace 203.0.113.0/24" + viaRouter, "route add 2001:db8:20::/64" + viaRouterV6));
    }

    private void addPod(Host host) throws IOException {
        NetworkSegment pods = NetworkSegment.createAdditional(lab.run(), "pods");
        Namespace inside = pods.addClient("pod", 3).namespace();
        pods.addInterface(host, "cni0", AddressPlan.node(0, 2));
        node.ipBatch(List.of(
                "addr flush dev cni0 scope global",
                "addr add 198.18.0.1/24 dev cni0",
                "addr add 2001:db8:18::1/64 dev cni0 nodad"));
        inside.ipBatch(List.of(
                "addr flush dev eth0 scope global",
                "route flush 203.0.113.0/24",
                "addr add 198.18.0.2/24 dev eth0",
                "addr add 2001:db8:18::2/64 dev eth0 nodad",
                "route add default via 198.18.0.1",
                "route add ::/0 via 2001:db8:18::1"));
        node.nft("""
                table inet kube-proxy {
                  chain services {
                    type nat hook prerouting priority dstnat
                    ip daddr %s tcp dport 80 dnat ip to 198.18.0.2:8080
                    ip6 daddr %s tcp dport 80 dnat ip6 to [2001:db8:18::2]:8080
                  }
                }
                """.formatted(IP, IPV6));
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
        plugin("test web")
                .expect(
                        1,
                        "timed out",
                        "set " + loose,
                        "net.ipv4.conf.all.rp_filter to 0",
                        "First copy the value of all");

        // cni0 stands for another pool's VLAN, which is loose only because of all.
        sysctl("net.ipv4.conf.cni0.rp_filter=1");
        assertAcceptsTheClientOn("cni0");
        sysctl("net.ipv4.conf.all.rp_filter=0");
        assertThrows(CommandException.class, () -> assertAcceptsTheClientOn("cni0"), "the precondition is needed");
        sysctl("net.ipv4.conf.all.rp_filter=2");

        for (String other : List.of("default", "eth0", "cni0")) {
            sysctl("net.ipv4.conf." + other + ".rp_filter=2");
        }
        sysctl("net.ipv4.conf.eth0/20.rp_filter=0");
        sysctl("net.ipv4.conf.all.rp_filter=0");
        assertServed();
        assertAcceptsTheClientOn("cni0");

        node.ip("addr", "add", "203.0.113.11/24", "dev", VLAN);
        sysctl(loose);
        assertServed();
        assertTrue(Await.until(TIMEOUT, () -> !plugin("doctor").out().contains("rp_filter")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"net.ipv4.conf.eth0/20.forwarding=0", "net.ipv4.ip_forward=0"})
    @Order(2)
    void theFixEnablesIpv4Forwarding(String fault) throws IOException {
        sysctl(fault);
        triggerCheck();
        List<String> fix = List.of("net.ipv4.ip_forward=1", "net.ipv4.conf.eth0/20.forwarding=1");
        awaitNote("set " + String.join(" and ", fix));
        assertThrows(SocketTimeoutException.class, this::assertServed);

        fix.forEach(this::sysctl);
        assertServed();
        triggerCheck();
        assertTrue(Await.until(TIMEOUT, () -> !plugin("doctor").out().contains("forwarding")));
    }

    @Test
    @Order(3)
    void withoutGlobalForwardingThePodsInterfaceMustForwardToo() throws IOException {
        sysctl("net.ipv4.ip_forward=0");
        sysctl("net.ipv4.conf.eth0/20.forwarding=1");
        assertThrows(SocketTimeoutException.class, this::assertServed);

        sysctl("net.ipv4.conf.cni0.forwarding=1");
        assertServed();
        sysctl("net.ipv4.ip_forward=1");
    }

    @Test
    @Order(4)
    void theFixEnablesIpv6Forwarding() throws IOException {
        sysctl("net.ipv6.conf.all.forwarding=0");
        lab.apiServer().manifests().applyText(IPV6_OBJECTS, lab.namespace(), Map.of());
        product.serveEverywhere("default", "web-v6");
        product.awaitAddress("default", "web-v6", IPV6);
        String fix = "net.ipv6.conf.all.forwarding=1";
        awaitNote("set " + fix);
        assertThrows(IOException.class, this::assertServedOverIpv6);

        sysctl(fix);
        assertServedOverIpv6();
    }

    @Test
    @Order(5)
    void aStatefulFirewallNeedsTheManualsRoutingRule() throws IOException {
        router.nft("""
                table inet firewall {
                  chain forward {
                    type filter hook forward priority filter
                    ct state invalid drop
                  }
                }
                """);
        assertThrows(SocketTimeoutException.class, this::assertServed);
        assertThrows(SocketTimeoutException.class, this::assertServedOverIpv6);

        routeRepliesThroughTheVlan();
    }

    private void routeRepliesThroughTheVlan() throws IOException {
        runDocumented("route IPv4 replies through the VLAN");
        runDocumented("route IPv6 replies through the VLAN");
        runDocumented("mark replies for the VLAN");
        assertServed();
        assertServedOverIpv6();
    }

    /** The kernel then looks up the Pod's address in table 20 to check the source of a marked reply. */
    @Test
    @Order(6)
    void theRoutingRuleWorksWithSrcValidMark() throws IOException {
        sysctl("net.ipv4.conf.cni0.rp_filter=1");
        sysctl("net.ipv4.conf.all.src_valid_mark=1");
        assertServed();
    }

    @Test
    @Order(7)
    void theRoutingRuleKeepsPodTrafficOverTheVlan() throws IOException {
        Namespace remote = addRemotePod();
        List<String> podAddresses = List.of("198.18.0.2:8080", "[2001:db8:18::2]:8080");
        List<String> serviceAddresses = List.of(IP, "[" + IPV6 + "]");
        for (String address : podAddresses) {
            assertEquals("pod", get(remote, address), address);
        }
        for (String address : serviceAddresses) {
            assertEquals("pod", get(remote, address), address);
        }

        // A wrong Pod CIDR affects only the connections to the pool.
        node.ipBatch(
                List.of("route del throw " + POD_CIDR + " table 20", "route del throw " + POD_CIDR_V6 + " table 20"));
        for (String address : podAddresses) {
            assertEquals("pod", get(remote, address), address);
        }
        for (String address : serviceAddresses) {
            assertThrows(IOException.class, () -> get(remote, address), address);
        }
        assertThrows(SocketTimeoutException.class, this::assertServed, "src_valid_mark needs the throw route");
    }

    @Test
    @Order(8)
    void theUndoLeavesNothingBehind() throws IOException {
        runDocumented("undo the reply routing");
        String state = node.call(
                () -> Commands.run("sh", "-ec", "ip rule; ip -6 rule; ip route show table all; nft list tables"));
        for (String part : List.of("fwmark", "table 20", "vlan20")) {
            assertFalse(state.contains(part), state);
        }

        routeRepliesThroughTheVlan();
    }

    /** Adds another node in the VLAN, which sends from the addresses of one of its Pods, without a tunnel. */
    private Namespace addRemotePod() {
        Namespace remote = vlan.addClient("remote", 4).namespace();
        remote.ipBatch(List.of(
                "route del 203.0.113.0/24",
                "addr add 203.0.113.12/24 dev eth0",
                "addr add 2001:db8:20::12/64 dev eth0 nodad",
                "addr add 198.18.1.2/32 dev lo",
                "addr add 2001:db8:18:1::2/128 dev lo nodad",
                "route add 198.18.0.0/24 via 203.0.113.11 src 198.18.1.2",
                "route add 2001:db8:18::/64 via 2001:db8:20::11 src 2001:db8:18:1::2",
                "route add " + IP + " via 203.0.113.11 src 198.18.1.2",
                "route add " + IPV6 + " via 2001:db8:20::11 src 2001:db8:18:1::2"));
        node.ipBatch(List.of(
                "route add 198.18.1.0/24 via 203.0.113.12", "route add 2001:db8:18:1::/64 via 2001:db8:20::12"));
        return remote;
    }

    private static String get(Namespace from, String address) throws IOException {
        return Http.get(from, "http://" + address + "/", Duration.ofSeconds(2), Map.of())
                .body();
    }

    /** The route lookup includes the reverse path check, and fails if the kernel would drop the packet. */
    private void assertAcceptsTheClientOn(String link) {
        node.ip(
                "route",
                "get",
                "198.18.0.2",
                "from",
                lab.client().host().addresses().v4(),
                "iif",
                link);
    }

    private void runDocumented(String marker) {
        String commands = DocumentedCommands.block(marker);
        node.call(
                () -> Commands.run("env", "POD_CIDR=" + POD_CIDR, "POD_CIDR_V6=" + POD_CIDR_V6, "sh", "-ec", commands));
    }

    private void sysctl(String setting) {
        node.call(() -> Commands.run("sysctl", "-w", setting));
    }

    /** A changed setting causes no notification. A new address spares the test the wait for the next check. */
    private void triggerCheck() {
        node.ip("addr", "add", "192.0.2." + ++triggeredChecks + "/32", "dev", "lo");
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

    private void assertServedOverIpv6() throws IOException {
        assertEquals("pod", lab.client().http(IPV6, 80).body());
    }
}
