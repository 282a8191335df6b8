package dev.metallbj.speaker.layer2.ownership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.speaker.layer2.probe.InterfaceMonitor;
import dev.metallbj.speaker.layer2.probe.MainLinkMonitor;
import dev.metallbj.speaker.layer2.probe.ProofClock;
import dev.metallbj.speaker.layer2.probe.ProofTracker;
import dev.metallbj.speaker.layer2.probe.Segments;
import dev.metallbj.speaker.layer2.sync.HoldingSync;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.membership.Gossip;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which responses of a witness allow a takeover, and when (behaviour 7.5). */
final class IsolationCheckTest {
    private static final long MILLI = 1_000_000;
    private static final long SILENT_AT = 1_000 * MILLI;
    private static final long RESPONSE_AT = SILENT_AT + 275 * MILLI;

    private final HoldingSync sync = new HoldingSync("self", 0, Gossip.OFF, 0);
    private final HoldingSync witness = new HoldingSync("witness", 0, Gossip.OFF, 0);
    private final Segments segments = new Segments("node-1", _ -> List.of());
    private long gossipStalled = 5_000 * MILLI;
    private final InterfaceMonitor interfaces = new InterfaceMonitor("self", segments, (_, _) -> {});
    private final IsolationCheck check = new IsolationCheck(
            "self",
            sync,
            interfaces,
            new ProofTracker(
                    "self",
                    segments,
                    new MainLinkMonitor("self", segments, interfaces),
                    new byte[16],
                    new ProofClock(0, 0),
                    FailoverTime.DEFAULT),
            () -> gossipStalled);

    @BeforeEach
    void startSessions() {
        sync.follow(group(Map.of("witness", peer(Status.ALIVE))));
        witness.follow(group(Map.of("self", peer(Status.ALIVE))));
        for (int i = 0; i < 3; i++) {
            roundTrip(0);
        }
    }

    private void loseTheOwner() {
        check.follow(withOwner(Status.ALIVE), withOwner(Status.DEAD), Set.of("owner"), false, SILENT_AT);
        check.conclude(SILENT_AT);
    }

    @ParameterizedTest
    @CsvSource({"0, 800", "150, 200", "200, 0"})
    void aSlowNetworkDelaysTheTakeoverButAStalledGossipLoopDoesNot(long stalledMillis, long graceMillis) {
        loseTheOwner();
        gossipStalled += stalledMillis * MILLI;
        while (check.nextDue() < RESPONSE_AT) {
            check.conclude(check.nextDue());
        }
        roundTrip(RESPONSE_AT);

        assertTrue(check.conclude(RESPONSE_AT));
        assertEquals(RESPONSE_AT + graceMillis * MILLI, check.waitsUntil(false));
    }

    @ParameterizedTest
    @CsvSource({"true, 200", "false, 800"})
    void busyWitnessesDelayTheTakeoverLessThanAnOutage(boolean kernelsRespond, long graceMillis) {
        Map<String, Peer> peers = new HashMap<>();
        List.of("a", "b", "owner", "witness").forEach(node -> peers.put(node, peer(Status.ALIVE)));
        GroupSnapshot before = group(peers);
        peers.put("owner", peer(Status.DEAD));
        check.follow(before, group(peers), Set.of("owner"), false, SILENT_AT);
        check.conclude(SILENT_AT);
        while (check.nextDue() < RESPONSE_AT) {
            assertFalse(check.conclude(check.nextDue()));
            check.collectKernelChecks(kernelsRespond ? check::kernelResponded : _ -> {});
        }
        roundTrip(RESPONSE_AT);

        assertTrue(check.conclude(RESPONSE_AT));
        assertEquals(RESPONSE_AT + graceMillis * MILLI, check.waitsUntil(false));
    }

    @Test
    void timeWithoutCpuDoesNotDelayTheTakeover() {
        loseTheOwner();
        roundTrip(RESPONSE_AT);

        assertTrue(check.conclude(RESPONSE_AT));
        assertTrue(check.waitsUntil(false) <= RESPONSE_AT);
    }

    @Test
    void timeWithoutLiveWitnessesDelaysTheTakeover() {
        loseTheOwner();
        GroupSnapshot alone = group(Map.of("witness", peer(Status.DEAD), "owner", peer(Status.DEAD)));
        check.follow(withOwner(Status.DEAD), alone, Set.of("owner"), false, SILENT_AT);
        check.follow(alone, withOwner(Status.DEAD), Set.of("owner"), false, RESPONSE_AT);
        roundTrip(RESPONSE_AT);

        assertTrue(check.conclude(RESPONSE_AT));
        assertEquals(RESPONSE_AT + 800 * MILLI, check.waitsUntil(false));
    }

    @Test
    void aProvenWitnessLeavesTheOwnerTimeForItsOwnProof() {
        loseTheOwner();

        assertEquals(SILENT_AT + 2_000 * MILLI, check.waitsUntil(true));
    }

    @Test
    void aNewSessionEndsThePoll() {
        loseTheOwner();
        sync.follow(group(Map.of()));
        sync.follow(group(Map.of("witness", peer(Status.ALIVE))));
        roundTrip(RESPONSE_AT);

        assertTrue(check.conclude(RESPONSE_AT));
    }

    @Test
    void aRequestFromTheWitnessDoesNotShowThatThisNodeCanSend() {
        loseTheOwner();
        pollFromWitness();

        assertFalse(check.conclude(RESPONSE_AT));
        assertTrue(check.isAwaitingWitness());
    }

    @Test
    void speakersThatPollEachOtherBothGetAResponse() {
        loseTheOwner();
        pollFromWitness();
        check.conclude(RESPONSE_AT);
        roundTrip(RESPONSE_AT);

        assertEquals(RESPONSE_AT, witness.respondedAt());
        assertTrue(check.conclude(RESPONSE_AT));
    }

    @Test
    void aSuspectThatRecoversBecomesAWitness() {
        GroupSnapshot mistaken = group(Map.of("witness", peer(Status.SUSPECT), "owner", peer(Status.ALIVE)));
        check.follow(withOwner(Status.ALIVE), mistaken, Set.of("owner"), false, SILENT_AT);
        check.follow(mistaken, withOwner(Status.DEAD), Set.of("owner"), false, SILENT_AT);
        check.conclude(SILENT_AT);
        roundTrip(RESPONSE_AT);

        assertTrue(check.conclude(RESPONSE_AT));
    }

    private void pollFromWitness() {
        witness.poll("self");
        witness.send(true, true, RESPONSE_AT, (_, report) -> sync.received(report, RESPONSE_AT));
    }

    private void roundTrip(long now) {
        sync.send(true, true, now, (_, report) -> witness.received(report, now));
        witness.send(true, true, now, (_, report) -> sync.received(report, now));
    }

    private static GroupSnapshot withOwner(Status status) {
        return group(Map.of("witness", peer(Status.ALIVE), "owner", peer(status)));
    }

    private static GroupSnapshot group(Map<String, Peer> peers) {
        return new GroupSnapshot(Phase.JOINED, 0, peers, 0, Long.MAX_VALUE);
    }

    private static Peer peer(Status status) {
        int rules = RuleNegotiation.NEWEST;
        return new Peer(status, Optional.of(new MemberMeta(rules, rules, false, List.of(), false)), 0, 0);
    }
}
