package dev.metallbj.memberlist;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.state.Member;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.MemberStatus;
import dev.metallbj.memberlist.wire.NodeState;
import dev.metallbj.memberlist.wire.Versions;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks in virtual time how peers' reports about a joining member are interpreted. */
class ReceptionTrackerTest {
    private static final long MILLI = Duration.ofMillis(1).toNanos();
    private static final Endpoint ADDRESS = new Endpoint(InetAddress.ofLiteral("192.0.2.1"), 7946);
    private static final Bytes OLD = TestAgent.meta(1);
    private static final Bytes NEW = TestAgent.meta(2);

    private final ReceptionTracker tracker = new ReceptionTracker();
    private long incarnation = 1;

    @Test
    void aRestartedProcessWasLiveIfAPeerListsItsPredecessor() {
        assertEquals(Reception.NONE, tracker.reception());
        receiveEntry(5, MemberStatus.ALIVE, OLD, 4);
        assertEquals(new Reception(5 * MILLI, true, OLD), tracker.reception());
        receiveEntry(6, MemberStatus.SUSPECT, NEW, 1);
        assertEquals(5 * MILLI, tracker.reception().at(), "an echo of its own update");
    }

    @Test
    void aPeerWithoutAnEntryIsOverriddenByOneWithAnOldEntry() {
        tracker.recordEntry(Optional.empty(), self(), 5 * MILLI);
        assertEquals(new Reception(5 * MILLI, false, Bytes.EMPTY), tracker.reception());
        receiveEntry(6, MemberStatus.ALIVE, NEW, 1);
        assertEquals(5 * MILLI, tracker.reception().at());
        receiveEntry(7, MemberStatus.ALIVE, OLD, 1);
        assertEquals(new Reception(7 * MILLI, true, OLD), tracker.reception());
    }

    @Test
    void aDeadEntryOverridesLiveEntries() {
        receiveEntry(5, MemberStatus.ALIVE, OLD, 4);
        receiveEntry(6, MemberStatus.DEAD, OLD, 4);
        receiveEntry(7, MemberStatus.ALIVE, OLD, 4);
        assertEquals(new Reception(6 * MILLI, false, OLD), tracker.reception());
    }

    @Test
    void reportsAfterTheCorrectionWindowAreIgnored() {
        receiveEntry(5, MemberStatus.ALIVE, OLD, 4);
        receiveEntry(305, MemberStatus.DEAD, OLD, 4);
        tracker.recordDeadMessage(self(), 400 * MILLI);
        assertEquals(5 * MILLI, tracker.reception().at());
    }

    @Test
    void eachRejoinGetsANewReception() {
        receiveEntry(5, MemberStatus.LEFT, OLD, 4);
        assertEquals(new Reception(5 * MILLI, false, OLD), tracker.reception());
        tracker.begin();
        tracker.begin();
        incarnation = 9;
        receiveEntry(9_000, MemberStatus.ALIVE, NEW, 9);
        assertEquals(new Reception(9_000 * MILLI, true, NEW), tracker.reception(), "no peer declared it dead");
        tracker.begin();
        tracker.recordDeadMessage(self(), 20_000 * MILLI);
        assertEquals(new Reception(20_000 * MILLI, false, NEW), tracker.reception());
    }

    @Test
    void aDeadMessageBeforeASyncKeepsTheCurrentMetadata() {
        tracker.recordEntry(Optional.empty(), self(), 5 * MILLI);
        tracker.begin();

        tracker.recordDeadMessage(self(), 3_000 * MILLI);
        receiveEntry(3_001, MemberStatus.DEAD, NEW, 1);

        assertEquals(new Reception(3_000 * MILLI, false, NEW), tracker.reception());
    }

    @Test
    void restartedProcessLearnsItsOldMetaWhenTheDeadMessageArrivesFirst() {
        tracker.recordDeadMessage(self(), 5 * MILLI);
        receiveEntry(6, MemberStatus.DEAD, OLD, 4);

        assertEquals(new Reception(6 * MILLI, false, OLD), tracker.reception());
    }

    private void receiveEntry(long millis, MemberStatus status, Bytes meta, long listed) {
        NodeState entry =
                new NodeState("node-1", Bytes.of(ADDRESS.address()), 7946, meta, listed, status, Versions.MEMBERLIST);
        tracker.recordEntry(Optional.of(entry), self(), millis * MILLI);
    }

    private Member self() {
        return new Member("node-1", ADDRESS, NEW, incarnation, Versions.MEMBERLIST, MemberStatus.ALIVE, 0, 0, false);
    }
}
