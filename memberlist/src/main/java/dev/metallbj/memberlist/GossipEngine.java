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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the agent one step at a time, without sockets, threads or a clock of its own. The {@link AgentHost} calls
 * {@link #prepare}, waits, passes on what has arrived, and calls {@link #step}. A step handles the received updates,
 * takes the requests, fires the timers and publishes what changed, in this order. An exception in any of these is
 * logged, and the agent continues. For the gossip thread, unless a method states otherwise.
 */
final class GossipEngine {
    private static final Logger LOG = LoggerFactory.getLogger(MemberlistAgent.class);

    private static final long NEVER = Long.MAX_VALUE;

    /** The loop turns at least this often, so that one can see that it does. */
    private static final long HEARTBEAT = Duration.ofSeconds(5).toNanos();

    /** A timer with a defect must not eat the CPU. */
    private static final long AFTER_DEFECT = Duration.ofMillis(100).toNanos();

    /** Of dead peers, some are forgotten after an hour. */
    private static final long FORGET_EVERY = Duration.ofMinutes(1).toNanos();

    private static final long FIRST_BIND_RETRY = Duration.ofMillis(200).toNanos();
    private static final int BIND_DOUBLINGS = 4;

    private final AgentSettings settings;
    private final Delegate delegate;
    private final Meter meter;
    private final Requests requests;
    private final AgentHost host;
    private final LoopClock clock;
    private final JoinTracker startRule = new JoinTracker();
    private final Confirmation confirmation = new Confirmation();
    private final ReceptionTracker arrival = new ReceptionTracker();
    private final Roster roster;
    private final Predicate<String> isLive;
    private final ProblemLog problems;
    private final CountDownLatch quiet = new CountDownLatch(1);

    // Made once: at rest, making them in each turn would be a good part of what it costs.
    private final Runnable requestTaker = this::takeRequests;
    private final Runnable publisher = this::publish;

    private Map<String, InetAddress> peers = Map.of();
    private boolean peersKnown;
    private Set<String> nodes = Set.of();
    private Set<String> successions = Set.of();
    private Bytes meta = Bytes.EMPTY;
    private @Nullable OpenMembership membership;
    private long bindAt;
    private int bindFailures;
    private long notBefore;
    private long due;
    private long seenRevision = -1;
    private long nextForget = FORGET_EVERY;
    /** Of what {@link #view} says of the arrival. */
    private long arrivalRevision;

    private volatile View view;
    private volatile long dueAt = NEVER;

    GossipEngine(AgentSettings settings, Delegate delegate, Requests requests, AgentHost host) {
        this.host = host;
        this.clock = LoopClock.startingNow(host::nanoTime);
        this.settings = settings;
        this.delegate = delegate;
        this.meter = delegate.meter();
        this.requests = requests;
        this.roster = new Roster(settings.node(), clock);
        this.isLive = roster::isLive;
        this.problems = new ProblemLog(meter, delegate::problem, delegate::problems);
        this.view = view(Map.of());
    }

    /** The newest snapshot. Any thread. */
    View view() {
        return view;
    }

    /** See {@link MemberlistAgent#dueAt}. */
    long dueAt() {
        return dueAt;
    }

    boolean awaitQuiet(long millis) throws InterruptedException {
        return quiet.await(millis, TimeUnit.MILLISECONDS);
    }

    boolean isClosed() {
        return requests.isClosed();
    }

    /** Closes the ports. No step follows. */
    void close() {
        dueAt = NEVER;
        guarded(this::closePort);
        quiet.countDown();
    }

    /** Returns how long the host may wait for input before the next step, in nanoseconds; zero or less for no wait. */
    long prepare() {
        try {
            delegate.turned();
            problems.conclude(clock.now());
        } catch (RuntimeException e) {
            backOff(e);
        }
        due = nextWork();
        dueAt = due == NEVER || due == nextForget ? NEVER : clock.toNanoTime(due);
        return Math.min(due - clock.now(), heartbeat());
    }

    /** Nanoseconds since the step that was prepared became due; negative before that. */
    long lateness() {
        return clock.now() - due;
    }

    /** Reads the packets that have arrived. */
    void readPackets() {
        OpenMembership present = membership;
        if (present != null) {
            try {
                present.receive(Bounds.READING);
            } catch (RuntimeException e) {
                defect(e);
            }
        }
    }

    /** Runs the host's work on one stream. */
    void advanceStream(Runnable work) {
        guarded(() -> {
            work.run();
            delegate.turned(); // within a CPU quota several exchanges in a row would look like a stop
            // One stream may bring a whole group, so a ping that arrived meanwhile must not wait for the next stream.
            ifOpen(present -> present.receive(Bounds.READING_BETWEEN));
        });
    }

    /**
     * Runs the step that was prepared.
     *
     * @param anyReady whether a packet or stream was handled since {@link #prepare}
     */
    void step(boolean anyReady) {
        try {
            turn(anyReady);
        } catch (RuntimeException e) {
            backOff(e);
        }
    }

    private void backOff(RuntimeException e) {
        defect(e);
        notBefore = clock.now() + AFTER_DEFECT;
    }

    private void turn(boolean anyReady) {
        delegate.turned();
        boolean anyRequest = requests.takeAny();
        if (!anyReady && !anyRequest && clock.now() < due) {
            return; // woken only to show that it runs
        }
        OpenMembership present = membership;
        if (present != null && present.hasNews()) {
            guarded(present::handOff);
        }
        if (anyRequest) {
            guarded(requestTaker);
        }
        long now = clock.now();
        if (now >= due || nextWork() <= now) {
            fireTimers(Math.min(due, now), now);
        }
        guarded(publisher);
    }

    private long nextWork() {
        long at = Math.min(nextForget, confirmation.wakeAt());
        OpenMembership present = membership;
        if (present != null) {
            at = Math.min(at, Math.min(present.wakeAt(), startRule.wakeAt()));
        } else if (requests.isOpen() && !requests.isLeaving()) {
            at = Math.min(at, bindAt);
        }
        return Math.max(at, notBefore);
    }

    /** While others may call this member dead, it turns so often that a pause of that length cannot be taken for a quiet time. */
    private long heartbeat() {
        return roster.anyLive() ? Math.min(HEARTBEAT, view.shortestDetection() / 2) : HEARTBEAT;
    }

    private void fireTimers(long dueSince, long now) {
        try {
            timers(dueSince, now);
        } catch (RuntimeException e) {
            backOff(e);
        }
    }

    private void timers(long dueSince, long now) {
        confirmation.expire(now);
        OpenMembership present = membership;
        if (present != null) {
            present.timers(dueSince, now);
        } else if (requests.isOpen() && !requests.isLeaving() && now >= bindAt) {
            openPort(now);
        }
    }

    private void openPort(long now) {
        try {
            OpenMembership opened = new OpenMembership(
                    new OpenMembership.Surroundings(
                            settings, clock, delegate, meter, problems, startRule, confirmation, arrival, roster),
                    meta,
                    host);
            membership = opened;
            LOG.atInfo().addKeyValue("address", settings.endpoint().toString()).log("memberlist port is open");
            opened.nodesAre(nodes);
            opened.successionsAre(successions);
            if (peersKnown) {
                opened.peersAre(peers);
            }
        } catch (IOException e) {
            bindAt = now + bindRetry();
            problems.report(Problem.BIND_FAILED, settings.endpoint(), now, () -> bindProblem(e));
        }
    }

    private long bindRetry() {
        long full = FIRST_BIND_RETRY << Math.min(bindFailures++, BIND_DOUBLINGS);
        return full - host.newRandom().nextLong(full / 2);
    }

    private String bindProblem(IOException e) {
        return "cannot open the memberlist port, UDP and TCP "
                + settings.endpoint()
                + ": "
                + e.getMessage()
                + "; the address must belong to this host and the port must be free. Trying again";
    }

    private void takeRequests() {
        requests.takeMeta().ifPresent(newMeta -> {
            meta = newMeta;
            ifOpen(present -> present.describe(newMeta));
        });
        requests.takeSuccessions().ifPresent(nodes -> {
            successions = nodes;
            ifOpen(present -> present.successionsAre(nodes));
        });
        requests.takeMessages().forEach(message -> ifOpen(present -> present.step(message)));
        if (requests.takeNodesChanged()) {
            readNodes();
        }
        if (requests.takePeersChanged()) {
            readPeers();
        }
        if (requests.isRejoining()) {
            startRule.restart(clock.now());
            arrival.begin();
            ifOpen(OpenMembership::startOver);
            publish();
            requests.rejoined();
        }
        requests.takeConfirm().ifPresent(since -> confirm(clock.fromNanoTime(since)));
        if (requests.isLeaving()) {
            ifOpen(OpenMembership::leave);
        }
    }

    private void confirm(long since) {
        if (confirmation.covers(since)) {
            return;
        }
        arrival.begin();
        if (membership == null) {
            confirmation.begin(Set.of(), clock.now());
        }
        ifOpen(OpenMembership::confirm);
    }

    private interface Action {
        void of(OpenMembership membership);
    }

    private void ifOpen(Action action) {
        OpenMembership present = membership;
        if (present != null) {
            action.of(present);
        }
    }

    private void readNodes() {
        Set<String> present = Set.copyOf(delegate.nodes());
        if (!present.equals(nodes)) {
            nodes = present;
            ifOpen(open -> open.nodesAre(present));
        }
    }

    private void readPeers() {
        Map<String, InetAddress> listed = Map.copyOf(delegate.peers());
        Map<String, Endpoint> others = new HashMap<>();
        listed.forEach((node, address) -> {
            if (!node.equals(settings.node()) && !address.equals(settings.bindAddress())) {
                others.put(node, new Endpoint(address, settings.port()));
            }
        });
        peers = listed;
        peersKnown = true;
        startRule.peersAre(others, clock.now());
        ifOpen(present -> present.peersAre(listed));
    }

    private void publish() {
        long now = clock.now();
        boolean peersChanged = updateRoster(now);
        boolean phaseChanged = (requests.isOpen() || startRule.phase() != View.Phase.STARTING)
                && startRule.update(now, isLive, roster.anyLive());
        View before = view;
        boolean phasePublished = before.phase() == startRule.phase()
                && before.since() == clock.toNanoTime(startRule.since())
                && before.confirmedAt() == clock.toNanoTime(confirmation.confirmedAt());
        if (!roster.anyAlive()) {
            arrival.alone(now);
        }
        boolean receptionPublished = arrival.revision() == arrivalRevision;
        if (phaseChanged || !phasePublished || !receptionPublished || peersChanged) {
            arrivalRevision = arrival.revision();
            view = view(peersChanged ? roster.peers() : before.peers());
            delegate.changed();
        }
        OpenMembership present = membership;
        if (requests.isLeaving() && (present == null || present.hasLeft())) {
            quiet.countDown();
        }
    }

    private boolean updateRoster(long now) {
        OpenMembership present = membership;
        boolean forget = now >= nextForget;
        if (present == null || !forget && present.state().revision() == seenRevision) {
            nextForget = forget ? now + FORGET_EVERY : nextForget;
            return false;
        }
        nextForget = forget ? now + FORGET_EVERY : nextForget;
        seenRevision = present.state().revision();
        roster.update(present.state().members(), now);
        meter.members(roster.counts());
        return !Roster.sayTheSame(roster.peers(), view.peers());
    }

    private View view(Map<String, Member> known) {
        return new View(
                startRule.phase(),
                clock.toNanoTime(startRule.since()),
                known,
                clock.toNanoTime(confirmation.confirmedAt()),
                settings.parameters().shortestDetection(Math.max(1, roster.known())),
                reception());
    }

    private Reception reception() {
        Reception last = arrival.reception();
        return last.equals(Reception.NONE)
                ? last
                : new Reception(clock.toNanoTime(last.at()), last.wasLive(), last.meta());
    }

    private void closePort() {
        OpenMembership present = membership;
        membership = null;
        if (present != null) {
            try {
                present.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void guarded(Runnable part) {
        try {
            part.run();
        } catch (RuntimeException defect) {
            defect(defect);
        }
    }

    private void defect(RuntimeException defect) {
        meter.dropped(Drop.INTERNAL_ERROR, 1);
        LOG.atError().setCause(defect).log("unexpected error in the memberlist loop; continuing");
    }
}
