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

/** What the others say of a member that comes to them, in made-up time. */
class ReceptionTrackerTest {
    private static final long MILLI = Duration.ofMillis(1).toNanos();
    private static final Endpoint ADDRESS = new Endpoint(InetAddress.ofLiteral("192.0.2.1"), 7946);
    private static final Bytes OLD = TestAgent.meta(1);
    private static final Bytes NEW = TestAgent.meta(2);

    private final ReceptionTracker arrival = new ReceptionTracker();
    private long incarnation = 1;

    @Test
    void aNewProcessIsHeldForLiveWhereTheOneBeforeItIsListed() {
        assertEquals(Reception.NONE, arrival.reception());
        hear(5, MemberStatus.ALIVE, OLD, 4);
        assertEquals(new Reception(5 * MILLI, true, OLD), arrival.reception());
        hear(6, MemberStatus.SUSPECT, NEW, 1);
        assertEquals(5 * MILLI, arrival.reception().at(), "its own news");
    }

    @Test
    void aNewcomerWhoKnowsNobodySaysNothing() {
        arrival.listed(Optional.empty(), self(), 5 * MILLI);
        assertEquals(new Reception(5 * MILLI, false, Bytes.EMPTY), arrival.reception());
        hear(6, MemberStatus.ALIVE, NEW, 1);
        assertEquals(5 * MILLI, arrival.reception().at());
        hear(7, MemberStatus.ALIVE, OLD, 1);
        assertEquals(new Reception(7 * MILLI, true, OLD), arrival.reception());
    }

    @Test
    void whoHasBuriedItIsRightWhateverTheOthersSay() {
        hear(5, MemberStatus.ALIVE, OLD, 4);
        hear(6, MemberStatus.DEAD, OLD, 4);
        hear(7, MemberStatus.ALIVE, OLD, 4);
        assertEquals(new Reception(6 * MILLI, false, OLD), arrival.reception());
    }

    @Test
    void afterAMomentTheOthersOnlyAnswerWhatItSays() {
        hear(5, MemberStatus.ALIVE, OLD, 4);
        hear(305, MemberStatus.DEAD, OLD, 4);
        arrival.buried(self(), 400 * MILLI);
        assertEquals(5 * MILLI, arrival.reception().at());
    }

    @Test
    void eachTimeThatItComesItIsToldAnew() {
        hear(5, MemberStatus.LEFT, OLD, 4);
        assertEquals(new Reception(5 * MILLI, false, OLD), arrival.reception());
        arrival.begin();
        arrival.begin();
        incarnation = 9;
        hear(9_000, MemberStatus.ALIVE, NEW, 9);
        assertEquals(new Reception(9_000 * MILLI, true, NEW), arrival.reception(), "nobody has missed it");
        arrival.begin();
        arrival.buried(self(), 20_000 * MILLI);
        assertEquals(new Reception(20_000 * MILLI, false, NEW), arrival.reception());
    }

    @Test
    void whoHearsOfItsDeathBeforeAnyExchangeIsRememberedAllTheSame() {
        arrival.listed(Optional.empty(), self(), 5 * MILLI);
        arrival.begin();

        arrival.buried(self(), 3_000 * MILLI);
        hear(3_001, MemberStatus.DEAD, NEW, 1);

        assertEquals(new Reception(3_000 * MILLI, false, NEW), arrival.reception());
    }

    @Test
    void restartedProcessLearnsItsOldMetaWhenTheDeadMessageArrivesFirst() {
        arrival.buried(self(), 5 * MILLI);
        hear(6, MemberStatus.DEAD, OLD, 4);

        assertEquals(new Reception(6 * MILLI, false, OLD), arrival.reception());
    }

    private void hear(long millis, MemberStatus status, Bytes meta, long listed) {
        NodeState entry =
                new NodeState("node-1", Bytes.of(ADDRESS.address()), 7946, meta, listed, status, Versions.MEMBERLIST);
        arrival.listed(Optional.of(entry), self(), millis * MILLI);
    }

    private Member self() {
        return new Member("node-1", ADDRESS, NEW, incarnation, Versions.MEMBERLIST, MemberStatus.ALIVE, 0, 0, false);
    }
}
