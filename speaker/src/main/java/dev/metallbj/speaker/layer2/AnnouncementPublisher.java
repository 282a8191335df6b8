package dev.metallbj.speaker.layer2;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.listen.CaptureFilter;
import dev.metallbj.speaker.layer2.table.AddressTable.Change;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.layer2.table.Announcements.Validity;
import dev.metallbj.speaker.netlink.SparePorts;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** Applies the result of an iteration: publishes it to the capture threads, and sends claims and probes. */
final class AnnouncementPublisher {
    /** After a pause of this length, other speakers have probably taken over. */
    private static final long LONG_PAUSE = Duration.ofSeconds(1).toNanos();

    /**
     * The time needed to drain the frames captured during a pause. Frame timestamps are ignored after that, because
     * they come from the wall clock, which may be set back by hours.
     */
    private static final long BUFFER_DRAIN_TIME = Duration.ofSeconds(1).toNanos();

    private final AnnouncerDependencies dependencies;
    private final AnnouncerComponents components;
    private final CaptureFilter filter;
    private final AtomicReference<Announcements> published;

    /** Whether a long pause has ended, after which all IPs are announced as if they were new. */
    private boolean restartsBursts;

    /** The end of the pause, in epoch ms. Older frames get no reply. Reset after {@link #BUFFER_DRAIN_TIME}. */
    private long notBefore = Long.MIN_VALUE;

    /** The same moment in monotonic nanoseconds. */
    private long resumedAt;

    private SparePorts sparePorts = SparePorts.NONE;

    AnnouncementPublisher(
            AnnouncerDependencies around,
            AnnouncerComponents stages,
            CaptureFilter filter,
            AtomicReference<Announcements> published) {
        this.dependencies = around;
        this.components = stages;
        this.filter = filter;
        this.published = published;
    }

    /** Records a pause of the given length, during which other speakers may have replied. */
    void resumeAfter(long pause) {
        if (pause >= LONG_PAUSE) {
            // Overdue claims would draw clients away from the new owners. The IPs that remain get a new burst.
            components.sender().cancelAll();
            restartsBursts = true;
        }
        notBefore = dependencies.wallMillis().getAsLong();
        resumedAt = dependencies.nanoTime().getAsLong();
    }

    /**
     * @param due the Services that are still waiting to be evaluated
     * @param now the timestamp of the published snapshot, in monotonic nanoseconds
     */
    void apply(IterationResult result, ServiceQueue due, IterationInputs inputs, long now) {
        sparePorts =
                components.context().segments().sparePorts(components.planner().failedInterfaces());
        Announcements next = nextSnapshot(result.changes(), inputs, now);
        if (restartsBursts && due.isEmpty() && !components.context().sync().isRefreshing()) {
            // Only now is it known which IPs have returned to this node, and which stay where they have moved.
            restartsBursts = false;
            components.sender().burst(inputs.now());
        }
        published.set(next);
        claim(result.changes(), next, due, inputs);
        components.probes().send(dependencies.cluster(), now);
        components.context().collectKernelChecks(now, dependencies.gossip()::checkKernel);
    }

    /** Returns the spare ports of the last {@link #apply}. */
    SparePorts sparePorts() {
        return sparePorts;
    }

    /** Returns whether claims that clients are waiting for are still queued. */
    boolean hasFirstRounds() {
        return components.sender().hasFirstRounds();
    }

    /** Returns when the next claim, probe or report is due. */
    long nextDue(long now) {
        long next = Math.min(components.sender().nextDue(), components.probes().nextDue(now));
        return Math.min(next, components.context().sync().nextDue(now));
    }

    /** Publishes the final state when the speaker exits. */
    void stop(IterationInputs inputs, long now) {
        published.set(nextSnapshot(components.table().takeChanges(), inputs, now));
    }

    private Announcements nextSnapshot(List<Change> changes, IterationInputs inputs, long now) {
        if (now - resumedAt >= BUFFER_DRAIN_TIME) {
            notBefore = Long.MIN_VALUE;
        }
        Set<IpAddress> watched = components.listener().watched();
        // The filter must pass replies before the first probe is sent.
        filter.watch(changes, watched);
        dependencies
                .inbox()
                .wakeFor(ip -> watched.contains(ip) || published.get().watches(ip));
        if (changes.stream().anyMatch(change -> !change.ip().isV4())) {
            dependencies.open().joinGroups(components.table().announcements());
        }
        return components.table().snapshot(new Validity(now, notBefore, inputs.closedInterface(), sparePorts));
    }

    private void claim(List<Change> changes, Announcements current, ServiceQueue due, IterationInputs inputs) {
        long now = inputs.now();
        components.sender().followSparePorts(sparePorts, now);
        // This order gives a new IP on a new interface one burst instead of two.
        for (Change change : changes) {
            components.sender().addressChanged(change, now);
            components.foreign().changed(change.ip(), change.before(), change.after(), inputs.open(), now);
        }
        if (!due.hasUrgent() && !restartsBursts) {
            components
                    .planner()
                    .ownerships()
                    .takeRepeatedClaims(now)
                    .forEach(ip -> components.sender().repeat(ip, now));
        }
        // The interface check needs live members, so only proofs reveal that the gossip interface has failed.
        Set<String> failed = new HashSet<>(components.context().interfaces().failed());
        failed.addAll(components.context().proofs().silentInterfaces());
        components.sender().followLinks(failed, now);
        components.foreign().follow(inputs.open(), components.table()::ownedOn, now);
        for (IpAddress ip : components.foreign().takeDefenses()) {
            components.sender().defend(ip, current);
        }
        components.sender().sendDue(current, now);
        components.planner().takeSuccessions().ifPresent(dependencies.gossip()::setWatchedNodes);
    }
}
