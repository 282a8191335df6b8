package dev.metallbj.memberlist.simulation;

import java.time.Duration;

/** The patterns of process pauses. The kernels keep running. */
enum Load {
    /** No pauses. */
    NONE,
    /**
     * Every tenth member, and at least one, runs 10 ms of each 100 ms. Each member also pauses for a second about every
     * 70 s.
     */
    BUSY,
    /** All members run 10 ms of each 100 ms, as with an exhausted CPU limit of 100m. */
    ALL_BUSY;

    private static final long PERIOD = Duration.ofMillis(100).toNanos();
    private static final long THROTTLED_TIME = Duration.ofMillis(90).toNanos();
    private static final long PAUSE_TIME = Duration.ofSeconds(1).toNanos();
    private static final long PAUSE_INTERVAL = Duration.ofSeconds(70).toNanos();

    /** Applies this load from now on. */
    void on(Simulation simulation) {
        int size = simulation.hosts().size();
        switch (this) {
            case NONE -> {}
            case BUSY -> {
                for (int i = 0; i < size; i += 10) {
                    throttle(simulation, i);
                }
                pauseRandomHosts(simulation, PAUSE_INTERVAL / size);
            }
            case ALL_BUSY -> {
                for (int i = 0; i < size; i++) {
                    throttle(simulation, i);
                }
            }
        }
    }

    /** Pauses a process for 90 ms of each 100 ms, like an exhausted CPU quota. */
    static void throttle(Simulation simulation, int index) {
        simulation.agenda().after(simulation.random().nextLong(PERIOD), () -> throttled(simulation, index));
    }

    private static void throttled(Simulation simulation, int index) {
        simulation.host(index).pause(THROTTLED_TIME);
        simulation.agenda().after(PERIOD, () -> throttled(simulation, index));
    }

    private static void pauseRandomHosts(Simulation simulation, long every) {
        simulation.agenda().after(every / 2 + simulation.random().nextLong(every), () -> {
            int index = simulation.random().nextInt(simulation.hosts().size());
            simulation.host(index).pause(PAUSE_TIME);
            pauseRandomHosts(simulation, every);
        });
    }
}
