package dev.metallbj.memberlist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.wire.DatagramDecoder;
import dev.metallbj.memberlist.wire.DatagramEncoder;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.KeyChoice;
import dev.metallbj.memberlist.wire.MemberStatus;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.MessageEncoder;
import dev.metallbj.memberlist.wire.Mutations;
import dev.metallbj.memberlist.wire.ReplyTo;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Sends seeded mutations of valid packets and streams to a running agent; {@code -Dfuzz.inputs=N} sets how many. The
 * messages contain documentation addresses, which a socket bound to loopback cannot reach.
 */
class AgentFuzzTest {
    private static final int INPUTS = Integer.getInteger("fuzz.inputs", 50_000) / 5;
    private static final long SEED = Long.getLong("fuzz.seed", 7946);

    /** Few enough packets to fit into the kernel's buffer. */
    private static final int BURST = 50;

    private final Mutations mutations = new Mutations(new Random(SEED));

    @Test
    void mutatedDatagramsDoNotStopTheAgent() throws IOException {
        try (TestGroup group = TestGroup.of(2, Encryption.OFF);
                DatagramSocket socket = new DatagramSocket(0)) {
            TestAgent one = group.get(0);
            List<byte[]> seeds = Mutations.datagrams();
            double before = one.metric("packets_received_total{transport=\"udp\"}");
            for (int sent = 0; sent < INPUTS; sent += BURST) {
                for (int i = 0; i < BURST; i++) {
                    socket.send(packet(one, mutations.of(seeds)));
                }
                double least = before + 0.9 * sent;
                Await.until(
                        TestGroup.SOON,
                        () -> "the agent stopped reading",
                        () -> one.metric("packets_received_total{transport=\"udp\"}") >= least);
            }
            assertEquals(0, one.metric("drops_total{reason=\"internal_error\"}"));
            assertTrue(one.metric("drops_total{reason=\"truncated\"}") > INPUTS / 100.0, "mutations have no effect");
            Await.until(TestGroup.SOON, one::toString, () -> one.sees("node-2", MemberStatus.ALIVE));
            assertTrue(acksPing(one), "the agent must ack a ping");
        }
    }

    @Test
    void mutatedStreamsDoNotStopTheAgent() throws IOException {
        try (TestGroup group = TestGroup.of(2, Encryption.OFF)) {
            TestAgent one = group.get(0);
            List<byte[]> seeds = Mutations.streams();
            for (int i = 0; i < INPUTS / 40; i++) {
                try (Socket stream = new Socket()) {
                    stream.connect(SocketAddresses.socketAddress(new Endpoint(one.address, AgentSettings.PORT)));
                    stream.getOutputStream().write(mutations.of(seeds));
                    stream.shutdownOutput();
                    stream.getInputStream().readAllBytes();
                } catch (SocketException e) {
                    // The agent may close the stream before it has read everything.
                }
            }
            assertEquals(0, one.metric("drops_total{reason=\"internal_error\"}"));
            assertTrue(
                    one.metric("packets_received_total{transport=\"tcp\"}") > INPUTS / 800.0,
                    "too few mutations are valid");
            Await.until(TestGroup.SOON, one::toString, () -> one.sees("node-2", MemberStatus.ALIVE));
            assertTrue(acksPing(one), "the agent must ack a ping");
        }
    }

    private static DatagramPacket packet(TestAgent to, byte[] bytes) {
        return new DatagramPacket(
                bytes, bytes.length, SocketAddresses.socketAddress(new Endpoint(to.address, AgentSettings.PORT)));
    }

    private static boolean acksPing(TestAgent agent) throws IOException {
        byte[] ping = new DatagramEncoder(Encryption.OFF, false)
                .encode(
                        List.of(MessageEncoder.encode(new Message.Ping(0xabcdef, agent.node, ReplyTo.SENDER))),
                        false,
                        new byte[12],
                        KeyChoice.PRIMARY);
        try (DatagramSocket socket = new DatagramSocket(0)) {
            socket.setSoTimeout(5_000);
            socket.send(packet(agent, ping));
            DatagramPacket answer = new DatagramPacket(new byte[65_535], 65_535);
            socket.receive(answer);
            return new DatagramDecoder(Encryption.OFF)
                    .decode(answer.getData(), 0, answer.getLength()).messages().stream()
                            .anyMatch(message -> message instanceof Message.Ack ack && ack.sequence() == 0xabcdef);
        }
    }
}
