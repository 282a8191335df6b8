package dev.metallbj.memberlist;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.state.Input;
import dev.metallbj.memberlist.state.Member;
import dev.metallbj.memberlist.state.Parameters;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.DatagramDecoder;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.MemberStatus;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.MessageEncoder;
import dev.metallbj.memberlist.wire.Versions;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Steps a {@link MembershipDriver} on real sockets, so that a packet is certain to wait when a TCP ping is refused. */
class RefusedPingTest {
    private static final String PEER = "node-2";

    private final InetAddress address = Loopback.next();
    private final InetAddress peerAddress = Loopback.next();
    private long now;

    @ParameterizedTest
    @CsvSource({"true, LEFT", "false, DEAD"})
    void aWaitingLeaveMessageTakesPrecedence(boolean hasSentLeave, MemberStatus expected) throws IOException {
        try (DatagramSocket peer = new DatagramSocket(AgentSettings.PORT, peerAddress);
                MembershipDriver driver = newDriver()) {
            driver.setPeers(Map.of(PEER, peerAddress));
            driver.step(new Input.Received(
                    new Endpoint(peerAddress, AgentSettings.PORT),
                    new Message.Alive(
                            1, PEER, Bytes.of(peerAddress), AgentSettings.PORT, TestAgent.META, Versions.MEMBERLIST)));
            now = Parameters.FAST.probeInterval().toNanos();
            driver.step(new Input.Tick());
            long sequence = receivePing(peer).sequence();
            driver.step(new Input.StreamConnected(sequence));
            if (hasSentLeave) {
                byte[] leave = MessageEncoder.encode(new Message.Dead(1, PEER, PEER));
                peer.send(new DatagramPacket(leave, leave.length, address, AgentSettings.PORT));
            }

            driver.queueRefusal(new Input.StreamRefused(sequence));
            driver.applyQueuedUpdates();

            assertEquals(
                    List.of(expected),
                    driver.state().members().stream()
                            .filter(member -> member.name().equals(PEER))
                            .map(Member::status)
                            .toList());
        }
    }

    private static Message.Ping receivePing(DatagramSocket peer) throws IOException {
        peer.setSoTimeout((int) TestGroup.SOON.toMillis());
        DatagramDecoder decoder = new DatagramDecoder(Encryption.OFF);
        while (true) {
            DatagramPacket packet = new DatagramPacket(new byte[1_500], 1_500);
            peer.receive(packet);
            for (Message message :
                    decoder.decode(packet.getData(), 0, packet.getLength()).messages()) {
                if (message instanceof Message.Ping ping) {
                    return ping;
                }
            }
        }
    }

    private MembershipDriver newDriver() throws IOException {
        AgentSettings settings = new AgentSettings(
                "node-1",
                address,
                AgentSettings.PORT,
                Parameters.FAST,
                Encryption.OFF,
                false,
                AgentSettings.HANDOFF_QUEUE_DEPTH,
                Duration.ofSeconds(1));
        Delegate delegate = new Delegate() {
            @Override
            public Map<String, InetAddress> peers() {
                return Map.of();
            }

            @Override
            public boolean isOurs(Bytes meta) {
                return true;
            }
        };
        LoopClock clock = LoopClock.startingNow(() -> now);
        return new MembershipDriver(
                new MembershipDriver.Context(
                        settings,
                        clock,
                        delegate,
                        delegate.meter(),
                        new ProblemReporter(delegate.meter(), delegate::problem, delegate::problems),
                        new JoinTracker(),
                        new ViewConfirmation(),
                        new ReceptionTracker(),
                        new IndirectAckCounter(),
                        new PublishedPeers(settings.node(), clock)),
                TestAgent.META,
                new GossipLoop());
    }
}
