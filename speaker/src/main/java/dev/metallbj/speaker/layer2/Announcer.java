package dev.metallbj.speaker.layer2;

import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.gossip.Group;
import dev.metallbj.speaker.gossip.Group.Phase;
import dev.metallbj.speaker.layer2.listen.CaptureFilter;
import dev.metallbj.speaker.layer2.members.Fence;
import dev.metallbj.speaker.layer2.members.GossipAddress;
import dev.metallbj.speaker.layer2.members.GossipCarrier;
import dev.metallbj.speaker.layer2.members.GroupChange;
import dev.metallbj.speaker.layer2.members.LiveSpeakers;
import dev.metallbj.speaker.layer2.members.OwnMetadataPublisher;
import dev.metallbj.speaker.layer2.ownership.OpenInterfaces;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.layer2.telemetry.AnnounceMetrics;
import dev.metallbj.speaker.layer2.telemetry.AnnouncementLog;
import dev.metallbj.speaker.layer2.telemetry.OwnershipMetrics;
import dev.metallbj.speaker.link.Link;
import dev.metallbj.speaker.link.Links;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles what this node announces with what it should announce.
 *
 * <p>Each loop iteration takes a snapshot ({@link IterationInputs}), processes received claims, evaluates the queued Services
 * ({@link IterationResult}), publishes the result, sends frames, and finally writes logs and Events. It works on the current
 * state, so late, duplicate or reordered notifications are harmless. All methods run on the {@link AnnouncerLoop}
 * thread; other threads only read what it publishes.
 */
public final class Announcer {
    private static final Logger LOG = LoggerFactory.getLogger(Announcer.class);

    /** The longest time between two iterations. Timeouts that need not be exact rely on it. */
    private static final long MAX_IDLE_TIME = Duration.ofSeconds(1).toNanos();

    private static final long AT_REST_LINE = Duration.ofMinutes(10).toNanos();

    /** Limits the log lines and Events per iteration, so that they do not delay frames. */
    private static final int LINES_PER_TURN = 16;

    /** How often a fenced speaker checks whether gossip has confirmed its membership. */
    private static final long FENCED_POLL_INTERVAL = Duration.ofMillis(20).toNanos();

    private final AnnouncerDependencies around;
    private final Set<String> thisNode;
    private final AnnouncementLog log;
    private final AnnounceMetrics metrics;
    private final Fence fence;
    private final GossipCarrier carrier;
    private final GossipAddress gossipAddress;
    private final LiveSpeakers speakers;
    private final OwnMetadataPublisher ownMeta;
    private final AnnouncerStages stages;
    private final CaptureFilter filter;
    private final Publisher publisher;
    private final ServiceQueue due = new ServiceQueue();

    private IterationInputs seen = IterationInputs.NOTHING;

    /** Whether election results may have changed. */
    private boolean nodesChanged = true;

    private boolean isRead;
    private boolean started;
    private boolean leaving;

    /** Whether everything has been withdrawn. No Service is evaluated after that. */
    private boolean withdrawn;

    /** Whether all IPs should be claimed again, because a node that was out of reach may have announced them. */
    private boolean refreshDue;

    private boolean saidAllDecided;

    private String missing = "not started";
    private long nextAtRest;

    /**
     * Creates the announcer, which does nothing until the first {@link #turn}.
     *
     * @param published receives, in each iteration, the announcements from which the capture threads reply
     * @param now monotonic nanoseconds
     */
    public Announcer(
            Settings settings,
            AnnouncerDependencies around,
            AnnounceMetrics metrics,
            OwnershipMetrics ownershipMetrics,
            AtomicReference<Announcements> published,
            long now) {
        this.around = around;
        this.thisNode = Set.of(settings.node());
        this.log = new AnnouncementLog(settings.node(), around.events(), around.announced());
        this.metrics = metrics;
        this.fence = new Fence(around.gossip(), now);
        this.carrier = new GossipCarrier(around.gossip(), around.carrier());
        this.gossipAddress = new GossipAddress(settings.gossipAddress(), log);
        this.speakers = new LiveSpeakers(
                settings.node(), settings.ignoreExcludeLabel(), settings.newestRules(), around.cluster(), log);
        this.ownMeta = new OwnMetadataPublisher(around.gossip(), settings.newestRules());
        this.stages = AnnouncerStages.of(
                settings,
                around.cluster(),
                around.gossip(),
                around.open(),
                around.neighbours(),
                log,
                metrics,
                ownershipMetrics,
                now);
        this.filter = new CaptureFilter(around.cluster(), around.open(), stages.table());
        this.publisher = new Publisher(around, stages, filter, published);
        around.inbox().wakeFor(ip -> published.get().watches(ip));
        this.nextAtRest = now + AT_REST_LINE;
    }

    /** Returns why this speaker is not ready, or the empty string if it is ready. */
    public String missing() {
        return missing;
    }

