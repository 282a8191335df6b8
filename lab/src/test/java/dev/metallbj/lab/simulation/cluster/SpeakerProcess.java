package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.ReadinessTracker;
import dev.metallbj.lab.simulation.network.Frame;
import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.lab.simulation.time.Alarm;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.lab.simulation.time.Timeline;
import dev.metallbj.memberlist.AgentSettings;
import dev.metallbj.memberlist.VirtualAgent;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.Announcer;
import dev.metallbj.speaker.layer2.AnnouncerDependencies;
import dev.metallbj.speaker.layer2.AnnouncerSettings;
import dev.metallbj.speaker.layer2.Inbox;
import dev.metallbj.speaker.layer2.capture.CaptureDependencies;
import dev.metallbj.speaker.layer2.capture.CaptureMetrics;
import dev.metallbj.speaker.layer2.packet.AnnouncedAddresses;
import dev.metallbj.speaker.layer2.packet.ReceivedFrame;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.layer2.telemetry.AnnounceMetrics;
import dev.metallbj.speaker.layer2.telemetry.OwnershipMetrics;
import dev.metallbj.speaker.membership.GossipInbox;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.agent.GossipCallbacks;
import dev.metallbj.speaker.membership.agent.MemberlistGossip;
import dev.metallbj.speaker.membership.agent.MemberlistMetrics;
import dev.metallbj.speaker.membership.config.GossipSettings;
import dev.metallbj.speaker.membership.config.Profile;
import dev.metallbj.speaker.membership.meta.DirectMessage;
import dev.metallbj.speaker.membership.meta.HoldingReport;
import dev.metallbj.speaker.netlink.Gateways;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One run of a speaker: the production announcer, gossip agent and responders, wired and stopped as in {@code Speaker}.
 */
final class SpeakerProcess implements SimulatedSpeaker {
    private static final long HAND_OVER_TIMEOUT = 2_500 * Scheduler.MILLISECOND;
    private static final long REPLACEMENT_TIMEOUT = 300 * Scheduler.MILLISECOND;
    private static final long LEAVE_TIME = 100 * Scheduler.MILLISECOND;
    private static final long RUNNING = Long.MAX_VALUE;
    private static final int BACKLOG_LENGTH = 2_000;
    private static final long TURN_WINDOW = 5 * Scheduler.SECOND;
    private static final int MAX_TURNS = 1_000;
    private static final int MAX_TURNS_PER_NODE = 100;

    private final Scheduler scheduler;
    private final Timeline timeline;
    private final Node node;
    private final int maxTurns;
    private final NodeLinks links;
    private final StatusReporter reporter;
    private final SplittableRandom random;
    private final Inbox inbox = new Inbox();
    private final AtomicReference<Announcements> published;
    private final Alarm announcerAlarm;
    private final Alarm gossipAlarm;
    private final SpeakerCache cache;
    private final VirtualAgent agent;
    private final MemberlistGossip gossip;
    private final CapturePath captures;
    private final Announcer announcer;
    private final Queue<Runnable> backlog = new ArrayDeque<>();
    private long handOverUntil = RUNNING;
    private long lastWake;
    private long windowStart;
    private int turns;
    private boolean terminating;
    private boolean announcerStopped;
    private boolean exited;

