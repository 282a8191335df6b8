package dev.metallbj.memberlist.state;

import static dev.metallbj.memberlist.wire.MemberStatus.ALIVE;
import static dev.metallbj.memberlist.wire.MemberStatus.DEAD;
import static dev.metallbj.memberlist.wire.MemberStatus.LEFT;
import static dev.metallbj.memberlist.wire.MemberStatus.SUSPECT;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.DatagramDecoder;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.MemberStatus;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.NodeState;
import dev.metallbj.memberlist.wire.Versions;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how alive, suspect, dead and push/pull messages change the member table, the events and the broadcasts. */
final class MembershipUpdatesTest {
    private static final int PORT = 7000;
    private static final String OWN_IP = "203.0.113.1";
    private static final String PEER_IP = "203.0.113.2";
    private static final String OTHER_IP = "2001:db8::3";
    private static final Bytes META = Bytes.of(new byte[] {7});
    private static final Versions USUAL = Versions.MEMBERLIST;

    private final Membership membership = new Membership(
            new Self("self", endpoint(OWN_IP), Bytes.EMPTY, USUAL),
            Parameters.LAN,
            _ -> false,
            _ -> Duration.ZERO,
            0,
            new Random(1),
            0);

    /** The events and the queued broadcasts, by subject, of the last step. */
    private List<String> events = List.of();

    private final Map<String, Message> broadcasts = new HashMap<>();

    @BeforeEach
    void addPeer() {
        receive(alive("peer", PEER_IP, 5));
    }

    @Test
    void aNewNodeJoinsAndIsGossiped() {
        Message.Alive alive = alive("other", OTHER_IP, 1);
        receive(alive);
        assertEffects(List.of("join other"), Map.of("other", alive));
        assertEquals("2001:db8::3", Endpoint.text(node("other").endpoint().address()));
    }

    @Test
    void aNewNodeWithIncarnationZeroIsRecordedButDoesNotJoin() {
        receive(alive("other", OTHER_IP, 0));
        assertNoEffects();
        assertState("other", DEAD, 0);
    }

    @Test
    void aRefutationIsRepeatedToAMemberThatMissedIt() {
        Membership fast = new Membership(
                new Self("self", endpoint(OWN_IP), Bytes.EMPTY, USUAL),
                Parameters.FAST,
                _ -> true,
                _ -> Duration.ZERO,
                0,
                new Random(1),
                0);
        fast.step(0, new Input.Received(endpoint(PEER_IP), alive("peer", PEER_IP, 5)));
        Input suspicion = new Input.Received(endpoint(PEER_IP), new Message.Suspect(1, "self", "peer"));
        fast.step(0, suspicion);

        assertEquals(
                List.of(alive("self", OWN_IP, 2)), SentMessages.sentTo(endpoint(PEER_IP), fast.step(0, suspicion)));
    }

    @Test
    void portZeroMeansTheLocalPort() {
        receive(new Message.Alive(1, "other", address(OTHER_IP), 0, Bytes.EMPTY, USUAL));
        assertEquals(endpoint(OTHER_IP), node("other").endpoint());
        assertEquals(Map.of("other", alive("other", OTHER_IP, 1)), broadcasts);
    }

