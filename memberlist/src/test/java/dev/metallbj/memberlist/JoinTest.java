package dev.metallbj.memberlist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.memberlist.View.Phase;
import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.state.Parameters;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.MemberStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests joining, rejoining and confirming the view, with real sockets. */
class JoinTest {
    private static final Duration SOON = TestGroup.SOON;
    private static final Duration ALONE_TIMEOUT = Duration.ofSeconds(6);

    @Test
    void withoutPeersAMemberIsAloneAsSoonAsItOpens() {
        try (TestAgent one = new TestAgent("node-1", Loopback.next(), Encryption.OFF, Parameters.FAST, Map::of)) {
            one.agent.peersChanged();
            Await.sleep(200);
            assertEquals(Phase.STARTING, one.view().phase(), "the port is not open yet");
            one.agent.open();
            long took = Await.until(SOON, one::toString, () -> one.is(Phase.ALONE));
            assertTrue(took < 1_000, took + " ms");
        }
    }

    @Test
    void isAloneAfterTwoSecondsOfRefusalsAndJoinsWhenAPeerStarts() {
        try (TestGroup group = new TestGroup()) {
            TestAgent one = group.add("node-1", Encryption.OFF);
            InetAddress refusing = Loopback.next();
            group.listed("node-2", refusing);
            long started = System.nanoTime();
            one.open();
            Await.until(ALONE_TIMEOUT, one::toString, () -> one.is(Phase.ALONE));
            assertTrue(one.view().since() - started >= 2_000_000_000, "it must retry for two seconds");
            TestAgent two = group.add("node-2", refusing, Encryption.OFF, Parameters.FAST);
            two.open();
            Await.until(SOON, group::toString, () -> one.is(Phase.JOINED) && two.is(Phase.JOINED));
            assertTrue(one.sees("node-2", MemberStatus.ALIVE));
        }
    }

    /** The kernel accepts the connections, but no process responds. */
    @Test
    void isAloneWhenPeersDoNotRespond() throws IOException {
        try (TestGroup group = new TestGroup();
                ServerSocketChannel silent = ServerSocketChannel.open()) {
            InetAddress address = Loopback.next();
            silent.bind(SocketAddresses.socketAddress(new Endpoint(address, AgentSettings.PORT)), 1);
            TestAgent one = group.add("node-1", Encryption.OFF);
            group.listed("node-2", address);
            one.open();
            Await.until(ALONE_TIMEOUT, one::toString, () -> one.is(Phase.ALONE));
        }
    }

    @Test
    void aFailedBindIsRetriedAndReportedOnce() throws IOException {
        try (TestGroup group = new TestGroup()) {
            TestAgent two = group.add("node-2", Encryption.OFF).open();
            TestAgent one = group.add("node-1", Encryption.OFF);
            try (ServerSocket taken = new ServerSocket()) {
                taken.bind(SocketAddresses.socketAddress(new Endpoint(one.address, AgentSettings.PORT)));
                one.open();
                Await.until(SOON, one::toString, () -> one.metric("problems_total{problem=\"bind_failed\"}") >= 3);
                assertEquals(List.of(Problem.BIND_FAILED), one.problems);
                assertTrue(
                        one.messages.getFirst().contains(one.addressText() + ":" + AgentSettings.PORT), one::toString);
                assertEquals(Phase.STARTING, one.view().phase());
            }
            Await.until(SOON, group::toString, () -> one.is(Phase.JOINED) && two.is(Phase.JOINED));
        }
    }

    @Test
    void anAddressOfAnotherMachineCannotBeOpened() {
        try (TestGroup group = new TestGroup()) {
            TestAgent one = group.add("node-1", InetAddress.ofLiteral("192.0.2.77"), Encryption.OFF, Parameters.FAST);
            one.open();
            Await.until(SOON, one::toString, () -> one.problems.contains(Problem.BIND_FAILED));
            assertTrue(one.messages.getFirst().contains("192.0.2.77"), one::toString);
        }
    }

