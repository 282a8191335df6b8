package dev.metallbj.memberlist;

import dev.metallbj.memberlist.VirtualNetwork.Channel;
import dev.metallbj.memberlist.VirtualNetwork.Protocol;
import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.wire.DatagramEncoder;
import dev.metallbj.memberlist.wire.KeyChoice;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the production {@link MemberlistAgent} without a thread or sockets. This class is in the library's package
 * because the step function is not part of its public API.
 */
public final class VirtualAgent {
    private static final long MILLISECOND = 1_000_000;

    /** About as many packets as fit into the socket's receive buffer. */
    private static final int RECEIVE_QUEUE_LENGTH = 1_000;

    @SuppressWarnings("ArrayRecordComponent") // only carries the bytes, and is never compared
    private record Packet(Endpoint from, byte[] bytes) {}

    final VirtualNetwork network;
    private final SplittableRandom random;
    private final Runnable wakeUp;
    private final Queue<Packet> packets = new ArrayDeque<>();
    private final Queue<Runnable> streamWork = new ArrayDeque<>();
    private @Nullable GossipEngine engine;
    private @Nullable VirtualStreams streams;

    /** @param wakeUp requests a call of {@link #step} */
    public VirtualAgent(VirtualNetwork network, SplittableRandom random, Runnable wakeUp) {
        this.network = network;
        this.random = random;
        this.wakeUp = wakeUp;
    }

    /** Creates the agent that this object runs. */
    public MemberlistAgent create(AgentSettings settings, Delegate delegate) {
        return new MemberlistAgent(settings, delegate, new Host());
    }

    /** Runs one iteration of the gossip loop and returns the time of the next one. */
    public long step() {
        GossipEngine started = Objects.requireNonNull(engine);
        boolean anyReady = !packets.isEmpty() || !streamWork.isEmpty();
        if (!packets.isEmpty()) {
            started.readPackets();
        }
        while (!streamWork.isEmpty()) {
            started.advanceStream(streamWork.remove());
        }
        started.step(anyReady);
        // A selector's timeout is in whole milliseconds.
        return network.nanoTime() + Math.ceilDiv(Math.max(0, started.prepare()), MILLISECOND) * MILLISECOND;
    }

    /** Returns whether the port has been opened. */
    public boolean isOpen() {
        return streams != null;
    }

    /** Returns the TCP transport, once it is open. */
    Optional<VirtualStreams> streams() {
        return Optional.ofNullable(streams);
    }

    /** Queues what the kernel has received on a stream, until the process runs. */
    void enqueue(Runnable work) {
        streamWork.add(work);
        wakeUp.run();
    }

    private void arrive(Packet packet) {
        if (streams != null && !streams.isSilent() && packets.size() < RECEIVE_QUEUE_LENGTH) {
            packets.add(packet);
            wakeUp.run();
        }
    }

    private final class Host implements AgentHost {
        @Override
        public long nanoTime() {
            return network.nanoTime();
        }

        @Override
        public RandomGenerator newRandom() {
            return random.split();
        }

        @Override
        public Ports open(
                AgentSettings settings, KeySelector keys, Meter meter, LoopClock clock, StreamListener events) {
            streams = new VirtualStreams(VirtualAgent.this, settings.endpoint(), meter, clock, events);
            return new Ports(new Udp(settings), streams);
        }

        @Override
        public void start(GossipEngine started) {
            engine = started;
            started.prepare();
            wakeUp.run();
        }

        @Override
        public void wake() {
            wakeUp.run();
        }

        @Override
        public void awaitEnd(long millis) {
            // There is no thread.
        }
    }

    private final class Udp implements PacketPort {
        private final Endpoint local;
        private final DatagramEncoder encoder;
        private final byte[] nonce = new byte[12];

        Udp(AgentSettings settings) {
            local = settings.endpoint();
            encoder = new DatagramEncoder(settings.encryption(), settings.enableCompression());
        }

        @Override
        public int overhead() {
            return encoder.overhead();
        }

        @Override
        public void stopReading() {
            packets.clear();
        }

        @Override
        public boolean receive(Receiver receiver) {
            Packet packet = packets.poll();
            if (packet != null) {
                receiver.packet(packet.from, packet.bytes, packet.bytes.length);
            }
            return packet != null;
        }

        @Override
        public void send(Endpoint to, List<byte[]> parts, boolean crc) {
            Map<Long, List<byte[]>> byDelay = parts.stream()
                    .collect(Collectors.groupingBy(
                            part -> network.delay(channel(part), local.address(), to.address()),
                            TreeMap::new,
                            Collectors.toList()));
            network.send(
                    Protocol.UDP,
                    local.address(),
                    to.address(),
                    () -> byDelay.forEach(
                            (delay, some) -> deliver(to, encoder.encode(some, crc, nonce, KeyChoice.PRIMARY), delay)));
        }

        private void deliver(Endpoint to, byte[] bytes, long delay) {
            if (delay > 0) {
                network.after(delay, () -> deliver(to, bytes, 0));
            } else {
                network.agentAt(to.address()).ifPresent(peer -> peer.arrive(new Packet(local, bytes)));
            }
        }

        /** The first byte is the message type. */
        private static Channel channel(byte[] message) {
            return switch (message[0]) {
                case 3, 4, 5 -> Channel.BROADCASTS; // suspect, alive and dead
                case 8 -> Channel.MESSAGES;
                default -> Channel.PROBES;
            };
        }

        @Override
        public void close() {
            packets.clear();
        }
    }
}
