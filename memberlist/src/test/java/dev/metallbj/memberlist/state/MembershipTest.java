package dev.metallbj.memberlist.state;

import static dev.metallbj.memberlist.state.SentMessages.decode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.MemberStatus;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.NodeState;
import dev.metallbj.memberlist.wire.ReplyTo;
import dev.metallbj.memberlist.wire.Versions;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the inputs and outputs of one node's state machine. */
final class MembershipTest {
    private static final Bytes OURS = Bytes.of(new byte[] {'M'});
    private static final Endpoint ME = endpoint("192.0.2.1");
    private static final Endpoint PEER = endpoint("192.0.2.2");
    private static final Endpoint OTHER = endpoint("192.0.2.3");

    private final Membership me = membership(Parameters.FAST);
    private long now;

    @Test
    void acksAPingToItsReplyAddress() {
        Endpoint sender = endpoint("192.0.2.99");
        Message.Ping ping = new Message.Ping(7, "me", new ReplyTo(Bytes.of(OTHER.address()), 7946, "other"));
        assertEquals(List.of(new Message.Ack(7, Bytes.EMPTY)), sentTo(OTHER, receive(sender, ping)));
        Message.Ping short7 = new Message.Ping(7, "", ReplyTo.SENDER);
        assertEquals(List.of(new Message.Ack(7, Bytes.EMPTY)), sentTo(sender, receive(sender, short7)));
    }

    @Test
    void aPromptAckIsDirectWhateverItsSourceAddress() {
        join("peer", PEER, OURS);
        List<Message> sent = new ArrayList<>();
        while (sent.isEmpty()) {
            sent.addAll(sentTo(PEER, runFor(Duration.ofMillis(1))));
        }

        List<Output> outputs = receive(
                endpoint("192.0.2.99"), new Message.Ack(((Message.Ping) sent.getFirst()).sequence(), Bytes.EMPTY));

        assertEquals(Output.Way.DIRECT, ((Output.Answered) outputs.getFirst()).way());
    }

    @Test
    void aPingForAnotherNameIsIgnored() {
        assertEquals(List.of(), receive(PEER, new Message.Ping(7, "you", ReplyTo.SENDER)));
    }

    @Test
    void relaysAnIndirectPingAndItsAck() {
        Message.IndirectPing request = new Message.IndirectPing(
                50,
                Bytes.of(OTHER.address()),
                7946,
                "other",
                true,
                new ReplyTo(Bytes.of(PEER.address()), 7946, "peer"));
        List<Message> asked = sentTo(OTHER, receive(PEER, request));
        Message.Ping ping = (Message.Ping) asked.getFirst();
        assertEquals("other", ping.node());
        assertEquals(
                new Message.Ack(50, Bytes.EMPTY),
                sentTo(PEER, receive(OTHER, new Message.Ack(ping.sequence(), Bytes.EMPTY)))
                        .getFirst());
        assertEquals(List.of(), sentTo(PEER, runFor(Duration.ofMillis(300))), "no nack after the ack");
    }

    @Test
    void sendsANackIfTheTargetDoesNotRespond() {
        Message.IndirectPing request =
                new Message.IndirectPing(51, Bytes.of(OTHER.address()), 7946, "other", true, ReplyTo.SENDER);
        receive(PEER, request);
        assertEquals(List.of(), sentTo(PEER, runFor(Duration.ofMillis(35))));
        assertEquals(List.of(new Message.Nack(51)), sentTo(PEER, runFor(Duration.ofMillis(10))));
    }

    @Test
    void aListedPeerIsDialledOnlyWhileItIsMissing() {
        join("peer", PEER, Bytes.EMPTY);
        me.step(now, new Input.Peers(Map.of("peer", PEER.address())));
        Output dial = new Output.Exchange(PEER, true);
        assertFalse(runFor(Duration.ofMillis(1_700)).contains(dial));

        receive(OTHER, new Message.Dead(1, "peer", "peer"));
        assertTrue(me.wakeAt() >= now, "rounds that were left out are not overdue");
        assertEquals(2, Collections.frequency(runFor(Duration.ofSeconds(1)), dial));
    }

    @Test
    void aSilentMemberDies() {
        join("peer", PEER, OURS);
        List<Output> outputs = runFor(Duration.ofMillis(700));
        assertTrue(outputs.stream().anyMatch(o -> o instanceof Output.PingByStream), "TCP was not tried");
        assertTrue(isGone(outputs, "peer"));
    }

    @Test
    void aHashicorpMemberGetsTheLanTimeouts() {
        join("peer", PEER, Bytes.EMPTY);
        assertFalse(isGone(runFor(Duration.ofSeconds(4)), "peer"));
        assertTrue(isGone(runFor(Duration.ofSeconds(8)), "peer"));
    }

