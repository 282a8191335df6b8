package dev.metallbj.memberlist.state;

import static dev.metallbj.memberlist.state.SentMessages.decode;
import static dev.metallbj.memberlist.state.SentMessages.sentTo;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.MemberStatus;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.MessageEncoder;
import dev.metallbj.memberlist.wire.NodeState;
import dev.metallbj.memberlist.wire.ReplyTo;
import dev.metallbj.memberlist.wire.Versions;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that forged members, which any host can create without a key, do not harm the listed ones. */
final class UnknownMembersTest {
    private static final int FORGED_MEMBERS = 50_000;
    private static final Bytes OURS = Bytes.of(new byte[] {'M'});
    private static final Endpoint ME = endpoint("192.0.2.1");
    private static final Endpoint PEER = endpoint("192.0.2.2");
    private static final Endpoint OTHER = endpoint("192.0.2.3");
    private static final Endpoint SENDER = endpoint("198.51.100.1");
    private static final String LATE = "a-node-that-comes-late";
    private static final Input NODES = new Input.Nodes(Set.of("me", "peer", "other", LATE));

    private final Membership me = membership();
    /** The endpoints that ack pings over UDP and TCP. */
    private final Set<Endpoint> alive = new TreeSet<>((a, b) -> a.toString().compareTo(b.toString()));

    private long now;

    @Test
    void unknownMembersAreLimitedAndListedNodesAccepted() {
        step(NODES);
        join("peer", PEER);
        forgeByGossip();
        forgeByPushPull();
        assertUnknownMembersLimited();
        int bytes = MessageEncoder.encode(me.localState(false)).length;
        assertTrue(bytes < 1.2 * NodeTable.MAX_UNKNOWN_BYTES, bytes + " bytes in a push/pull");
        assertTrue(me.queued() <= 2 + unknownMembers(), me.queued() + " queued broadcasts");
        for (Member unknown : me.members()) {
            receive(new Message.Alive(
                    2,
                    unknown.name(),
                    Bytes.of(unknown.endpoint().address()),
                    unknown.endpoint().port(),
                    Bytes.of(new byte[512]),
                    Versions.MEMBERLIST));
        }
        bytes = MessageEncoder.encode(me.localState(false)).length;
        assertTrue(bytes < 1.2 * NodeTable.MAX_UNKNOWN_BYTES, bytes + " bytes after their metadata grew");
        assertTrue(joined(join(LATE, OTHER), LATE));
    }

    @Test
    void membersAreLimitedWithoutANodeList() {
        for (int i = 0; i < 1_000; i++) {
            receive(alive("member-" + i, endpoint(i), OURS, Versions.MEMBERLIST));
        }
        assertEquals(1_001, me.members().size());
        forgeByGossip();
        forgeByPushPull();
        assertTrue(me.members().size() < 2_000);
        step(new Input.Peers(Map.of(LATE, OTHER.address())));
        assertTrue(joined(join(LATE, OTHER), LATE), "it is listed");
    }

    @Test
    void unknownMembersAreSeparatedWhenTheNodeListArrives() {
        forgeByGossip();
        assertFalse(joined(join(LATE, PEER), LATE), "no room is left");
        step(NODES);
        assertUnknownMembersLimited();
        assertEquals(1, me.members().size() - unknownMembers());
        assertTrue(joined(join(LATE, PEER), LATE));
    }

    @Test
    void anUnknownMemberIsPromotedWhenItIsListed() {
        step(new Input.Nodes(Set.of("me")));
        join("peer", PEER);
        assertEquals(1, unknownMembers());
        assertTrue(joined(step(NODES), "peer"));
        assertEquals(0, unknownMembers());
        assertEquals(List.of(), step(NODES));
        step(new Input.Nodes(Set.of("me")));
        assertEquals(0, unknownMembers(), "a delisted member may still be running");
    }

