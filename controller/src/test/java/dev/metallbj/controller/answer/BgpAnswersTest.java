package dev.metallbj.controller.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.answer.Answer.Exit;
import dev.metallbj.controller.doctor.Doctor;
import dev.metallbj.controller.doctor.Examination;
import dev.metallbj.controller.overview.Finding;
import dev.metallbj.controller.overview.MadeUpCluster;
import dev.metallbj.controller.overview.seen.SeenBgp;
import dev.metallbj.controller.overview.seen.SeenEvent;
import dev.metallbj.controller.overview.seen.SeenRoute;
import dev.metallbj.controller.overview.seen.SeenSession;
import dev.metallbj.controller.overview.seen.SeenState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What is said of a cluster whose nodes a, b and c announce shop/web to the router "tor". */
class BgpAnswersTest {
    private static final String WRONG_ASN = "peerASN is 64512, the router says 64513";

    private final MadeUpCluster cluster = new MadeUpCluster();
    private final Map<String, Instant> peers = new HashMap<>(Map.of("tor", MadeUpCluster.START));
    private final List<Advertisement> advertisements = new ArrayList<>();
    private final Map<String, List<SeenSession>> sessions = new HashMap<>();
    private final Map<ServiceKey, List<SeenRoute>> routes = new HashMap<>();
    private final ServiceKey web = cluster.service("web", "192.0.2.1", "");

    BgpAnswersTest() {
        cluster.hasLayer2 = false;
        cluster.now = cluster.now.plusSeconds(60);
        cluster.bgp = new SeenBgp(peers, advertisements, sessions, routes, true);
        advertise("all", Set.of());
        session("Established", "", "a", "b", "c");
        route(web, "a", "b", "c");
    }

    private void advertise(String name, Set<String> to) {
        advertisements.add(new Advertisement(name, Set.of("home"), List.of(), List.of(), to, 32, 128, 0, List.of()));
    }

    private void session(String state, String reason, String... nodes) {
        for (String node : nodes) {
            sessions.put(
                    node,
                    List.of(new SeenSession(node, "tor", "198.51.100.1", state, "", 1, MadeUpCluster.START, reason)));
        }
    }

    private void route(ServiceKey service, String... nodes) {
        routes.put(
                service,
                Stream.of(nodes)
                        .map(node -> new SeenRoute(node, List.of("tor")))
                        .toList());
    }

    private List<Finding> findings() {
        return new Doctor(() -> Examination.NOTHING).findings(cluster.seen());
    }

    private List<String> ids() {
        return findings().stream().map(one -> one.level() + " " + one.id()).toList();
    }

    private Answers answers() {
        return new Answers(cluster.seen(), findings());
    }

    private static void says(Exit exit, Answer answer, String... parts) {
        String text = Block.print(answer.text(), false).replaceAll(" +", " ");
        for (String part : parts) {
            assertTrue(text.contains(part), () -> part + " is not in:\n" + text);
        }
        assertEquals(exit, answer.exit(), text);
    }

    @Test
    void bgpAloneIsSound() throws WrongQuestion {
        assertEquals(List.of(), ids());
        says(
                Exit.WELL,
                answers().status(),
                "The only address is answered.",
                "c announces 1",
                "b tor 198.51.100.1 Established - 1 60s",
                "192.0.2.255 -");
        says(
                Exit.WELL,
                answers().why(web),
                "shop/web is announced by BGP from a, b, c.",
                "BGP to tor: from a, b, c",
                "BGPAdvertisement all");
        says(Exit.WELL, answers().who(IpAddress.parse("192.0.2.1")), "shop/web b tor");
        says(Exit.WELL, answers().node("a"), "BGP to tor: 198.51.100.1, Established, 1 route");
        says(Exit.WRONG, answers().move(web, "b"), "moving is for layer 2");
    }