    @Test
    void aMemberWhoseKernelAnswersIsGivenThreeSeconds() {
        join("peer", PEER, OURS);
        assertFalse(isGone(runFor(Duration.ofMillis(2900), Kernel.ACCEPTS), "peer"));
        assertTrue(isGone(runFor(Duration.ofMillis(1500), Kernel.ACCEPTS), "peer"));
    }

    @Test
    void whenTheKernelFallsSilentTooTheMemberDiesSoon() {
        join("peer", PEER, OURS);
        assertFalse(isGone(runFor(Duration.ofSeconds(1), Kernel.ACCEPTS), "peer"));
        assertTrue(isGone(runFor(Duration.ofMillis(600), Kernel.SILENT), "peer"));
    }

    @Test
    void aRefusedConnectionMeansDeathOnlyAfterAnAcceptedOne() {
        join("peer", PEER, OURS);
        List<Output> soon = runFor(Duration.ofMillis(250), Kernel.REFUSES);
        assertFalse(isGone(soon, "peer"), "a firewall refuses too");
        Membership second = membership(Parameters.FAST);
        assertTrue(second.members().size() == 1);
        now = 0;
        Message.PushPull remote =
                new Message.PushPull(false, List.of(state("peer", PEER, OURS, MemberStatus.ALIVE)), Bytes.EMPTY);
        second.step(now, new Input.Exchanged(remote, Optional.of(PEER)));
        assertTrue(isGone(run(second, Duration.ofMillis(250), Kernel.REFUSES), "peer"));
    }

    @Test
    void aLocalPauseDoesNotDeclareAPeerDead() {
        join("peer", PEER, OURS);
        runFor(Duration.ofMillis(150));
        now += Duration.ofSeconds(5).toNanos();
        List<Output> outputs = me.step(now, new Input.Tick());
        assertFalse(isGone(outputs, "peer"));
        assertTrue(outputs.stream()
                .anyMatch(o -> o instanceof Output.Noted(Note note, String node) && note == Note.STALLED));
        assertFalse(isGone(runFor(Duration.ofMillis(100)), "peer"), "the pause extends the timeout");
        assertTrue(isGone(runFor(Duration.ofMillis(700)), "peer"));
    }

    @Test
    void aSecondHandSuspicionDoesNotExpireQuickly() {
        join("peer", PEER, OURS);
        join("other", OTHER, OURS);
        receive(OTHER, new Message.Suspect(1, "peer", "other"));
        assertFalse(isGone(runFor(Duration.ofSeconds(2), Kernel.LIVES), "peer"));
    }

    @Test
    void aMemberDoesNotProbeASuspectThatOthersMonitor() {
        join("peer", PEER, OURS);
        join("other", OTHER, OURS);
        join("third", endpoint("192.0.2.4"), OURS);
        for (int i = 0; i < 15; i++) {
            runFor(Duration.ofMillis(100), Kernel.LIVES);
            receive(PEER, new Message.Ping(i, "me", ReplyTo.SENDER));
        }

        receive(OTHER, new Message.Suspect(1, "peer", "other"));

        assertFalse(isPinged(PEER, runFor(Duration.ofMillis(900), Kernel.LIVES)));
        assertTrue(isPinged(PEER, runFor(Duration.ofMillis(200), Kernel.LIVES)));
    }

    @Test
    void aMemberWithLongRoundTripsReportsItselfAndGivesSuspectsMoreTime() {
        join("peer", PEER, OURS);
        join("other", OTHER, OURS);
        List<Message> sent = new ArrayList<>();
        while (sent.isEmpty()) {
            sent.addAll(sentTo(PEER, runFor(Duration.ofMillis(1))));
        }
        runFor(Duration.ofMillis(200));

        List<Output> outputs = receive(PEER, new Message.Ack(((Message.Ping) sent.getFirst()).sequence(), Bytes.EMPTY));

        assertEquals(200, ((Output.SilenceEnded) outputs.getFirst()).silence().toMillis());
        assertFalse(isGone(runFor(Duration.ofMillis(590)), "peer"));
        assertTrue(isGone(runFor(Duration.ofMillis(20)), "peer"));
    }

    @Test
    void aBusyMemberGetsACpuQuotaPeriodHoweverShortItsAllowedSilence() {
        assertEquals(Duration.ofMillis(80), timeUntilSuspicion(Kernel.SILENT));
        assertEquals(Duration.ofMillis(100), timeUntilSuspicion(Kernel.ACCEPTS));
    }

    private Duration timeUntilSuspicion(Kernel kernel) {
        Self self = new Self("me", ME, OURS, Versions.MEMBERLIST);
        Membership fast =
                new Membership(self, Parameters.FAST, OURS::equals, _ -> Duration.ofMillis(90), 0, new Random(3), now);
        fast.step(now, new Input.Received(PEER, alive("peer", PEER, OURS, 1)));
        long start = now + Parameters.FAST.probeInterval().toNanos();
        while (fast.nodes().suspects().isEmpty()) {
            run(fast, Duration.ofMillis(1), kernel);
        }
        return Duration.ofNanos(now - start);
    }