    SpeakerProcess(Cluster cluster, Node node, SplittableRandom random) {
        this.scheduler = cluster.scheduler();
        this.timeline = cluster.timeline();
        this.node = node;
        this.maxTurns = MAX_TURNS + MAX_TURNS_PER_NODE * cluster.layout().nodes();
        this.links = new NodeLinks(node);
        this.random = random;
        timeline.enter(node.name());
        published = new AtomicReference<>(Announcements.none(scheduler.now()));
        announcerAlarm = new Alarm(scheduler, this::turn);
        gossipAlarm = new Alarm(scheduler, this::stepGossip);
        cache = new SpeakerCache(cluster, node, inbox, this::runAndWake, this::synced);
        agent = new VirtualAgent(cluster.gossipNetwork(), random.split(), () -> gossipAlarm.ringBy(scheduler.now()));
        reporter = new StatusReporter(cluster, node, this::run, random.split());
        Metrics metrics = new Metrics();
        Duration failoverTime = node.failoverTime();
        gossip = new MemberlistGossip(
                node.name(),
                node.address(),
                AgentSettings.PORT,
                gossipSettings(failoverTime),
                agentPorts(metrics),
                agent::create,
                scheduler::now);
        captures = new CapturePath(
                links,
                new CaptureDependencies(
                        published::get,
                        this::offer,
                        new CaptureMetrics(metrics),
                        this::wake,
                        scheduler::now,
                        gossip.pauseDetector(),
                        gossip::dueAt));
        Duration standIn = cluster.layout().has(Layout.Option.NO_STAND_IN) ? Duration.ZERO : Duration.ofMinutes(2);
        Gateways gateways = NodeLinks.gateways(cluster, node);
        announcer = new Announcer(
                new AnnouncerSettings(
                        node.name(),
                        Optional.of(node.address()),
                        false,
                        Duration.ZERO,
                        false,
                        standIn,
                        true,
                        failoverTime,
                        node.hasJustBooted() ? ReadinessTracker.DEFAULT_BOOT_DELAY : Duration.ZERO),
                new AnnouncerDependencies(
                        cache,
                        gossip,
                        links::current,
                        links::gossipCarrier,
                        node.kernel()::neighbors,
                        () -> gateways,
                        captures,
                        inbox,
                        reporter,
                        reporter,
                        scheduler::now,
                        scheduler::wallMillis),
                new AnnounceMetrics(metrics, node.name()),
                new OwnershipMetrics(metrics),
                published,
                scheduler.now());
        gossip.start();
        wake();
    }

    /** Compression is off because it costs most of the CPU time of gossip, and changes no decision. */
    private static GossipSettings gossipSettings(Duration failoverTime) {
        return new GossipSettings(
                "fast",
                Profile.FAST.parameters(failoverTime),
                Encryption.OFF,
                false,
                AgentSettings.HANDOFF_QUEUE_DEPTH,
                AgentSettings.QUEUE_CHECK_INTERVAL,
                failoverTime);
    }

    private GossipCallbacks agentPorts(Metrics metrics) {
        return new GossipCallbacks(
                cache::speakerPods,
                () -> cache.state().nodes().keySet(),
                cache::isReady,
                this::wake,
                () -> {},
                new GossipInbox() {
                    @Override
                    public void received(DirectMessage message) {
                        runAndWake(() -> inbox.received(node.ignoresRevisions() ? withoutRevisions(message) : message));
                    }

                    @Override
                    public void kernelResponded(String other, boolean accepted) {
                        if (!node.losesKernelChecks()) {
                            runAndWake(() -> inbox.kernelResponded(other, accepted));
                        }
                    }
                },
                new MemberlistMetrics(metrics),
                (problem, message) -> reporter.speaker(problem.reason(), message));
    }

    private static DirectMessage withoutRevisions(DirectMessage message) {
        return message instanceof HoldingReport report
                ? new HoldingReport(
                        report.sender(),
                        report.session(),
                        report.receiverSession(),
                        report.wantsReply(),
                        report.isSettled(),
                        report.acknowledged(),
                        report.page(),
                        List.of())
                : message;
    }

    @Override
    public ApiState view() {
        return cache.state();
    }

    @Override
    public boolean isActive() {
        return cache.isSynced() && !node.isPaused() && !terminating;
    }

    @Override
    public Optional<MacAddress> replyFor(IpAddress ip, Port port) {
        Announcements current = published.get();
        String name = port.name();
        boolean replies = !node.isPaused()
                && current.presence(ip, name) == AnnouncedAddresses.Presence.HERE
                && captures.isOpen(port, ip.family())
                && !gossip.pauseDetector().pausedSince(current.iterationNanos(), scheduler.now());
        return replies
                ? Optional.of(new MacAddress(current.mac(ip, name, port.mac().bits())))
                : Optional.empty();
    }

    @Override
    public boolean reportsAnnouncing(String service) {
        return reporter.isAnnounced(service);
    }

    GroupSnapshot group() {
        return gossip.group();
    }

    StatusReporter reporter() {
        return reporter;
    }

