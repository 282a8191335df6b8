package dev.metallbj.speaker.announce;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.announce.hold.AddressTable.Change;
import dev.metallbj.speaker.announce.hold.Announcement;
import dev.metallbj.speaker.announce.hold.Announcements;
import dev.metallbj.speaker.announce.hold.Announcements.Validity;
import dev.metallbj.speaker.announce.listen.CaptureFilter;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** Carries out what a turn has decided: publishes it for the packet path, claims it on the wire and asks there. */
final class Publisher {
    /** After a stop of this length others have probably taken over. */
    private static final long LONG_STOP = Duration.ofSeconds(1).toNanos();

    /**
     * What was captured during a stop is out of the capture's buffer after this. Then the time of frames is not asked any more: it is the wall clock's, which
     * may be set back by hours.
     */
    private static final long BUFFERED = Duration.ofSeconds(1).toNanos();

    private final Surroundings around;
    private final Stages stages;
    private final CaptureFilter filter;
    private final AtomicReference<Announcements> published;

    /** This process was stopped, and all is to be claimed again: so long, or 0. */
    private long stoppedNanos;

    /** Milliseconds since 1970 when that was over: frames from before are not answered. Forgotten after {@link #BUFFERED}. */
    private long notBefore = Long.MIN_VALUE;

    /** The same moment in monotonic nanoseconds. */
    private long startedAgain;

    Publisher(Surroundings around, Stages stages, CaptureFilter filter, AtomicReference<Announcements> published) {
        this.around = around;
        this.stages = stages;
        this.filter = filter;
        this.published = published;
    }

    /** This process was stopped for so long, and others may have answered meanwhile. */
    void startAgain(long stopped) {
        stoppedNanos = stopped;
        notBefore = around.wallMillis().getAsLong();
        startedAgain = around.nanoTime().getAsLong();
    }

    /** @param now monotonic nanoseconds: what is published is that old */
    void carryOut(Decided decided, Observed before, Observed seen, long now) {
        Announcements next = next(!decided.changes().isEmpty() || stoppedNanos > 0, seen, now);
        if (stoppedNanos > 0) {
            // What others have is claimed before the first answer.
            claimAgain(seen.now());
            claim(decided.changes(), next, before, seen);
            publish(next);
        } else {
            publish(next);
            claim(decided.changes(), next, before, seen);
        }
        stages.questions().send(seen.now());
    }

    /** Publishes what is left when this speaker ends. */
    void stop(Observed seen, long now) {
        published.set(next(true, seen, now));
    }

    private Announcements next(boolean changed, Observed seen, long now) {
        if (now - startedAgain >= BUFFERED) {
            notBefore = Long.MIN_VALUE;
        }
        Validity validity = new Validity(now, notBefore, seen.closedInterface());
        Set<IpAddress> watched = stages.listener().watched();
        if (!changed && filter.watches(watched)) {
            return published.get().with(validity);
        }
        List<Announcement> announced = stages.table().announcements();
        // Before the first frame asks for an answer.
        filter.watch(announced, watched);
        around.open().joinGroups(announced);
        return Announcements.of(announced, watched, validity);
    }

    private void publish(Announcements next) {
        stages.table()
                .publishing(around.nanoTime().getAsLong(), around.wallMillis().getAsLong());
        published.set(next);
    }

    // After a short stop it is unlikely that others have had what is ours, and a burst of everything would be noise.
    private void claimAgain(long now) {
        if (stoppedNanos >= LONG_STOP) {
            stages.sender().burst(now);
        } else {
            stages.sender().refresh(now);
        }
        stoppedNanos = 0;
    }

    private void claim(List<Change> changes, Announcements current, Observed before, Observed seen) {
        long now = seen.now();
        // In this order: what is new on a new interface gets one burst, not two.
        for (Change change : changes) {
            stages.sender().addressChanged(change, now);
            stages.foreign().changed(change.ip(), change.before(), change.after(), seen.open(), now);
        }
        stages.planner()
                .ownerships()
                .takeDefenses()
                .forEach(ip -> stages.sender().contradict(ip, now));
        if (seen.closedInterface().isEmpty() && !before.closedInterface().isEmpty()) {
            stages.sender().refresh(now);
        }
        stages.sender().followLinks(now);
        stages.foreign().follow(seen.open(), stages.table()::ownedOn, now);
        for (IpAddress ip : stages.foreign().takeDefences()) {
            stages.sender().defend(ip, current);
        }
        stages.sender().sendDue(current, now);
        stages.planner().takeSuccessions().ifPresent(around.gossip()::successions);
    }
}
