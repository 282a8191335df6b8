package dev.metallbj.memberlist;

import static dev.metallbj.memberlist.TestGroup.SOON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.metallbj.memberlist.state.Parameters;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.DatagramDecoder;
import dev.metallbj.memberlist.wire.DatagramEncoder;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.KeyChoice;
import dev.metallbj.memberlist.wire.MemberStatus;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.MessageEncoder;
import dev.metallbj.memberlist.wire.ReplyTo;
import dev.metallbj.memberlist.wire.StreamDecoder;
import dev.metallbj.memberlist.wire.StreamEncoder;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests an agent with two keys beside agents that have only one of them, with real sockets. */
final class AlternateKeyTest {
    private static final Encryption PRIMARY_ONLY = TestAgent.key("primary");
    private static final Encryption ALTERNATE_ONLY = TestAgent.key("alternate");
    private static final Encryption BOTH = twoKeys("primary", "alternate");

    /** The metadata of another implementation. */
    private static final Bytes FOREIGN = Bytes.EMPTY;

    private final List<TestAgent> agents = new ArrayList<>();
    private final NonceGenerator nonces = new NonceGenerator();

    @AfterEach
    void stop() {
        agents.forEach(TestAgent::close);
    }

    /** A migration from MetalLB 0.16.2 and back, and then to an earlier release of this project and MetalLB 0.16.1. */
    @Test
    void aPeerCanChangeItsKeyAtTheSameAddress() throws IOException {
        record Version(Encryption encryption, Bytes meta, KeyChoice expectedKey) {}
        Version alternate = new Version(ALTERNATE_ONLY, FOREIGN, KeyChoice.ALTERNATE);
        TestAgent one = start("node-1", Loopback.next(), BOTH, TestAgent.META, Map.of());
        InetAddress address = Loopback.next();
        for (Version version : List.of(
                alternate,
                new Version(BOTH, TestAgent.META, KeyChoice.PRIMARY),
                alternate,
                new Version(PRIMARY_ONLY, TestAgent.meta(2), KeyChoice.PRIMARY),
                alternate,
                new Version(PRIMARY_ONLY, FOREIGN, KeyChoice.PRIMARY))) {
            try (TestAgent two =
                    start("node-2", address, version.encryption(), version.meta(), Map.of("node-1", one.address))) {
                awaitMembers(one, two);
                Await.until(SOON, one::toString, () -> one.peer("node-2").meta().equals(version.meta()));
                assertEquals(version.expectedKey(), keyOfAck(one, address, version.expectedKey()));
            }
        }
        assertFalse(one.problems.contains(Problem.WRONG_KEY), one::toString);
    }

    /** The peer lists no address, so it sends nothing before it has been contacted. */
    @Test
    void aRequestThatThePeerCannotDecryptIsRepeatedWithItsKey() {
        TestAgent peer = start("node-2", Loopback.next(), ALTERNATE_ONLY, FOREIGN, Map.of());
        Await.until(SOON, peer::toString, () -> peer.is(View.Phase.ALONE));
        TestAgent one = start("node-1", Loopback.next(), BOTH, TestAgent.META, Map.of("node-2", peer.address));
        awaitMembers(one, peer);
        assertFalse(one.problems.contains(Problem.EXCHANGE_REFUSED), one::toString);
    }

    /** The peer always reports an error with the key that the request did not use. */
    @Test
    void aRequestIsRepeatedOnlyOnce() throws IOException {
        InetAddress address = Loopback.next();
        try (ServerSocket server = new ServerSocket(AgentSettings.PORT, 10, address)) {
            server.setSoTimeout((int) SOON.toMillis());
            TestAgent one = start("node-1", Loopback.next(), BOTH, TestAgent.META, Map.of("node-2", address));
            // The agent abandons a stalled sync, so a busy machine can need more than two connections.
            for (int i = 0; i < 10 && !one.problems.contains(Problem.EXCHANGE_REFUSED); i++) {
                rejectWithOtherKey(server);
            }
            Await.until(SOON, one::toString, () -> one.problems.contains(Problem.EXCHANGE_REFUSED));
        }
    }

