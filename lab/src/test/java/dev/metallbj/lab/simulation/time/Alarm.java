package dev.metallbj.lab.simulation.time;

/** Wakes a simulated thread at the earliest time that was requested since it last ran. */
public final class Alarm {
    private static final long UNSET = Long.MAX_VALUE;

    private final Scheduler scheduler;
    private final Runnable action;
    private long dueAt = UNSET;

    public Alarm(Scheduler scheduler, Runnable action) {
        this.scheduler = scheduler;
        this.action = action;
    }

    /** Requests a wake-up at this time or earlier. */
    public void ringBy(long time) {
        long at = Math.max(time, scheduler.now());
        if (at < dueAt) {
            dueAt = at;
            scheduler.after(at - scheduler.now(), this::ring);
        }
    }

    private void ring() {
        if (dueAt <= scheduler.now()) {
            dueAt = UNSET;
            action.run();
        }
    }
}
