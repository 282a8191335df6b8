package dev.metallbj.memberlist.simulation;

import dev.metallbj.memberlist.state.Parameters;
import java.time.Duration;

/** Measures the time until all members agree that one has failed. */
record DetectionBenchmark(int size, Parameters parameters, double loss, Load load, Fault fault) {
    /** The ways in which a member can fail. */
    enum Fault {
        /** The host sends no more packets. */
        POWER_CUT {
            @Override
            void on(Host host) {
                host.cutPower();
            }
        },
        /** Its process is gone; the kernel refuses connections. */
        KILLED {
            @Override
            void on(Host host) {
                host.kill();
            }
        },
        /** Its process is stopped (SIGSTOP); the kernel accepts connections. */
        STOPPED {
            @Override
            void on(Host host) {
                host.pause(Duration.ofSeconds(20).toNanos());
            }
        };

        abstract void on(Host host);
    }

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** The number of faults before a new group is started with the next seed. */
    private static final int RUNS_PER_GROUP = 20;

    /** Fails random members at random times. After each fault, the member returns and the group settles. */
    Durations measure(int runs, long seed) {
        Durations times = new Durations();
        for (int left = runs, group = 0; left > 0; left -= RUNS_PER_GROUP, group++) {
            Simulation simulation = Simulation.started(size, parameters, seed + group);
            simulation.network().lose(loss);
            load.on(simulation);
            simulation.run(settlingTime());
            for (int i = Math.min(left, RUNS_PER_GROUP); i > 0; i--) {
                times.add(measureOnce(simulation));
            }
        }
        return times;
    }

    private Duration measureOnce(Simulation simulation) {
        simulation.run(Duration.ofNanos(
                simulation.random().nextLong(parameters.probeInterval().toNanos() * 4)));
        Host host = simulation.host(simulation.random().nextInt(size));
        fault.on(host);
        Duration time = simulation.untilDeclaredDead(host, TIMEOUT);
        if (!host.isUp()) {
            simulation.start(host);
        }
        simulation.untilConverged(TIMEOUT);
        simulation.run(settlingTime());
        return time;
    }

    /** Returns the time in which every member probes all other members once. */
    private Duration settlingTime() {
        return parameters.probeInterval().multipliedBy(size + 5L);
    }
}
