package dev.metallbj.speaker.layer2.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.sync.SyncGroup.Message;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.Holding;
import dev.metallbj.speaker.membership.meta.Holding.Standing;
import dev.metallbj.speaker.membership.meta.Holding.Tenure;
import dev.metallbj.speaker.membership.meta.HoldingReport;
import dev.metallbj.speaker.membership.meta.WatchedKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the replication of holdings from speaker b to speaker a (behaviour 7.1). */
final class HoldingSyncTest {
    private static final IpAddress IP = IpAddress.parse("192.0.2.1");
    private static final Holding ELECTED = new Holding(Standing.ELECTED, Tenure.INITIAL, 7, Optional.empty());
    private static final List<Holder> HELD_BY_B = List.of(new Holder("b", ELECTED));

    /** Enough for a few round trips, but not for a retry. */
    private static final Duration MOMENT = Duration.ofMillis(80);

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final SyncGroup group = new SyncGroup("a", "b");
    private final HoldingSync a = group.speaker("a");

    @Test
    void aSpeakerIsPendingUntilItHasReported() {
        assertEquals(Knowledge.PENDING, a.knowledge("b"));
        assertTrue(a.isPending());

        report(Optional.of(ELECTED));

        assertEquals(Knowledge.CURRENT, a.knowledge("b"));
        assertFalse(a.isPending());
        assertEquals(Set.of("b"), a.takeChangedNodes());
        assertEquals(HELD_BY_B, a.holders(IP));
    }

    @ParameterizedTest
    @EnumSource(WatchedKind.class)
    void aSpeakerIsCaughtUpOnlyIfEveryWatchIs(WatchedKind lagging) {
        group.speaker("b").follow(ApiProgress.of(_ -> 7L, _ -> 8L), group.now);
        a.follow(ApiProgress.of(_ -> 6L, kind -> kind == lagging ? 6L : 20L), group.now);
        report(Optional.of(ELECTED));
        assertEquals(Set.of("b"), a.takeChangedNodes());
        assertFalse(a.isCaughtUpWith("b", group.now));

        a.awaitCatchUp("b");
        a.follow(ApiProgress.of(_ -> 6L, _ -> 7L), group.now);

        assertTrue(a.isCaughtUpWith("b", group.now));
        assertEquals(Set.of("b"), a.takeChangedNodes());
    }

    @Test
    void anOldReportDoesNotShowWhatASpeakerHasRead() {
        report(Optional.of(ELECTED));
        assertEquals(Set.of("b"), a.takeChangedNodes());
        group.run(SECOND);
        assertFalse(a.isCaughtUpWith("b", group.now));

        a.watch(Set.of("b"));
        a.awaitCatchUp("b");
        group.run(MOMENT);
        assertTrue(a.isCaughtUpWith("b", group.now));
        assertEquals(Set.of("b"), a.takeChangedNodes());

        group.run(SECOND.multipliedBy(3));
        assertEquals(Set.of(), a.takeChangedNodes(), "later polls cause no evaluation");
    }

    @Test
    void aChangeIsPassedOnOnce() {
        report(Optional.of(ELECTED));
        assertEquals(List.of(IP), changedIps());

        report(Optional.of(ELECTED));
        assertEquals(List.of(), changedIps());

        report(Optional.empty());
        assertEquals(List.of(IP), changedIps());
        assertEquals(List.of(), a.holders(IP));
    }

    @Test
    void anIdleGroupSendsNothingAndSetsNoTimer() {
        report(Optional.of(ELECTED));
        changedIps();
        a.takeChangedNodes();
        group.sent.clear();

        group.run(Duration.ofMinutes(1));

        assertEquals(List.of(), group.sent);
        assertEquals(Long.MAX_VALUE, a.nextDue(group.now));
    }

    @Test
    void holdingsAreWithheldUntilTheSpeakerHasRunItsElections() {
        group.isEvaluated = false;
        report(Optional.of(ELECTED));
        assertEquals(Knowledge.PENDING, a.knowledge("b"));
        assertEquals(List.of(), a.holders(IP));

        group.isEvaluated = true;
        group.run(SECOND);
        assertEquals(HELD_BY_B, a.holders(IP));
    }

    @Test
    void aLongLogIsCurrentOnlyAfterItsLastPage() {
        List<IpAddress> ips = LongStream.range(0, 2_000)
                .mapToObj(low -> new IpAddress(0x2001_0db8_0000_0000L, low))
                .toList();
        ips.forEach(ip -> group.speaker("b").hold(ip, Optional.of(ELECTED)));

        while (a.knowledge("b") == Knowledge.PENDING && group.now < SECOND.toNanos()) {
            group.run(Duration.ofMillis(10));
        }

        assertEquals(Knowledge.CURRENT, a.knowledge("b"));
        ips.forEach(ip -> assertEquals(HELD_BY_B, a.holders(ip), ip::toString));
        for (Message message : group.sent) {
            List<HoldingReport.Change> changes = message.report().page().changes();
            assertTrue(changes.stream().mapToInt(HoldingReport.Change::length).sum() <= HoldingReport.MAX_PAGE_LENGTH);
        }
    }

