package dev.metallbj.memberlist.simulation;

import java.time.Duration;
import java.util.BitSet;
import java.util.random.RandomGenerator;

/** Simulates packet loss, delay, duplication, reordering and partitions from a seed. */
final class Network {
    /** The initial TCP retransmission timeout for data. */
    private static final long DATA_RETRANSMISSION_TIMEOUT =
            Duration.ofMillis(200).toNanos();

    private static final long SYN_RETRANSMISSION_TIMEOUT = Duration.ofSeconds(1).toNanos();
    private static final int SYN_TRIES = 5;

    /** The size of a SYN beyond the common headers. */
    private static final int SYN_BYTES = 32;

    private final EventScheduler agenda;
    private final RandomGenerator random;
    private final int hosts;
    /** The broken paths, indexed by {@code from * hosts + to}. */
    private final BitSet cuts = new BitSet();

    private double loss;
    private double duplicates;
    private long delay = Duration.ofMillis(1).toNanos();
    private long jitter = Duration.ofMillis(1).toNanos();
    private final Traffic traffic;

    Network(EventScheduler agenda, int hosts, RandomGenerator random) {
        this.hosts = hosts;
        this.traffic = new Traffic(hosts);
        this.agenda = agenda;
        this.random = random;
    }

    /** Sets the loss rate in each direction, from 0 to 1. */
    void lose(double share) {
        loss = share;
    }

    void duplicate(double share) {
        duplicates = share;
    }

    void delay(Duration min, Duration maxJitter) {
        delay = min.toNanos();
        jitter = maxJitter.toNanos();
    }

    void cut(int from, int to) {
        cuts.set(from * hosts + to);
    }

    void heal() {
        cuts.clear();
    }

    boolean isOpen(int from, int to) {
        return !cuts.get(from * hosts + to);
    }

    /** Returns the traffic so far, including lost packets. */
    Traffic traffic() {
        return traffic.copy();
    }

    /** Sends one unreliable packet. */
    void packet(int from, int to, int size, Runnable arrive) {
        traffic.count(from, to, size);
        for (int copies = random.nextDouble() < duplicates ? 2 : 1; copies > 0; copies--) {
            if (isOpen(from, to) && random.nextDouble() >= loss) {
                agenda.after(oneWay(), arrive);
            }
        }
    }

    /** Performs a TCP handshake, retransmitting the SYN with exponential backoff. */
    void handshake(int from, int to, Runnable connected) {
        handshake(from, to, connected, SYN_RETRANSMISSION_TIMEOUT, SYN_TRIES);
    }

    private void handshake(int from, int to, Runnable connected, long wait, int tries) {
        if (tries == 0) {
            return;
        }
        boolean[] done = {false};
        packet(
                from,
                to,
                SYN_BYTES,
                () -> packet(to, from, SYN_BYTES, () -> {
                    if (!done[0]) {
                        done[0] = true;
                        connected.run();
                    }
                }));
        agenda.after(wait, () -> {
            if (!done[0]) {
                handshake(from, to, connected, 2 * wait, tries - 1);
            }
        });
    }

    /** Sends a TCP segment. Loss only delays it, unless the path is broken. */
    void segment(int from, int to, int size, Runnable arrive) {
        traffic.count(from, to, size);
        if (!isOpen(from, to)) {
            return;
        }
        long late = 0;
        for (long wait = DATA_RETRANSMISSION_TIMEOUT; random.nextDouble() < loss; wait *= 2) {
            late += wait;
        }
        agenda.after(oneWay() + late, arrive);
    }

    private long oneWay() {
        return delay + (jitter == 0 ? 0 : random.nextLong(jitter));
    }
}
