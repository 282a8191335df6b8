package dev.metallbj.speaker.layer2;

import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.layer2.listen.CaptureFilter;
import dev.metallbj.speaker.layer2.members.CarrierLossFilter;
import dev.metallbj.speaker.layer2.members.Fence;
import dev.metallbj.speaker.layer2.members.GossipAddress;
import dev.metallbj.speaker.layer2.members.GossipCarrier;
import dev.metallbj.speaker.layer2.members.GroupChange;
import dev.metallbj.speaker.layer2.members.LiveSpeakers;
import dev.metallbj.speaker.layer2.members.OwnMetadataPublisher;
import dev.metallbj.speaker.layer2.members.SpeakerMacs;
import dev.metallbj.speaker.layer2.ownership.AnnouncementPlanner;
import dev.metallbj.speaker.layer2.probe.OpenInterfaces;
import dev.metallbj.speaker.layer2.table.AddressTable;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.layer2.table.ServiceAnnouncements;
import dev.metallbj.speaker.layer2.telemetry.AnnounceMetrics;
import dev.metallbj.speaker.layer2.telemetry.AnnouncementLog;
import dev.metallbj.speaker.layer2.telemetry.OwnershipMetrics;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import dev.metallbj.text.SpeakerFact;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles what this node announces with what it should announce.
 *
 * <p>Each loop iteration takes a snapshot ({@link IterationInputs}), processes received messages and frames, evaluates
 * the queued Services ({@link IterationResult}), publishes the result, sends frames, and finally writes logs and
 * Events. It works on the current state, so late, duplicate or reordered notifications are harmless. All methods run on
 * the {@link AnnouncerLoop} thread; other threads only read what it publishes.
 */
public final class Announcer {
    private static final Logger LOG = LoggerFactory.getLogger(Announcer.class);

    /** The longest time between two iterations. Timeouts that need not be exact rely on it. */
    private static final long MAX_IDLE_TIME = Duration.ofSeconds(1).toNanos();

    private static final long IDLE_LOG_INTERVAL = Duration.ofMinutes(10).toNanos();

    /** Limits the log lines and Events per iteration, so that they do not delay frames. */
    private static final int MAX_LINES_PER_ITERATION = 16;

    /** How often a fenced speaker checks whether gossip has confirmed its membership. */
    private static final long FENCED_POLL_INTERVAL = Duration.ofMillis(20).toNanos();

    /** If an iteration is this late, the process was paused for long enough to have missed a round of probes. */
    private static final long LATE_ITERATION = Duration.ofMillis(150).toNanos();

    /** After a death, unaffected Services wait this long, which covers the takeovers from nodes that fail together. */
    private static final long TAKEOVER_PERIOD = Duration.ofMillis(800).toNanos();

    /** Counted from the initial announcements. A speaker that is always throttled must not block a rollout. */
    private static final long MAX_THROTTLED_STARTUP = Duration.ofSeconds(15).toNanos();

    private static final String ARP_NOT_OPEN = "interfaces not yet listening for ARP: ";

    private final AnnouncerDependencies dependencies;
    private final Set<String> thisNode;
    private final boolean sendsProbes;
    private final AnnouncementLog log;
    private final AnnounceMetrics metrics;
    private final Fence fence;
    private final GossipCarrier carrier;
    private final CarrierLossFilter carrierLosses;
    private final GossipAddress gossipAddress;
    private final LiveSpeakers speakers;
    private final FailoverTime failoverTime;
    private final OwnMetadataPublisher ownMetadata;
    private final SpeakerMacs macs;
    private final InboxDispatcher dispatcher;
    private final AnnouncementPlanner planner;
    private final ServiceAnnouncements services;
    private final AddressTable table;
    private final CaptureFilter filter;
    private final AnnouncementPublisher publisher;
    private final ServiceQueue due = new ServiceQueue();

    private IterationInputs inputs = IterationInputs.NOTHING;

    /** Whether election results may have changed. */
    private boolean nodesChanged = true;

    private boolean isSynced;
    private boolean started;
    private boolean leaving;

    /** Whether everything has been withdrawn. No Service is evaluated after that. */
    private boolean withdrawn;