    /** Packets that were meant for the previous process at an address must not make two agents keep the alternate. */
    @Test
    void anAgentAnswersAMemberOfThisImplementationWithThePrimaryKey() throws IOException {
        TestAgent one = start("node-1", Loopback.next(), BOTH, TestAgent.META, Map.of());
        TestAgent two = start("node-2", Loopback.next(), BOTH, TestAgent.META, Map.of("node-1", one.address));
        awaitMembers(one, two);
        assertEquals(KeyChoice.PRIMARY, keyOfAck(one, two.address, KeyChoice.ALTERNATE));
        assertEquals(KeyChoice.ALTERNATE, keyOfAck(one, Loopback.next(), KeyChoice.ALTERNATE));
    }

    @Test
    void agentsWithTwoOtherKeysReportAWrongKey() {
        try (TestGroup group = new TestGroup()) {
            TestAgent one = group.add("node-1", BOTH).open();
            TestAgent two = group.add("node-2", twoKeys("third", "fourth")).open();
            Await.until(
                    SOON,
                    group::toString,
                    () -> one.problems.contains(Problem.WRONG_KEY) && two.problems.contains(Problem.WRONG_KEY));
            assertFalse(one.seesAnybody());
        }
    }

    private static Encryption twoKeys(String primary, String alternate) {
        return Encryption.with(TestAgent.key(primary)
                .key()
                .orElseThrow()
                .withAlternate(TestAgent.key(alternate).key().orElseThrow()));
    }

    private TestAgent start(
            String node, InetAddress address, Encryption encryption, Bytes meta, Map<String, InetAddress> peers) {
        TestAgent agent = new TestAgent(node, address, encryption, Parameters.FAST, meta, () -> peers);
        agents.add(agent);
        return agent.open();
    }

    private static void awaitMembers(TestAgent one, TestAgent two) {
        Await.until(
                SOON,
                () -> one + " " + two,
                () -> one.sees(two.node, MemberStatus.ALIVE) && two.sees(one.node, MemberStatus.ALIVE));
    }

    /** Pings an agent over UDP from the given address, and returns the key of its ack. */
    private KeyChoice keyOfAck(TestAgent agent, InetAddress from, KeyChoice key) throws IOException {
        byte[] ping = MessageEncoder.encode(new Message.Ping(1, agent.node, ReplyTo.SENDER));
        byte[] packet = new DatagramEncoder(BOTH, false).encode(List.of(ping), false, nonces.next(), key);
        try (DatagramSocket socket = new DatagramSocket(0, from)) {
            socket.setSoTimeout((int) SOON.toMillis());
            socket.send(new DatagramPacket(packet, packet.length, agent.address, AgentSettings.PORT));
            DatagramPacket ack = new DatagramPacket(new byte[2000], 2000);
            socket.receive(ack);
            return new DatagramDecoder(BOTH)
                    .decode(ack.getData(), 0, ack.getLength())
                    .key()
                    .orElseThrow();
        }
    }

    private void rejectWithOtherKey(ServerSocket server) throws IOException {
        try (Socket socket = server.accept()) {
            socket.setSoTimeout((int) SOON.toMillis());
            StreamDecoder decoder = new StreamDecoder(BOTH);
            byte[] bytes = new byte[2000];
            StreamDecoder.Outcome outcome;
            do {
                int length = socket.getInputStream().read(bytes);
                outcome = length < 0 ? decoder.end() : decoder.receive(bytes, 0, length);
            } while (outcome instanceof StreamDecoder.Outcome.Incomplete);
            KeyChoice used = assertInstanceOf(StreamDecoder.Outcome.Complete.class, outcome)
                    .key()
                    .orElseThrow();
            KeyChoice other = used == KeyChoice.PRIMARY ? KeyChoice.ALTERNATE : KeyChoice.PRIMARY;
            socket.getOutputStream()
                    .write(new StreamEncoder(BOTH, false).encode(new Message.Failure("no key"), nonces.next(), other));
        }
    }
}
