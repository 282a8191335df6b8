package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.state.Member;
import dev.metallbj.memberlist.wire.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the agent one step at a time, without sockets, threads or a clock of its own. The {@link AgentHost} calls
 * {@link #prepare}, waits, delivers the input, and calls {@link #step}. A step handles the received updates, takes the
 * requests, fires the timers and publishes what changed, in this order. An exception in any of these is logged, and the
 * agent continues. Used by the gossip thread, unless a method states otherwise.
 */
final class GossipEngine {
    private static final Logger LOG = LoggerFactory.getLogger(MemberlistAgent.class);

    private static final long NEVER = Long.MAX_VALUE;

    /** The loop runs at least this often, so that a liveness check can observe it. */
    private static final long HEARTBEAT_INTERVAL = Duration.ofSeconds(5).toNanos();

    /** Keeps a timer that throws from causing a busy loop. */
    private static final long ERROR_BACKOFF = Duration.ofMillis(100).toNanos();

    /** How often to remove the peers that have been dead for an hour. */
    private static final long CLEANUP_INTERVAL = Duration.ofMinutes(1).toNanos();

    private static final long INITIAL_BIND_BACKOFF = Duration.ofMillis(200).toNanos();
    private static final int MAX_BIND_BACKOFF_DOUBLINGS = 4;

    private final AgentSettings settings;
    private final Delegate delegate;
    private final Meter meter;
    private final AgentRequests requests;
    private final AgentHost host;
    private final LoopClock clock;
    private final JoinTracker joinTracker = new JoinTracker();
    private final ViewConfirmation confirmation = new ViewConfirmation();
    private final ReceptionTracker receptionTracker = new ReceptionTracker();
    private final IndirectAckCounter indirectAcks = new IndirectAckCounter();
    private final PublishedPeers roster;
    private final Predicate<String> isLive;
    private final ProblemReporter problems;
    private final CountDownLatch leaveComplete = new CountDownLatch(1);

    // Created once, because allocating them in each iteration would be a large part of the idle CPU cost.
    private final Runnable requestTaker = this::takeRequests;
    private final Runnable publisher = this::publish;

    private Map<String, InetAddress> peers = Map.of();
    private boolean peersKnown;
    private Set<String> nodes = Set.of();
    private Set<String> successions = Set.of();
    private Bytes meta = Bytes.EMPTY;
    private @Nullable MembershipDriver membership;
    private long bindAt;
    private int bindFailures;
    private long notBefore;
    private long due;
    private long seenRevision = -1;
    private long nextCleanupAt = CLEANUP_INTERVAL;
    /** The revision of the {@link Reception} in {@link #view}. */
    private long receptionRevision;

    private volatile View view;
    private volatile long dueAt = NEVER;

    GossipEngine(AgentSettings settings, Delegate delegate, AgentRequests requests, AgentHost host) {
        this.host = host;
        this.clock = LoopClock.startingNow(host::nanoTime);
        this.settings = settings;
        this.delegate = delegate;
        this.meter = delegate.meter();
        this.requests = requests;
        this.roster = new PublishedPeers(settings.node(), clock);
        this.isLive = roster::isLive;
        this.problems = new ProblemReporter(meter, delegate::problem, delegate::problems);
        this.view = view(Map.of());
    }

    /** Returns the latest snapshot. Thread-safe. */
    View view() {
        return view;
    }

    /** See {@link MemberlistAgent#dueAt}. */
    long dueAt() {
        return dueAt;
    }

    /** See {@link MemberlistAgent#isUdpBlocked}. */
    boolean isUdpBlocked(String node) {
        Member member = view.peers().get(node);
        return member != null && indirectAcks.isUdpBlocked(member.endpoint());
    }

    boolean awaitLeft(long millis) throws InterruptedException {
        return leaveComplete.await(millis, TimeUnit.MILLISECONDS);
    }

    boolean isClosed() {
        return requests.isClosed();
    }

    /** Closes the ports. No step follows. */
    void close() {
        dueAt = NEVER;
        runGuarded(this::closePort);
        leaveComplete.countDown();
    }

    /** Returns how long the host may wait for input before the next step, in nanoseconds; zero or less for no wait. */
    long prepare() {
        try {
            delegate.heartbeat();
            problems.publishChanges(clock.now());
        } catch (RuntimeException e) {
            backOff(e);
        }
        due = nextWork();
        dueAt = due == NEVER || due == nextCleanupAt ? NEVER : clock.toNanoTime(due);
        return Math.min(due - clock.now(), heartbeat());
    }

    /** Returns the nanoseconds since the prepared step became due; negative before that. */
    long lateness() {
        return clock.now() - due;
    }

    /** Reads the packets that have arrived. */
    void readPackets() {
        MembershipDriver current = membership;
        if (current != null) {
            try {
                current.receive(ResourceLimits.MAX_READ_TIME);
            } catch (RuntimeException e) {
                logError(e);
            }
        }
    }

    /** Runs the host's work on one stream. */
    void advanceStream(Runnable work) {
        runGuarded(() -> {
            work.run();
            delegate.heartbeat();
            // One stream may carry the state of a whole group. Under a CPU quota, several in a row would look like a
            // pause, so a ping that arrived meanwhile must not wait for the next stream.
            ifOpen(current -> current.receive(ResourceLimits.MAX_READ_TIME_BETWEEN_STREAMS));
        });
    }

    /**
     * Runs the step that was prepared.
     *
     * @param anyReady whether a packet or stream was handled since {@link #prepare}
     */
    void step(boolean anyReady) {
        try {
            runIteration(anyReady);
        } catch (RuntimeException e) {
            backOff(e);
        }
    }

    private void backOff(RuntimeException e) {
        logError(e);
        notBefore = clock.now() + ERROR_BACKOFF;
    }

    private void runIteration(boolean anyReady) {
        delegate.heartbeat();
        boolean anyRequest = requests.takeAny();
        if (!anyReady && !anyRequest && clock.now() < due) {
            return; // woken only for the liveness callback
        }
        MembershipDriver current = membership;
        if (current != null && current.hasQueuedUpdates()) {
            runGuarded(current::applyQueuedUpdates);
        }
        if (anyRequest) {
            runGuarded(requestTaker);
        }
        long now = clock.now();
        if (now >= due || nextWork() <= now) {
            fireTimers(Math.min(due, now), now);
        }
        runGuarded(publisher);
    }

    private long nextWork() {
        long at = Math.min(nextCleanupAt, confirmation.wakeAt());
        MembershipDriver current = membership;
        if (current != null) {
            at = Math.min(at, Math.min(current.wakeAt(), joinTracker.wakeAt()));
        } else if (requests.isOpen() && !requests.isLeaving()) {
            at = Math.min(at, bindAt);
        }
        return Math.max(at, notBefore);
    }

    /**
     * Returns the longest wait. While peers could declare this member dead, it is short enough to distinguish such a
     * pause from an idle period.
     */
    private long heartbeat() {
        return roster.anyLive() ? Math.min(HEARTBEAT_INTERVAL, view.shortestDetection() / 2) : HEARTBEAT_INTERVAL;
    }

    private void fireTimers(long dueSince, long now) {
        try {
            confirmation.expire(now);
            MembershipDriver current = membership;
            if (current != null) {
                current.fireTimers(dueSince, now);
            } else if (requests.isOpen() && !requests.isLeaving() && now >= bindAt) {
                openPort(now);
            }
        } catch (RuntimeException e) {
            backOff(e);
        }
    }

    private void openPort(long now) {
        try {
            MembershipDriver opened = new MembershipDriver(
                    new MembershipDriver.Context(
                            settings,
                            clock,
                            delegate,
                            meter,
                            problems,
                            joinTracker,
                            confirmation,
                            receptionTracker,
                            indirectAcks,
                            roster),
                    meta,
                    host);
            membership = opened;
            problems.resolve(Problem.BIND_FAILED, settings.bindEndpoint());
            LOG.atInfo()
                    .addKeyValue("address", settings.bindEndpoint().toString())
                    .log("memberlist port is open");
            opened.setNodes(nodes);
            opened.setWatchedMembers(successions);
            if (peersKnown) {
                opened.setPeers(peers);
            }
        } catch (IOException e) {
            bindAt = now + nextBindBackoff();
            problems.report(Problem.BIND_FAILED, settings.bindEndpoint(), now, () -> describeBindFailure(e));
        }
    }

    private long nextBindBackoff() {
        long full = INITIAL_BIND_BACKOFF << Math.min(bindFailures++, MAX_BIND_BACKOFF_DOUBLINGS);
        return full - host.newRandom().nextLong(full / 2);
    }

    private String describeBindFailure(IOException e) {
        return "cannot open the memberlist port, UDP and TCP "
                + settings.bindEndpoint()
                + ": "
                + e.getMessage()
                + "; the address must belong to this host and the port must be free. Trying again";
    }

    private void takeRequests() {
        requests.takeMeta().ifPresent(newMeta -> {
            meta = newMeta;
            ifOpen(current -> current.setMetadata(newMeta));
        });
        requests.takeWatchedMembers().ifPresent(nodes -> {
            successions = nodes;
            ifOpen(current -> current.setWatchedMembers(nodes));
        });
        requests.takeMessages().forEach(message -> ifOpen(current -> current.step(message)));
        requests.takeKernelChecks(node -> {
            Member member = view().peers().get(node);
            if (member != null) {
                ifOpen(current -> current.checkKernel(member));
            }
        });
        if (requests.takeNodesChanged()) {
            readNodes();
        }
        if (requests.takePeersChanged()) {
            readPeers();
        }
        if (requests.isRejoining()) {
            joinTracker.restart(clock.now());
            receptionTracker.begin();
            ifOpen(MembershipDriver::resetStreams);
            publish();
            requests.rejoined();
        }
        requests.takeConfirm().ifPresent(since -> confirm(clock.fromNanoTime(since)));
        if (requests.isLeaving()) {
            ifOpen(MembershipDriver::leave);
        }
    }

    private void confirm(long since) {
        if (confirmation.covers(since)) {
            return;
        }
        receptionTracker.begin();
        if (membership == null) {
            confirmation.begin(Set.of(), clock.now());
        }
        ifOpen(MembershipDriver::confirm);
    }

    private void ifOpen(Consumer<MembershipDriver> action) {
        MembershipDriver current = membership;
        if (current != null) {
            action.accept(current);
        }
    }

    private void readNodes() {
        Set<String> current = Set.copyOf(delegate.nodes());
        if (!current.equals(nodes)) {
            nodes = current;
            ifOpen(open -> open.setNodes(current));
        }
    }

    private void readPeers() {
        Map<String, InetAddress> listed = Map.copyOf(delegate.peers());
        Map<String, Endpoint> others = new HashMap<>();
        listed.forEach((node, address) -> {
            if (!node.equals(settings.node()) && !address.equals(settings.advertiseAddress())) {
                others.put(node, new Endpoint(address, settings.port()));
            }
        });
        peers = listed;
        peersKnown = true;
        joinTracker.setPeers(others, clock.now());
        ifOpen(current -> current.setPeers(listed));
    }

    private void publish() {
        long now = clock.now();
        boolean peersChanged = updateRoster(now);
        boolean phaseChanged = (requests.isOpen() || joinTracker.phase() != View.Phase.STARTING)
                && joinTracker.update(now, isLive, roster.anyLive());
        View before = view;
        boolean phasePublished = before.phase() == joinTracker.phase()
                && before.since() == clock.toNanoTime(joinTracker.since())
                && before.confirmedAt() == clock.toNanoTime(confirmation.confirmedAt());
        if (!roster.anyAlive()) {
            receptionTracker.recordIsolation(now);
        }
        boolean receptionPublished = receptionTracker.revision() == receptionRevision;
        if (phaseChanged || !phasePublished || !receptionPublished || peersChanged) {
            receptionRevision = receptionTracker.revision();
            view = view(peersChanged ? roster.peers() : before.peers());
            delegate.changed();
        }
        MembershipDriver current = membership;
        if (requests.isLeaving() && (current == null || current.hasLeft())) {
            leaveComplete.countDown();
        }
    }

    private boolean updateRoster(long now) {
        MembershipDriver current = membership;
        boolean forget = now >= nextCleanupAt;
        nextCleanupAt = forget ? now + CLEANUP_INTERVAL : nextCleanupAt;
        if (current == null || !forget && current.state().revision() == seenRevision) {
            return false;
        }
        seenRevision = current.state().revision();
        roster.update(current.state().members(), now);
        if (forget) {
            indirectAcks.retain(roster.peers().values());
        }
        meter.members(roster.counts());
        return !PublishedPeers.areEquivalent(roster.peers(), view.peers());
    }

    private View view(Map<String, Member> known) {
        return new View(
                joinTracker.phase(),
                clock.toNanoTime(joinTracker.since()),
                known,
                clock.toNanoTime(confirmation.confirmedAt()),
                settings.parameters().shortestDetection(Math.max(1, roster.known())),
                reception());
    }

    private Reception reception() {
        Reception last = receptionTracker.reception();
        return last.equals(Reception.NONE)
                ? last
                : new Reception(clock.toNanoTime(last.at()), last.wasLive(), last.meta());
    }

    private void closePort() {
        MembershipDriver current = membership;
        membership = null;
        if (current != null) {
            try {
                current.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void runGuarded(Runnable part) {
        try {
            part.run();
        } catch (RuntimeException e) {
            logError(e);
        }
    }

    private void logError(RuntimeException e) {
        meter.dropped(Drop.INTERNAL_ERROR, 1);
        LOG.atError().setCause(e).log("unexpected error in the memberlist loop; continuing");
    }
}