    private boolean initialSyncDone;
    private long startupEndsBy;
    private volatile boolean isThrottled;

    private String unreadyReason = "not started";
    private Set<String> silentInterfaces = Set.of();
    private Gateways gateways = Gateways.NONE;
    private long nextIdleLog;
    private long iterationDueAt = Long.MAX_VALUE;

    /**
     * Creates the announcer, which does nothing until the first {@link #iterate}.
     *
     * @param published receives, in each iteration, the announcements from which the capture threads reply
     * @param now monotonic nanoseconds
     */
    public Announcer(
            AnnouncerSettings settings,
            AnnouncerDependencies around,
            AnnounceMetrics metrics,
            OwnershipMetrics ownershipMetrics,
            AtomicReference<Announcements> published,
            long now) {
        this.dependencies = around;
        this.thisNode = Set.of(settings.node());
        this.log = new AnnouncementLog(settings.node(), around.events(), around.announced());
        this.metrics = metrics;

        this.fence = new Fence(around.gossip(), now);
        this.carrier = new GossipCarrier(around.gossip(), around.carrier(), settings.failoverTime());
        this.carrierLosses = new CarrierLossFilter(settings.failoverTime());
        this.gossipAddress = new GossipAddress(settings.gossipAddress(), log);
        this.speakers = new LiveSpeakers(
                settings.node(), settings.ignoreExcludeLabel(), settings.bootDelay(), around.cluster(), log);

        AnnouncerComponents components = AnnouncerComponents.of(
                settings,
                around.cluster(),
                around.gossip(),
                around.open(),
                around.neighborTable(),
                log,
                metrics,
                ownershipMetrics,
                around.wallMillis().getAsLong(),
                now);
        this.macs = components.macs();
        this.dispatcher = new InboxDispatcher(around, components, log, ownershipMetrics);
        this.planner = components.planner();
        this.services = components.services();
        this.table = components.table();
        this.failoverTime = components.failoverTime();
        this.ownMetadata = new OwnMetadataPublisher(around.gossip(), failoverTime);
        this.filter = new CaptureFilter(around.cluster(), around.open(), table);
        this.publisher = new AnnouncementPublisher(around, components, filter, published);
        this.sendsProbes = settings.sendsProbes();
        this.nextIdleLog = now + IDLE_LOG_INTERVAL;
    }

    /** Records whether a CPU limit stalls the process, which prolongs its startup. Thread-safe. */
    void setThrottled(boolean throttled) {
        if (throttled != isThrottled) {
            isThrottled = throttled;
            dependencies.inbox().wake();
        }
    }

    /** Returns why this speaker is not ready, or the empty string if it is ready. */
    public String unreadyReason() {
        return unreadyReason;
    }

    /**
     * Runs one loop iteration.
     *
     * @param now monotonic nanoseconds, never less than in the previous call
     * @return when the next iteration is due if nothing changes
     */
    public long iterate(long now) {
        dependencies.inbox().beginIteration();
        GroupSnapshot group = fence.update(now);
        carrier.poll(group, now);
        if (fence.isClosed()) {
            // Nothing is published, so the last snapshot is too old for the capture threads to reply from.
            return now + FENCED_POLL_INTERVAL;
        }
        if (fence.takeOpened()) {
            publisher.resumeAfter(fence.lastPauseNanos());
            nodesChanged = true;
            planner.resumed(now);
        }
        // Nothing is fenced while gossip considers all other speakers dead, but they may be running.
        if (!group.hasLive() && !group.peers().isEmpty() && now - LATE_ITERATION > iterationDueAt) {
            planner.speakersReturned(now);
        }
        // Checked first, so that this iteration neither uses nor gossips state from before the caches synced.
        isSynced = dependencies.cluster().isSynced();
        IterationInputs before = inputs;
        inputs = observe(group, now);
        applyChanges(before);
        dispatcher.dispatch(inputs, due);
        nodesChanged |= ownMetadata.update(
                inputs.open(),
                planner.ownAddresses(),
                planner.failedInterfaces(),
                carrier.interfaceName(),
                dependencies.cluster().config(),
                !dependencies.cluster().hasBeenReady(),
                speakers.isBooting(now));
        OptionalLong begun = decide(before);
        long written = dependencies.nanoTime().getAsLong();
        boolean isOpen = fence.isOpen(written);
        IterationResult result =
                new IterationResult(begun.isPresent(), begun.orElse(0), isOpen ? table.takeChanges() : List.of());
        if (isOpen) {
            publisher.apply(result, due, inputs, written);
            // Sent after the publication, so that a speaker that hands over an IP stops only when this one replies.
            planner.reportHoldings(
                    inputs.mayTakeOver() && due.isPassComplete(), due.isEmpty(), written, dependencies.gossip()::send);
        }
        // A fenced speaker sends nothing, because other nodes may have taken over its IPs. Its changes stay in the
        // table until the fence opens.
        report(result);
        iterationDueAt = nextIteration();
        return iterationDueAt;
    }

