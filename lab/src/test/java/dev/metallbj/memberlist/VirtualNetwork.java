package dev.metallbj.memberlist;

import java.net.InetAddress;
import java.util.Optional;

/** The clock and the IP network of one {@link VirtualAgent}. */
public interface VirtualNetwork {
    /** The kinds of UDP messages that take different paths through a real speaker, and so can overtake each other. */
    enum Channel {
        /** Pings and their responses. */
        PROBES,
        /** Updates of the membership and the metadata, which any member relays. */
        BROADCASTS,
        /** Direct messages, such as the holdings. */
        MESSAGES
    }

    /** The transport protocol of a packet, by which a firewall can select it. */
    enum Protocol {
        UDP,
        TCP
    }

    /** Returns the virtual monotonic time in nanoseconds. */
    long nanoTime();

    /** Runs the action after a delay in nanoseconds. */
    void after(long delay, Runnable action);

    /** Sends one packet and returns whether it will arrive. If so, {@code arrival} runs at that time. */
    boolean send(Protocol protocol, InetAddress from, InetAddress to, Runnable arrival);

    /** Returns the nanoseconds by which the channel's messages arrive later than the packet that they were sent in. */
    long delay(Channel channel, InetAddress from, InetAddress to);

    /** Returns the agent on the host with this address, even if its process is paused. */
    Optional<VirtualAgent> agentAt(InetAddress address);
}