    @Test
    void rejoinRestartsTheJoin() {
        try (TestGroup group = TestGroup.of(3, Encryption.OFF)) {
            TestAgent one = group.get(0);
            long before = one.view().since();
            one.agent.rejoin();
            assertEquals(Phase.STARTING, one.view().phase(), "the phase changes immediately");
            Await.until(SOON, one::toString, () -> one.is(Phase.JOINED));
            assertTrue(one.view().since() > before);
        }
    }

    @Test
    void aRestartedMemberLearnsThatItWasDeclaredDead() {
        try (TestGroup group = TestGroup.of(3, Encryption.OFF)) {
            TestAgent one = group.get(0);
            assertFalse(one.view().reception().wasLive(), "it was new");
            one.agent.rejoin();
            Await.until(SOON, one::toString, () -> one.view().reception().wasLive());
            TestAgent other = group.get(1);
            other.agent.setMetadata(TestAgent.meta(7));
            // The restarted member may sync with either survivor first, so both must be up to date.
            List<TestAgent> survivors = List.of(one, group.get(2));
            for (TestAgent survivor : survivors) {
                Await.until(
                        SOON,
                        survivor::toString,
                        () -> survivor.peer("node-2").meta().equals(TestAgent.meta(7)));
            }
            other.close();
            for (TestAgent survivor : survivors) {
                Await.until(SOON, survivor::toString, () -> survivor.sees("node-2", MemberStatus.DEAD));
            }
            TestAgent next = group.add("node-2", other.address, Encryption.OFF, Parameters.FAST);
            next.open();
            Await.until(SOON, next::toString, () -> next.is(Phase.JOINED));
            assertFalse(next.view().reception().wasLive(), next::toString);
            assertEquals(TestAgent.meta(7), next.view().reception().meta(), "its previous metadata");
        }
    }

    @Test
    void rejoinWithoutReachablePeersEndsAlone() {
        try (TestGroup group = TestGroup.of(2, Encryption.OFF)) {
            TestAgent one = group.get(0);
            group.get(1).close();
            one.agent.rejoin();
            Await.until(ALONE_TIMEOUT, one::toString, () -> one.is(Phase.ALONE));
        }
    }

    @Test
    void confirmCompletesWithLiveAndWithDeadPeers() {
        try (TestGroup group = TestGroup.of(3, Encryption.OFF)) {
            TestAgent one = group.get(0);
            long since = System.nanoTime();
            one.agent.confirm(since);
            long took = Await.until(SOON, one::toString, () -> one.view().confirmedAt() >= since);
            assertTrue(took < 250, "expected a response before the timeout: " + took + " ms");
            group.get(1).close();
            group.get(2).close();
            long later = System.nanoTime();
            one.agent.confirm(later);
            Await.until(SOON, one::toString, () -> one.view().confirmedAt() >= later);
        }
    }

    /** Members that accept a connection but do not respond cost the full timeout. Repeated calls do not extend it. */
    @Test
    void confirmWaits300MillisecondsForUnresponsiveMembers() throws IOException {
        try (TestGroup group = TestGroup.of(2, Encryption.OFF);
                ServerSocketChannel silent = ServerSocketChannel.open()) {
            TestAgent one = group.get(0);
            group.get(1).close();
            silent.bind(SocketAddresses.socketAddress(new Endpoint(group.get(1).address, AgentSettings.PORT)), 64);
            long since = System.nanoTime();
            for (int i = 0; i < 20 && one.view().confirmedAt() < since; i++) {
                one.agent.confirm(since);
                Await.sleep(50);
            }
            long waited = one.view().confirmedAt() - since;
            assertTrue(waited >= 250_000_000 && waited < 950_000_000, waited / 1_000_000 + " ms");
        }
    }

    @Test
    void confirmCompletesWithoutMembers() {
        try (TestGroup group = new TestGroup()) {
            TestAgent one = group.add("node-1", Encryption.OFF);
            long since = System.nanoTime();
            one.agent.confirm(since);
            Await.until(SOON, one::toString, () -> one.view().confirmedAt() >= since);
        }
    }
}