    /**
     * Starts to hand over all IPs. Iterations continue until {@link #isDone}.
     *
     * @param isReplaced whether another speaker will follow on this node. If so, the IPs stay here, provided that
     *     another speaker can stand in
     */
    public void leave(boolean isReplaced) {
        leaving = true;
        boolean stays = isReplaced && sendsProbes && !planner.rules().isClassic();
        planner.leave(stays);
        nodesChanged = true;
        // In the first two cases, gossip continues until other nodes have taken over.
        if (stays) {
            ownMetadata.replaced();
            return;
        }
        if (!planner.rules().isClassic()) {
            ownMetadata.leaving();
            return;
        }
        dependencies.gossip().leave();
        if (dependencies.gossip().group().phase() == Phase.OFF) {
            // No takeover can be observed: other speakers learn of the exit from the API, if at all.
            services.withdrawAll("speakerStopping");
            withdrawn = true;
        }
    }

    /** Returns whether all IPs have been handed over. */
    public boolean isDone() {
        return withdrawn || table.size() == 0 && due.isEmpty();
    }

    /** Withdraws all IPs and closes the interfaces. This must be the last call. */
    public void stop(long now) {
        services.withdrawAll("speakerStopping");
        publisher.stop(inputs, now);
        log.flush(Integer.MAX_VALUE);
        dependencies.open().close();
    }

    private IterationInputs observe(GroupSnapshot group, long now) {
        filter.followPools();
        Links links = dependencies.links().get();
        long retryAt = dependencies.open().follow(links, now);
        // Closing a capture takes about 40 ms, in which a bridge or a bond may have taken over from the interface.
        Links latest = dependencies.links().get();
        if (!latest.equals(links)) {
            links = latest;
            retryAt = dependencies.open().follow(links, now);
        }
        // Only open interfaces count: an IP is not announced if the speaker cannot reply for it anywhere.
        String closed = carrier.closedInterface();
        Map<IpFamily, List<Link>> open = new EnumMap<>(IpFamily.class);
        for (IpFamily family : IpFamily.values()) {
            List<Link> all = dependencies.open().open(family);
            open.put(
                    family,
                    closed.isEmpty()
                            ? List.copyOf(all)
                            : all.stream()
                                    .filter(link -> !link.name().equals(closed))
                                    .toList());
        }
        OpenInterfaces usable = open.equals(inputs.usable().byFamily()) ? inputs.usable() : new OpenInterfaces(open);
        var gossipLink = new CarrierLossFilter.GossipLink(carrier.interfaceName(), planner.gossipSilence(now));
        OpenInterfaces present = carrierLosses.apply(usable, links, gossipLink, now);
        retryAt = Math.min(retryAt, carrierLosses.nextDue());
        return new IterationInputs(now, group, carrier.mayTakeOver(group), links, usable, present, closed, retryAt);
    }