    @Test
    void aSpeakerThatHasChangesToReportStillRepliesToAPoll() {
        group.run(SECOND);
        HoldingSync b = group.speaker("b");
        a.poll("b");
        a.send(true, true, group.now, (_, report) -> b.received(report, group.now));

        b.hold(IP, Optional.of(ELECTED));
        b.send(true, true, group.now, (_, report) -> a.received(report, group.now));

        assertEquals(group.now, a.respondedAt());
    }

    @Test
    void aLostReportIsRepeated() {
        group.run(MOMENT);
        group.network = _ -> List.of();
        report(Optional.of(ELECTED));
        assertEquals(List.of(), a.holders(IP));

        group.network = SyncGroup.RELIABLE;
        group.run(MOMENT);
        assertEquals(HELD_BY_B, a.holders(IP));
    }

    @Test
    void repeatedReportsDoNotUndoALaterChange() {
        report(Optional.of(ELECTED));
        List<Message> earlier = List.copyOf(group.sent);
        report(Optional.empty());

        earlier.forEach(group::deliver);

        assertEquals(List.of(), a.holders(IP));
    }

    @Test
    void aRestartedSpeakerLosesItsHoldingsAndLearnsThoseOfOthers() {
        IpAddress other = IpAddress.parse("192.0.2.2");
        a.hold(other, Optional.of(ELECTED));
        report(Optional.of(ELECTED));

        group.restart("b");
        group.run(MOMENT);

        assertEquals(List.of(), a.holders(IP));
        assertEquals(List.of(new Holder("a", ELECTED)), group.speaker("b").holders(other));
    }

    @Test
    void theHoldingsOfASpeakerThatGossipLosesAreDiscardedUntilItReturns() {
        report(Optional.of(ELECTED));

        group.setLive("a", List.of());
        assertEquals(Knowledge.NONE, a.knowledge("b"));
        assertEquals(List.of(), a.holders(IP));

        group.setLive("a", List.of("b"));
        group.run(MOMENT);
        assertEquals(HELD_BY_B, a.holders(IP));
    }

    @Test
    void aWatchedSpeakerThatStopsRespondingIsDiscardedUntilItResponds() {
        report(Optional.of(ELECTED));
        a.watch(Set.of("b"));
        group.network = _ -> List.of();

        group.run(Duration.ofMillis(2_500));
        assertEquals(HELD_BY_B, a.holders(IP));
        group.run(SECOND);
        assertEquals(Knowledge.NONE, a.knowledge("b"));
        assertEquals(List.of(), a.holders(IP));

        group.network = SyncGroup.RELIABLE;
        group.run(Duration.ofSeconds(6));
        assertEquals(Knowledge.CURRENT, a.knowledge("b"));
        assertEquals(HELD_BY_B, a.holders(IP));
    }

    /** With UDP blocked, a busy speaker responds to gossip only over TCP, and late. */
    @Test
    void repeatedSuspicionsDoNotExtendTheTimeout() {
        report(Optional.of(ELECTED));
        group.network = _ -> List.of();
        a.poll("b");

        for (int i = 0; i < 4; i++) {
            assertEquals(HELD_BY_B, a.holders(IP));
            runWith(Status.SUSPECT, Duration.ofMillis(300));
            runWith(Status.ALIVE, Duration.ofMillis(220));
        }

        assertEquals(Knowledge.NONE, a.knowledge("b"));
    }

    @Test
    void aSpeakerThatWasPausedForLongGetsTimeToRespond() {
        report(Optional.of(ELECTED));
        group.network = _ -> List.of();
        a.poll("b");

        runWith(Status.SUSPECT, Duration.ofSeconds(4));
        runWith(Status.ALIVE, Duration.ofMillis(800));
        assertEquals(HELD_BY_B, a.holders(IP));

        group.run(Duration.ofMillis(300));
        assertEquals(Knowledge.NONE, a.knowledge("b"));
    }

