package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.state.Member;
import dev.metallbj.memberlist.state.Parameters;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.GossipKey;
import dev.metallbj.memberlist.wire.MemberStatus;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** An agent with real sockets on a loopback address. */
final class TestAgent implements AutoCloseable {
    static final Bytes META = meta(1);

    final String node;
    final InetAddress address;
    final MemberlistAgent agent;
    final List<Problem> problems = new CopyOnWriteArrayList<>();
    final List<String> messages = new CopyOnWriteArrayList<>();
    final List<String> kernelResponses = new CopyOnWriteArrayList<>();
    final List<Boolean> acceptedKernelChecks = new CopyOnWriteArrayList<>();
    final AtomicInteger changes = new AtomicInteger();
    private final TestMeter meter = new TestMeter();

    /** Supplies the peers to join. */
    interface Peers {
        Map<String, InetAddress> list();
    }

    private final class RecordingDelegate implements Delegate {
        private final Peers peers;

        RecordingDelegate(Peers peers) {
            this.peers = peers;
        }

        @Override
        public Map<String, InetAddress> peers() {
            return peers.list();
        }

        @Override
        public boolean isOurs(Bytes meta) {
            return !meta.isEmpty();
        }

        @Override
        public void changed() {
            changes.incrementAndGet();
        }

        @Override
        public void problem(Problem problem, String text) {
            problems.add(problem);
            messages.add(text);
        }

        @Override
        public void kernelResponded(String node, boolean accepted) {
            acceptedKernelChecks.add(accepted);
            kernelResponses.add(node);
        }

        @Override
        public Meter meter() {
            return meter;
        }
    }

    TestAgent(String node, InetAddress address, Encryption encryption, Parameters parameters, Peers peers) {
        this(node, address, encryption, parameters, META, peers);
    }

    /** With empty metadata, the other agents take this one for another implementation. */
    TestAgent(String node, InetAddress address, Encryption encryption, Parameters parameters, Bytes meta, Peers peers) {
        this.node = node;
        this.address = address;
        AgentSettings settings = new AgentSettings(
                node,
                address,
                AgentSettings.PORT,
                parameters,
                encryption,
                true,
                AgentSettings.HANDOFF_QUEUE_DEPTH,
                Duration.ofMillis(100));
        agent = new MemberlistAgent(settings, new RecordingDelegate(peers));
        agent.setMetadata(meta);
        agent.start();
    }

    static Bytes meta(int number) {
        return Bytes.of(new byte[] {'t', (byte) number});
    }

    static Encryption key(String secret) {
        return Encryption.with(GossipKey.of(Arrays.copyOf(secret.getBytes(StandardCharsets.UTF_8), 32)));
    }

    /** Opens the port and joins the peers. */
    TestAgent open() {
        agent.peersChanged();
        agent.open();
        return this;
    }

    String addressText() {
        return Endpoint.text(address);
    }

    View view() {
        return agent.view();
    }

    boolean is(View.Phase phase) {
        return view().phase() == phase;
    }

    boolean seesAnybody() {
        return view().peers().values().stream().anyMatch(Member::isLive);
    }

    boolean sees(String other, MemberStatus status) {
        Member peer = view().peers().get(other);
        return peer != null && peer.status() == status;
    }

    Member peer(String other) {
        return Objects.requireNonNull(view().peers().get(other), other);
    }

    double metric(String series) {
        return meter.value(series);
    }

    /** Stops without notifying the group, like a killed process. */
    @Override
    public void close() {
        agent.close();
    }

    @Override
    public String toString() {
        return node + ": " + view() + " " + messages;
    }
}
