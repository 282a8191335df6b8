package dev.metallbj.speaker.layer2;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.listen.CaptureFilter;
import dev.metallbj.speaker.layer2.table.AddressTable.Change;
import dev.metallbj.speaker.layer2.table.Announcement;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.layer2.table.Announcements.Validity;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** Applies the result of an iteration: publishes it to the capture threads, and sends claims and probes. */
final class Publisher {
    /** After a pause of this length, other speakers have probably taken over. */
    private static final long LONG_PAUSE = Duration.ofSeconds(1).toNanos();

    /**
     * The time needed to drain the frames captured during a pause. Frame timestamps are ignored after that, because
     * they come from the wall clock, which may be set back by hours.
     */
    private static final long BUFFER_DRAIN_TIME = Duration.ofSeconds(1).toNanos();

    private final AnnouncerDependencies around;
    private final AnnouncerStages stages;
    private final CaptureFilter filter;
    private final AtomicReference<Announcements> published;

    /** The length of a pause after which all IPs still have to be claimed again, or 0. */
    private long stoppedNanos;

    /** The end of the pause, in epoch ms. Older frames get no reply. Reset after {@link #BUFFER_DRAIN_TIME}. */
    private long notBefore = Long.MIN_VALUE;

    /** The same moment in monotonic nanoseconds. */
    private long startedAgain;

    Publisher(
            AnnouncerDependencies around,
            AnnouncerStages stages,
            CaptureFilter filter,
            AtomicReference<Announcements> published) {
        this.around = around;
        this.stages = stages;
        this.filter = filter;
        this.published = published;
    }

    /** Records a pause of the given length, during which other speakers may have replied. */
    void startAgain(long pause) {
        stoppedNanos = pause;
        notBefore = around.wallMillis().getAsLong();
        startedAgain = around.nanoTime().getAsLong();
    }

    /** @param now the timestamp of the published snapshot, in monotonic nanoseconds */
    void carryOut(IterationResult result, IterationInputs before, IterationInputs inputs, long now) {
        Announcements next = next(!result.changes().isEmpty() || stoppedNanos > 0, inputs, now);
        if (stoppedNanos > 0) {
            // IPs that other nodes may have taken are claimed before the first reply.
            claimAgain(inputs.now());
            claim(result.changes(), next, before, inputs);
            publish(next);
        } else {
            publish(next);
            claim(result.changes(), next, before, inputs);
        }
        stages.questions().send(inputs.now());
    }

    /** Publishes the final state when the speaker exits. */
    void stop(IterationInputs inputs, long now) {
        published.set(next(true, inputs, now));
    }

    private Announcements next(boolean changed, IterationInputs inputs, long now) {
        if (now - startedAgain >= BUFFER_DRAIN_TIME) {
            notBefore = Long.MIN_VALUE;
        }
        Validity validity = new Validity(now, notBefore, inputs.closedInterface());
        Set<IpAddress> watched = stages.listener().watched();
        if (!changed && filter.watches(watched)) {
            return published.get().with(validity);
        }
        List<Announcement> announced = stages.table().announcements();
        // The filter must pass replies before the first probe is sent.
        filter.watch(announced, watched);
        around.open().joinGroups(announced);
        return Announcements.of(announced, validity);
    }

    private void publish(Announcements next) {
        stages.table()
                .publishing(around.nanoTime().getAsLong(), around.wallMillis().getAsLong());
        published.set(next);
    }

    // After a short pause a takeover is unlikely, so a full burst for every IP would only be noise.
    private void claimAgain(long now) {
        if (stoppedNanos >= LONG_PAUSE) {
            stages.sender().burst(now);
        } else {
            stages.sender().refresh(now);
        }
        stoppedNanos = 0;
    }

    private void claim(List<Change> changes, Announcements current, IterationInputs before, IterationInputs inputs) {
        long now = inputs.now();
        // This order gives a new IP on a new interface one burst instead of two.
        for (Change change : changes) {
            stages.sender().addressChanged(change, now);
            stages.foreign().changed(change.ip(), change.before(), change.after(), inputs.open(), now);
        }
        stages.planner()
                .ownerships()
                .takeDefenses()
                .forEach(ip -> stages.sender().contradict(ip, now));
        if (inputs.closedInterface().isEmpty() && !before.closedInterface().isEmpty()) {
            stages.sender().refresh(now);
        }
        stages.sender().followLinks(now);
        stages.foreign().follow(inputs.open(), stages.table()::ownedOn, now);
        for (IpAddress ip : stages.foreign().takeDefences()) {
            stages.sender().defend(ip, current);
        }
        stages.sender().sendDue(current, now);
        stages.planner().takeSuccessions().ifPresent(around.gossip()::successions);
    }
}
