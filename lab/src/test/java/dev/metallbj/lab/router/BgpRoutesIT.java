package dev.metallbj.lab.router;

import static dev.metallbj.lab.router.BgpLab.PREFIX;
import static dev.metallbj.lab.router.BgpLab.PREFIX_V6;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.node.ServiceEndpoint;
import dev.metallbj.lab.project.ProjectFiles;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Checks the routes that four real routers receive from one node. Each test continues from the state that the previous
 * one left.
 */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("router")
class BgpRoutesIT {
    @AutoClose
    private BgpLab bgp;

    private List<Router> routers;
    private Frr frr;
    private Bird bird;
    private LabNode node;

    @BeforeAll
    void start() {
        bgp = new BgpLab(Lab.withSharedApiServer().nodes(1));
        node = bgp.lab.node("node-a");
        frr = new Frr(bgp.lab, bgp.host("frr"));
        bird = new Bird(bgp.lab, bgp.host("bird"));
        routers = List.of(frr, bird, new GoBgp(bgp.lab, bgp.host("gobgp")), new ExaBgp(bgp.lab, bgp.host("exabgp")));
        routers.forEach(Router::start);
        bgp.startComponents();
    }

    @Test
    @Order(1)
    void noBgpClassOrThreadExistsWithoutAPeer() {
        assertBgpIsLoaded(false);
    }

    /** The native binary loads no classes, so only its threads can show this. */
    private void assertBgpIsLoaded(boolean expected) {
        long pid = bgp.speaker(node).process().pid();
        String threads = Commands.run("sh", "-c", "cat /proc/" + pid + "/task/*/comm 2>/dev/null || true");
        assertEquals(expected, threads.lines().anyMatch(name -> name.startsWith("bgp-")), threads);
        if (!ProjectFiles.isNative()) {
            List<String> classes = jcmd("VM.class_hierarchy")
                    .lines()
                    .filter(line -> line.contains(".bgp."))
                    .toList();
            assertEquals(expected, !classes.isEmpty(), classes::toString);
        }
    }

    @Test
    @Order(2)
    void everyRouterGetsBothFamiliesWithTheirAttributes() {
        bgp.objects.apply("Community", "names", "communities: [{name: gold, value: '64512:7'}]");
        bgp.objects.apply("BGPAdvertisement", "dns", "communities: [gold, 'large:4200000000:1:2'], localPref: 300");
        routers.forEach(router -> bgp.objects.peer(router, "dualStackAddressFamily: true"));
        Set<String> communities = Set.of("64512:7", "4200000000:1:2");
        awaitEverywhere(PREFIX, Set.of(new ReceivedRoute(node.addresses().v4(), "64512", 100, communities)));
        awaitEverywhere(PREFIX_V6, Set.of(new ReceivedRoute(node.addresses().v6(), "64512", 100, communities)));
        assertBgpIsLoaded(true);
    }

    @Test
    @Order(3)
    void statusesEventsAndMetricsReportTheSessions() {
        bgp.await(List.of("[bird, exabgp, frr, gobgp]"), () -> bgp.statuses("ServiceBGPStatus", "peers"));
        bgp.await(Collections.nCopies(4, "Established"), () -> bgp.statuses("BGPSessionState", "bgpStatus"));
        bgp.awaitText("SessionUp", () -> bgp.events("frr"));
        bgp.awaitText("nodeAssigned: announcing from node \"node-a\" with protocol \"bgp\"", () -> bgp.events("dns"));
        bgp.awaitText("metallb_bgp_announced_prefixes_total{peer=\"" + frr.address() + ":179\"} 2", this::metrics);
        bgp.awaitText(
                "metallb_speaker_announced{ip=\"192.0.2.53\",node=\"node-a\",protocol=\"bgp\",service=\"default/dns\"} 1",
                this::metrics);

        bgp.awaitText("metallb_bgp_notifications_sent{peer=\"" + frr.address() + ":179\"} 0", this::metrics);
        bgp.objects.delete(
                "ServiceBGPStatus",
                bgp.objects.list("ServiceBGPStatus").getFirst().getMetadata().getName());
        bgp.await(List.of("dns"), () -> bgp.statuses("ServiceBGPStatus", "serviceName"));
    }

