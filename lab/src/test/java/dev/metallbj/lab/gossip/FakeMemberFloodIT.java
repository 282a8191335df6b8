package dev.metallbj.lab.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.run.Await;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.KeyChoice;
import dev.metallbj.memberlist.wire.MemberStatus;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.MessageEncoder;
import dev.metallbj.memberlist.wire.NodeState;
import dev.metallbj.memberlist.wire.StreamEncoder;
import dev.metallbj.memberlist.wire.Versions;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.SpeakerPod;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Sends 50,000 fake members to a speaker that has its production heap size and no gossip key. */
@Timeout(120)
@Tag("slow")
class FakeMemberFloodIT {
    private static final int FAKE_MEMBERS = 50_000;
    private static final int MEMBERS_PER_SYNC = 1_000;
    private static final int PACKETS_PER_MILLISECOND = 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final LoopbackAddresses addresses = new LoopbackAddresses();
    private final IpAddress address = addresses.next();
    private final InetSocketAddress port = at(address);
    private final IpAddress fakeAddress = addresses.next();
    private final DatagramSocket silent = new DatagramSocket(at(fakeAddress));
    private final ServerSocket silentStreams = new ServerSocket();
    private Process speaker = new ProcessBuilder("true").start();

    /** All fake members share one address. The test binds its ports and never replies to the speaker's probes. */
    FakeMemberFloodIT() throws IOException {
        silentStreams.bind(at(fakeAddress));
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

    /** The speaker's live members, CPU time, log lines and reported problems so far. */
    private record Stats(int live, long cpuMillis, int logLines, int problems) {}

    @Test
    void fakeMembersInGossipPacketsDoNotOverloadTheSpeaker() throws Exception {
        start();
        Stats before = stats();
        try (PingProbe pings = new PingProbe(port, "node-1")) {
            sendAll();
            pings.assertAnswered();
        }
        assertNotOverloaded(before, 400);
    }

    @Test
    void fakeMembersInPushPullSyncsDoNotOverloadTheSpeaker() throws Exception {
        start();
        Stats before = stats();
        try (PingProbe pings = new PingProbe(port, "node-1")) {
            pushAll();
            pings.assertAnswered();
        }
        assertNotOverloaded(before, 400);
    }

    @Test
    void aClusterNodeCanJoinDespiteFakeMembers() throws Exception {
        IpAddress own = addresses.next();
        start(own.toString());
        Stats before = stats();
        pushAll();
        sendAll();
        List<SpeakerPod> pods = List.of(new SpeakerPod("node-1", List.of(address), ""));
        try (GossipMember other = new GossipMember("node-2", own, Encryption.OFF, () -> pods)) {
            assertTrue(
                    Await.until(TIMEOUT, () -> other.sees("node-1", Status.ALIVE) && liveMembers() == 1),
                    other::toString);
        }
        assertNotOverloaded(before, 1);
    }

    private void assertNotOverloaded(Stats before, int maxLive) throws IOException {
        Stats after = stats();
        System.out.println("with " + FAKE_MEMBERS + " fake members: " + before + ", then " + after);
        assertTrue(after.live <= maxLive, after::toString);
        assertTrue(after.cpuMillis - before.cpuMillis < 10_000, after::toString);
        assertTrue(after.logLines < 1_000, after::toString);
        assertEquals(1, after.problems, "reported problems");
    }

    private int liveMembers() {
        try {
            return stats().live;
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
                GossipProcessMain.class.getName(),
                address.toString());
        speaker = new ProcessBuilder(
                        Stream.concat(command, Arrays.stream(others)).toList())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertEquals("open", speaker.inputReader().readLine());
        assertTrue(Await.until(TIMEOUT, this::canConnect), "the gossip port is not open");
    }

    private boolean canConnect() {
        try (Socket socket = new Socket()) {
            socket.connect(port);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private Stats stats() throws IOException {
        speaker.outputWriter().write("\n");
        speaker.outputWriter().flush();
        BufferedReader output = speaker.inputReader();
        String line = output.readLine();
        assertTrue(line != null, "the speaker has exited");
        List<Integer> numbers =
                Arrays.stream(line.split(" ")).map(Integer::valueOf).toList();
        return new Stats(numbers.get(0), numbers.get(1), numbers.get(2), numbers.get(3));
    }

    private void sendAll() throws IOException, InterruptedException {
        try (DatagramSocket socket = new DatagramSocket()) {
            for (int i = 0; i < FAKE_MEMBERS; i++) {
                byte[] packet = MessageEncoder.encode(fakeMember(i));
                socket.send(new DatagramPacket(packet, packet.length, port));
                if (i % PACKETS_PER_MILLISECOND == 0) {
                    Thread.sleep(1);
                }
            }
        }
    }

    private void pushAll() throws IOException {
        StreamEncoder encoder = new StreamEncoder(Encryption.OFF, false);
        for (int from = 0; from < FAKE_MEMBERS; from += MEMBERS_PER_SYNC) {
            List<NodeState> nodes = IntStream.range(from, from + MEMBERS_PER_SYNC)
                    .mapToObj(i -> state(fakeMember(i)))
                    .toList();
            byte[] stream =
                    encoder.encode(new Message.PushPull(true, nodes, Bytes.EMPTY), new byte[0], KeyChoice.PRIMARY);
            try (Socket socket = new Socket()) {
                socket.connect(port);
                socket.getOutputStream().write(stream);
                assertTrue(socket.getInputStream().readAllBytes().length > 0, "no push/pull response");
            }
        }
    }

    /**
     * Returns a member with a 200-character name and the largest possible metadata. Every second one claims to be a
     * metallb-java speaker.
     */
    private Message.Alive fakeMember(int number) {
        byte[] meta = new byte[512];
        new Random(number).nextBytes(meta);
        if (number % 2 == 0) {
            System.arraycopy(new byte[] {'m', 'l', 'j', 1, 1, 1}, 0, meta, 0, 6);
        }
        String name = "invented-" + number;
        return new Message.Alive(
                1,
                name + "x".repeat(200 - name.length()),
                Bytes.of(fakeAddress.toBytes()),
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
