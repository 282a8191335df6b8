package dev.metallbj.lab.router;

import static dev.metallbj.lab.router.BgpLab.ONLY_NODE_A;
import static dev.metallbj.lab.router.BgpLab.PREFIX;
import static dev.metallbj.lab.router.BgpLab.PREFIX_V6;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.apiserver.Binaries;
import dev.metallbj.lab.cluster.Kubectl;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.bgp.successor.SuccessorCheck;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks each kind of session with a real router, and the reports about sessions that fail. Each test has its own
 * router.
 */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("router")
class BgpSessionsIT {
    private static final String ASNS = "myASN: 64512, peerASN: 64513, ";
    private static final String BASIC_AUTH = "kubernetes.io/basic-auth";

    @AutoClose
    private BgpLab bgp;

    private LabNode node;
    private Frr frr;
    private int routers;

    @BeforeAll
    void start() {
        bgp = new BgpLab(Lab.withSharedApiServer().nodes(2).withoutGossip());
        node = bgp.lab.node("node-a");
        bgp.objects.apply("BFDProfile", "patient", "receiveInterval: 1000, detectMultiplier: 30");
        bgp.startComponents();
    }

    @BeforeEach
    void addRouter() {
        frr = new Frr(bgp.lab, bgp.host("frr" + routers++));
    }

    @AfterEach
    void deletePeerAndAwaitRemovalOfItsMetrics() {
        bgp.objects.delete("BGPPeer", frr.toString());
        bgp.await(false, () -> bgp.speaker(node).metrics().text().contains("peer="));
        frr.kill();
    }

    @Test
    void ibgpOverIpv6CarriesAFourOctetAsnAndALocalPreferenceWithoutPrepending() {
        frr.startWithBfd(text -> text.replaceAll("6451[23]", "4200000001")
                        .replace(node.addresses().v4(), node.addresses().v6())
                + " neighbor nodes password s3cret\n");
        bgp.objects.apply(
                "BGPAdvertisement",
                "preferred",
                "localPref: 250, asPathPrepend: 3, aggregationLength: 30, aggregationLengthV6: 124");
        peer("myASN: 4200000001, dynamicASN: internal, password: s3cret, bfdProfile: patient, peerAddress: '"
                + frr.host().addresses().v6() + "'");
        bgp.await(
                Set.of(new ReceivedRoute(node.addresses().v6(), "", 250, Set.of())),
                () -> frr.routes("2001:db8:100::50/124"));
        assertEquals(Set.of(), frr.routes(PREFIX));
        bgp.await(1L, frr::bfdSessionsUp);
        bgp.objects.delete("BGPAdvertisement", "preferred");
    }

    /** With this setting, FRR ignores AS4_PATH and shows AS_TRANS, also for a route without prepending. */
    @Test
    void aPrependedFourOctetAsnReachesFrrWithoutTheCapability() {
        frr.start(text -> text.replace("64512", "4200000001") + " neighbor nodes dont-capability-negotiate\n");
        assertPrependsFourOctetAsn(
                frr, "23456", Map.of("192.0.2.52/30", node.addresses().v4()));
    }

    @Test
    void aPrependedFourOctetAsnReachesBirdWithoutTheCapability() {
        Bird bird = new Bird(bgp.lab, frr.host());
        bird.start(text -> text.replace("as 64512", "external").replace("bfd on;", "enable as4 off;"));
        assertPrependsFourOctetAsn(
                bird,
                "4200000001",
                Map.of(
                        "192.0.2.52/30",
                        node.addresses().v4(),
                        "2001:db8:100::50/124",
                        node.addresses().v6()));
        bird.kill();
    }

    /** The repeated ASN is that of the session, and not {@code myASN}. */
    private void assertPrependsFourOctetAsn(Router router, String shownAsn, Map<String, String> nextHops) {
        bgp.objects.apply(
                "BGPAdvertisement", "standby", "asPathPrepend: 2, aggregationLength: 30, aggregationLengthV6: 124");
        peer(ASNS + "localASN: 4200000001, dualStackAddressFamily: true, peerAddress: " + router.address());
        bgp.await(
                Set.of(new ReceivedRoute(node.addresses().v4(), shownAsn, 100, Set.of())), () -> router.routes(PREFIX));
        String path = String.join(" ", shownAsn, shownAsn, shownAsn);
        nextHops.forEach((prefix, nextHop) ->
                bgp.await(Set.of(new ReceivedRoute(nextHop, path, 100, Set.of())), () -> router.routes(prefix)));
        bgp.objects.delete("BGPAdvertisement", "standby");
    }

