package dev.metallbj.lab.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.run.Await;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.MemberStatus;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.MessageEncoder;
import dev.metallbj.memberlist.wire.NodeState;
import dev.metallbj.memberlist.wire.StreamEncoder;
import dev.metallbj.memberlist.wire.Versions;
import dev.metallbj.speaker.gossip.Group.Status;
import dev.metallbj.speaker.gossip.SpeakerPod;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Members are invented by the ten thousand for a speaker with as little memory as it has in a cluster, and no key. */
@Timeout(120)
class InventedMembersIT {
    private static final int INVENTED = 50_000;
    private static final int IN_ONE_EXCHANGE = 1_000;
    private static final int PER_MILLISECOND = 10;
    private static final Duration SOON = Duration.ofSeconds(8);

    private final LoopbackAddresses addresses = new LoopbackAddresses();
    private final IpAddress address = addresses.next();
    private final InetSocketAddress port = at(address);
    private final IpAddress nobody = addresses.next();
    private final DatagramSocket silent = new DatagramSocket(at(nobody));
    private final ServerSocket silentStreams = new ServerSocket();
    private Process speaker = new ProcessBuilder("true").start();

    /** All who are invented are said to be at one address, where this test holds the ports and does not answer: the speaker asks them. */
    InventedMembersIT() throws IOException {
        silentStreams.bind(at(nobody));
    }

    @AfterEach
    void close() throws IOException {
        speaker.destroyForcibly();
        silent.close();
        silentStreams.close();
    }

    private static InetSocketAddress at(IpAddress address) {
        return new InetSocketAddress(address.toString(), GossipMember.PORT);
    }

    /** What it has come to. */
    private record Figures(int live, long cpuMillis, int logLines, int problems) {}

    @Test
    void byGossip() throws Exception {
        start();
        Figures before = figures();
        try (Pings pings = new Pings(port, "node-1")) {
            sendAll();
            pings.assertAnswered();
        }
        assertUnharmed(before, 400);
    }

    @Test
    void byExchanges() throws Exception {
        start();
        Figures before = figures();
        try (Pings pings = new Pings(port, "node-1")) {
            exchangeAll();
            pings.assertAnswered();
        }
        assertUnharmed(before, 400);
    }

    @Test
    void aNodeOfTheClusterJoinsAmongThem() throws Exception {
        IpAddress own = addresses.next();
        start(own.toString());
        Figures before = figures();
        exchangeAll();
        sendAll();
        List<SpeakerPod> pods = List.of(new SpeakerPod("node-1", List.of(address), ""));
        try (GossipMember other = new GossipMember("node-2", own, Encryption.OFF, () -> pods)) {
            assertTrue(
                    Await.until(SOON, () -> other.sees("node-1", Status.ALIVE) && liveThere() == 1), other::toString);
        }
        assertUnharmed(before, 1);
    }

    private void assertUnharmed(Figures before, int most) throws IOException {
        Figures after = figures();
        System.out.println("with " + INVENTED + " invented members: " + before + ", then " + after);
        assertTrue(after.live <= most, after::toString);
        assertTrue(after.cpuMillis - before.cpuMillis < 10_000, after::toString);
        assertTrue(after.logLines < 1_000, after::toString);
        assertEquals(1, after.problems, "told once");
    }

    private int liveThere() {
        try {
            return figures().live;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void start(String... others) throws IOException {
        Stream<String> command = Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmn4m",
                "-Xmx40m",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                SmallSpeaker.class.getName(),
                address.toString());
        speaker = new ProcessBuilder(
                        Stream.concat(command, Arrays.stream(others)).toList())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertEquals("open", speaker.inputReader().readLine());
        assertTrue(Await.until(SOON, this::canConnect), "no port");
    }

    private boolean canConnect() {
        try (Socket socket = new Socket()) {
            socket.connect(port);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private Figures figures() throws IOException {
        speaker.outputWriter().write("\n");
        speaker.outputWriter().flush();
        BufferedReader output = speaker.inputReader();
        String line = output.readLine();
        assertTrue(line != null, "the speaker has ended");
        List<Integer> numbers =
                Arrays.stream(line.split(" ")).map(Integer::valueOf).toList();
        return new Figures(numbers.get(0), numbers.get(1), numbers.get(2), numbers.get(3));
    }

    private void sendAll() throws IOException, InterruptedException {
        try (DatagramSocket socket = new DatagramSocket()) {
            for (int i = 0; i < INVENTED; i++) {
                byte[] packet = MessageEncoder.encode(invented(i));
                socket.send(new DatagramPacket(packet, packet.length, port));
                if (i % PER_MILLISECOND == 0) {
                    Thread.sleep(1);
                }
            }
        }
    }

    private void exchangeAll() throws IOException {
        StreamEncoder encoder = new StreamEncoder(Encryption.OFF, false);
        for (int from = 0; from < INVENTED; from += IN_ONE_EXCHANGE) {
            List<NodeState> nodes = IntStream.range(from, from + IN_ONE_EXCHANGE)
                    .mapToObj(i -> state(invented(i)))
                    .toList();
            byte[] stream = encoder.encode(new Message.PushPull(true, nodes, Bytes.EMPTY), new byte[0]);
            try (Socket socket = new Socket()) {
                socket.connect(port);
                socket.getOutputStream().write(stream);
                assertTrue(socket.getInputStream().readAllBytes().length > 0, "an answer");
            }
        }
    }

    /** Names of 200 characters, and as much metadata as there may be; half of them say that they are of our kind. */
    private Message.Alive invented(int number) {
        byte[] meta = new byte[512];
        new Random(number).nextBytes(meta);
        if (number % 2 == 0) {
            System.arraycopy(new byte[] {'m', 'l', 'j', 1, 1, 1}, 0, meta, 0, 6);
        }
        String name = "invented-" + number;
        return new Message.Alive(
                1,
                name + "x".repeat(200 - name.length()),
                Bytes.of(nobody.toBytes()),
                GossipMember.PORT,
                Bytes.of(meta),
                Versions.MEMBERLIST);
    }

    private static NodeState state(Message.Alive alive) {
        return new NodeState(
                alive.node(),
                alive.address(),
                alive.port(),
                alive.meta(),
                alive.incarnation(),
                MemberStatus.ALIVE,
                alive.versions());
    }
}
