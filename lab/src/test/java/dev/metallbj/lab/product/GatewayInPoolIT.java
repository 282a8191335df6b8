package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.node.ServiceHome;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.layer2.packet.Claim;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Gives Services the addresses of the nodes' router, and checks that no speaker ever claims one (behaviour 7.4). */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GatewayInPoolIT {
    private static final String DEFAULT_GATEWAY = "192.0.2.1";

    /** The router's addresses, by Service. Only node-a, which announces nothing, has routes through the last two. */
    private static final Map<String, String> GATEWAYS = Map.of(
            "default-route", DEFAULT_GATEWAY,
            "behind-link-local", "2001:db8:100::1",
            "of-one-node-v4", "192.0.2.2",
            "of-one-node-v6", "2001:db8:100::2");

    private static final String WEB = "2001:db8:100::80";

    /** A Service's IP through which node-a has a route, and which no other host has. */
    private static final String VPN = "192.0.2.170";

    private static final String CONFIGURATION = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: lan, namespace: metallb-system}
            spec: {addresses: [RANGE, "2001:db8:100::/120"]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: lan, namespace: metallb-system}
            spec: {nodeSelectors: [{matchExpressions: [{key: kubernetes.io/hostname, operator: NotIn, values: [node-a]}]}]}
            """;
    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: {name: NAME, annotations: {metallb.io/loadBalancerIPs: "ADDRESS"}}
            spec: {type: LoadBalancer, externalTrafficPolicy: Local, ipFamilies: [FAMILY], ports: [{port: 53, protocol: UDP}]}
            """;

    @AutoClose
    private ProductFixture product;

    private PacketCapture wire;
    private Lab lab;
    private ClientHost router;

    @BeforeAll
    void start() {
        product = ProductFixture.start(Lab.withSharedApiServer());
        lab = product.lab();
        router = lab.addClient("router", 1);
        Namespace network = router.host().namespace();
        network.sysctl("ipv6/conf/eth0/forwarding", "1");
        network.ip("addr", "add", "fe80::1/64", "dev", "eth0", "nodad");
        GATEWAYS.values()
                .forEach(ip ->
                        network.ipBatch(List.of("addr add " + ip + " dev eth0" + (ip.contains(":") ? " nodad" : ""))));
        for (LabNode node : lab.nodes()) {
            node.host()
                    .namespace()
                    .ipBatch(
                            List.of("route add default via " + DEFAULT_GATEWAY, "route add ::/0 via fe80::1 dev eth0"));
        }
        lab.node("node-a")
                .host()
                .namespace()
                .ipBatch(List.of(
                        "route add 203.0.113.0/25 via " + VPN,
                        "route add 203.0.113.128/25 via 192.0.2.2",
                        "route add 2001:db8:7::/64 via 2001:db8:100::2"));
        wire = PacketCapture.onBridge(lab.segment(), "arp or icmp6");
        configure("192.0.2.240/24");
    }

    private void configure(String range) {
        lab.apiServer().manifests().applyText(CONFIGURATION, "default", Map.of("RANGE", range));
    }

    private void request(String name, String ip) {
        lab.apiServer()
                .manifests()
                .applyText(
                        SERVICE,
                        "default",
                        Map.of("NAME", name, "ADDRESS", ip, "FAMILY", ip.contains(":") ? "IPv6" : "IPv4"));
        product.serveEverywhere("default", name);
    }

    @AfterEach
    void onlyTheRouterHasClaimedItsAddresses() {
        GATEWAYS.values()
                .forEach(ip ->
                        ProductFixture.awaitReplies(List.of(router.mac()), () -> product.replyMacs(ip), () -> ip));
        List<Claim> claims = wire.frames().stream()
                .flatMap(frame -> Claim.read(frame.bytes(), frame.bytes().length, "bridge").stream())
                .filter(claim -> GATEWAYS.containsValue(claim.ip().toString()))
                .filter(claim -> claim.form() != Claim.Form.DUPLICATE_ADDRESS_DETECTION)
                .toList();
        assertFalse(claims.isEmpty(), "the capture has the router's replies");
        assertEquals(
                List.of(),
                claims.stream()
                        .filter(claim -> !claim.source().equals(router.mac()))
                        .toList());
    }

    @Test
    @Order(1)
    void doctorWarnsBeforeAServiceHasTheAddress() {
        request("web", WEB);
        product.awaitAnnouncer(WEB, List.of(lab.node("node-b")));
        awaitOutput("/doctor", "192.0.2.1 in pool \"lan\" is the gateway of node-a, node-b and node-c");

        // The pool begins with 192.0.2.0. Only the default gateway is skipped, because another next hop may be a
        // Service.
        for (String ip : List.of("192.0.2.0", "192.0.2.2")) {
            lab.apiServer()
                    .manifests()
                    .applyText(
                            SERVICE.replace("annotations: {metallb.io/loadBalancerIPs: \"ADDRESS\"}", ""),
                            "default",
                            Map.of("NAME", "any-" + ip.charAt(8), "FAMILY", "IPv4"));
            assertEquals(ip, product.awaitAddress("default", "any-" + ip.charAt(8)));
        }
        List.of("any-0", "any-2")
                .forEach(name -> lab.kubernetes()
                        .services()
                        .inNamespace("default")
                        .withName(name)
                        .delete());
    }

    @Test
    @Order(2)
    void theEventAndWhyNameTheGateway() {
        // Request this IP first. Otherwise the rate limit can delay its probe until after it has been announced.
        request("behind-link-local", Objects.requireNonNull(GATEWAYS.get("behind-link-local")));
        product.awaitEvent("default", "behind-link-local", "AddressConflict: ");
        GATEWAYS.forEach(this::request);
        GATEWAYS.forEach((name, ip) -> {
            String evidence = name.startsWith("of-one-node") ? "node \"node-a\" has a route" : "";
            product.awaitEvent("default", name, "AddressConflict: " + ip + " is the address of a gateway (" + evidence);
            awaitOutput(
                    "/why?service=default/" + name,
                    name.equals("of-one-node-v4")
                            ? "1 Service is not announced: IP conflict: " + ip
                            : "1 Service is not announced: " + ip + " in pool \"lan\" is");
            assertTrue(product.events("default", name).toString().contains("spec.addresses"));
        });
        awaitOutput("/doctor", "a gateway (the IPv6 router with MAC " + router.mac() + ")");
    }

    @Test
    @Order(3)
    void aServiceCanBeTheNextHopOfAStaticRoute() {
        request("vpn", VPN);
        product.awaitAnnouncer(VPN, List.of(lab.node("node-b")));
        assertFalse(output("/doctor").contains(VPN), () -> output("/doctor"));
        assertFalse(product.events("default", "vpn").toString().contains("AddressConflict"));
    }

    @Test
    @Order(4)
    void neitherAMoveNorAStandInNorANewSpeakerClaimsIt() {
        LabNode owner = lab.node("node-b");
        for (LabNode home : List.of(lab.node("node-c"), owner)) {
            GATEWAYS.keySet().forEach(name -> ServiceHome.set(lab.kubernetes(), "default", name, home));
            product.moveIpTo(WEB, home);
            product.moveIpTo(VPN, home);
            Await.pause(Duration.ofSeconds(1));
        }
        owner.terminateSpeakerPod(lab.namespace());
        product.speaker(owner).stop();
        assertTrue(Await.until(
                TIMEOUT,
                () -> product.speakers().stream()
                        .anyMatch(speaker -> speaker.log().stream()
                                .anyMatch(line -> line.event().equals("standIn")))));
        product.awaitAnnouncedBy(WEB, owner, "eth0");
        product.awaitAnnouncedBy(VPN, owner, "eth0");
        onlyTheRouterHasClaimedItsAddresses();

        product.startSpeaker(owner).awaitReady(Duration.ofSeconds(60));
        product.awaitAnnouncedBy(WEB, owner, "eth0");
        product.awaitAnnouncedBy(VPN, owner, "eth0");
    }

    @Test
    @Order(5)
    void theSuggestedFixMovesTheServicesAndClearsTheProblem() {
        configure("192.0.2.200-192.0.2.220");
        request("default-route", "192.0.2.200");
        request("behind-link-local", "2001:db8:100::81");
        request("of-one-node-v6", "2001:db8:100::82");
        for (String ip : List.of("192.0.2.200", "2001:db8:100::81")) {
            assertTrue(Await.until(TIMEOUT, () -> product.replyingNodes(ip).size() == 1), ip);
        }
        assertTrue(
                Await.until(
                        TIMEOUT,
                        () -> !output("/doctor").contains(DEFAULT_GATEWAY + " ")
                                && !output("/doctor").contains("IPv6 router")),
                () -> output("/doctor"));
    }

    @AfterAll
    void stopCapture() {
        wire.close();
    }

    private String output(String command) {
        return ProductFixture.statusPage(lab, command).replaceAll("\\s+", " ");
    }

    private void awaitOutput(String command, String part) {
        assertTrue(
                Await.until(TIMEOUT, () -> output(command).contains(part)),
                () -> part + " is not in " + output(command));
    }
}