    /**
     * Runs one loop iteration.
     *
     * @param now monotonic nanoseconds, never less than in the previous call
     * @return when the next iteration is due if nothing changes
     */
    public long turn(long now) {
        around.inbox().read();
        Group group = fence.turn(now);
        carrier.turn(group, now);
        if (fence.isClosed()) {
            // Nothing is published, so the last snapshot is too old for the capture threads to reply from.
            return now + FENCED_POLL_INTERVAL;
        }
        if (fence.takeOpened()) {
            publisher.startAgain(fence.lastStopNanos());
            nodesChanged = true;
            stages.planner().resumed(now);
        }
        // Checked first, so that this iteration neither uses nor gossips state from before the caches synced.
        isRead = around.cluster().isRead();
        IterationInputs before = seen;
        seen = observe(group, now);
        follow(before);
        hear(before.now());
        IterationResult result = decide(before);
        long written = around.nanoTime().getAsLong();
        if (fence.isOpen(written)) {
            publisher.carryOut(result, before, seen, written);
        }
        // A fenced speaker sends nothing, because other nodes may have taken over its IPs. It publishes and claims
        // everything when the fence opens.
        report(result);
        return nextTurn();
    }

    /**
     * Starts to hand over all IPs. Iterations continue until {@link #isDone}.
     *
     * @param isReplaced whether another speaker will follow on this node. If so, the IPs stay here, provided that
     *     another speaker can stand in
     */
    public void leave(boolean isReplaced) {
        leaving = true;
        boolean stays = isReplaced && stages.planner().rules().standsIn();
        stages.planner().leave(stays);
        nodesChanged = true;
        if (stays) {
            ownMeta.replaced(); // Gossip continues until other nodes have taken over.
            return;
        }
        around.gossip().leave();
        if (around.gossip().group().phase() == Phase.OFF) {
            // No takeover can be observed: other speakers learn of the exit from the API, if at all.
            stages.services().withdrawAll("speakerStopping");
            withdrawn = true;
        }
    }

    /** Returns whether all IPs have been handed over. */
    public boolean isDone() {
        return withdrawn || stages.table().size() == 0 && due.isEmpty();
    }

    /** Withdraws all IPs and closes the interfaces. This must be the last call. */
    public void stop(long now) {
        stages.services().withdrawAll("speakerStopping");
        publisher.stop(seen, now);
        log.flush(Integer.MAX_VALUE);
        around.open().close();
    }

    private IterationInputs observe(Group group, long now) {
        filter.followPools();
        Links links = around.links().get();
        long retryAt = around.open().follow(links, now);
        // Only open interfaces count: an IP is not announced if the speaker cannot reply for it anywhere.
        String closed = carrier.closedInterface();
        Map<IpFamily, List<Link>> open = new EnumMap<>(IpFamily.class);
        for (IpFamily family : IpFamily.values()) {
            List<Link> all = around.open().open(family);
            open.put(
                    family,
                    closed.isEmpty()
                            ? List.copyOf(all)
                            : all.stream()
                                    .filter(link -> !link.name().equals(closed))
                                    .toList());
        }
        OpenInterfaces present = open.equals(seen.open().byFamily()) ? seen.open() : new OpenInterfaces(open);
        return new IterationInputs(now, group, carrier.mayTakeOver(group), links, present, closed, retryAt);
    }

    /** Applies the changes since the previous snapshot. */
    private void follow(IterationInputs before) {
        gossipAddress.turn(seen.links(), seen.now());
        if (!seen.links().all().equals(before.links().all())) {
            log.links(seen.links().all());
        }
        stages.planner().follow(seen.group(), seen.open(), seen.mayTakeOver(), seen.now());
        nodesChanged |= seen.mayTakeOver() != before.mayTakeOver();
        nodesChanged |=
                ownMeta.use(seen.open(), seen.links().local(), !around.cluster().hasBeenReady());
        if (!seen.group().equals(before.group())) {
            GroupChange change = new GroupChange(before.group(), seen.group());
            stages.macs().follow(seen.group());
            change.lost().ifPresent(nodes -> {
                nodesChanged = true;
                stages.planner().ownerships().forEachInvolving(nodes, due::addUrgent);
            });
            refreshDue |= change.hasReturned();
        }
    }

    private void hear(long previousIteration) {
        around.inbox().drainSpoofCheckAcks(stages.planner().standIns()::spoofCheckAcknowledged);
        // Their earliest possible time applies. Otherwise a dead node's last claim would look like a sign of life.
        around.inbox().drainObserved(claim -> stages.listener().hear(claim, seen.links(), previousIteration));
        List<Claim> claims = new ArrayList<>();
        around.inbox().drainClaims(claims);
        for (Claim claim : claims) {
            stages.listener().hear(claim, seen.links(), seen.now());
        }
        stages.listener().conclude(seen.now()).forEach(due::addUrgent);
        refreshDue |= stages.planner().ownerships().takeRefresh();
    }