    @Test
    void aSessionThatIsDownIsAFindingWithItsReason() throws WrongQuestion {
        session("Idle", WRONG_ASN, "b");
        assertEquals(List.of("warning session-down/tor"), ids());
        says(Exit.WRONG, answers().doctor(), "1 BGP session of 3 with tor is down", "From b: " + WRONG_ASN);
        says(Exit.WELL, answers().why(web), "from a, c.", "b: Not by BGP: the node's sessions are down.");
    }

    @Test
    void aFirstAttemptIsAFindingOnlyWhenItLasts() {
        session("Connect", "", "b");
        says(Exit.WRONG, answers().doctor(), "it stays in state Connect");
        cluster.now = MadeUpCluster.START;
        assertEquals(List.of(), ids());
    }

    @Test
    void withAllSessionsDownItIsUnreachableWhateverADeadSpeakerSaidLast() {
        session("Idle", WRONG_ASN, "a", "b");
        cluster.speaker("c", false);
        assertEquals(List.of("error session-down/tor"), ids());
        says(Exit.WRONG, answers().status(), "Nobody answers for 1 address.", "shop/web: It is unreachable by BGP");
    }

    @Test
    void bothProtocolsAndTwoServicesCountAnAddressOnce() throws WrongQuestion {
        cluster.hasLayer2 = true;
        cluster.announce(web, "a");
        ServiceKey dns = cluster.service("dns", "192.0.2.1", "");
        route(dns, "a", "b");
        List.of(web, dns).forEach(cluster::share);
        says(Exit.WELL, answers().status(), "The only address is answered.", "a announces 1", "b announces 1");
        says(Exit.WELL, answers().why(web), "is answered by a, and announced by BGP from a, b, c.");
        session("Idle", WRONG_ASN, "a", "b", "c");
        says(Exit.WELL, answers().why(web), "is answered by a.", "unreachable by BGP");
    }

    @Test
    void whyNoNodeAnnounces() throws WrongQuestion {
        routes.clear();
        cluster.local(web);
        says(Exit.WELL, answers().why(web), "It has no endpoint that can serve");
        cluster.local(web, "b");
        sessions.remove("b");
        says(
                Exit.WRONG,
                answers().why(web),
                "no session with a peer of the BGPAdvertisement (b).",
                "a: Not by BGP: externalTrafficPolicy is Local");
    }

    @Test
    void whichRoutesWouldRemain() throws WrongQuestion {
        says(Exit.WELL, answers().whatIf("a"), "shop/web 192.0.2.1 b, c b, c");
        route(web, "a");
        says(Exit.WRONG, answers().whatIf("a"), "some have no other", "192.0.2.1 a nobody");
        cluster.local(web, "a");
        says(Exit.WRONG, answers().whatIf("a"), "192.0.2.1 nobody nobody");
    }

    @Test
    void historyHasSessionsBesideMoves() {
        cluster.events.add(new SeenEvent(
                cluster.now, true, "BGPPeer", "metallb-system/tor", "SessionDown", WRONG_ASN, Optional.empty()));
        cluster.moved(web, "b", "a", "failover", 312);
        says(Exit.WELL, answers().history(), "b a failover", "10:01:00Z tor SessionDown " + WRONG_ASN);
    }

    @Test
    void objectsThatDoNotFitTogether() {
        peers.put("spare", MadeUpCluster.START);
        advertise("typo", Set.of("tro"));
        cluster.states.put(
                "b",
                new SeenState(
                        "speaker-b",
                        "b",
                        Optional.of(false),
                        "no such BFDProfile",
                        List.of(),
                        "1.0.0",
                        List.of(),
                        List.of()));
        assertEquals(
                List.of("error speaker-configuration/b", "warning no-peer/typo", "warning no-session/spare"), ids());
    }

    @Test
    void sessionsThatCannotBeReadAreNotTakenForDown() {
        cluster.bgp = new SeenBgp(peers, advertisements, Map.of(), routes, false);
        says(Exit.WELL, answers().status(), "The only address is answered.");
    }
}
