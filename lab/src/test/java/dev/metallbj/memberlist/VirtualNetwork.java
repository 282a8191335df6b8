package dev.metallbj.memberlist;

import java.net.InetAddress;
import java.util.Optional;

/** The clock and the IP network of one {@link VirtualAgent}. */
public interface VirtualNetwork {
    /** Returns the virtual monotonic time in nanoseconds. */
    long nanoTime();

    /** Runs the action after a delay in nanoseconds. */
    void after(long delay, Runnable action);

    /** Sends one packet and returns whether it will arrive. If so, {@code arrival} runs at that time. */
    boolean send(InetAddress from, InetAddress to, Runnable arrival);

    /** Returns the agent on the host with this address, even if its process is paused. */
    Optional<VirtualAgent> agentAt(InetAddress address);
}
