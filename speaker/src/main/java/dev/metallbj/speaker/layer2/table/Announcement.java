package dev.metallbj.speaker.layer2.table;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.layer2.standin.StandIn;
import dev.metallbj.speaker.layer2.telemetry.AddressCounters;
import java.util.Optional;

/**
 * One IP that this node replies for.
 *
 * @param interfaces the interfaces on which it replies, if they are open
 * @param owned false during a handover, when the node still replies but no longer claims the IP
 * @param counters the IP's counters; the same object for as long as it is announced
 * @param ownerChange tracks which other node replies while the IP moves
 * @param standIn the node on whose behalf this one replies, if any
 */
public record Announcement(
        IpAddress ip,
        Interfaces interfaces,
        boolean owned,
        AddressCounters counters,
        OwnerChange ownerChange,
        Optional<StandIn> standIn) {
    /** Creates the announcement of an IP that had no previous owner. */
    public Announcement(IpAddress ip, Interfaces interfaces, boolean owned, AddressCounters counters) {
        this(ip, interfaces, owned, counters, new OwnerChange(), Optional.empty());
    }

    /** Returns the MAC address to reply with, given the interface's own. Does not allocate. */
    long mac(String interfaceName, long own) {
        return standIn.isPresent() ? standIn.get().mac(interfaceName, own) : own;
    }

    /** Returns whether another host's claim may come from the IP's rightful owner. */
    boolean mayBeClaimed() {
        return !owned || standIn.isPresent();
    }
}