    @Override
    public VirtualAgent agent() {
        return agent;
    }

    @Override
    public boolean hasJoined(Port port, MacAddress group) {
        return captures.hasJoined(port, group);
    }

    @Override
    public void receive(Port port, Frame frame) {
        if (backlog.size() < BACKLOG_LENGTH && captures.accepts(port, frame)) {
            long capturedMillis = scheduler.wallMillis();
            run(() -> captures.deliver(port, frame, capturedMillis));
        }
    }

    @Override
    public void linksChanged() {
        links.update();
        wake();
    }

    /** Wakes the announcer after a scheduling latency, which orders the speakers differently for each seed. */
    private void wake() {
        inbox.wake();
        wakeForNews();
    }

    private void wakeForNews() {
        if (inbox.hasUpdates() && lastWake != scheduler.now()) {
            lastWake = scheduler.now();
            announcerAlarm.ringBy(scheduler.now() + latency());
        }
    }

    /** The threads resume in any order. */
    @Override
    public void resume() {
        announcerAlarm.ringBy(scheduler.now() + latency());
        gossipAlarm.ringBy(scheduler.now() + latency());
        scheduler.after(latency(), () -> {
            while (!backlog.isEmpty() && !node.isPaused()) {
                run(backlog.remove());
            }
        });
    }

    @Override
    public void terminate() {
        if (terminating) {
            return;
        }
        terminating = true;
        boolean isReplaced = node.reachesApi()
                && node.watchLag() < REPLACEMENT_TIMEOUT
                && cache.isReady(node.name())
                && !view().node(node.name()).unschedulable()
                && node.mayStandIn();
        scheduler.after(
                isReplaced ? node.watchLag() : REPLACEMENT_TIMEOUT,
                () -> runAndWake(() -> {
                    handOverUntil = scheduler.now() + HAND_OVER_TIMEOUT;
                    announcer.leave(isReplaced);
                    inbox.wake();
                }));
    }

    @Override
    public void kill() {
        exited = true;
        cache.close();
    }

    private long latency() {
        return random.nextLong(20_000, 500_000);
    }

    private void synced() {
        inbox.clusterChanged();
        gossip.podsChanged();
        gossip.nodesChanged();
    }

    private boolean offer(ReceivedFrame frame) {
        boolean taken = inbox.offer(frame);
        wakeForNews();
        return taken;
    }

    private void runAndWake(Runnable action) {
        run(() -> {
            action.run();
            wakeForNews();
        });
    }

    /** Runs the action now, or after the pause. */
    private void run(Runnable action) {
        if (exited) {
            return;
        }
        if (node.isPaused()) {
            backlog.add(action);
        } else {
            timeline.enter(node.name());
            action.run();
        }
    }

    private void stepGossip() {
        if (!exited && node.runsGossipThread()) {
            timeline.enter(node.name());
            gossipAlarm.ringBy(Math.max(agent.step(), scheduler.now() + 10_000));
        }
    }

    /** Code takes no time here, so a loop that wakes too often would otherwise go unnoticed. */
    private void countTurn() {
        if (scheduler.now() - windowStart > TURN_WINDOW) {
            windowStart = scheduler.now();
            turns = 0;
        }
        if (++turns > maxTurns) {
            throw new IllegalStateException("the announcer on " + node + " ran " + turns + " times in "
                    + Scheduler.seconds(scheduler.now() - windowStart));
        }
    }

    private void turn() {
        if (exited || announcerStopped || !node.runsAnnouncer()) {
            return;
        }
        timeline.enter(node.name());
        long due = announcer.iterate(scheduler.now());
        countTurn();
        if (handOverUntil != RUNNING && (announcer.isDone() || scheduler.now() >= handOverUntil)) {
            announcerStopped = true;
            announcer.stop(scheduler.now());
            gossip.leave();
            scheduler.after(LEAVE_TIME, () -> run(node::speakerExited));
        } else {
            // A turn takes time, so a loop that is always due does not stop the clock.
            announcerAlarm.ringBy((inbox.hasUpdates() ? scheduler.now() : Math.max(due, scheduler.now())) + 100_000);
        }
    }
}
