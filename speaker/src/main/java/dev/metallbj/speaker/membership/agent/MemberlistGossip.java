package dev.metallbj.speaker.membership.agent;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.memberlist.AgentSettings;
import dev.metallbj.memberlist.Delegate;
import dev.metallbj.memberlist.MemberlistAgent;
import dev.metallbj.memberlist.Meter;
import dev.metallbj.memberlist.PresentProblem;
import dev.metallbj.memberlist.Problem;
import dev.metallbj.memberlist.View;
import dev.metallbj.memberlist.state.Member;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.MemberStatus;
import dev.metallbj.runtime.report.NodeReport;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.membership.Gossip;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.PauseDetector;
import dev.metallbj.speaker.membership.SpeakerPod;
import dev.metallbj.speaker.membership.config.GossipSettings;
import dev.metallbj.speaker.membership.meta.DirectMessage;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.membership.meta.MemberMetaCodec;
import dev.metallbj.speaker.membership.meta.SilenceReport;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link Gossip} with a memberlist agent. Thread-safe; only {@link #awaitLeft} and {@link #close} block. */
public final class MemberlistGossip implements Gossip, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MemberlistAgent.class);

    private final String self;
    private final IpFamily family;
    private final GossipCallbacks callbacks;
    private final Encryption encryption;
    private final Duration defaultSilence;
    private final LongSupplier nanoTime;
    private final PauseDetector pauseDetector;
    private final MemberlistAgent agent;
    private final AtomicLong stalledNanos = new AtomicLong();
    private volatile long lastHeartbeat = Long.MIN_VALUE;
    private volatile Snapshot snapshot;
    private volatile Optional<MemberMeta> ownMeta = Optional.empty();
    private volatile BiConsumer<MemberMeta, GroupSnapshot> observer = (_, _) -> {};

    /** A view that the agent has published, and the group derived from it. */
    private record Snapshot(View view, GroupSnapshot group) {}

    /**
     * Creates the agent. {@link #start} starts its thread, and {@link #open} opens its port.
     *
     * @param node this node's name
     * @param bindAddress the address to listen on, which may be a wildcard
     * @param address the address to advertise
     * @param port the UDP and TCP port
     */
    public MemberlistGossip(
            String node,
            IpAddress bindAddress,
            IpAddress address,
            int port,
            GossipSettings settings,
            GossipCallbacks callbacks) {
        this(node, bindAddress, address, port, settings, callbacks, MemberlistAgent::new, System::nanoTime);
    }

    /** Listens on the address that it advertises. */
    public MemberlistGossip(
            String node, IpAddress address, int port, GossipSettings settings, GossipCallbacks callbacks) {
        this(node, address, address, port, settings, callbacks);
    }

    /**
     * Uses another agent and clock, for simulation in virtual time.
     *
     * @param nanoTime the agent's clock
     */
    public MemberlistGossip(
            String node,
            IpAddress address,
            int port,
            GossipSettings settings,
            GossipCallbacks callbacks,
            BiFunction<AgentSettings, Delegate, MemberlistAgent> agentFactory,
            LongSupplier nanoTime) {
        this(node, address, address, port, settings, callbacks, agentFactory, nanoTime);
    }

    private MemberlistGossip(
            String node,
            IpAddress bindAddress,
            IpAddress address,
            int port,
            GossipSettings settings,
            GossipCallbacks callbacks,
            BiFunction<AgentSettings, Delegate, MemberlistAgent> agentFactory,
            LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.pauseDetector = new PauseDetector(nanoTime.getAsLong());
        this.self = node;
        this.family = address.family();
        this.callbacks = callbacks;
        this.encryption = settings.encryption();
        // Members with the default failover time must not be judged by timers that were shortened for this one.
        this.defaultSilence =
                settings.failoverTime().compareTo(FailoverTime.DEFAULT) < 0 ? FailoverTime.DEFAULT : Duration.ZERO;
        this.agent = agentFactory.apply(
                new AgentSettings(
                        node,
                        inetAddress(bindAddress),
                        inetAddress(address),
                        port,
                        settings.parameters(),
                        settings.encryption(),
                        settings.enableCompression(),
                        settings.handoffQueueDepth(),
                        settings.queueCheckInterval()),
                new AgentDelegate());
        this.snapshot = new Snapshot(agent.view(), group(agent.view(), Map.of(), Map.of()));
    }

    private static InetAddress inetAddress(IpAddress address) {
        return InetAddress.ofLiteral(address.toString());
    }

    /** Starts the thread, which is idle until {@link #open}. Call it once. */
    public void start() {
        agent.start();
    }

    /** Calls the observer whenever this speaker's metadata or the members change. The observer must not block. */
    public void observe(BiConsumer<MemberMeta, GroupSnapshot> observer) {
        this.observer = observer;
    }

    /** Synchronized because two threads call it, and the older state must not arrive last. */
    private synchronized void notifyObserver() {
        ownMeta.ifPresent(meta -> observer.accept(meta, group()));
    }

    /** Records that the speaker Pods changed. {@link #open} also reads them. */
    public void podsChanged() {
        agent.peersChanged();
    }

    /** Records that the cluster's nodes changed. {@link #open} also reads them. */
    public void nodesChanged() {
        agent.nodesChanged();
    }

    /** See {@link MemberlistAgent#dueAt}. */
    public long dueAt() {
        return agent.dueAt();
    }

    @Override
    public GroupSnapshot group() {
        View view = agent.view();
        Snapshot last = snapshot;
        if (!last.view.equals(view)) {
            last = new Snapshot(view, group(view, last.view.peers(), last.group.peers()));
            snapshot = last;
        }
        return last.group;
    }

    /** @param members the members from which {@code known} was derived, so that their metadata is not decoded again */
    private static GroupSnapshot group(View view, Map<String, Member> members, Map<String, Peer> known) {
        Map<String, Peer> peers = HashMap.newHashMap(view.peers().size());
        view.peers().forEach((node, member) -> {
            Member before = members.get(node);
            Peer peer = known.get(node);
            Optional<MemberMeta> meta =
                    before != null && peer != null && before.meta().equals(member.meta())
                            ? peer.meta()
                            : MemberMetaCodec.decode(member.meta());
            peers.put(node, new Peer(status(member.status()), meta, member.since(), heardAt(member, peer, view)));
        });
        return new GroupSnapshot(
                phase(view.phase()), view.since(), peers, view.confirmedAt(), view.shortestDetection());
    }

    /** This speaker may probe a member only rarely, but its neighbors heard it until shortly before the suspicion. */
    private static long heardAt(Member member, @Nullable Peer before, View view) {
        if (before == null || before.isMetalLb() || member.status() == MemberStatus.ALIVE) {
            return member.heardAt();
        }
        long byNeighbors =
                before.status() == Status.ALIVE ? member.since() - view.shortestDetection() : before.heardAt();
        return Math.max(member.heardAt(), byNeighbors);
    }

    private static Phase phase(View.Phase phase) {
        return switch (phase) {
            case STARTING -> Phase.STARTING;
            case JOINED -> Phase.JOINED;
            case ALONE -> Phase.ALONE;
        };
    }

    private static Status status(MemberStatus status) {
        return switch (status) {
            case ALIVE -> Status.ALIVE;
            case SUSPECT -> Status.SUSPECT;
            case DEAD -> Status.DEAD;
            case LEFT -> Status.LEFT;
        };
    }

    @Override
    public PauseDetector pauseDetector() {
        return pauseDetector;
    }

    @Override
    public long stalledNanos() {
        return currentStall(nanoTime.getAsLong()) + stalledNanos.get();
    }

    /** Returns the time since the gossip thread was due or last ran, whichever is later. */
    private long currentStall(long now) {
        return now - Math.min(now, Math.max(lastHeartbeat, agent.dueAt()));
    }

    @Override
    public void open() {
        agent.open();
    }

    @Override
    public void setMetadata(MemberMeta meta) {
        agent.setMetadata(MemberMetaCodec.encode(meta));
        ownMeta = Optional.of(meta);
        notifyObserver();
    }

    @Override
    public void send(String node, DirectMessage message) {
        agent.sendMessage(node, message.encode());
    }

    @Override
    public void checkKernel(String node) {
        agent.checkKernel(node);
    }

    @Override
    public boolean isKernelCheckQueued(String node) {
        return agent.isKernelCheckQueued(node);
    }

    @Override
    public boolean isUdpBlocked(String node) {
        return agent.isUdpBlocked(node);
    }

    @Override
    public byte[] proofKey() {
        return encryption.key().map(key -> key.derive("layer2 proof")).orElseGet(Gossip.super::proofKey);
    }

    @Override
    public void setWatchedNodes(Set<String> nodes) {
        agent.setWatchedMembers(nodes);
    }

    @Override
    public void rejoin() {
        agent.rejoin();
    }

    @Override
    public void confirm(long since) {
        agent.confirm(since);
    }

    @Override
    public void leave() {
        agent.leave();
    }

    /** See {@link MemberlistAgent#awaitLeft}. */
    public boolean awaitLeft(long millis) throws InterruptedException {
        return agent.awaitLeft(millis);
    }

    @Override
    public void close() {
        agent.close();
    }

    /** The agent's callbacks, which run on its thread. */
    private final class AgentDelegate implements Delegate {
        private final MemberLog log = new MemberLog();

        /** Returns the Pod IPs in the family of the bind address. IPs of the other family are unreachable. */
        @Override
        public Map<String, InetAddress> peers() {
            Map<String, InetAddress> peers = new HashMap<>();
            for (SpeakerPod pod : callbacks.pods().get()) {
                for (IpAddress address : pod.addresses()) {
                    if (address.family() == family) {
                        peers.put(pod.node(), inetAddress(address));
                    }
                }
            }
            return peers;
        }

        @Override
        public Set<String> nodes() {
            return Set.copyOf(callbacks.nodes().get());
        }

        /**
         * A starting speaker is probed like a MetalLB speaker. With a CPU limit it would miss the fast probes, and the
         * rechecks would then use most of its CPU quota.
         */
        @Override
        public boolean isOurs(Bytes meta) {
            return MemberMetaCodec.isOurs(meta) && !MemberMetaCodec.isBusyStarting(meta);
        }

        @Override
        public Duration allowedSilence(Bytes meta) {
            return MemberMetaCodec.decode(meta)
                    .flatMap(FailoverTime::of)
                    .map(FailoverTime::allowedSilence)
                    .orElse(defaultSilence);
        }

        @Override
        public void silenceEnded(String node, Duration silence) {
            SilenceReport report = new SilenceReport(silence, false);
            if (node.equals(self)) {
                callbacks.inbox().received(report);
            } else {
                send(node, report);
            }
        }

        @Override
        public void changed() {
            GroupSnapshot group = group();
            pauseDetector.setThreshold(group.hasLive() ? group.fenceNanos() : PauseDetector.NO_THRESHOLD);
            callbacks.onChange().run();
            notifyObserver();
        }

        @Override
        public void joined(Member member) {
            log.joined(member, nanoTime.getAsLong());
        }

        @Override
        public void gone(Member member) {
            log.gone(member, nanoTime.getAsLong());
        }

        @Override
        public void messageReceived(Bytes content) {
            DirectMessage.decode(content).ifPresent(callbacks.inbox()::received);
        }

        @Override
        public void kernelResponded(String node, boolean accepted) {
            callbacks.inbox().kernelResponded(node, accepted);
        }

        @Override
        public void heartbeat() {
            long now = nanoTime.getAsLong();
            stalledNanos.addAndGet(currentStall(now));
            lastHeartbeat = now;
            if (pauseDetector.recordLoopRun(now)) {
                // No replies are sent until the announcer has run.
                callbacks.onChange().run();
            }
            log.flush(now);
            callbacks.heartbeat().run();
        }

        @Override
        public void problem(Problem problem, String text) {
            GossipProblem gossipProblem = GossipProblem.of(problem);
            String message = gossipProblem.message(text);
            LOG.atWarn().addKeyValue("problem", gossipProblem.reason()).log(message);
            callbacks.problems().report(gossipProblem, message);
        }

        @Override
        public void problems(List<PresentProblem> ongoing) {
            Map<String, String> nodes = new HashMap<>();
            for (SpeakerPod pod : callbacks.pods().get()) {
                pod.addresses().forEach(address -> nodes.put(address.toString(), pod.node()));
            }
            // Bounded, so that forged addresses cannot cause unlimited reports.
            Map<List<Object>, NodeReport.Problem> reported = new LinkedHashMap<>();
            for (PresentProblem problem : ongoing) {
                boolean isAddress = problem.about().isEmpty()
                        || IpAddress.tryParse(problem.about()).isPresent();
                String subject = isAddress ? nodes.getOrDefault(problem.about(), "other machines") : problem.about();
                reported.putIfAbsent(
                        List.of(problem.problem(), subject),
                        GossipProblem.of(problem.problem()).toReportEntry(subject, problem.text()));
            }
            callbacks.problems().onProblemsChanged(List.copyOf(reported.values()));
        }

        @Override
        public boolean isExpectedUp(String name) {
            return callbacks.isNodeUp().test(name);
        }

        @Override
        public Meter meter() {
            return callbacks.metrics();
        }
    }
}