    @Test
    void aSuccessorRechecksASuspectImmediately() {
        join("peer", PEER, OURS);
        me.step(now, new Input.Successions(Set.of("peer")));
        List<Output> outputs = receive(OTHER, new Message.Suspect(1, "peer", "other"));
        assertTrue(isPinged(PEER, outputs), "no immediate recheck");
        assertTrue(outputs.stream().anyMatch(o -> o instanceof Output.PingByStream));
    }

    @Test
    void aDeadMessageAboutAMemberThatJustAckedIsDoubted() {
        join("peer", PEER, OURS);
        join("other", OTHER, OURS);
        runFor(Duration.ofMillis(400), Kernel.LIVES);
        List<Output> outputs = receive(OTHER, new Message.Dead(1, "peer", "other"));
        assertFalse(isGone(outputs, "peer"));
        assertTrue(outputs.contains(new Output.Noted(Note.DOUBTED, "peer")));
        assertTrue(isGone(receive(OTHER, new Message.Dead(1, "peer", "peer")), "peer"), "a leave is accepted");
    }

    @Test
    void missingPeersAreRetriedUntilTheyJoin() {
        me.step(now, new Input.Peers(Map.of("me", ME.address(), "peer", PEER.address())));
        List<Output> outputs = runFor(Duration.ofMillis(2100));
        List<Output> tries =
                outputs.stream().filter(o -> o instanceof Output.Exchange).toList();
        assertEquals(5, tries.size());
        assertTrue(tries.stream().allMatch(new Output.Exchange(PEER, true)::equals));
        join("peer", PEER, OURS);
        assertEquals(
                List.of(),
                runFor(Duration.ofSeconds(2), Kernel.LIVES).stream()
                        .filter(o -> o instanceof Output.Exchange(Endpoint to, boolean joins) && joins)
                        .toList());
    }

    @Test
    void aDeadNodeMayMoveToItsListedAddress() {
        join("peer", PEER, OURS);
        receive(OTHER, new Message.Dead(1, "peer", "other"));
        List<Output> refused = receive(OTHER, alive("peer", OTHER, OURS, 9));
        assertTrue(refused.stream().anyMatch(o -> o instanceof Output.NameConflict));
        me.step(now, new Input.Peers(Map.of("peer", OTHER.address())));
        List<Output> outputs = receive(OTHER, alive("peer", OTHER, OURS, 1));
        assertTrue(outputs.stream().anyMatch(o -> o instanceof Output.Joined));
    }

    @Test
    void aNewMemberAdoptsTheGroupsVersions() {
        Versions serf = new Versions(1, 5, 2, 2, 5, 5);
        NodeState remote =
                new NodeState("serf", Bytes.of(PEER.address()), 7946, Bytes.EMPTY, 3, MemberStatus.ALIVE, serf);
        Message.PushPull state = new Message.PushPull(false, List.of(remote), Bytes.EMPTY);
        List<Output> outputs = me.step(now, new Input.Exchanged(state, Optional.of(PEER)));
        assertTrue(outputs.stream().anyMatch(o -> o instanceof Output.Joined), outputs::toString);
        assertTrue(
                me.localState(true).nodes().stream().allMatch(n -> n.versions().equals(serf)));
    }

    @Test
    void invalidAliveMessagesAreIgnored() {
        Message.Alive noAddress = new Message.Alive(1, "x", Bytes.of(new byte[3]), 1, Bytes.EMPTY, Versions.MEMBERLIST);
        Message.Alive noName = new Message.Alive(1, "", Bytes.of(PEER.address()), 1, Bytes.EMPTY, Versions.MEMBERLIST);
        Message.Alive longMeta =
                new Message.Alive(1, "x", Bytes.of(PEER.address()), 1, Bytes.of(new byte[513]), Versions.MEMBERLIST);
        for (Message nonsense : List.of(noAddress, noName, longMeta)) {
            assertEquals(List.of(new Output.Noted(Note.BAD_NEWS, "me")), receive(PEER, nonsense));
        }
        assertEquals(1, me.members().size());
    }

    @Test
    void theMaximumIncarnationCannotBeRefuted() {
        receive(PEER, new Message.Suspect(0xffff_ffffL, "me", "peer"));
        assertEquals(1, me.members().getFirst().incarnation());
        receive(PEER, new Message.Suspect(0xffff_fffeL, "me", "peer"));
        assertEquals(0xffff_ffffL, me.members().getFirst().incarnation());
    }

