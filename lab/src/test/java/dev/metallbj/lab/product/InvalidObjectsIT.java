package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Alone;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.product.ServiceMonitor.History;
import dev.metallbj.lab.product.ServiceMonitor.Sample;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.router.BgpManifests;
import dev.metallbj.lab.router.Bird;
import dev.metallbj.lab.router.Router;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Restarts the speakers while invalid objects are stored, which the lab allows because it registers no webhook. Every
 * IP must stay announced, in layer 2 and BGP mode. The CRD's schema rejects every invalid BFDProfile, so a missing one
 * takes its place.
 */
@NeedsLab
@Alone
@Tag("router")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class InvalidObjectsIT {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final String STALE = "metallb_k8s_client_config_stale_bool";

    private static final String UNTOUCHED = "192.0.2.200";
    private static final String IN_NEWER_POOL = "192.0.2.210";
    private static final String IN_OLDER_POOL = "192.0.2.215";
    private static final String MOVED = "192.0.2.100";

    /** Its pool becomes malformed, and has the only IPv6 addresses. */
    private static final DualStackService MISTYPED = new DualStackService(
            "default", "mistyped", IpAddress.parse("192.0.2.50"), IpAddress.parse("2001:db8:100::50"));

    private static final List<IpAddress> LAYER2_IPS = Stream.concat(
                    Stream.of(UNTOUCHED, IN_NEWER_POOL, IN_OLDER_POOL, MOVED).map(IpAddress::parse),
                    MISTYPED.ips().stream())
            .toList();

    private static final String ROUTED = "203.0.113.10";
    private static final List<String> PREFIXES = List.of(ROUTED + "/32", "203.0.113.0/25");

    private ProductFixture product;
    private Lab lab;
    private BgpManifests objects;
    private Bird router;

    @BeforeAll
    void startWithValidObjects() {
        Router.unavailable().ifPresent(reason -> abort(reason));
        product = ProductFixture.start(Lab.withSharedApiServer());
        lab = product.lab();
        lab.client().shortenNeighborTimeouts();
        objects = new BgpManifests(lab);
        router = new Bird(lab, lab.segment().addClient("bird", 10));
        router.start();
        product.awaitMembers(lab.nodes().size());

        objects.apply("IPAddressPool", "first", "addresses: [192.0.2.0/28]");
        objects.apply("IPAddressPool", "lan", "addresses: [192.0.2.200-192.0.2.220]");
        objects.apply("IPAddressPool", "mistyped", "addresses: [192.0.2.48/28, '2001:db8:100::/120']");
        objects.apply("IPAddressPool", "moved", "addresses: [192.0.2.96/28]");
        objects.apply("IPAddressPool", "routed", "addresses: [203.0.113.0/25]");
        objects.apply("L2Advertisement", "lan", "ipAddressPools: [lan, mistyped]");
        advertiseMovedFrom(lab.nodes().getLast());
        objects.peer(router, "");
        objects.apply("BGPAdvertisement", "hosts", "ipAddressPools: [routed]");
        objects.apply("BGPAdvertisement", "block", "ipAddressPools: [routed, narrow], aggregationLength: 25");
        Stream.of(UNTOUCHED, IN_NEWER_POOL, IN_OLDER_POOL, MOVED, ROUTED).forEach(this::createService);
        MISTYPED.create(lab, "Cluster");
        product.serveEverywhere("default", MISTYPED.name());
        awaitAllAnnounced(lab.nodes().getLast());
    }

    @AfterAll
    void stop() {
        if (product != null) {
            product.close();
        }
    }

    @Test
    @Order(1)
    void runningSpeakersApplyValidChangesWhileObjectsAreInvalid() {
        objects.apply("IPAddressPool", "dns", "addresses: [" + IN_NEWER_POOL + "/32], autoAssign: false");
        objects.apply("IPAddressPool", "narrow", "addresses: [" + ROUTED + "/32]");
        objects.apply("IPAddressPool", "first", "addresses: [192.0.2.0/28, " + IN_OLDER_POOL + "/32]");
        objects.apply("IPAddressPool", "mistyped", "addresses: [192.0.2.48/280, '2001:db8:100::/1200']");
        objects.apply("L2Advertisement", "bad", "nodeSelectors: [{matchLabels: {'not a label': a}}]");
        objects.apply("BGPPeer", "bad", "myASN: 64512, peerASN: 64513, peerAddress: 198.51.100.300");
        objects.apply("BGPPeer", "bfd", "myASN: 64512, peerASN: 64513, peerAddress: 198.51.100.99, bfdProfile: gone");
        objects.apply("Community", "bad", "communities: [{name: bad, value: '1:2:3:4'}]");
        objects.apply("BGPAdvertisement", "bad", "ipAddressPools: [routed], communities: [bad]");
        product.speakers().forEach(InvalidObjectsIT::awaitStale);

        advertiseMovedFrom(lab.nodes().getFirst());
        awaitAllAnnounced(lab.nodes().getFirst());
    }

    @Test
    @Order(2)
    void aRollingUpdateLeavesEachIpOnOneNode() {
        try (ServiceMonitor monitor = ServiceMonitor.start(lab, lab.client(), DualStackService.PORT)) {
            // No other node may announce the remaining IP while its speaker restarts.
            List<IpAddress> ips = LAYER2_IPS.stream()
                    .filter(ip -> !ip.equals(IpAddress.parse(MOVED)))
                    .toList();
            ips.forEach(monitor::watch);
            assertTrue(Await.until(
                    TIMEOUT,
                    () -> ips.stream().allMatch(ip -> monitor.history(ip).endsWith(Sample::isServed))));
            for (LabNode node : lab.nodes()) {
                node.terminateSpeakerPod(lab.namespace());
                assertEquals(0, product.speaker(node).stop());
                product.startSpeaker(node).awaitReady(START_TIMEOUT);
                product.awaitMembers(lab.nodes().size());
                awaitRoutes();
            }
            for (IpAddress ip : ips) {
                History history = monitor.history(ip).from(Sample::isServed);
                Set<String> announcers = history.samples().stream()
                        .flatMap(sample -> sample.announcers().stream())
                        .collect(Collectors.toSet());
                assertEquals(1, announcers.size(), history::toString);
                // A single check may time out on a busy machine.
                assertEquals(Duration.ZERO, history.longest(sample -> !sample.isServed()), history::toString);
            }
        }
        awaitAllAnnounced(lab.nodes().getFirst());
    }

    @Test
    @Order(3)
    void allIpsReturnAfterEveryComponentRestarts() {
        product.speakers().forEach(ComponentProcess::kill);
        product.replaceController(ProjectFiles.dist());
        product.awaitNoReply(UNTOUCHED);
        assertTrue(Await.until(TIMEOUT, () -> router.routes(PREFIXES.getFirst()).isEmpty()));

        lab.nodes().forEach(product::startSpeaker);
        product.speakers().forEach(speaker -> speaker.awaitReady(START_TIMEOUT));
        awaitAllAnnounced(lab.nodes().getFirst());
    }

    @Test
    @Order(4)
    void theMetricsAndDoctorReportTheInvalidObjects() {
        for (ComponentProcess speaker : product.speakers()) {
            awaitStale(speaker);
            assertEquals(
                    0,
                    speaker.metrics()
                            .value("metallb_k8s_client_config_loaded_bool")
                            .orElseThrow());
        }
        awaitStale(product.controller());

        String doctor = ProductFixture.statusPage(lab, "/doctor");
        assertTrue(doctor.contains("192.0.2.48/280"), doctor);
        assertFalse(doctor.contains("no IPAddressPool contains"), doctor);
        assertFalse(doctor.contains("selects pool"), doctor);
        for (String ip : List.of(IN_NEWER_POOL, IN_OLDER_POOL)) {
            String why = ProductFixture.statusPage(lab, "/why?service=default/" + serviceName(ip));
            assertTrue(why.contains("Pool: lan"), why);
        }
    }

    private void advertiseMovedFrom(LabNode node) {
        objects.apply(
                "L2Advertisement",
                "moved",
                "ipAddressPools: [moved], nodeSelectors: [{matchLabels: {kubernetes.io/hostname: %s}}]"
                        .formatted(node.name()));
    }

    private void createService(String ip) {
        String manifest = """
                apiVersion: v1
                kind: Service
                metadata: {name: %s, annotations: {metallb.io/loadBalancerIPs: %s}}
                spec: {type: LoadBalancer, ports: [{name: echo, port: %d, protocol: UDP}]}
                """.formatted(serviceName(ip), ip, DualStackService.PORT);
        lab.apiServer().manifests().applyText(manifest, "default", Map.of());
        product.serveEverywhere("default", serviceName(ip));
    }

    private static String serviceName(String ip) {
        return "ip-" + ip.replace('.', '-');
    }

    private void awaitAllAnnounced(LabNode nodeOfMoved) {
        product.awaitAnnouncedBy(MOVED, nodeOfMoved, "eth0");
        for (IpAddress ip : LAYER2_IPS) {
            ProductFixture.awaitReplies(
                    1, () -> product.replyingNodes(ip.toString()).size(), ip::toString);
        }
        awaitRoutes();
    }

    private void awaitRoutes() {
        Set<String> all =
                lab.nodes().stream().map(node -> node.addresses().v4()).collect(Collectors.toSet());
        for (String prefix : PREFIXES) {
            assertTrue(
                    Await.every(
                            Duration.ofMillis(100),
                            TIMEOUT,
                            () -> router.nextHops(prefix).equals(all)),
                    () -> prefix + " has the next hops " + router.nextHops(prefix));
        }
    }

    private static void awaitStale(ComponentProcess component) {
        assertTrue(
                Await.until(TIMEOUT, () -> component.metrics().value(STALE).orElse(0) == 1),
                () -> ProductFixture.log(component));
    }
}