    /** Applies the changes since the previous snapshot. */
    private void applyChanges(IterationInputs before) {
        log.followMainLink(carrier.isDown(), inputs.now());
        gossipAddress.check(inputs.links(), inputs.group(), inputs.now());
        if (!inputs.links().all().equals(before.links().all())) {
            log.links(inputs.links().all());
        }
        Gateways previous = gateways;
        gateways = dependencies.gateways().get();
        nodesChanged |= !gateways.nextHops().equals(previous.nextHops())
                || !gateways.defaults().equals(previous.defaults());
        planner.follow(
                inputs.group(),
                new AnnouncementPlanner.Network(
                        inputs.links(),
                        inputs.usable(),
                        inputs.open(),
                        inputs.closedInterface(),
                        carrier.interfaceName(),
                        gateways),
                inputs.mayTakeOver(),
                inputs.now());
        if (inputs.mayTakeOver() != before.mayTakeOver()) {
            membersChanged();
        }
        if (!inputs.group().equals(before.group())) {
            macs.follow(inputs.group());
            GroupChange change = new GroupChange(before.group(), inputs.group());
            if (change.hasReturned()) {
                planner.speakersReturned(inputs.now());
            }
            change.lost().ifPresent(nodes -> {
                membersChanged();
                planner.forEachInvolving(nodes, due::addUrgent, due::add);
            });
        }
    }

    /** Readiness and holding reports wait until each Service has been evaluated with the new members. */
    private void membersChanged() {
        nodesChanged = true;
        due.restartPass();
    }

    /** Returns when the evaluation began; empty if no Service was due. */
    private OptionalLong decide(IterationInputs before) {
        if (withdrawn || !isSynced) {
            return OptionalLong.empty();
        }
        queueChangedServices(before);
        boolean isAny = due.nextDue(inputs.now()) <= inputs.now();
        long begun = isAny ? dependencies.nanoTime().getAsLong() : 0;
        due.syncIfDue(inputs.now(), queue -> {
            dependencies.cluster().forEachService(queue);
            planner.forEachService(queue);
        });
        // A late reply delays another speaker's takeover. Changes stay in batches, as joining IPv6 groups is slow.
        due.take(this::decide, () -> dependencies.inbox().hasUpdates() && !table.hasChanges());
        planner.tick(inputs.now(), due::add);
        services.tick(inputs.now());

        return isAny ? OptionalLong.of(begun) : OptionalLong.empty();
    }

    private void queueChangedServices(IterationInputs before) {
        boolean hasChanged = dependencies.inbox().takeClusterChanged() || !started || nodesChanged;
        if (speakers.followReadiness(hasChanged, inputs.group(), planner::lacksHoldingsOf, inputs.now())) {
            started = true;
            nodesChanged = false;
            planner.follow(
                    speakers.views(inputs.group(), ownMetadata.visible(), leaving, inputs.now()), inputs.group());
            log.setFact(SpeakerFact.NOT_READY_MEMBER, speakers.unreadyMembersToReport(inputs.group()));
            planner.forEachInvolving(speakers.takeGone(), due::addUrgent, due::add);
            boolean isFailover = !leaving && new GroupChange(before.group(), inputs.group()).hasDeath();
            due.requestFullSync(inputs.now() + (isFailover ? TAKEOVER_PERIOD : 0));
            // After several nodes fail, logs, Events and statuses wait, so that the takeovers get the CPU.
            if (isFailover && inputs.group().haveSeveralFailed(inputs.now() - TAKEOVER_PERIOD)) {
                log.postpone(inputs.now() + TAKEOVER_PERIOD);
            }
        }
        if (!inputs.open().equals(before.open()) || !inputs.usable().equals(before.usable())) {
            planner.forEachInvolving(thisNode, due::addUrgent, due::add);
            due.requestFullSync(inputs.now());
        }
        dependencies.inbox().drainServices(due::add);
    }

    private void decide(String service) {
        try {
            services.reconcile(service, inputs.now(), due::add);
        } catch (RuntimeException e) {
            // A failure in one Service must not block the other Services.
            LOG.atError().setCause(e).addKeyValue("service", service).log("failed to process a Service");
        }
        recordProgress();
    }

    /** A long iteration would otherwise look like a pause of the process. */
    private void recordProgress() {
        fence.isOpen(dependencies.nanoTime().getAsLong());
    }