    /** The peer starts at incarnation 5. Alive needs a higher incarnation; the other updates accept an equal one. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # before, update, incarnation, after, event, applied
            ALIVE,   ALIVE,   4, ALIVE,   '',    false
            ALIVE,   ALIVE,   5, ALIVE,   '',    false
            ALIVE,   ALIVE,   6, ALIVE,   '',    true
            ALIVE,   SUSPECT, 4, ALIVE,   '',    false
            ALIVE,   SUSPECT, 5, SUSPECT, '',    true
            ALIVE,   SUSPECT, 8, SUSPECT, '',    true
            ALIVE,   DEAD,    4, ALIVE,   '',    false
            ALIVE,   DEAD,    5, DEAD,    leave, true
            ALIVE,   LEFT,    7, LEFT,    leave, true
            SUSPECT, ALIVE,   5, SUSPECT, '',    false
            SUSPECT, ALIVE,   6, ALIVE,   '',    true
            SUSPECT, DEAD,    5, DEAD,    leave, true
            SUSPECT, LEFT,    5, LEFT,    leave, true
            DEAD,    ALIVE,   5, DEAD,    '',    false
            DEAD,    ALIVE,   6, ALIVE,   join,  true
            DEAD,    SUSPECT, 6, DEAD,    '',    false
            DEAD,    DEAD,    6, DEAD,    '',    false
            LEFT,    DEAD,    6, LEFT,    '',    false
            LEFT,    ALIVE,   6, ALIVE,   join,  true
            """)
    void stateTransitions(
            MemberStatus before,
            MemberStatus update,
            int incarnation,
            MemberStatus after,
            String event,
            boolean applied) {
        receive(update("peer", PEER_IP, before, 5));
        Message message = update("peer", PEER_IP, update, incarnation);
        receive(message);
        assertState("peer", after, applied ? incarnation : 5);
        assertEffects(
                event.isEmpty() ? List.of() : List.of(event + " peer"), applied ? Map.of("peer", message) : Map.of());
        assertEquals(after == SUSPECT, node("peer").suspicion().isPresent());
    }

    @ParameterizedTest
    @ValueSource(strings = {"SUSPECT", "DEAD", "LEFT"})
    void accusationsAgainstUnknownNodesAreIgnored(MemberStatus status) {
        receive(update("other", OTHER_IP, status, 3));
        assertNoEffects();
        pushPull(state("other", OTHER_IP, status, 3, USUAL));
        assertNoEffects();
        assertEquals(2, membership.nodes().known());
    }

    @Test
    void metadataAndVersionsChangeOnlyWithAHigherIncarnation() {
        Versions newer = new Versions(1, 5, 4, 0, 0, 0);
        receive(new Message.Alive(5, "peer", address(PEER_IP), PORT, META, newer));
        assertNoEffects();

        receive(new Message.Alive(6, "peer", address(PEER_IP), PORT, META, newer));
        assertEquals(List.of("update peer"), events);
        assertEquals(META, node("peer").meta());

        receive(new Message.Alive(7, "peer", address(PEER_IP), PORT, META, Versions.NONE));
        assertState("peer", ALIVE, 7);
        assertEquals(newer, node("peer").versions(), "an update without versions keeps the known ones");
    }

    @ParameterizedTest
    @CsvSource({"0, 4", "4, 3"})
    void anInvalidProtocolRangeIsIgnored(int min, int max) {
        receive(new Message.Alive(9, "peer", address(PEER_IP), PORT, META, new Versions(min, max, 3, 0, 0, 0)));
        assertNoEffects();
        assertState("peer", ALIVE, 5);
    }

    @Test
    void eachExpectedConfirmationIsGossipedOnce() {
        receive(alive("third", "203.0.113.3", 1));
        receive(alive("fourth", "203.0.113.4", 1));
        List<String> gossiped = new ArrayList<>();
        for (String from : List.of("a", "a", "b", "b", "c", "d")) {
            receive(new Message.Suspect(5, "peer", from));
            if (!broadcasts.isEmpty()) {
                gossiped.add(from);
            }
        }
        assertEquals(List.of("a", "b", "c"), gossiped);
        assertEquals(gossiped, node("peer").suspicion().orElseThrow().from());
    }

    @Test
    void anExpiredSuspicionIsGossipedAsDead() {
        receive(update("peer", PEER_IP, SUSPECT, 5));
        membership.rules().declareDead(node("peer"), 0);
        collect(membership.step(0, new Input.Successions(Set.of())));
        assertEffects(List.of("leave peer"), Map.of("peer", new Message.Dead(5, "peer", "self")));
    }

    /** A refutation is queued under the address, so that it does not replace an update queued under the name. */
    @ParameterizedTest
    @ValueSource(strings = {"ALIVE", "SUSPECT", "DEAD", "LEFT"})
    void claimsAboutTheLocalNodeAreRefuted(MemberStatus claim) {
        receive(update("self", OWN_IP, claim, 3));
        assertEffects(List.of(), Map.of(OWN_IP, alive("self", OWN_IP, 4)));
        assertEquals(1, membership.awarenessScore());

        pushPull(state("self", OWN_IP, claim, 10, USUAL));
        assertEffects(List.of(), Map.of(OWN_IP, alive("self", OWN_IP, 11)));

        receive(update("self", OWN_IP, claim, 10));
        assertNoEffects();
        assertState("self", ALIVE, 11);
    }