    @Test
    void aSessionUsesTheLocalAsnSourceAddressRouterIdAndDevice() {
        frr.start(
                text -> text.replace(node.addresses().v4(), "198.51.100.91") + " neighbor nodes ttl-security hops 1\n");
        peer(
                "myASN: 65000, localASN: 64512, dynamicASN: external, sourceAddress: 198.51.100.91, routerID: 192.0.2.9, vrf: eth0, peerAddress: "
                        + frr.address());
        awaitEvent("sourceAddress 198.51.100.91 is not an address of this node");
        node.host().namespace().ip("addr", "add", "198.51.100.91/24", "dev", "eth0");
        bgp.await(Set.of(new ReceivedRoute("198.51.100.91", "64512", 100, Set.of())), () -> frr.routes(PREFIX));
        assertEquals(
                "192.0.2.9",
                frr.show("bgp neighbors 198.51.100.91")
                        .findPath("remoteRouterId")
                        .asText());
    }

    @Test
    void anUnnumberedSessionCarriesBothFamiliesWithBfd() {
        node.host()
                .namespace()
                .ipBatch(List.of(
                        "link add up0 type veth peer name down0 netns "
                                + frr.host().namespace().name(),
                        "link set up0 up"));
        frr.host().namespace().ip("link", "set", "down0", "up");
        frr.startWithBfd(text -> text + " neighbor down0 interface peer-group nodes\n");
        peer("myASN: 64512, dynamicASN: external, interface: up0, bfdProfile: patient");
        bgp.awaitText("via inet6 fe80::", () -> frr.host().namespace().ip("route", "show", PREFIX));
        bgp.awaitText("dev down0", () -> frr.host().namespace().ip("-6", "route", "show", PREFIX_V6));
        bgp.await(1L, frr::bfdSessionsUp);
    }

