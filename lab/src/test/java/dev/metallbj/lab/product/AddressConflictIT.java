package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.network.SegmentPort;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.CapturedFrame;
import dev.metallbj.lab.probe.ClaimForm;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.probe.GratuitousArp;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.probe.Reflector;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Checks a speaker against unusual devices on the segment: hosts that claim or already use an announced IP (behaviour
 * 7.4), a loop that reflects frames, and a switch with multicast snooping. Uses one node and a dual-stack Service.
 */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AddressConflictIT {
    private static final String V4 = "192.0.2.7";
    private static final String V6 = "2001:db8:100::7";
    /** A conflict ends 14 s after the last claim. */
    private static final Duration CONFLICT_END_TIMEOUT = Duration.ofSeconds(40);

    /** New IPs are probed after two seconds, four per second. A reply counts for another second. */
    private static final Duration FIRST_PROBE_PERIOD = Duration.ofSeconds(6);

    private static final String CONFIGURATION = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: both, namespace: metallb-system}
            spec: {addresses: [192.0.2.0/24, "2001:db8:100::/64"]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: both, namespace: metallb-system}
            """;
    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: {name: NAME, annotations: {metallb.io/loadBalancerIPs: "ADDRESSES"}}
            spec:
              type: LoadBalancer
              ipFamilyPolicy: POLICY
              ports: [{name: dns, port: 53, protocol: UDP}]
            """;

    @AutoClose
    private ProductFixture product;

    private Lab lab;
    private LabNode node;
    private ClientHost otherHost;

    @BeforeAll
    void start() {
        product = ProductFixture.start(Lab.withSharedApiServer().nodes(1));
        lab = product.lab();
        node = lab.nodes().getFirst();
        otherHost = lab.addClient("other", 1);
        lab.apiServer().manifests().applyText(CONFIGURATION, "default", Map.of());
        create("echo", V4 + "," + V6, "RequireDualStack");
        product.awaitAnnouncer(V4, lab.nodes());
    }

    private void create(String name, String addresses, String policy) {
        lab.apiServer()
                .manifests()
                .applyText(SERVICE, "default", Map.of("NAME", name, "ADDRESSES", addresses, "POLICY", policy));
        product.serveEverywhere("default", name);
    }

    private MacAddress nodeMac() {
        return ProductFixture.mac(node, "eth0");
    }

    private void awaitAnswered(String ip) {
        product.awaitAnnouncedBy(ip, node, "eth0");
    }

    @Test
    @Order(1)
    void bothFamiliesAreAnsweredBehindMulticastSnooping() throws InterruptedException {
        awaitAnswered(V6);
        lab.segment().startMulticastQuerier();
        Thread.sleep(1_500);
        for (int i = 0; i < 3; i++) {
            assertEquals(List.of(nodeMac()), product.replyMacs(V6), () -> ProductFixture.log(product.speaker(node)));
        }
        lab.client().flushNeighbors();
        assertEquals(node.name() + " ping", lab.client().udp(V6, 53, "ping").orElse(""));
        assertEquals(node.name() + " ping", lab.client().udp(V4, 53, "ping").orElse(""));
    }

    @Test
    @Order(2)
    void reflectedFramesAreNotAConflict() {
        try (Reflector loop = Reflector.start(otherHost, nodeMac(), "arp or icmp6")) {
            restartSpeaker();
            assertTrue(Await.until(TIMEOUT, () -> loop.reflected() > 6), "reflected frames: " + loop.reflected());
        }
        awaitAnswered(V4);
        awaitAnswered(V6);
        assertEquals(List.of(), conflicts());
    }

    @Test
    @Order(3)
    void aRequestInAJumboFrameGetsAReply() {
        lab.segment().setMtu(9_000);
        byte[] request = Arrays.copyOf(lab.client().arpRequest(IpAddress.parse(V4)), 9_014);
        try (PacketCapture wire = lab.client().capture("arp[6:2] = 2")) {
            lab.client().inject(request);
            assertTrue(
                    wire.await(frame -> frame.destination().equals(lab.client().mac()), TIMEOUT)
                            .isPresent(),
                    "no reply");
        } finally {
            lab.segment().setMtu(1_500);
        }
    }

    @Test
    @Order(4)
    void interfacesCanBeAddedAndRemovedAtRuntime() {
        NetworkSegment office = NetworkSegment.createAdditional(lab.run(), "office");
        ClientHost desk = new ClientHost(office.addClient("desk", 2), lab.run());
        for (int round = 0; round < 2; round++) {
            SegmentPort port = office.addInterface(node.host(), "eth1", AddressPlan.node(0, 1));
            for (String ip : List.of(V4, V6)) {
                assertTrue(
                        Await.until(TIMEOUT, () -> answers(desk, ip).equals(List.of(ProductFixture.mac(node, "eth1")))),
                        () -> ip + " on the new interface: " + answers(desk, ip) + "; "
                                + ProductFixture.log(product.speaker(node)));
            }
            office.removeInterface(node.host(), port);
            assertEquals(List.of(), answers(desk, V4));
            awaitAnswered(V4);
            awaitAnswered(V6);
        }
        assertTrue(product.speaker(node).isHealthy());
    }

    private static List<MacAddress> answers(ClientHost client, String ip) {
        return client.resolve(ip, Duration.ofMillis(200)).stream()
                .map(answer -> answer.mac())
                .toList();
    }

    /** Each form gets its own IP. The other host has that IP, so it confirms its claim when the speaker probes. */
    @Test
    @Order(5)
    void aClaimInAnyFormIsAConflictIfTheHostRepliesToAProbe() {
        Map<ClaimForm, String> ips = new EnumMap<>(ClaimForm.class);
        ClaimForm.of(IpAddress.parse(V4)).forEach(form -> ips.put(form, V4 + ips.size()));
        ClaimForm.of(IpAddress.parse(V6)).forEach(form -> ips.put(form, V6 + ips.size()));
        ips.forEach((form, ip) -> {
            String family = ip.contains(":") ? "IPv6" : "IPv4";
            create("form-" + ip.charAt(ip.length() - 1), ip, "SingleStack\n  ipFamilies: [" + family + "]");
        });
        ips.values().forEach(this::awaitAnswered);
        otherHost.inject(ClaimForm.GRATUITOUS_REPLY.frame(otherHost.mac(), IpAddress.parse(V4), nodeMac()));
        Await.pause(FIRST_PROBE_PERIOD);
        assertEquals(List.of(), conflicts(), "the host does not reply for " + V4);

        ips.forEach((form, ip) -> {
            otherHost.host().namespace().ip("addr", "add", ip, "dev", "eth0");
            otherHost.inject(form.frame(otherHost.mac(), IpAddress.parse(ip), nodeMac()));
        });
        ips.forEach((form, ip) -> {
            String service = "form-" + ip.charAt(ip.length() - 1);
            product.awaitEvent("default", service, "AddressConflict: ");
            assertTrue(
                    product.events("default", service)
                            .toString()
                            .contains(otherHost.mac().toString()),
                    form::name);
            assertTrue(product.replyMacs(ip).contains(nodeMac()), form::name);
            lab.kubernetes().services().inNamespace("default").withName(service).delete();
        });
    }

    /** RFC 5227 section 2.4 (c): an address is defended at most once in 10 s. */
    @Test
    @Order(6)
    void anAddressIsDefendedOnceInTenSeconds() throws InterruptedException {
        byte[] claim = ClaimForm.GRATUITOUS_REPLY.frame(otherHost.mac(), IpAddress.parse(V4), nodeMac());
        otherHost.host().namespace().ip("addr", "add", V4, "dev", "eth0");
        try (PacketCapture wire = PacketCapture.onBridge(lab.segment(), "arp")) {
            otherHost.inject(claim);
            assertTrue(Await.until(TIMEOUT, () -> defences(wire) >= 1), "the address is defended");
            for (int i = 0; i < 40; i++) {
                otherHost.inject(claim);
                Thread.sleep(100);
            }
            assertEquals(1, defences(wire), () -> wire.frames().toString());
        } finally {
            otherHost.host().namespace().ip("addr", "del", V4 + "/32", "dev", "eth0");
        }
        awaitAnswered(V4);
    }

    /** A defense is a gratuitous reply only. A takeover sends both a request and a reply. */
    private long defences(PacketCapture wire) {
        long replies = 0;
        for (CapturedFrame frame : wire.frames(GratuitousArp.about(V4))) {
            GratuitousArp arp = GratuitousArp.of(frame).orElseThrow();
            if (arp.mac().equals(nodeMac())) {
                replies += arp.form() == GratuitousArp.Form.REPLY ? 1 : -1;
            }
        }
        return replies;
    }

    @Test
    @Order(7)
    void anIpThatAnotherHostUsesIsAnnouncedAndReported() {
        otherHost.host().namespace().ip("addr", "add", "192.0.2.9/32", "dev", "eth0");
        create("late", "192.0.2.9", "SingleStack");
        product.awaitEvent("default", "late", "AddressConflict: ");
        assertTrue(product.events("default", "late")
                .toString()
                .contains(otherHost.mac().toString()));
        assertTrue(Await.until(TIMEOUT, () -> product.replyMacs("192.0.2.9").contains(nodeMac())));
    }

    @Test
    @Order(8)
    @Tag("slow")
    void withOnConflictRefuseAnIpIsAnnouncedOnceTheOtherHostIsGone() {
        restartSpeaker("--on-conflict=refuse");
        awaitAnswered(V4);
        assertTrue(Await.until(TIMEOUT, () -> product.replyMacs("192.0.2.9").equals(List.of(otherHost.mac()))));
        assertFalse(product.replyMacs("192.0.2.9").contains(nodeMac()));
        otherHost.host().namespace().ip("addr", "del", "192.0.2.9/32", "dev", "eth0");
        assertTrue(
                Await.until(
                        CONFLICT_END_TIMEOUT,
                        () -> product.replyMacs("192.0.2.9").equals(List.of(nodeMac()))),
                () -> ProductFixture.log(product.speaker(node)));
        assertTrue(product.speaker(node).isHealthy());
    }

    private void restartSpeaker(String... flags) {
        product.speaker(node).stop();
        product.startSpeaker(node, flags).awaitReady(TIMEOUT);
    }

    private List<String> conflicts() {
        return product.events("default", "echo").stream()
                .filter(event -> event.startsWith("AddressConflict"))
                .toList();
    }
}
