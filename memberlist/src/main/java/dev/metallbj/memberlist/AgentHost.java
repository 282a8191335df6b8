package dev.metallbj.memberlist;

import java.io.IOException;
import java.util.random.RandomGenerator;

/**
 * Gives a {@link GossipEngine} its clock, random numbers and ports, and runs its steps. {@link GossipLoop} does so
 * with a thread and sockets; the layer 2 simulator does so in virtual time.
 */
interface AgentHost {
    /** The open UDP and TCP ports. */
    record Ports(PacketPort packets, StreamTable<?> streams) {}

    /** Monotonic nanoseconds. Any thread. */
    long nanoTime();

    /** Returns a new generator. */
    RandomGenerator newRandom();

    /**
     * Opens both ports, or neither.
     *
     * @throws IOException if the address is not on this machine or the port is taken
     */
    Ports open(AgentSettings settings, Meter meter, LoopClock clock, StreamEvents events) throws IOException;

    /** Begins to run the engine's steps. Called once. */
    void start(GossipEngine engine);

    /** Requests a step soon. Any thread. */
    void wake();

    /** Waits until the engine is closed, if it was started. */
    void awaitEnd(long millis) throws InterruptedException;
}