    @Test
    @Order(4)
    void anAggregateReplacesTheHostRoute() {
        bgp.objects.apply("BGPAdvertisement", "dns", "aggregationLength: 28");
        awaitEverywhere("192.0.2.48/28", plain());
        awaitEverywhere(PREFIX, Set.of());
        bgp.objects.dns("Local");
        awaitEverywhere(PREFIX, plain());
    }

    @Test
    @Order(5)
    void routesAreWithdrawnWhileNoEndpointIsReady() {
        bgp.lab.endpoints().set("default", "dns", List.of(ServiceEndpoint.notReady(node)));
        awaitEverywhere(PREFIX, Set.of());
        awaitEverywhere(PREFIX_V6, Set.of());
        bgp.await(List.of(), () -> bgp.statuses("ServiceBGPStatus", "peers"));
        bgp.lab.endpoints().setReady("default", "dns", List.of(node));
        awaitEverywhere(PREFIX, plain());
    }

    @Test
    @Order(6)
    void aRouteRefreshResendsTheRoutes() {
        IntSupplier updates = () -> frr.show("bgp neighbors " + node.addresses().v4())
                .findPath("updatesRecv")
                .asInt();
        int before = updates.getAsInt();
        frr.vtysh("clear bgp ipv4 unicast * soft in");
        bgp.await(true, () -> updates.getAsInt() > before);
    }

    @Test
    @Order(7)
    void prependingChangesThePathOfBothFamiliesWithoutASessionReset() {
        for (int copies : List.of(10, 1, 0)) {
            bgp.objects.apply("BGPAdvertisement", "dns", copies == 0 ? "" : "asPathPrepend: " + copies);
            String path = "64512" + " 64512".repeat(copies);
            awaitEverywhere(PREFIX, Set.of(new ReceivedRoute(node.addresses().v4(), path, 100, Set.of())));
            awaitEverywhere(PREFIX_V6, Set.of(new ReceivedRoute(node.addresses().v6(), path, 100, Set.of())));
        }
        for (Router router : routers) {
            String opens = "metallb_bgp_opens_sent{peer=\"" + router.address() + ":179\"} 1\n";
            assertTrue(metrics().contains(opens), this::metrics);
        }
    }

    @Test
    @Order(8)
    void aPoolSwitchesToLayer2AndBackWithBothInBetween() {
        assertEquals(List.of(), bgp.lab.client().arp(BgpManifests.IP));
        bgp.objects.apply("L2Advertisement", "dns", "");
        bgp.await(1, () -> bgp.lab.client().arp(BgpManifests.IP).size());
        bgp.await(List.of("dns"), () -> bgp.statuses("ServiceL2Status", "serviceName"));
        awaitEverywhere(PREFIX, plain());

        bgp.objects.delete("BGPAdvertisement", "dns");
        awaitEverywhere(PREFIX, Set.of());
        bgp.await(1, () -> bgp.lab.client().arp(BgpManifests.IP).size());

        bgp.objects.apply("BGPAdvertisement", "dns", "ipAddressPools: [dns]");
        awaitEverywhere(PREFIX, plain());
        bgp.objects.delete("L2Advertisement", "dns");
        bgp.await(List.of(), () -> bgp.lab.client().arp(BgpManifests.IP));
        awaitEverywhere(PREFIX, plain());
    }

    @Test
    @Order(9)
    void aStoppingSpeakerNotifiesTheRouterAndTheFlagDisablesBgp() {
        assertEquals(0, bgp.speaker(node).stop());
        awaitEverywhere(PREFIX, Set.of());
        // This is tested without BFD, because the BFD shutdown can close the session before the router reads the
        // NOTIFICATION.
        bgp.awaitText("the speaker is stopping", () -> bird.birdc("show protocols all node_a"));
        bgp.startSpeaker(node, "--bgp=false").awaitReady(BgpLab.TIMEOUT);
        assertBgpIsLoaded(false);
    }

    private Set<ReceivedRoute> plain() {
        return Set.of(new ReceivedRoute(node.addresses().v4(), "64512", 100, Set.of()));
    }

    private void awaitEverywhere(String prefix, Set<ReceivedRoute> expected) {
        routers.forEach(router -> bgp.await(Map.of(router, expected), () -> Map.of(router, router.routes(prefix))));
    }

    private String metrics() {
        return bgp.speaker(node).metrics().text();
    }

    private String jcmd(String command) {
        return Commands.run(
                Path.of(System.getProperty("java.home"), "bin/jcmd").toString(),
                Long.toString(bgp.speaker(node).process().pid()),
                command);
    }
}
