package dev.metallbj.lab.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.linux.KernelFeature;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.Relay;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.project.Release;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the plugin on hosts of a lab's segment. Each test that causes a fault has a client of its own. */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PluginNetworkIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String V4 = "192.0.2.1";
    private static final String V6 = "2001:db8:100::1";
    private static final String DNS_IP = "192.0.2.2";
    private static final String ONE_POD_IP = "192.0.2.4";

    private static final String SUBNET_NOTE = "IPs of pool \"lan\" are in no node's subnet";

    private static final String OBJECTS = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: lan}
            spec: {addresses: [192.0.2.0/24, "2001:db8:100::/64"]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: lan}
            ---
            apiVersion: v1
            kind: Service
            metadata:
              name: web
              namespace: default
              labels: {app: web}
              annotations: {metallb.io/loadBalancerIPs: "192.0.2.1,2001:db8:100::1"}
            spec:
              type: LoadBalancer
              ipFamilyPolicy: RequireDualStack
              ports: [{name: quic, port: 443, protocol: UDP}, {name: http, port: 80}, {name: admin, port: 8080}]
            ---
            apiVersion: v1
            kind: Service
            metadata:
              name: dns
              namespace: default
              annotations: {metallb.io/loadBalancerIPs: 192.0.2.2, metallb.io/allow-shared-ip: hunter}
            spec: {type: LoadBalancer, ports: [{port: 53, protocol: UDP}]}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: idle, namespace: default, annotations: {metallb.io/loadBalancerIPs: 192.0.2.3}}
            spec: {type: LoadBalancer, ports: [{port: 80}]}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: pending, namespace: default, annotations: {metallb.io/address-pool: missing}}
            spec: {type: LoadBalancer, ports: [{port: 80}]}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: one-pod, namespace: default, annotations: {metallb.io/loadBalancerIPs: 192.0.2.4}}
            spec: {type: LoadBalancer, ports: [{name: first, port: 22}, {name: second, port: 2222}]}
            ---
            apiVersion: discovery.k8s.io/v1
            kind: EndpointSlice
            metadata: {name: web-remote, namespace: default, labels: {kubernetes.io/service-name: web}}
            addressType: IPv4
            endpoints: [{addresses: [203.0.113.2], nodeName: remote}]
            ports: [{name: quic, port: 443, protocol: UDP}, {name: http, port: 80}, {name: admin, port: 8080}]
            """;

    /** The script, and the shell and tools that run it. */
    enum Variant {
        CURRENT,
        BUSYBOX,
        PREVIOUS_RELEASE
    }

    @AutoClose
    private Lab lab;

    @AutoClose
    private Relay statusPage;

    private LabNode node;
    private int clients;

    @BeforeAll
    void start() throws IOException {
        lab = Lab.withSharedApiServer().nodes(1).start();
        node = lab.nodes().getFirst();
        lab.apiServer().manifests().applyText(OBJECTS, lab.namespace(), Map.of());
        lab.endpoints().setReady("default", "web", lab.nodes());
        lab.endpoints().setReady("default", "dns", lab.nodes());
        lab.endpoints().setReady("default", "one-pod", lab.nodes());
        ComponentProcess controller = lab.startController();
        lab.startSpeaker(node).awaitReady(TIMEOUT);
        controller.awaitReady(TIMEOUT);
        awaitStatusesAndEvent();
        statusPage = Relay.start(
                lab.segment().namespace(),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), ComponentProcess.STATUS_PAGE_PORT));
        try (Plugin plugin = Plugin.forwardingTo(statusPage.port())) {
            for (String ip : List.of(V4, V6, DNS_IP, ONE_POD_IP)) {
                assertTrue(Await.until(TIMEOUT, () -> plugin.run("who " + ip).exit() == 0), ip + " is announced");
            }
        }
    }

    /** Statuses and Events are written in parallel, so an announced IP does not imply that the others exist. */
    private void awaitStatusesAndEvent() {
        var services = lab.kubernetes().services().inNamespace("default");
        for (String name : List.of("idle", "pending")) {
            var service = services.withName(name);
            assertTrue(
                    Await.until(
                            TIMEOUT,
                            () -> !service.require().getStatus().getConditions().isEmpty()),
                    name + " has a status");
        }
        var events = lab.kubernetes().v1().events().inNamespace("default").withField("reason", "nodeAssigned");
        assertTrue(Await.until(TIMEOUT, () -> !events.list().getItems().isEmpty()), "a nodeAssigned Event exists");
    }

    private Host newClient() {
        clients++;
        return lab.segment().addClient("client-" + clients, clients);
    }

    private Plugin.Result run(Host host, String arguments) throws IOException {
        return run(host.namespace(), arguments, "bash", "ip");
    }

    private Plugin.Result run(Namespace namespace, String arguments, String... tools) throws IOException {
        return run(Variant.CURRENT, namespace, arguments, tools);
    }

    private Plugin.Result run(Variant variant, Namespace namespace, String arguments, String... tools)
            throws IOException {
        try (Relay relay = Relay.startInside(namespace, statusPage.port());
                Plugin plugin =
                        Plugin.forwardingTo(relay.port(), lab.apiServer().kubeconfig("controller"))) {
            for (String tool : tools) {
                plugin.install(tool);
            }
            if (variant == Variant.BUSYBOX) {
                plugin.useBusyBox();
            } else if (variant == Variant.PREVIOUS_RELEASE) {
                plugin.useRelease(Release.previous().commit());
            }
            return plugin.finish(namespace.call(() -> plugin.start(arguments)));
        }
    }

    private Plugin.Result run(Variant variant, String arguments) throws IOException {
        return run(variant, lab.client().host().namespace(), arguments, "bash", "ip");
    }

    @ParameterizedTest
    @EnumSource(names = {"BUSYBOX", "PREVIOUS_RELEASE"})
    void everyVariantPrintsTheSame(Variant variant) throws IOException {
        for (String command : List.of(
                "test " + DNS_IP + " -o json",
                "test default/pending",
                "svc -A -l app=web -o name",
                "spread --dry-run",
                "stauts")) {
            assertEquals(run(Variant.CURRENT, command), run(variant, command), command);
        }
    }

    @ParameterizedTest
    @EnumSource
    void testsEachIpAndPort(Variant variant) throws IOException {
        String text = run(variant, "test default/web").expect(0).out();
        String checks =
                """
                IP Announcement passed announced by NODE
                IP PROTOCOL passed MAC belongs to NODE
                IP 443/UDP skipped UDP cannot be tested without the application's protocol
                IP 80/TCP passed connected
                IP 8080/TCP passed connected
                """.replace("NODE", node.name()).replace("MAC", node.addresses().mac());
        assertEquals(
                "IP CHECK RESULT DETAILS\n"
                        + checks.replace("IP", V4).replace("PROTOCOL", "ARP")
                        + checks.replace("IP", V6).replace("PROTOCOL", "NDP")
                        + "\nNo check failed, but 2 could not run.\n",
                text.replaceAll(" +", " "));
    }

    @Test
    void printsTheSameDataAsJsonAndYaml() throws IOException {
        Host client = lab.client().host();
        JsonNode json = new ObjectMapper()
                .readTree(run(client, "test " + DNS_IP + " -o json").expect(0).out());
        assertEquals(List.of("passed", "passed", "passed", "skipped"), json.findValuesAsText("result"));
        assertEquals(
                json,
                new YAMLMapper()
                        .readTree(run(client, "test default/dns -o yaml").out()));
    }

    @Test
    void reportsAMissingArpReply() throws IOException {
        Host client = newClient();
        client.port().dropFrames();
        client.namespace().sysctl("ipv4/neigh/eth0/retrans_time_ms", "100");
        run(client, "test " + V4).expect(1, "breaks at ARP: no ARP reply.", "VLAN");
    }

    @Test
    void reportsAnotherHostAndARefusedConnection() throws IOException {
        Host client = newClient();
        Host other = newClient();
        other.namespace().ip("addr", "add", V4 + "/32", "dev", "lo");
        // Which of two replies the client's kernel keeps is a race, so the test decides it.
        client.namespace().ip("neigh", "add", V4, "lladdr", other.addresses().mac(), "dev", "eth0", "nud", "reachable");
        run(client, "test " + V4)
                .expect(
                        1,
                        "breaks at ARP: another host replies: "
                                + other.addresses().mac(),
                        "connection refused");
    }

    @Test
    void anOutdatedNeighborEntryIsNotAFault() throws IOException {
        Host client = newClient();
        client.namespace().sysctl("ipv4/neigh/eth0/ucast_solicit", "1");
        client.namespace().ip("neigh", "add", V4, "lladdr", "02:00:c6:33:65:f1", "dev", "eth0", "nud", "stale");
        run(client, "test " + V4).expect(0, node.addresses().mac() + " belongs to", "connected");
    }

    @Test
    void reportsATimeout() throws IOException {
        Host client = newClient();
        node.host()
                .namespace()
                .ip("route", "add", "blackhole", client.addresses().v4());
        client.namespace().ip("neigh", "add", V4, "lladdr", node.addresses().mac(), "dev", "eth0", "nud", "reachable");
        run(client, "test " + V4).expect(1, "breaks at 80/TCP: timed out.", "\nCheck firewalls", "Pod network");

        client.namespace().ip("neigh", "del", V4, "dev", "eth0");
        client.namespace().ip("route", "add", V4, "via", node.addresses().v4());
        client.namespace()
                .ip(
                        "neigh",
                        "add",
                        node.addresses().v4(),
                        "lladdr",
                        node.addresses().mac(),
                        "dev",
                        "eth0");
        run(client, "test " + V4)
                .expect(1, "timed out.\n" + SUBNET_NOTE, "no static route to the IP through a node", "firewalls");
    }

    @ParameterizedTest
    @CsvSource({"admin-prohibited, no route to host", "port-unreachable, connection refused"})
    void suspectsAFirewallThatRejectsTheConnection(String type, String outcome) throws IOException {
        Host client = newClient();
        Namespace firewall = node.host().namespace();
        firewall.nft("""
                table ip firewall {
                  chain filter { type filter hook prerouting priority raw; ip saddr %s reject with icmp %s; }
                }
                """.formatted(client.addresses().v4(), type));
        try {
            run(client, "test " + V4).expect(1, "breaks at 80/TCP: " + outcome, "firewall");
        } finally {
            firewall.nft("delete table ip firewall");
        }
        run(client, "test " + V4).expect(0);
    }

    /** The sets give a retransmitted SYN the same verdict as the first one. */
    @ParameterizedTest
    @CsvSource({
        "CURRENT, 2, 1, drop, 6 of 12 connections failed (timed out), Pod network",
        "BUSYBOX, 12, 0, drop, 1 of 12 connections failed (timed out), VXLAN",
        "CURRENT, 2, 0, reject with tcp reset, 6 of 12 connections failed (connection refused), every ready Pod"
    })
    void countsTheFailuresIfOnlySomeConnectionsFail(
            Variant variant, int period, int position, String verdict, String details, String advice)
            throws IOException {
        KernelFeature.require(KernelFeature.NFT_NUMGEN);
        Host client = newClient();
        Namespace firewall = node.host().namespace();
        firewall.nft("""
                table ip firewall {
                  set seen { type inet_service; flags dynamic; }
                  set failing { type inet_service; flags dynamic; }
                  chain choose {
                    add @seen { tcp sport }
                    numgen inc mod %d == %d add @failing { tcp sport }
                  }
                  chain filter {
                    type filter hook prerouting priority raw
                    ip saddr != %s accept
                    tcp dport 80 tcp sport != @seen jump choose
                    tcp dport 80 tcp sport @failing %s
                  }
                }
                """.formatted(period, position, client.addresses().v4(), verdict));
        try {
            run(variant, client.namespace(), "test " + V4, "bash", "ip")
                    .expect(1, "breaks at 80/TCP: " + details + ".", advice, "8080/TCP       passed    connected");
        } finally {
            firewall.nft("delete table ip firewall");
        }
    }

    @Test
    void aSlowServerWithASmallBacklogPasses() throws Exception {
        KernelFeature.require(KernelFeature.NFT_NAT);
        Host client = newClient();
        Namespace host = node.host().namespace();
        try (ServerSocket server = host.call(() -> new ServerSocket(0, 1))) {
            FutureTask<Void> acceptsAll = new FutureTask<>(() -> {
                for (int i = 0; i < 12; i++) {
                    server.accept().close();
                    Thread.sleep(200);
                }
                return null;
            });
            Thread.ofPlatform().daemon().start(acceptsAll);
            try (AutoCloseable _ = forward(client, "80", server)) {
                run(client, "test " + V4).expect(0, " 80/TCP         passed    connected");
                acceptsAll.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            }
        }
    }

    /** The server is busy with another client throughout, so each connection stays in its backlog. */
    @Test
    void aBusyServerWithOnePodPassesTwice() throws Exception {
        KernelFeature.require(KernelFeature.NFT_NAT);
        Host client = newClient();
        try (ServerSocket server = node.host().namespace().call(() -> new ServerSocket(0, 5));
                AutoCloseable _ = forward(client, "22, 2222", server)) {
            run(client, "test default/one-pod").expect(0, "No check failed.");
            run(client, "test " + ONE_POD_IP).expect(0, "No check failed.");
        }
    }

    @Test
    void aPodOnTheAnnouncingNodeDoesNotDependOnThePodNetwork() throws IOException {
        Host client = newClient();
        Namespace firewall = node.host().namespace();
        firewall.nft("""
                table ip firewall {
                  chain filter { type filter hook prerouting priority raw; ip saddr %s drop; }
                }
                """.formatted(client.addresses().v4()));
        try {
            String out = run(client, "test " + ONE_POD_IP)
                    .expect(1, "breaks at 22/TCP: timed out.")
                    .out();
            assertFalse(out.contains("Pod network"), out);
        } finally {
            firewall.nft("delete table ip firewall");
        }
    }

    /** If no penalty outlasts a run, repeated runs cannot lock users out either. */
    @ParameterizedTest
    @CsvSource({"CURRENT, 192.0.2.1, 80, 12, 1", "BUSYBOX, 192.0.2.4, '22, 2222', 2, 2"})
    void thePenaltiesOfAnSshServerDoNotAddUp(Variant variant, String ip, String ports, int connections, int seconds)
            throws Exception {
        KernelFeature.require(KernelFeature.NFT_NAT);
        Host client = newClient();
        try (ServerSocket server = node.host().namespace().call(() -> new ServerSocket(0));
                AutoCloseable _ = forward(client, ports, server)) {
            FutureTask<List<Long>> accepts = new FutureTask<>(() -> acceptAsSshServer(server, connections));
            Thread.ofPlatform().daemon().start(accepts);
            run(variant, client.namespace(), "test " + ip, "bash", "ip").expect(0);
            long end = System.nanoTime();

            // sshd adds one second for each connection, and blocks the address above 15.
            List<Long> times = accepts.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            long expiry = times.getFirst();
            for (long time : times) {
                expiry = Math.max(expiry, time) + TimeUnit.SECONDS.toNanos(1);
                Duration penalty = Duration.ofNanos(expiry - time);
                assertTrue(penalty.toSeconds() <= seconds, "penalty of " + penalty);
            }
            Duration remaining = Duration.ofNanos(expiry - end);
            assertTrue(remaining.toMillis() < 500, "penalty after the run: " + remaining);
        }
    }

    /** Sends an SSH banner on each connection, and returns the times at which they were accepted. */
    private static List<Long> acceptAsSshServer(ServerSocket server, int connections) throws IOException {
        List<Long> times = new ArrayList<>();
        while (times.size() < connections) {
            Socket connection = server.accept();
            times.add(System.nanoTime());
            try (connection) {
                connection.getOutputStream().write("SSH-2.0-test\r\n".getBytes(StandardCharsets.US_ASCII));
            } catch (IOException e) {
                // The plugin has already closed the connection.
            }
        }
        return times;
    }

    /** Forwards a client's connections to these ports to a server on the node, until the result is closed. */
    private AutoCloseable forward(Host client, String ports, ServerSocket server) {
        Namespace host = node.host().namespace();
        host.nft("""
                table ip proxy {
                  chain services { type nat hook prerouting priority dstnat; ip saddr %s tcp dport { %s } dnat to %s:%d; }
                }
                """.formatted(client.addresses().v4(), ports, node.addresses().v4(), server.getLocalPort()));
        return () -> host.nft("delete table ip proxy");
    }

    @Test
    void skipsArpBehindARouterAndReportsAMissingRoute() throws IOException {
        Host client = newClient();
        String prefix = AddressPlan.POOL_PREFIXES.getFirst();
        client.namespace()
                .ip("route", "replace", prefix, "via", node.addresses().v4());
        run(client, "test " + V4).expect(0, "not on-link", "connected");
        run(client, "test " + DNS_IP).expect(1, "The path to default/dns could not be checked.");
        client.namespace().ip("route", "del", prefix);
        run(client, "test " + V4).expect(1, "breaks at 80/TCP: network is unreachable.\n" + SUBNET_NOTE);
    }

    @Test
    void reportsAServiceThatIsPendingOrNotAnnounced() throws IOException {
        Host client = newClient();
        client.namespace().sysctl("ipv4/neigh/eth0/retrans_time_ms", "100");
        run(client, "test default/idle").expect(1, "breaks at Announcement", "kubectl metallb why default/idle");
        run(client, "test default/pending").expectError(1, "no IP to test", "is pending", "\"missing\"");
        run(client, "test default/absent").expectError(1, "not found");
    }

    @Test
    void reportsWhatItCannotCheck() throws IOException {
        run(node.host(), "test " + V4).expect(0, "this machine is node " + node.name(), "outside the cluster");
        Namespace client = lab.client().host().namespace();
        run(client, "test " + V4, "ip").expect(1, "bash is not installed", "could not be checked");
        run(client, "test " + V4, "bash").expect(0, "cannot read the neighbor table", "connected");
    }

    @Test
    void listsFollowTheConventionsOfKubectl() throws IOException {
        Host client = lab.client().host();
        assertEquals(
                "service/web\n",
                run(client, "svc -A -l app=web,!a.example/b -o name").expect(0).out());
        run(client, "svc -A -l app=a&format=json").expectError(2, "app=a&format=json");
        assertTrue(run(client, "pools --no-headers").out().startsWith("lan "));
        run(client, "peers").expect(0, "No BGP peers");
    }

    @Test
    void uiPassesTheContextToThePage() throws IOException {
        try (Plugin plugin =
                Plugin.forwardingTo(statusPage.port(), lab.apiServer().kubeconfig())) {
            Process ui = plugin.start("ui");
            Await.until(TIMEOUT, () -> plugin.output().contains("Ctrl-C"));
            ui.destroy();
            plugin.finish(ui).expect(130, "/?context=lab\n");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CURRENT", "BUSYBOX"})
    void theReportContainsTheDiagnosisButNoSharingKey(Variant variant, @TempDir Path directory) throws IOException {
        Path archive = directory.resolve("report.tar.gz");
        String out = run(variant, "report --file " + archive).expect(0).out();
        assertFalse(out.contains("diagnosis"), out);
        String content = Commands.run("tar", "-xOzf", archive.toString());
        assertFalse(content.contains("hunter"), content);
        for (String part : List.of(
                "Controller:",
                "IP allocation",
                "name: \"default/pending\"",
                "nodeAssigned",
                "allow-shared-ip: REDACTED")) {
            assertTrue(content.contains(part), () -> part + " is not in " + content);
        }
    }
}