    private void report(IterationResult result) {
        long now = inputs.now();
        if (result.evaluatedAny()) {
            metrics.reconciled(dependencies.nanoTime().getAsLong() - result.startedAt());
        }

        reportSilentInterfaces();
        log.setFact(SpeakerFact.SPARE_PORT, publisher.sparePorts().names());
        boolean isEvaluated = due.isPassComplete();
        if (!initialSyncDone && isEvaluated && inputs.mayTakeOver() && planner.isSettled()) {
            initialSyncDone = true;
            startupEndsBy = now + MAX_THROTTLED_STARTUP;
            log.allDecided();
        }
        // A rollout stops the next speaker when this one is ready, and a throttled speaker cannot stand in for it.
        boolean isBusy = isThrottled && inputs.group().hasLive() && now < startupEndsBy;
        if (initialSyncDone && failoverTime.isStarting() && !isBusy) {
            failoverTime.started(now);
        }
        ownMetadata.publish(
                inputs.group(),
                planner.hasMainLinkFailed(),
                speakers.rulesInUse(),
                table.size() > 0,
                planner.servicesFirst(),
                planner.gatewaysInPools(),
                now);
        if (isEvaluated && !withdrawn && isListening()) {
            // A MetalLB speaker stops replying when it sees this member, so the slow first evaluation precedes the
            // join. So does the metadata: with the old one, this node would rank last, and its stand-in would take
            // over.
            dependencies.gossip().open();
        }
        if (!due.hasUrgent() && !publisher.hasFirstRounds()) {
            log.flushIfDue(MAX_LINES_PER_ITERATION, now);
        }
        if (now >= nextIdleLog) {
            nextIdleLog = now + IDLE_LOG_INTERVAL;
            log.idle(table.addresses());
        }
        unreadyReason = findUnreadyReason();
    }

    private boolean isListening() {
        return !dependencies.open().open(IpFamily.IPV4).isEmpty()
                || inputs.links().usable(IpFamily.IPV4).isEmpty();
    }

    private void reportSilentInterfaces() {
        Set<String> silent = planner.neverAnsweredInterfaces().stream()
                .filter(name -> inputs.links()
                        .byName(name)
                        .filter(link -> !dependencies.open().hasReceivedRequest(link.index()))
                        .isPresent())
                .collect(Collectors.toSet());
        if (!silent.equals(silentInterfaces)) {
            silentInterfaces.stream()
                    .filter(name -> !silent.contains(name))
                    .forEach(name -> planner.interfaceRepaired(name, inputs.now()));
            silentInterfaces = silent;
            log.setFact(SpeakerFact.INTERFACE_SILENT, silent);
        }
    }

    private String findUnreadyReason() {
        if (!started) {
            return "caches are not synced yet";
        }
        if (!initialSyncDone && !due.isPassComplete()) {
            return "Services not processed yet: " + due.describePass();
        }
        if (inputs.group().phase() == Phase.STARTING) {
            return isListening()
                    ? "waiting to reach another speaker, or to confirm that there is none"
                    : ARP_NOT_OPEN + countClosed(IpFamily.IPV4);
        }
        if (!initialSyncDone) {
            return "checking whether other nodes announce the IPs";
        }
        if (failoverTime.isStarting()) {
            return "announcing, but startup is still throttled by the CPU limit";
        }
        int arp = countClosed(IpFamily.IPV4);
        int ndp = filter.needsIpv6() ? countClosed(IpFamily.IPV6) : 0;
        if (arp > 0) {
            return ARP_NOT_OPEN + arp;
        }
        return ndp > 0 ? "interfaces not yet listening for NDP: " + ndp : "";
    }

    private int countClosed(IpFamily family) {
        return inputs.links().usable(family).size()
                - dependencies.open().open(family).size();
    }

    private long nextIteration() {
        long now = inputs.now();
        long next = Math.min(
                now + MAX_IDLE_TIME,
                started && !withdrawn ? Math.min(due.nextDue(now), speakers.nextDue()) : Long.MAX_VALUE);
        if (!publisher.hasFirstRounds()) {
            next = Math.min(next, log.nextDue());
        }
        next = Math.min(next, Math.min(inputs.retryAt(), publisher.nextDue(now)));
        next = Math.min(next, Math.min(planner.nextDue(now), services.nextDue()));
        return Math.max(now, Math.min(next, nextIdleLog));
    }
}