    /** Without BFD, the hold timer of 90 s would outlast the test's timeout. The lab's kernel may lack VRF devices. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            interface: fabric, bfdProfile: patient                       | 1
            interface: fabric                                            | 0
            vrf: fabric, peerAddress: 203.0.113.215, bfdProfile: patient | 1
            """)
    void bgpAndBfdReturnAfterTheirDeviceIsRecreated(String settings, long bfdSessions) {
        boolean isUnnumbered = settings.startsWith("interface");
        addLinkToRouter(List.of());
        List<String> createBridge = new ArrayList<>(List.of(
                "link add fabric address 02:00:c6:33:64:f4 type bridge",
                "link set wan master fabric",
                "link set fabric up"));
        if (!isUnnumbered) {
            frr.host().namespace().ip("addr", "add", "203.0.113.215/31", "dev", "lan");
            createBridge.add("addr add 203.0.113.214/31 dev fabric");
        }
        node.host().namespace().ipBatch(createBridge);
        frr.start(text -> text
                + (bfdSessions > 0 ? Frr.BFD : " neighbor nodes timers 1 90\n")
                + " neighbor " + (isUnnumbered ? "lan interface" : "203.0.113.214") + " peer-group nodes\n");
        try {
            peer(ASNS + settings);
            awaitSession(1, bfdSessions);

            node.host().namespace().ip("link", "del", "fabric");
            node.host().namespace().ipBatch(createBridge);

            awaitSession(2, bfdSessions);
        } finally {
            node.host().namespace().ipBatch(List.of("link del fabric", "link del wan"));
        }
    }

    private void awaitSession(int connections, long bfdSessions) {
        bgp.await(
                true,
                () -> frr.show("bgp neighbors").findValues("connectionsEstablished").stream()
                        .anyMatch(count -> count.asInt() >= connections));
        bgp.await(1, () -> frr.routes(PREFIX).size());
        // The speaker first, because the router needs longer to notice that the previous BFD session has ended.
        bgp.await(
                bfdSessions,
                () -> bgp.speaker(node).metrics().series().entrySet().stream()
                        .filter(series ->
                                series.getKey().startsWith("metallb_bfd_session_up{") && series.getValue() == 1)
                        .count());
        bgp.await(bfdSessions, frr::bfdSessionsUp);
    }

    @Test
    void aRouterTwoHopsAwayGetsRoutesAndMultiHopBfd() {
        moveRouterBehindGateway("203.0.113.200", "203.0.113.201");
        frr.startWithBfd(
                text -> text + " neighbor nodes ebgp-multihop 2\n neighbor nodes update-source 203.0.113.201\n");
        peer(ASNS + "ebgpMultiHop: true, bfdProfile: patient, peerAddress: 203.0.113.201");
        awaitRoute();
        bgp.await(1L, frr::bfdSessionsUp);
    }

    @Test
    @Tag("slow")
    void bfdIsMultiHopForARoutedIbgpPeerInsideAWiderOnLinkPrefix() {
        moveRouterBehindGateway("203.0.113.202", "203.0.113.203");
        node.host().namespace().ip("route", "add", "203.0.113.192/28", "dev", "eth0");
        frr.startWithBfd(text -> text.replace("64513", "64512") + " neighbor nodes update-source 203.0.113.203\n");
        peer("myASN: 64512, peerASN: 64512, bfdProfile: patient, peerAddress: 203.0.113.203");
        bgp.await(1L, frr::bfdSessionsUp);
        assertTrue(frr.show("bfd peers").findPath("multihop").asBoolean(false));
        node.host().namespace().ip("route", "del", "203.0.113.192/28", "dev", "eth0");
    }

    @Test
    void multiHopBfdAcceptsAnyTtlByDefault() {
        Bird bird = startDistantBird("203.0.113.0", "203.0.113.1");
        bgp.objects.apply("BFDProfile", "plain", "");
        peer(ASNS + "ebgpMultiHop: true, bfdProfile: plain, peerAddress: 203.0.113.1");
        bgp.await(1L, bird::bfdSessionsUp);
        bird.kill();
    }

    @Test
    @Tag("slow")
    void aMinimumTtlThatKeepsBfdDownIsNamedInTheWarning() {
        Bird bird = startDistantBird("203.0.113.2", "203.0.113.3");
        bgp.objects.apply("BFDProfile", "strict", "minimumTtl: 254");
        peer(ASNS + "ebgpMultiHop: true, bfdProfile: strict, peerAddress: 203.0.113.3");
        awaitEvent("remove minimumTtl from BFDProfile strict unless the router's packets arrive with a TTL of 254");
        bgp.objects.apply("BFDProfile", "strict", "minimumTtl: 60");
        bgp.await(1L, bird::bfdSessionsUp);
        bird.kill();
    }

    /** Unlike FRR, BIRD sends multi-hop BFD packets with a TTL of 64. */
    private Bird startDistantBird(String gateway, String router) {
        moveRouterBehindGateway(gateway, router);
        Bird bird = new Bird(bgp.lab, frr.host());
        bird.start(_ -> """
                router id ROUTER_ID;
                protocol device {}
                protocol bfd { multihop { interval 300 ms; multiplier 3; }; }
                protocol bgp node {
                  local %s as 64513; neighbor %s as 64512; multihop 2; bfd on; passive on;
                  ipv4 { import all; export none; };
                }
                """.formatted(router, node.addresses().v4()));
        return bird;
    }

