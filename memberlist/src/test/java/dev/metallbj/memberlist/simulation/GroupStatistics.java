package dev.metallbj.memberlist.simulation;

import dev.metallbj.memberlist.state.Parameters;
import java.time.Duration;
import java.util.Locale;

/**
 * The statistics of a group during a period without failures.
 *
 * @param hours the virtual duration
 * @param falseDeaths how often a member declared a running member dead
 * @param suspicions how often a failed probe caused a suspicion
 * @param packetsSent the mean per member and second
 * @param bytesSent the mean per member and second, including IP, UDP and TCP headers
 * @param mostBytes the bytes per second that the busiest member sent or received
 * @param mostQueued the longest broadcast queue
 * @param mostPending the most probes, relayed pings and rechecks that were pending at one member
 */
record GroupStatistics(
        double hours,
        int falseDeaths,
        long suspicions,
        double packetsSent,
        double bytesSent,
        double mostBytes,
        int mostQueued,
        int mostPending) {
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);

    /** Starts a group, and observes it under a load. */
    static GroupStatistics of(int size, Parameters parameters, double loss, Load load, Duration time, long seed) {
        Simulation simulation = Simulation.started(size, parameters, seed);
        simulation.network().lose(loss);
        simulation.network().duplicate(loss);
        load.on(simulation);
        return of(simulation, time);
    }

    /** Observes a running group. */
    static GroupStatistics of(Simulation simulation, Duration time) {
        Traffic before = simulation.network().traffic();
        int deaths = simulation.falseDeaths().size();
        long suspicions = simulation.suspicions();
        int queued = 0;
        int pending = 0;
        for (long seconds = time.toSeconds(); seconds > 0; seconds--) {
            simulation.run(SAMPLE_INTERVAL);
            for (Host host : simulation.hosts()) {
                if (host.isUp()) {
                    queued = Math.max(queued, host.membership().queued());
                    pending = Math.max(pending, host.membership().pending());
                }
            }
        }
        Traffic traffic = simulation.network().traffic().minus(before);
        double perMember = (double) time.toSeconds() * simulation.hosts().size();
        return new GroupStatistics(
                time.toSeconds() / 3600.0,
                simulation.falseDeaths().size() - deaths,
                simulation.suspicions() - suspicions,
                traffic.packets() / perMember,
                traffic.bytes() / perMember,
                (double) traffic.mostBytes() / time.toSeconds(),
                queued,
                pending);
    }

    double suspicionsPerHour() {
        return suspicions / hours;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%.1f h: %d false deaths, %.0f suspicions an hour; %.1f packets/s and %.0f B/s sent by one, at most %.0f B/s; "
                        + "at most %d queued, %d pending",
                hours,
                falseDeaths,
                suspicionsPerHour(),
                packetsSent,
                bytesSent,
                mostBytes,
                mostQueued,
                mostPending);
    }
}
