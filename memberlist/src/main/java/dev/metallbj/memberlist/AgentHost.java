package dev.metallbj.memberlist;

import java.io.IOException;
import java.util.random.RandomGenerator;

/**
 * Provides a {@link GossipEngine} with a clock, random numbers and ports, and runs its steps. {@link GossipLoop} uses a
 * thread and sockets; the layer 2 simulator uses virtual time.
 */
interface AgentHost {
    /** The open UDP and TCP ports. */
    record Ports(PacketPort packets, StreamTable<?> streams) {}

    /** Returns monotonic nanoseconds. Thread-safe. */
    long nanoTime();

    RandomGenerator newRandom();

    /**
     * Opens both ports, or neither.
     *
     * @throws IOException if the address is not on this machine or the port is taken
     */
    Ports open(AgentSettings settings, KeySelector keys, Meter meter, LoopClock clock, StreamListener events)
            throws IOException;

    /** Starts running the engine's steps. Called once. */
    void start(GossipEngine engine);

    /** Requests a step as soon as possible. Thread-safe. */
    void wake();

    /** Waits until the engine is closed, if it was started. */
    void awaitEnd(long millis) throws InterruptedException;
}