    @Test
    void forgedMembersDoNotDelayFailureDetection() {
        UnknownMembersTest quiet = new UnknownMembersTest();
        quiet.setUp();
        long without = quiet.timeToDetectPeerFailure();
        setUp();
        forgeByGossip();
        runFor(Duration.ofSeconds(20));
        assertEquals(0, me.awarenessScore(), "their silence is not this node's fault");
        long with = timeToDetectPeerFailure();
        System.out.println("dead after " + with + " ms with forged members, " + without + " ms without");
        assertTrue(with < 2 * without && with < 700, with + " ms instead of " + without);
    }

    private void setUp() {
        alive.addAll(List.of(PEER, OTHER));
        step(NODES);
        join("peer", PEER);
        join("other", OTHER);
    }

    private long timeToDetectPeerFailure() {
        runFor(Duration.ofSeconds(2));
        assertTrue(isMember("peer"));
        alive.remove(PEER);
        long start = now;
        while (isMember("peer")) {
            runFor(Duration.ofMillis(1));
        }
        return (now - start) / 1_000_000;
    }

    /** The sender pings constantly and keeps forging members. */
    @Test
    void forgedMembersDoNotUseUpRetransmissions() {
        setUp();
        runFor(Duration.ofSeconds(2));
        receive(new Message.Dead(1, "other", "other"));
        for (int i = 0; i < 100; i++) {
            receive(alive("forged-" + i, endpoint(i), OURS, Versions.MEMBERLIST));
            List<Output> outputs = receive(new Message.Ping(i, "me", ReplyTo.SENDER));
            assertEquals(1, sentTo(SENDER, outputs).size(), "an ack without broadcasts");
        }
        List<Message> heard = sentTo(PEER, runFor(Duration.ofMillis(50)));
        assertTrue(heard.contains(new Message.Dead(1, "other", "other")), heard::toString);
    }

    @Test
    void aListedNodeReclaimsItsNameFromAnImpostor() {
        step(NODES);
        receive(alive("peer", SENDER, Bytes.EMPTY, Versions.MEMBERLIST));
        step(new Input.Peers(Map.of("peer", PEER.address())));
        join("peer", PEER);
        assertEquals(PEER, member("peer").endpoint());
        List<Output> outputs = receive(alive("peer", SENDER, Bytes.EMPTY, Versions.MEMBERLIST));
        assertTrue(outputs.stream().anyMatch(o -> o instanceof Output.NameConflict));
        assertEquals(PEER, member("peer").endpoint());
    }

    /** One member with incompatible versions could cause all push/pull syncs to be rejected. */
    @Test
    void incompatibleForgedMembersDoNotSplitTheGroup() {
        step(NODES);
        Versions alien = new Versions(5, 5, 5, 7, 7, 7);
        receive(alive("forged", SENDER, Bytes.EMPTY, alien));
        receive(alive(LATE, SENDER, Bytes.EMPTY, alien));
        List<NodeState> group = List.of(state("forged", SENDER, alien), state("peer", PEER, Versions.MEMBERLIST));
        List<Output> outputs =
                step(new Input.Exchanged(new Message.PushPull(true, group, Bytes.EMPTY), Optional.of(PEER)));
        assertTrue(joined(outputs, "peer"), outputs::toString);
        assertEquals(Versions.MEMBERLIST, member("me").versions());
        assertTrue(me.localState(false).nodes().stream()
                .allMatch(node -> node.versions().equals(Versions.MEMBERLIST)));
    }

    /** Before the node names are known, a new member adopts the versions of the first node that it contacts. */
    @Test
    void incompatibleMembersAreRemovedWhenTheNodeListArrives() {
        Versions alien = new Versions(1, 5, 2, 7, 7, 7);
        List<NodeState> group = List.of(state("forged", SENDER, alien), state(LATE, SENDER, alien));
        step(new Input.Exchanged(new Message.PushPull(true, group, Bytes.EMPTY), Optional.empty()));
        assertEquals(alien, member("me").versions());
        step(NODES);
        assertEquals(Versions.MEMBERLIST, member("me").versions());
        assertTrue(joined(join("peer", PEER), "peer"));
        assertTrue(joined(join(LATE, OTHER), LATE), "its name was taken");
        receive(new Message.Alive(2, "peer", Bytes.of(PEER.address()), PEER.port(), Bytes.EMPTY, Versions.NONE));
        assertEquals(Bytes.EMPTY, member("peer").meta(), "an update without versions is accepted");
        assertEquals(Versions.MEMBERLIST, member("peer").versions());
    }