    @ParameterizedTest
    @CsvSource({"3, 5000", "60, 17000"})
    void theTimeoutExcludesALimitedDelayOfTheOwnGossipThread(long stalledSeconds, long timeoutMillis) {
        report(Optional.of(ELECTED));
        group.network = _ -> List.of();
        a.poll("b");
        group.run(SECOND);
        group.stalledNanos = Duration.ofSeconds(stalledSeconds).toNanos();

        group.run(Duration.ofMillis(timeoutMillis - 1_100));
        assertEquals(HELD_BY_B, a.holders(IP));
        group.run(Duration.ofMillis(300));
        assertEquals(Knowledge.NONE, a.knowledge("b"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStartingSpeakerGetsMoreTimeButDelaysNoOtherDecision(boolean becomesReady) {
        group.network = _ -> List.of();
        group.restart("a");
        HoldingSync sync = group.speaker("a");
        sync.follow(SyncGroup.snapshot(Map.of("b", SyncGroup.startingPeer())));
        group.run(SECOND);
        assertTrue(sync.isPending());
        sync.takeChangedNodes();

        group.run(Duration.ofMillis(1_200));
        assertFalse(sync.isPending());
        assertEquals(Set.of("b"), sync.takeChangedNodes());
        group.run(Duration.ofSeconds(becomesReady ? 1 : 14));
        assertEquals(Knowledge.OVERDUE, sync.knowledge("b"));

        if (becomesReady) {
            group.setLive("a", List.of("b"));
        }
        group.run(Duration.ofMillis(1_500));
        assertEquals(Knowledge.NONE, sync.knowledge("b"));
    }

    @Test
    void withUdpBlockedNeitherAStartNorALateGossipThreadExtendsTheTimeout() {
        group.network = _ -> List.of();
        group.isUdpBlocked = true;
        a.follow(SyncGroup.snapshot(Map.of("b", SyncGroup.startingPeer())));
        group.run(Duration.ofMillis(1_900));
        assertEquals(Knowledge.PENDING, a.knowledge("b"));
        group.stalledNanos = SECOND.toNanos();

        group.run(Duration.ofMillis(200));

        assertEquals(Knowledge.NONE, a.knowledge("b"));
    }

    @Test
    void aSpeakerThatIsShortOfCpuTimesOutAfterTheSameTime() {
        report(Optional.of(ELECTED));
        a.poll("b");

        for (long millis = 0; millis <= 2_000; millis += 200) {
            assertEquals(Knowledge.CURRENT, a.knowledge("b"));
            a.send(true, true, group.now + Duration.ofMillis(millis).toNanos(), (_, _) -> {});
        }

        assertEquals(Knowledge.NONE, a.knowledge("b"));
    }

    @Test
    void aMetalLbSpeakerGetsNoReportsAndConfirmsNothing() {
        a.follow(SyncGroup.snapshot(Map.of("b", new Peer(Status.ALIVE, Optional.empty(), 0, 0))));
        group.setLive("b", List.of());

        group.run(SECOND);

        assertEquals(List.of(), group.sent);
        assertEquals(Knowledge.NONE, a.knowledge("b"));
        assertFalse(a.isPending());
        assertFalse(a.isConfirmedByAll(0));
    }

    @Test
    void onlyASettledResponseConfirmsTheHoldings() {
        group.run(SECOND);
        long since = group.now;
        assertFalse(a.isConfirmedByAll(since));

        group.isSettled = false;
        a.pollAll(since);
        group.run(MOMENT);
        assertFalse(a.isConfirmedByAll(since));

        group.isSettled = true;
        a.pollAll(since);
        group.run(MOMENT);
        assertTrue(a.isConfirmedByAll(since));
    }

    @Test
    void anIpIsContestedWhenASecondHolderStopsButNotAfterAHandover() {
        List<IpAddress> contested = new ArrayList<>();
        a.hold(IP, Optional.of(ELECTED));

        report(Optional.of(new Holding(Standing.RELEASING, Tenure.INITIAL, 7, Optional.empty())));
        report(Optional.empty());
        report(Optional.of(new Holding(Standing.ELECTED, Tenure.INITIAL, 7, Optional.of("a"))));
        report(Optional.empty());
        a.drainContested(contested::add);
        assertEquals(List.of(), contested);

        report(Optional.of(ELECTED));
        report(Optional.empty());
        a.drainContested(contested::add);
        assertEquals(List.of(IP), contested);
    }

    private void runWith(Status status, Duration period) {
        Peer peer = new Peer(status, SyncGroup.peer().meta(), 0, 0);
        a.follow(SyncGroup.snapshot(Map.of("b", peer)));
        group.run(period);
    }

    private void report(Optional<Holding> holding) {
        group.speaker("b").hold(IP, holding);
        group.run(MOMENT);
    }

    private List<IpAddress> changedIps() {
        List<IpAddress> changed = new ArrayList<>();
        a.drainChangedIps(changed::add);
        return changed;
    }
}