    @Test
    void aLeaveCompletesOnceItIsBroadcast() {
        join("peer", PEER, OURS);
        List<Output> outputs = new ArrayList<>(me.step(now, new Input.Leave()));
        assertFalse(outputs.contains(new Output.LeaveSent()));
        outputs = runFor(Duration.ofSeconds(1));
        assertEquals(1, outputs.stream().filter(new Output.LeaveSent()::equals).count());
        assertTrue(sentTo(PEER, outputs).contains(new Message.Dead(1, "me", "me")));
        Membership alone = membership(Parameters.FAST);
        assertTrue(alone.step(0, new Input.Leave()).contains(new Output.LeaveSent()), "there is no member to notify");
    }

    @Test
    void aMetadataChangeDoesNotUndoALeave() {
        join("peer", PEER, OURS);
        me.step(now, new Input.Leave());
        me.step(now, new Input.MetaChanged(Bytes.of(new byte[] {'M', 2})));

        assertTrue(sentTo(PEER, runFor(Duration.ofSeconds(1))).contains(new Message.Dead(1, "me", "me")));
        assertFalse(me.self().isLive());
    }

    /** How a probed member's host responds. */
    private enum Kernel {
        /** The host does not respond. */
        SILENT,
        /** The process is paused. */
        ACCEPTS,
        /** The process is gone. */
        REFUSES,
        /** The process acks pings. */
        LIVES
    }

    private List<Output> runFor(Duration time) {
        return runFor(time, Kernel.SILENT);
    }

    private List<Output> runFor(Duration time, Kernel kernel) {
        return run(me, time, kernel);
    }

    private List<Output> run(Membership membership, Duration time, Kernel kernel) {
        long end = now + time.toNanos();
        List<Output> all = new ArrayList<>();
        while (membership.wakeAt() <= end) {
            now = Math.max(now, membership.wakeAt());
            List<Output> outputs = new ArrayList<>(membership.step(now, new Input.Tick()));
            for (int i = 0; i < outputs.size(); i++) {
                outputs.addAll(react(membership, outputs.get(i), kernel));
            }
            all.addAll(outputs);
        }
        now = end;
        return all;
    }

    private List<Output> react(Membership membership, Output output, Kernel kernel) {
        List<Output> more = new ArrayList<>();
        if (output instanceof Output.PingByStream(Endpoint to, Message.Ping ping, long giveUpAt)) {
            switch (kernel) {
                case ACCEPTS, LIVES -> more.addAll(membership.step(now, new Input.StreamConnected(ping.sequence())));
                case REFUSES -> more.addAll(membership.step(now, new Input.StreamRefused(ping.sequence())));
                case SILENT -> {}
            }
        }
        if (kernel == Kernel.LIVES && output instanceof Output.Send(Endpoint to, List<byte[]> parts, boolean crc)) {
            for (Message message : decode(parts)) {
                if (message instanceof Message.Ping ping) {
                    Message ack = new Message.Ack(ping.sequence(), Bytes.EMPTY);
                    more.addAll(membership.step(now, new Input.Received(to, ack)));
                }
            }
        }
        return more;
    }

    private List<Output> receive(Endpoint from, Message message) {
        return me.step(now, new Input.Received(from, message));
    }

    private void join(String name, Endpoint endpoint, Bytes meta) {
        receive(endpoint, alive(name, endpoint, meta, 1));
    }

    private static Message.Alive alive(String name, Endpoint endpoint, Bytes meta, long incarnation) {
        return new Message.Alive(
                incarnation, name, Bytes.of(endpoint.address()), endpoint.port(), meta, Versions.MEMBERLIST);
    }

    private static NodeState state(String name, Endpoint endpoint, Bytes meta, MemberStatus status) {
        return new NodeState(name, Bytes.of(endpoint.address()), endpoint.port(), meta, 1, status, Versions.MEMBERLIST);
    }

    private static List<Message> sentTo(Endpoint endpoint, List<Output> outputs) {
        List<Message> messages = SentMessages.sentTo(endpoint, outputs);
        messages.removeIf(message -> message instanceof Message.Alive);
        return messages;
    }

    private static boolean isPinged(Endpoint endpoint, List<Output> outputs) {
        return sentTo(endpoint, outputs).stream().anyMatch(Message.Ping.class::isInstance);
    }

    private static boolean isGone(List<Output> outputs, String name) {
        return outputs.stream()
                .anyMatch(o ->
                        o instanceof Output.Gone(Member member) && member.name().equals(name));
    }

    private static Membership membership(Parameters parameters) {
        Self self = new Self("me", ME, OURS, Versions.MEMBERLIST);
        return new Membership(self, parameters, OURS::equals, _ -> Duration.ZERO, 0, new Random(3), 0);
    }

    private static Endpoint endpoint(String address) {
        return new Endpoint(InetAddress.ofLiteral(address), 7946);
    }
}
