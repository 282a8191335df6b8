package dev.metallbj.speaker.layer2.table;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.runtime.metrics.Counter;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.layer2.packet.AnnouncedAddresses;
import dev.metallbj.speaker.layer2.packet.AnnouncedAddresses.Presence;
import dev.metallbj.speaker.layer2.packet.IpMap;
import dev.metallbj.speaker.layer2.telemetry.AddressCounters;
import dev.metallbj.speaker.membership.PauseDetector;
import dev.metallbj.speaker.netlink.SparePorts;
import java.util.Collection;
import java.util.Optional;

/** An immutable snapshot of the IPs that this node replies for. Lookups do not allocate. */
public final class Announcements implements AnnouncedAddresses {
    // Returned instead of null for an IP that is not announced.
    private static final Announcement NOT_ANNOUNCED =
            new Announcement(IpAddress.ofV4(0), Interfaces.ALL, false, unregisteredCounters());

    private final IpMap<Announcement> byIp;

    private final Validity validity;

    Announcements(IpMap<Announcement> byIp, Validity validity) {
        this.byIp = byIp;
        this.validity = validity;
    }

    /**
     * Limits when, and for which frames, a snapshot may be used (behaviour 6.7).
     *
     * @param iterationNanos the loop's last iteration, in monotonic nanoseconds. If the process has been paused since
     *     ({@link PauseDetector}), the snapshot is not used for replies
     * @param notBefore the end of the last pause in epoch milliseconds, or {@link Long#MIN_VALUE}. Frames captured
     *     before it get no reply
     * @param closedInterface an interface on which the speaker must not reply even if it is up; empty if there is none
     * @param sparePorts the interfaces that leave some IPs to another one
     */
    public record Validity(long iterationNanos, long notBefore, String closedInterface, SparePorts sparePorts) {
        /** Returns an unrestricted validity that starts at the given iteration. */
        public static Validity at(long turnNanos) {
            return new Validity(turnNanos, Long.MIN_VALUE, "", SparePorts.NONE);
        }
    }

    /**
     * Returns an empty snapshot.
     *
     * @param turnNanos as in {@link #iterationNanos}
     */
    public static Announcements none(long turnNanos) {
        return new Announcements(IpMap.empty(), Validity.at(turnNanos));
    }

    /** Returns a snapshot of the announcements, for callers that have captures but no {@link AddressTable}. */
    public static Announcements of(Collection<Announcement> announced, Validity validity) {
        IpMap<Announcement> byIp = IpMap.empty();
        for (Announcement announcement : announced) {
            byIp = byIp.with(announcement.ip(), announcement);
        }
        return new Announcements(byIp, validity);
    }

    /** Returns the time of the loop's last iteration, in monotonic nanoseconds. */
    public long iterationNanos() {
        return validity.iterationNanos;
    }

    /** Returns whether a frame captured at this time, in epoch milliseconds, may get a reply. */
    public boolean mayAnswerFrameOf(long capturedMillis) {
        return capturedMillis >= validity.notBefore;
    }

    /** Returns whether {@link #mayAnswerFrameOf} can be false. This is cheaper than reading a frame's timestamp. */
    public boolean needsFrameTime() {
        return validity.notBefore != Long.MIN_VALUE;
    }

    /** Returns the number of announced IPs. */
    public int size() {
        return byIp.size();
    }

    @Override
    public Presence presence(long high, long low, String interfaceName) {
        return presence(byIp.getOrDefault(high, low, NOT_ANNOUNCED), interfaceName);
    }

    @Override
    public long mac(long high, long low, String interfaceName, long own) {
        return byIp.getOrDefault(high, low, NOT_ANNOUNCED).mac(interfaceName, own);
    }

    /** Returns the MAC address to reply with, for an IP of either family. */
    public long mac(IpAddress ip, String interfaceName, long own) {
        return find(ip).mac(interfaceName, own);
    }

    /** Returns where an IP of either family is announced. */
    public Presence presence(IpAddress ip, String interfaceName) {
        return presence(find(ip), interfaceName);
    }

    @SuppressWarnings("ReferenceEquality") // NOT_ANNOUNCED is a unique sentinel, so identity comparison is correct.
    private Presence presence(Announcement found, String interfaceName) {
        if (found == NOT_ANNOUNCED) {
            return Presence.NOWHERE;
        }
        boolean here = found.interfaces().contains(interfaceName)
                && !found.isWithheldOn(interfaceName)
                && !interfaceName.equals(validity.closedInterface)
                && !validity.sparePorts.excludes(interfaceName, found.ip(), found.interfaces());
        return here ? Presence.HERE : Presence.ELSEWHERE;
    }

    /** Returns the IP if its stand-in does not reply on this allowed interface. Otherwise it does not allocate. */
    public Optional<IpAddress> withheld(long high, long low, String interfaceName) {
        Announcement found = byIp.getOrDefault(high, low, NOT_ANNOUNCED);
        return found.isWithheldOn(interfaceName) ? Optional.of(found.ip()) : Optional.empty();
    }

    @Override
    public boolean watches(long high, long low) {
        return byIp.contains(high, low);
    }

    /** Returns whether claims matter for an IP of either family. */
    public boolean watches(IpAddress ip) {
        return watches(ip.high(), ip.low());
    }

    /** Returns the counters of an IP. They are unregistered if it is not announced. */
    public AddressCounters counters(long high, long low) {
        return byIp.getOrDefault(high, low, NOT_ANNOUNCED).counters();
    }

    /** Returns the counters of an IP of either family. They are unregistered if it is not announced. */
    public AddressCounters counters(IpAddress ip) {
        return find(ip).counters();
    }

    private Announcement find(IpAddress ip) {
        return byIp.getOrDefault(ip.high(), ip.low(), NOT_ANNOUNCED);
    }

    private static AddressCounters unregisteredCounters() {
        Counter counter = new Metrics().counter("unseen", "").series();
        return new AddressCounters(counter, counter, counter);
    }
}
