package dev.metallbj.speaker.layer2.send;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.layer2.table.Announcement;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.util.List;

/**
 * Manages the interfaces that are open for ARP and NDP, and sends frames on them. Called only on the announcer's loop
 * thread.
 */
public interface OpenLinks {
    /** Returned by {@link #follow} when there is nothing to retry. */
    long NEVER = Long.MAX_VALUE;

    /**
     * Opens the usable interfaces and closes the rest. Failures are retried with backoff.
     *
     * @param now {@link System#nanoTime}
     * @return when to call again although nothing has changed, or {@link #NEVER}
     */
    long follow(Links links, long now);

    /** Restricts the capture to requests and claims for these CIDR blocks, of either family. */
    void watch(List<Cidr> blocks);

    /**
     * Joins the solicited-node group of each IPv6 address (RFC 4291 section 2.7.1) on the open interfaces where it is
     * announced, and leaves all other groups. Without that, a switch with MLD snooping would not forward solicitations.
     * Interfaces that open later join automatically.
     *
     * @param announced all announcements, of both families
     */
    void joinGroups(List<Announcement> announced);

    /** Returns the interfaces that are open for the family, with their current names and MAC addresses, by index. */
    List<Link> open(IpFamily family);

    /**
     * Sends one Ethernet frame.
     *
     * @param interfaceIndex the kernel's interface index
     * @param frame a buffer whose first {@code length} bytes are sent; it is not retained
     * @return whether the kernel accepted the frame; false if the interface is down, removed or not open
     */
    boolean send(int interfaceIndex, byte[] frame, int length);

    /** Returns whether another host's request is known to have arrived on the interface since it was opened. */
    default boolean hasReceivedRequest(int interfaceIndex) {
        return false;
    }

    /** Closes all interfaces. */
    void close();
}
