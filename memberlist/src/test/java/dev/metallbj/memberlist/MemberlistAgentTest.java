package dev.metallbj.memberlist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.memberlist.View.Phase;
import dev.metallbj.memberlist.state.Parameters;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.MemberStatus;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests groups of agents with real sockets on loopback. */
class MemberlistAgentTest {
    private static final Duration SOON = TestGroup.SOON;

    @Test
    void membersJoinAndShareMetadata() {
        try (TestGroup group = TestGroup.of(3, TestAgent.key("secret"))) {
            TestAgent one = group.get(0);
            assertEquals(Set.of("node-2", "node-3"), one.view().peers().keySet());
            assertEquals(TestAgent.META, one.peer("node-2").meta());
            assertEquals(Parameters.FAST.shortestDetection(3), one.view().shortestDetection());
            group.get(1).agent.setMetadata(TestAgent.meta(2));
            Await.until(
                    SOON,
                    group::toString,
                    () -> TestAgent.meta(2).equals(one.peer("node-2").meta()));
            Await.until(
                    SOON,
                    group::toString,
                    () -> one.metric("members{state=\"alive\"}") == 3
                            && one.metric("probe_rtt_seconds_count") > 2
                            && one.metric("packets_sent_total{transport=\"udp\"}") > 2
                            && one.metric("bytes_received_total{transport=\"tcp\"}") > 0);
            group.all().forEach(agent -> assertEquals(0, agent.problems.size(), agent::toString));
        }
    }

    @Test
    void repeatedRequestsDoNotChangeTheView() {
        try (TestGroup group = TestGroup.of(2, Encryption.OFF)) {
            TestAgent one = group.get(0);
            Await.sleep(100);
            int changes = one.changes.get();
            View before = one.view();
            one.agent.setMetadata(TestAgent.META);
            one.agent.open();
            one.agent.peersChanged();
            one.agent.setWatchedMembers(Set.of("node-2"));
            one.agent.setWatchedMembers(Set.of("node-2"));
            Await.sleep(300);
            assertEquals(before, one.view());
            assertEquals(changes, one.changes.get(), "published again");
        }
    }

    /** The port of a dead process refuses connections, so there is no need to wait for a suspicion to expire. */
    @Test
    void aKilledMemberIsDeclaredDeadQuicklyAndCanRejoin() {
        try (TestGroup group = TestGroup.of(3, TestAgent.key("secret"))) {
            TestAgent one = group.get(0);
            TestAgent killed = group.get(2);
            // Waits for a round of probes, so that the port is known to accept connections.
            Await.sleep(500);
            long heardBefore = System.nanoTime();
            killed.close();
            Await.until(Duration.ofSeconds(3), group::toString, () -> one.sees("node-3", MemberStatus.DEAD));
            assertEquals(TestAgent.META, one.peer("node-3").meta(), "a dead member keeps its metadata");
            assertTrue(
                    one.peer("node-3").heardAt() - heardBefore < 1_000_000_000, "the time of last contact is too late");
            assertEquals(Phase.JOINED, one.view().phase());
            group.add("node-3", killed.address, TestAgent.key("secret"), Parameters.FAST)
                    .open();
            Await.until(SOON, group::toString, () -> one.sees("node-3", MemberStatus.ALIVE));
        }
    }

    @Test
    void aLeavingMemberNotifiesTheGroupAndStopsSending() throws InterruptedException {
        try (TestGroup group = TestGroup.of(3, Encryption.OFF)) {
            TestAgent leaving = group.get(0);
            leaving.agent.leave();
            assertTrue(leaving.agent.awaitLeft(1_000));
            for (TestAgent other : group.all().subList(1, 3)) {
                Await.until(SOON, group::toString, () -> other.sees("node-1", MemberStatus.LEFT));
            }
            double sent = leaving.metric("packets_sent_total{transport=\"udp\"}");
            Await.sleep(300);
            assertEquals(sent, leaving.metric("packets_sent_total{transport=\"udp\"}"), "it must stop sending");
            assertEquals(Long.MAX_VALUE, leaving.agent.dueAt());
        }
    }

    /** The two groups have never had contact, as after a partition. */
    @Test
    void twoGroupsMerge() {
        Encryption key = TestAgent.key("secret");
        try (TestGroup one = TestGroup.of(2, key);
                TestGroup other = new TestGroup()) {
            other.add("node-3", key).open();
            other.add("node-4", key).open();
            other.settled();
            one.listed("node-3", other.get(0).address);
            long took = Await.until(
                    SOON,
                    () -> one + " " + other,
                    () -> one.all().stream()
                                    .allMatch(a -> a.sees("node-3", MemberStatus.ALIVE)
                                            && a.sees("node-4", MemberStatus.ALIVE))
                            && other.all().stream()
                                    .allMatch(a -> a.sees("node-1", MemberStatus.ALIVE)
                                            && a.sees("node-2", MemberStatus.ALIVE)));
            assertTrue(took < 2_000, took + " ms");
        }
    }

    @Test
    void leavingBeforeThePortOpensCompletesImmediately() throws InterruptedException {
        try (TestGroup group = new TestGroup()) {
            TestAgent one = group.add("node-1", Encryption.OFF);
            one.agent.leave();
            assertTrue(one.agent.awaitLeft(1_000));
        }
    }

    /** An application uses this time to detect CPU starvation. */
    @Test
    void theNextDueTimeIsAheadWhileTheLoopKeepsUp() {
        try (TestGroup group = TestGroup.of(2, Encryption.OFF)) {
            TestAgent one = group.get(0);
            int late = 0;
            for (int i = 0; i < 200; i++) {
                late += System.nanoTime() - one.agent.dueAt() > 50_000_000 ? 1 : 0;
                Await.sleep(2);
            }
            assertTrue(late < 20, late + " of 200 times more than 50 ms behind");
        }
    }
}