    private IterationResult decide(IterationInputs before) {
        if (withdrawn || !isRead) {
            return new IterationResult(false, 0, stages.table().takeChanges());
        }
        collect(before);
        boolean isAny = !due.isEmpty();
        long begun = isAny ? around.nanoTime().getAsLong() : 0;
        if (due.takeEvery()) {
            around.cluster().forEachService(due::add);
            stages.planner().ownerships().forEachService(due::add);
        }
        due.take(this::decide);
        stages.planner().tick(seen.now(), due::add);
        stages.services().tick(seen.now());
        if (refreshDue && due.isEmpty()) {
            // Only now is it known which IPs this node should keep. Claiming the others would misdirect clients.
            refreshDue = false;
            stages.sender().refresh(seen.now());
        }
        return new IterationResult(isAny, begun, stages.table().takeChanges());
    }

    private void collect(IterationInputs before) {
        if (around.inbox().takeClusterChanged() || !started || nodesChanged || seen.now() >= speakers.askAgain()) {
            started = true;
            nodesChanged = false;
            stages.planner()
                    .follow(speakers.snapshot(seen.group(), ownMeta.shown(), leaving, seen.now()), seen.group());
            stages.planner().ownerships().forEachInvolving(speakers.takeGone(), due::addUrgent);
            due.addEvery();
        }
        if (!seen.open().equals(before.open())) {
            stages.planner().ownerships().forEachInvolving(thisNode, due::addUrgent);
            due.addEvery();
        }
        around.inbox().drainServices(due::add);
    }

    private void decide(String service) {
        try {
            stages.services().reconcile(service, seen.now(), due::add);
        } catch (RuntimeException e) {
            // A failure in one Service must not block the other Services.
            LOG.atError().setCause(e).addKeyValue("service", service).log("failed to process a Service");
        }
        fence.isOpen(around.nanoTime().getAsLong());
    }

    private void report(IterationResult result) {
        long now = seen.now();
        if (result.isAny()) {
            metrics.reconciled(around.nanoTime().getAsLong() - result.begun());
        }
        if (isRead) {
            long newestHome = around.cluster().homeRevision();
            ownMeta.use(
                    seen.group(),
                    newestHome,
                    stages.planner().takeovers(),
                    !result.changes().isEmpty(),
                    now);
        }
        ownMeta.describe(
                seen.group(),
                speakers.rulesInUse(),
                stages.table().size() > 0,
                stages.planner().servicesFirst(),
                stages.planner().standIns().gossiped(),
                now);
        boolean listens = !around.open().open(IpFamily.IPV4).isEmpty()
                || seen.links().usable(IpFamily.IPV4).isEmpty();
        if (started && !withdrawn && listens) {
            // Gossip opens after the metadata update. With the old metadata this node would rank last, and its stand-in
            // would take over.
            around.gossip().open();
        }
        if (!due.hasUrgent() && !stages.sender().hasFirstRounds()) {
            log.flush(LINES_PER_TURN);
        }
        if (now >= nextAtRest) {
            nextAtRest = now + AT_REST_LINE;
            log.atRest(stages.table().addresses());
        }
        if (!saidAllDecided && started && seen.mayTakeOver() && due.isEmpty()) {
            stages.planner().started();
            saidAllDecided = !stages.planner().ownerships().isDiscovering();
            if (saidAllDecided) {
                log.allDecided();
            }
        }
        missing = whatIsMissing();
    }

    private String whatIsMissing() {
        if (!started) {
            return "caches are not synced yet";
        }
        if (seen.group().phase() == Phase.STARTING) {
            return "waiting to reach another speaker, or to confirm that there is none";
        }
        if (!saidAllDecided) {
            return due.isEmpty()
                    ? "probing whether other nodes announce the IPs"
                    : "Services not processed yet: " + due;
        }
        int arp = closed(IpFamily.IPV4);
        int ndp = filter.needsIpv6() ? closed(IpFamily.IPV6) : 0;
        if (arp > 0) {
            return "interfaces not yet listening for ARP: " + arp;
        }
        return ndp > 0 ? "interfaces not yet listening for NDP: " + ndp : "";
    }

    private int closed(IpFamily family) {
        return seen.links().usable(family).size() - seen.open().of(family).size();
    }

    private long nextTurn() {
        long now = seen.now();
        boolean decides = started && !withdrawn && !due.isEmpty();
        if (decides || !log.isFlushed() && !stages.sender().hasFirstRounds()) {
            return now;
        }
        long next = now + MAX_IDLE_TIME;
        next = Math.min(next, Math.min(seen.retryAt(), stages.sender().nextDue()));
        next = Math.min(next, Math.min(stages.foreign().nextDue(now), speakers.askAgain()));
        next = Math.min(
                next, Math.min(stages.planner().nextDue(now), stages.services().nextDue()));
        return Math.max(now, Math.min(next, nextAtRest));
    }
}