    /** Takes the two addresses of the /31 between the gateway and the router. */
    private void moveRouterBehindGateway(String gateway, String router) {
        Host between = bgp.host("between" + routers);
        between.namespace().sysctl("ipv4/ip_forward", "1");
        between.namespace()
                .ipBatch(List.of(
                        "link add far type veth peer name far netns "
                                + frr.host().namespace().name(),
                        "addr add " + gateway + "/31 dev far",
                        "link set far up"));
        frr.host()
                .namespace()
                .ipBatch(List.of(
                        "link set eth0 down",
                        // With this address, FRR would still consider the node to be directly connected.
                        "addr flush dev eth0",
                        "addr add " + router + "/31 dev far",
                        "link set far up",
                        "route add 198.51.100.0/24 via " + gateway));
        node.host()
                .namespace()
                .ip("route", "add", router, "via", between.addresses().v4());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | enableGracefulRestart: false                 | false
            false | enableGracefulRestart: true, disableMP: true | false
            false | enableGracefulRestart: true                  | true
            true  | enableGracefulRestart: false                 | true
            """)
    @Tag("slow")
    void aRouterWithStrictCapabilityMatchingGetsASession(
            boolean routerHasIpv6, String settings, boolean needsFallback) {
        frr.start(text -> (routerHasIpv6 ? text : text.replace("neighbor nodes activate", ""))
                + " neighbor nodes strict-capability-match\n");
        bgp.objects.peer(frr, settings + ", " + ONLY_NODE_A);
        awaitRoute();
        awaitEvent("SessionUp");
        assertEquals(needsFallback, bgp.events(frr.toString()).contains("NOTIFICATION 2/7"));
    }

    /** DHCPv6 assigns a /128 address, and a router advertisement adds the route for the link. */
    @ParameterizedTest
    @ValueSource(ints = {64512, 64513})
    @Tag("slow")
    void bfdIsSingleHopFromAHostAddress(int routerAsn) {
        addLinkToRouter(
                List.of("addr add 2001:db8:7::1/128 dev wan nodad", "route add 2001:db8:7::/64 dev wan"),
                "addr add 2001:db8:7::100/64 dev lan nodad");
        frr.startWithBfd(text -> text.replace("64513", Integer.toString(routerAsn))
                .replace(node.addresses().v4(), "2001:db8:7::1"));
        peer("myASN: 64512, peerASN: " + routerAsn + ", bfdProfile: patient, peerAddress: '2001:db8:7::100'");
        bgp.await(1L, frr::bfdSessionsUp);
        assertFalse(frr.show("bfd peers").findPath("multihop").asBoolean(true));
        node.host().namespace().ip("link", "del", "wan");
    }

    @Test
    @Tag("slow")
    void routesAreSentAgainWhenTheNextHopOfTheOtherFamilyChanges() {
        addLinkToRouter(
                List.of("addr add 203.0.113.210/31 dev wan", "addr add 2001:db8:8::2/64 dev wan nodad"),
                "addr add 203.0.113.211/31 dev lan",
                "addr add 2001:db8:8::100/64 dev lan nodad");
        frr.start(text -> text.replace(node.addresses().v4(), "203.0.113.210"));
        peer(ASNS + "dualStackAddressFamily: true, peerAddress: 203.0.113.211");
        bgp.await(Set.of("2001:db8:8::2"), () -> frr.nextHops(PREFIX_V6));
        node.host()
                .namespace()
                .ipBatch(List.of("addr add 2001:db8:9::2/64 dev wan nodad", "addr del 2001:db8:8::2/64 dev wan"));
        bgp.await(Set.of("2001:db8:9::2"), () -> frr.nextHops(PREFIX_V6));
        assertEquals(
                1,
                frr.show("bgp neighbors 203.0.113.210")
                        .findPath("connectionsEstablished")
                        .asInt());
        node.host().namespace().ip("link", "del", "wan");
    }

    @Test
    void theVrfNamedDefaultIsTheDefaultVrf() {
        frr.start();
        peer(ASNS + "vrf: default, peerAddress: " + frr.address());
        awaitRoute();
    }

    @Test
    void aSecondPeerForTheSameConnectionWaitsAndNamesTheFirst() {
        frr.start();
        bgp.objects.apply(
                "BGPPeer",
                "first-node",
                ASNS + "peerAddress: " + frr.address() + ", sourceAddress: "
                        + node.addresses().v4() + ", " + ONLY_NODE_A);
        awaitRoute();
        bgp.objects.peer(frr, "");
        bgp.await(BgpLab.addresses(bgp.lab.nodes()), () -> frr.nextHops(PREFIX));
        String reason =
                "BGPPeer first-node already connects from " + node.addresses().v4();
        awaitEvent("SessionExists: the BGP session of node \"node-a\" was not started: " + reason);
        bgp.awaitText(reason, () -> bgp.objects.list("BGPSessionState").toString());
        assertFalse(bgp.events("first-node").contains("SessionDown"));

        bgp.objects.delete("BGPPeer", "first-node");
        awaitEvent("SessionUp: the BGP session of node \"node-a\"");
    }

    /** The lab has no webhook, as when the controller is stopped. */
    @Test
    void anUnknownFieldIsRejectedByStrictValidationAndOtherwiseDropped(@TempDir Path directory) throws IOException {
        frr.start();
        bgp.objects.peer(frr, ONLY_NODE_A);
        String file = Files.writeString(directory.resolve("all.yaml"), """
                apiVersion: metallb.io/v1beta1
                kind: BGPAdvertisement
                metadata: {name: all}
                spec:
                  ipAddressPools: [dns]
                  aggregationLength: 28
                  localpref: 100
                """).toString();
        Kubectl kubectl =
                new Kubectl(Binaries.find().kubectl(), bgp.lab.apiServer().kubeconfig());
        String rejection = assertThrows(
                        IllegalStateException.class, () -> kubectl.run("apply", "-n", bgp.lab.namespace(), "-f", file))
                .toString();
        assertTrue(rejection.contains("unknown field \"spec.localpref\""), rejection);

        kubectl.run("apply", "--validate=warn", "-n", bgp.lab.namespace(), "-f", file);
        bgp.await(Set.of(node.addresses().v4()), () -> frr.nextHops("192.0.2.48/28"));
        bgp.objects.delete("BGPAdvertisement", "all");
    }

    @Test
    void aFloatingOrDeprecatedAddressIsNotTheNextHop() {
        addLinkToRouter(
                List.of(
                        "addr add 203.0.113.212/31 dev wan",
                        "addr add 2001:db8:a::3/64 dev wan nodad",
                        "addr add 2001:db8:5::3/64 dev wan nodad preferred_lft 0"),
                "addr add 203.0.113.213/31 dev lan",
                "addr add 2001:db8:a::100/64 dev lan nodad");
        frr.start(text -> text.replace(node.addresses().v4(), "203.0.113.212"));
        peer(ASNS + "dualStackAddressFamily: true, peerAddress: 203.0.113.213");
        bgp.await(Set.of("2001:db8:a::3"), () -> frr.nextHops(PREFIX_V6));

        node.host().namespace().ip("addr", "add", "2001:db8:a::/128", "dev", "wan", "nodad");
        assertFalse(Await.until(
                Duration.ofSeconds(2), () -> !frr.nextHops(PREFIX_V6).equals(Set.of("2001:db8:a::3"))));

        node.host()
                .namespace()
                .ipBatch(List.of(
                        "addr change 2001:db8:5::3/64 dev wan preferred_lft forever",
                        "addr change 2001:db8:a::3/64 dev wan preferred_lft 0"));
        bgp.await(Set.of("2001:db8:5::3"), () -> frr.nextHops(PREFIX_V6));
        node.host().namespace().ip("link", "del", "wan");
    }

    @Test
    void theNodesAddressIsTheRouterIdAndNextHopOfAnIpv6Session() {
        node.host().namespace().ip("addr", "add", "192.0.2.1/32", "dev", "eth0");
        frr.start(text -> text.replace(node.addresses().v4(), node.addresses().v6()));
        peer(ASNS + "dualStackAddressFamily: true, peerAddress: '"
                + frr.host().addresses().v6() + "'");
        awaitRoute();
        assertEquals(
                node.addresses().v4(),
                frr.show("bgp neighbors " + node.addresses().v6())
                        .findPath("remoteRouterId")
                        .asText());
        node.host().namespace().ip("addr", "del", "192.0.2.1/32", "dev", "eth0");
    }

    @Test
    void warningsAppearAsEventsAndNodeProblemsUntilTheyAreFixed() {
        frr.start();
        bgp.objects.peer(frr, "holdTime: 0s, " + ONLY_NODE_A);
        awaitEvent("ConfigurationWarning: BGPPeer " + bgp.lab.namespace() + "/" + frr + ": spec.holdTime \"0s\"");
        bgp.awaitText(
                "AddressFamilyNotCarried: node \"node-a\" does not advertise 2001:db8:100::53",
                () -> bgp.events("dns"));
        bgp.awaitText("type=ConfigurationWarning", () -> bgp.conditions(node));
        bgp.awaitText("type=AddressFamilyNotCarried", () -> bgp.conditions(node));

        bgp.objects.peer(frr, "bfdProfile: patient, dualStackAddressFamily: true, " + ONLY_NODE_A);
        awaitEvent("BfdDown");
        bgp.awaitText("type=BfdDown", () -> bgp.conditions(node));
        String metrics = bgp.speaker(node).metrics().text();
        assertTrue(metrics.contains("metallb_bfd_session_down_events{peer=\"" + frr.address() + "\"} 0"), metrics);

        frr.configure("neighbor nodes bfd");
        bgp.await(false, () -> bgp.conditions(node).contains("reason=Warning"));
    }

    @Test
    void aSuccessorIsExpectedOnlyWhileTheDaemonSetSelectsTheNode() {
        LabNode other = bgp.lab.node("node-b");
        Supplier<Boolean> expectsSuccessor =
                () -> new SuccessorCheck(bgp.lab.kubernetes(), bgp.lab.namespace(), other.speakerPod(), other.name())
                        .start()
                        .join();
        SpeakerDaemonSet daemonSet = new SpeakerDaemonSet(bgp.lab);
        daemonSet.create("nodeSelector: {edge: 'true'}", other);
        bgp.await(false, expectsSuccessor);
        other.label("edge", "true");
        assertTrue(expectsSuccessor.get());
        // After an uninstall, the speaker's service account has no permissions.
        Config withoutPermissions = new ConfigBuilder(bgp.lab.kubernetes().getConfiguration())
                .withImpersonateUsername("uninstalled")
                .build();
        try (KubernetesClient denied =
                new KubernetesClientBuilder().withConfig(withoutPermissions).build()) {
            bgp.await(
                    false,
                    () -> new SuccessorCheck(denied, bgp.lab.namespace(), other.speakerPod(), other.name())
                            .start()
                            .join());
        }
        daemonSet.delete();
        bgp.await(false, expectsSuccessor);
    }

    private void addLinkToRouter(List<String> onNode, String... onRouter) {
        node.host()
                .namespace()
                .ipBatch(List.of(
                        "link add wan type veth peer name lan netns "
                                + frr.host().namespace().name(),
                        "link set wan up"));
        frr.host().namespace().ip("link", "set", "lan", "up");
        frr.host().namespace().ipBatch(List.of(onRouter));
        node.host().namespace().ipBatch(onNode);
    }

    @Test
    void thePasswordFollowsItsSecret() {
        frr.start();
        bgp.objects.secret("password", BASIC_AUTH, "first-s3cret");
        bgp.objects.peer(frr, "passwordSecret: {name: password}, " + ONLY_NODE_A);
        awaitEvent("the BGPPeer has a password, but the router has none");
        frr.configure("neighbor nodes password second-s3cret");
        awaitEvent("the password probably differs");
        bgp.objects.secret("password", BASIC_AUTH, "\"second-s3cret\\n\"");
        awaitRoute();
        assertFalse(bgp.speaker(node).process().logTail(1000).contains("s3cret"));
    }

    @Test
    void eachConnectionFailureIsReportedWithAFix() {
        peer("myASN: 64512, peerASN: 65001, peerAddress: " + frr.address());
        awaitEvent("connection to " + frr.address() + ":179 refused");
        frr.start();
        awaitEvent("peerASN is 65001, but the router reports ASN 64513");
        peer("myASN: 65002, peerASN: 64513, peerAddress: " + frr.address());
        bgp.awaitText(
                "the router does not expect ASN 65002",
                () -> bgp.objects.list("BGPSessionState").toString());
        bgp.objects.peer(frr, ONLY_NODE_A);
        awaitRoute();
        bgp.await(
                false,
                () -> bgp.objects.list("BGPSessionState").stream()
                        .anyMatch(one -> one.getMetadata().getAnnotations().containsKey("metallb.io/reason")));
    }

    @Test
    @Tag("slow")
    void aPrefixLimitIsReportedAndTheSessionRecoversAfterARouterRestart() {
        Bird bird = new Bird(bgp.lab, frr.host());
        bird.start(text -> text.replace("export none;", "export none; import limit 1 action disable;"));
        bgp.objects.peer(frr, ONLY_NODE_A);
        // Wait for the first route. If an End-of-RIB follows the route that exceeds the limit, BIRD resets the
        // connection before it has sent its NOTIFICATION.
        bgp.await(Set.of(node.addresses().v4()), () -> bird.nextHops(PREFIX));
        bgp.objects.apply("BGPAdvertisement", "more", "aggregationLength: 29");
        awaitEvent("the router's prefix limit is lower than the 2 that this node sends: raise the limit, or set"
                + " aggregationLength for pools in which no Service has externalTrafficPolicy: Local");
        bgp.objects.delete("BGPAdvertisement", "more");
        bird.kill();
        bird.start();
        bgp.await(Set.of(node.addresses().v4()), () -> bird.nextHops(PREFIX));
        bird.kill();
    }

    @Test
    @Tag("slow")
    void theSessionOfAnotherDaemonIsNotDisrupted() {
        frr.start();
        Bird other = new Bird(bgp.lab, node.host());
        other.start(_ -> "router id ROUTER_ID; protocol device {} protocol bgp { local as 64512; neighbor "
                + frr.address() + " as 64513; connect delay time 1; ipv4 { import none; export none; }; }");
        bgp.awaitText("Established", () -> other.birdc("show protocols"));
        bgp.objects.peer(frr, ONLY_NODE_A);
        awaitEvent("SessionExists");
        awaitEvent("the daemon then cannot reconnect. Unless you are replacing that daemon, delete this BGPPeer");
        assertTrue(other.birdc("show protocols").contains("Established"));
        other.kill();
        awaitRoute();
    }

    @Test
    void aMissingReferenceInvalidatesOnlyTheSelectedNodeUntilItIsCreated() {
        frr.start();
        for (int round = 0; round < 2; round++) {
            bgp.objects.secret("late", "Opaque", "''");
            bgp.objects.peer(frr, ONLY_NODE_A);
            bgp.objects.apply(
                    "BGPPeer",
                    "late",
                    ASNS + "peerPort: 180, bfdProfile: late, passwordSecret: {name: late}, peerAddress: "
                            + frr.address() + ", " + ONLY_NODE_A);
            bgp.objects.apply("BGPAdvertisement", "late", "communities: [late], " + ONLY_NODE_A);
            for (String field : List.of("spec.bfdProfile", "spec.passwordSecret", "spec.communities")) {
                bgp.awaitText(
                        field,
                        () -> bgp.statuses("ConfigurationState", "errorSummary").toString());
            }
            assertEquals(List.of("speaker-node-a"), invalid());
            awaitRoute();

            bgp.objects.delete("Secret", "late");
            bgp.objects.secret("late", BASIC_AUTH, "s3cret");
            bgp.objects.apply("BFDProfile", "late", "passiveMode: true");
            bgp.objects.apply("Community", "late", "communities: [{name: late, value: '1:1'}]");
            bgp.await(List.of(), this::invalid);
            List.of("BGPPeer", "BGPAdvertisement", "Secret", "BFDProfile", "Community")
                    .forEach(kind -> bgp.objects.delete(kind, "late"));
        }
    }

    private List<String> invalid() {
        return bgp.objects.list("ConfigurationState").stream()
                .filter(one -> "Invalid".equals(one.get("status", "result")))
                .map(one -> one.getMetadata().getName())
                .toList();
    }

    private void peer(String spec) {
        bgp.objects.apply("BGPPeer", frr.toString(), spec + ", connectTime: 1s, " + ONLY_NODE_A);
    }

    private void awaitRoute() {
        bgp.await(Set.of(node.addresses().v4()), () -> frr.nextHops(PREFIX));
    }

    private void awaitEvent(String part) {
        bgp.awaitText(part, () -> bgp.events(frr.toString()));
    }
}