    private void assertUnknownMembersLimited() {
        assertTrue(unknownMembers() > 100 && unknownMembers() < 300, unknownMembers() + " unknown members");
    }

    private void forgeByGossip() {
        for (int i = 0; i < FORGED_MEMBERS; i++) {
            now += 1_000;
            receive(alive("forged-" + i, endpoint(i), OURS, Versions.MEMBERLIST));
        }
    }

    private void forgeByPushPull() {
        for (int from = 0; from < FORGED_MEMBERS; from += 1_000) {
            List<NodeState> nodes = IntStream.range(from, from + 1_000)
                    .mapToObj(i -> state("listed-" + i, endpoint(i), Versions.MEMBERLIST))
                    .toList();
            step(new Input.Exchanged(new Message.PushPull(true, nodes, Bytes.EMPTY), Optional.empty()));
        }
    }

    private void runFor(Duration time, List<Output> all) {
        long end = now + time.toNanos();
        while (me.wakeAt() <= end) {
            now = Math.max(now, me.wakeAt());
            List<Output> outputs = new ArrayList<>(step(new Input.Tick()));
            for (int i = 0; i < outputs.size(); i++) {
                outputs.addAll(answers(outputs.get(i)));
            }
            all.addAll(outputs);
        }
        now = end;
    }

    private List<Output> runFor(Duration time) {
        List<Output> all = new ArrayList<>();
        runFor(time, all);
        return all;
    }

    private List<Output> answers(Output output) {
        List<Output> more = new ArrayList<>();
        if (output instanceof Output.PingByStream(Endpoint to, Message.Ping ping, long giveUpAt)
                && alive.contains(to)) {
            more.addAll(step(new Input.StreamConnected(ping.sequence())));
            more.addAll(step(new Input.StreamAcked(ping.sequence())));
        }
        if (output instanceof Output.Send(Endpoint to, List<byte[]> parts, boolean crc) && alive.contains(to)) {
            for (Message message : decode(parts)) {
                if (message instanceof Message.Ping ping) {
                    more.addAll(step(new Input.Received(to, new Message.Ack(ping.sequence(), Bytes.EMPTY))));
                }
            }
        }
        return more;
    }

    private List<Output> step(Input input) {
        return me.step(now, input);
    }

    private List<Output> receive(Message message) {
        return step(new Input.Received(SENDER, message));
    }

    private List<Output> join(String name, Endpoint endpoint) {
        return receive(alive(name, endpoint, OURS, Versions.MEMBERLIST));
    }

    private boolean isMember(String name) {
        return me.members().stream()
                .anyMatch(member -> member.name().equals(name) && member.isLive() && !member.isUnknown());
    }

    private Member member(String name) {
        return me.members().stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private long unknownMembers() {
        return me.members().stream().filter(Member::isUnknown).count();
    }

    private static boolean joined(List<Output> outputs, String name) {
        return outputs.stream()
                .anyMatch(o -> o instanceof Output.Joined(Member member)
                        && member.name().equals(name));
    }

    private static Message.Alive alive(String name, Endpoint endpoint, Bytes meta, Versions versions) {
        return new Message.Alive(1, name, Bytes.of(endpoint.address()), endpoint.port(), meta, versions);
    }

    private static NodeState state(String name, Endpoint endpoint, Versions versions) {
        return new NodeState(
                name, Bytes.of(endpoint.address()), endpoint.port(), OURS, 1, MemberStatus.ALIVE, versions);
    }

    private static Membership membership() {
        Self self = new Self("me", ME, OURS, Versions.MEMBERLIST);
        return new Membership(self, Parameters.FAST, OURS::equals, _ -> Duration.ZERO, 0, new Random(3), 0);
    }

    private static Endpoint endpoint(int number) {
        return new Endpoint(InetAddress.ofLiteral("198.51.100." + (number & 0xff)), 1024 + (number >> 8));
    }

    private static Endpoint endpoint(String address) {
        return new Endpoint(InetAddress.ofLiteral(address), 7946);
    }
}