    @Test
    void anEchoOfTheLocalNodeIsRefutedOnlyIfItsContentDiffers() {
        receive(alive("self", OWN_IP, 1));
        assertNoEffects();
        receive(new Message.Alive(1, "self", address(OWN_IP), PORT, META, USUAL));
        assertState("self", ALIVE, 2);
        receive(new Message.Alive(2, "self", address(OWN_IP), PORT, Bytes.EMPTY, new Versions(1, 5, 3, 0, 0, 0)));
        assertEffects(List.of(), Map.of(OWN_IP, alive("self", OWN_IP, 3)));
    }

    @Test
    void aLeavingNodeNoLongerRefutes() {
        collect(membership.step(0, new Input.Leave()));
        assertEffects(List.of("leave self"), Map.of("self", new Message.Dead(1, "self", "self")));
        for (MemberStatus claim : MemberStatus.values()) {
            receive(update("self", OWN_IP, claim, 6));
            assertNoEffects();
        }
        assertState("self", LEFT, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ALIVE", "SUSPECT", "DEAD"})
    void anotherAddressForAKnownNameIsAConflict(MemberStatus status) {
        receive(update("peer", PEER_IP, status, 5));
        receive(alive("peer", OTHER_IP, 9));
        assertEffects(List.of("conflict peer"), Map.of());
        receive(new Message.Alive(9, "peer", address(PEER_IP), PORT + 1, Bytes.EMPTY, USUAL));
        assertEffects(List.of("conflict peer"), Map.of());
        receive(alive("self", OTHER_IP, 9));
        assertEffects(List.of("conflict self"), Map.of());
        assertEquals(endpoint(PEER_IP), node("peer").endpoint());
    }

    @Test
    void theNameOfANodeThatLeftCanBeReused() {
        receive(update("peer", PEER_IP, LEFT, 5));
        receive(alive("peer", OTHER_IP, 2));
        assertEquals(List.of("join peer"), events);
        assertEquals(endpoint(OTHER_IP), node("peer").endpoint());
    }

    @Test
    void theNameOfADeadNodeCanBeReusedOnceItIsForgotten() {
        receive(update("peer", PEER_IP, DEAD, 5));
        membership.nodes().forgetGone(1);
        assertEquals(1, membership.nodes().known());
        receive(alive("peer", OTHER_IP, 2));
        assertEquals(List.of("join peer"), events);
    }

    @ParameterizedTest
    @CsvSource({"ALIVE, ALIVE", "SUSPECT, SUSPECT", "DEAD, SUSPECT", "LEFT, LEFT"})
    void pushPullMergesRemoteStateButOnlySuspectsTheDead(MemberStatus remote, MemberStatus merged) {
        pushPull(state("peer", PEER_IP, remote, 4, USUAL));
        assertState("peer", ALIVE, 5);
        pushPull(state("peer", PEER_IP, remote, 6, USUAL));
        assertState("peer", merged, 6);
    }

    @Test
    void repeatedPushPullDoesNotConfirmASuspicion() {
        pushPull(state("third", "203.0.113.3", ALIVE, 1, USUAL), state("fourth", "203.0.113.4", ALIVE, 1, USUAL));
        assertEquals(List.of("join third", "join fourth"), events);
        pushPull(state("peer", PEER_IP, DEAD, 5, USUAL));
        assertEquals(Map.of("peer", new Message.Suspect(5, "peer", "self")), broadcasts);
        pushPull(state("peer", PEER_IP, DEAD, 5, USUAL));
        assertNoEffects();
    }

    /** The texts are those of hashicorp/memberlist. */
    @Test
    void pushPullWithIncompatibleVersionsIsRejectedAsAWhole() {
        NodeState compatible = state("third", "203.0.113.3", ALIVE, 1, USUAL);
        pushPull(compatible, state("other", OTHER_IP, ALIVE, 1, new Versions(1, 9, 8, 0, 0, 0)));
        assertEquals(List.of("Node 'other' protocol version (8) is incompatible: [1, 5]"), events);
        pushPull(compatible, state("other", OTHER_IP, DEAD, 1, new Versions(1, 5, 2, 0, 3, 3)));
        assertEquals(List.of("Node 'other' delegate protocol version (3) is incompatible: [0, 0]"), events);
        pushPull(state("other", OTHER_IP, ALIVE, 1, new Versions(4, 5, 4, 0, 0, 0)));
        assertTrue(events.getFirst().endsWith("protocol version (2) is incompatible: [4, 5]"), events::toString);
        pushPull(state("other", OTHER_IP, ALIVE, 1, Versions.NONE));
        assertEquals(List.of("Node 'other' protocol version (0) is incompatible: [1, 5]"), events);
        assertEquals(2, membership.nodes().known());
    }

    private void receive(Message message) {
        collect(membership.step(0, new Input.Received(endpoint("203.0.113.99"), message)));
    }

    private void pushPull(NodeState... nodes) {
        collect(membership.step(
                0, new Input.Exchanged(new Message.PushPull(false, List.of(nodes), Bytes.EMPTY), Optional.empty())));
    }

    private void collect(List<Output> outputs) {
        events = new ArrayList<>();
        for (Output output : outputs) {
            switch (output) {
                case Output.Joined joined ->
                    events.add("join " + joined.member().name());
                case Output.Updated updated ->
                    events.add("update " + updated.member().name());
                case Output.Gone gone -> events.add("leave " + gone.member().name());
                case Output.NameConflict conflict ->
                    events.add("conflict " + conflict.known().name());
                case Output.ExchangeRefused refused -> events.add(refused.reason());
                default -> {}
            }
        }
        broadcasts.clear();
        DatagramDecoder decoder = new DatagramDecoder(Encryption.OFF);
        membership
                .queue()
                .removeAll()
                .forEach((subject, bytes) -> broadcasts.put(
                        subject,
                        decoder.decode(bytes, 0, bytes.length).messages().getFirst()));
    }

    private void assertEffects(List<String> expectedEvents, Map<String, Message> expectedBroadcasts) {
        assertEquals(expectedEvents, events);
        assertEquals(expectedBroadcasts, broadcasts);
    }

    private void assertNoEffects() {
        assertEffects(List.of(), Map.of());
    }

    private void assertState(String name, MemberStatus status, long incarnation) {
        assertEquals(status, node(name).status());
        assertEquals(incarnation, node(name).incarnation());
    }

    private Node node(String name) {
        return requireNonNull(membership.nodes().find(name));
    }

    private static Message update(String name, String ip, MemberStatus status, long incarnation) {
        return switch (status) {
            case ALIVE -> alive(name, ip, incarnation);
            case SUSPECT -> new Message.Suspect(incarnation, name, "witness");
            case DEAD -> new Message.Dead(incarnation, name, "witness");
            case LEFT -> new Message.Dead(incarnation, name, name);
        };
    }

    private static Message.Alive alive(String name, String ip, long incarnation) {
        return new Message.Alive(incarnation, name, address(ip), PORT, Bytes.EMPTY, USUAL);
    }

    private static NodeState state(String name, String ip, MemberStatus status, long incarnation, Versions versions) {
        return new NodeState(name, address(ip), PORT, Bytes.EMPTY, incarnation, status, versions);
    }

    private static Bytes address(String ip) {
        return Bytes.of(InetAddress.ofLiteral(ip));
    }

    private static Endpoint endpoint(String ip) {
        return new Endpoint(InetAddress.ofLiteral(ip), PORT);
    }
}
