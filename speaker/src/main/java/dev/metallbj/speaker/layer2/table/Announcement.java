package dev.metallbj.speaker.layer2.table;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.layer2.standin.StandIn;
import dev.metallbj.speaker.layer2.telemetry.AddressCounters;
import java.util.Optional;

/**
 * One IP that this node replies for.
 *
 * @param interfaces the interfaces on which it replies, if they are open and a stand-in may use them
 * @param owned false during a handover or a stand-in, when the node replies but does not claim the IP
 * @param counters the IP's counters; the same object for as long as it is announced
 * @param standIn the node on whose behalf this one replies, if any
 */
public record Announcement(
        IpAddress ip, Interfaces interfaces, boolean owned, AddressCounters counters, Optional<StandIn> standIn) {

    /** Creates the announcement of an IP for this node. */
    public Announcement(IpAddress ip, Interfaces interfaces, boolean owned, AddressCounters counters) {
        this(ip, interfaces, owned, counters, Optional.empty());
    }

    /** Returns whether a stand-in does not reply on the interface, although it is allowed. Does not allocate. */
    boolean isWithheldOn(String interfaceName) {
        return standIn.isPresent()
                && interfaces.contains(interfaceName)
                && !standIn.get().repliesOn(interfaceName);
    }

    /** Returns the MAC address to reply with, given the interface's own. Does not allocate. */
    long mac(String interfaceName, long own) {
        return standIn.isPresent() ? standIn.get().mac(ip, interfaceName, own) : own;
    }
}
