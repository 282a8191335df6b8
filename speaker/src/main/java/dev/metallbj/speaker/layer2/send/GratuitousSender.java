package dev.metallbj.speaker.layer2.send;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.layer2.packet.AnnouncedAddresses.Presence;
import dev.metallbj.speaker.layer2.packet.ArpWriter;
import dev.metallbj.speaker.layer2.packet.EthernetFrame;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.layer2.packet.NdpWriter;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.layer2.standin.SpoofCheckFrame;
import dev.metallbj.speaker.layer2.table.AddressTable;
import dev.metallbj.speaker.layer2.table.Announcement;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.layer2.telemetry.AnnouncementLog;
import dev.metallbj.speaker.link.Link;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sends claims and probes. An IP is claimed on an interface when it is first announced there, and when the interface
 * appears or changes its MAC address (behaviour 6.2). Owned by the announcer's loop thread.
 */
public final class GratuitousSender {
    private final OpenLinks links;
    private final AddressTable table;
    private final long refreshNanos;
    private final AnnouncementLog log;
    private final DefenseSchedule defences = new DefenseSchedule();
    private final GratuitousSchedule schedule = new GratuitousSchedule();
    private final byte[] arp = new byte[EthernetFrame.MIN_LENGTH];
    private final byte[] ndp = new byte[NdpWriter.LENGTH];
    // The open interfaces, by family and index.
    private Map<IpFamily, Map<Integer, Link>> known = Map.of();

    private long nextRefresh;

    /**
     * Creates the sender.
     *
     * @param table the announced IPs
     * @param refresh {@code --garp-interval}, counted from now; zero turns it off
     */
    public GratuitousSender(OpenLinks links, AddressTable table, Duration refresh, AnnouncementLog log, long now) {
        this.links = links;
        this.table = table;
        this.refreshNanos = refresh.toNanos();
        this.nextRefresh = refresh.isZero() ? GratuitousSchedule.NEVER : now + refreshNanos;
        this.log = log;
    }

    /** Starts a burst for all IPs on each interface that is new or has changed its MAC address or name. */
    public void followLinks(long now) {
        Map<IpFamily, Map<Integer, Link>> before = known;
        Map<IpFamily, Map<Integer, Link>> present = new EnumMap<>(IpFamily.class);
        for (IpFamily family : IpFamily.values()) {
            Map<Integer, Link> open = new HashMap<>();
            for (Link link : links.open(family)) {
                open.put(link.index(), link);
            }
            present.put(family, open);
        }
        known = present;
        for (IpFamily family : IpFamily.values()) {
            for (Link link : open(family)) {
                Link was = before.getOrDefault(family, Map.of()).get(link.index());
                if (was == null || !was.mac().equals(link.mac()) || !was.name().equals(link.name())) {
                    burstOn(link, family, table.announcements(), now);
                }
            }
        }
    }

    /** Starts a burst on the interfaces on which the IP is newly claimed. */
    public void addressChanged(AddressTable.Change change, long now) {
        for (Link link : open(change.ip().family())) {
            boolean was = change.before().contains(link.name());
            boolean is = change.after().contains(link.name());
            if (is && !was && change.isKnown()) {
                schedule.once(change.ip(), link.index(), now);
            } else if (is && !was) {
                burst(change.ip(), link, now);
            } else if (was && !is) {
                schedule.cancel(change.ip(), link.index());
            }
        }
    }

    /** Starts a full burst for all IPs on all interfaces. */
    public void burst(long now) {
        List<Announcement> announced = table.announcements();
        for (IpFamily family : IpFamily.values()) {
            for (Link link : open(family)) {
                burstOn(link, family, announced, now);
            }
        }
    }

    /** Schedules one rate-limited round for all IPs on all interfaces. */
    public void refresh(long now) {
        table.announcements().forEach(one -> refresh(one, now));
    }

    private void refresh(Announcement one, long now) {
        for (Link link : open(one.ip().family())) {
            if (one.owned() && one.interfaces().contains(link.name())) {
                schedule.refresh(one.ip(), link.index(), now);
            }
        }
    }

    /** Schedules the defense of an IP that a lower-ranked speaker claims. */
    public void contradict(IpAddress ip, long now) {
        defences.claimed(ip, now);
    }

    /** Sends the frames that are due, after checking that this node still owns each IP on the interface. */
    public void sendDue(Announcements current, long now) {
        for (IpAddress ip : defences.takeDue(now)) {
            table.announcement(ip).ifPresent(one -> refresh(one, now));
        }
        if (now >= nextRefresh) {
            nextRefresh = now + refreshNanos;
            refresh(now);
        }
        Optional<GratuitousSchedule.Frame> due = schedule.poll(now);
        while (due.isPresent()) {
            send(due.get(), current);
            due = schedule.poll(now);
        }
    }

    /**
     * Sends a unicast probe for the IP on each of the interfaces. IPv4 uses the unspecified sender address (RFC 5227
     * section 2.1.1). IPv6 uses the interface's address, because the reply would otherwise be multicast (RFC 4861
     * section 7.2.4). The reply is received as a claim.
     */
    public void ask(IpAddress ip, MacAddress mac, Interfaces interfaces) {
        for (Link link : open(ip.family())) {
            if (interfaces.contains(link.name())) {
                switch (ip.family()) {
                    case IPV4 -> ArpWriter.probe(arp, mac.bits(), link.mac().bits(), ip.v4Bits());
                    case IPV6 -> writeSolicitation(ip, mac, link);
                }
                send(link, ip);
            }
        }
    }

    /**
     * Broadcasts a probe from the unspecified address (RFC 5227 section 2.1.1, RFC 4862 section 5.4.2). A reply is
     * received as a claim. In IPv6 it goes to all nodes and appears to be unsolicited.
     *
     * @param interfaceName nothing is sent unless this interface is open for the IP's family
     */
    public void probe(IpAddress ip, String interfaceName) {
        for (Link link : open(ip.family())) {
            if (interfaceName.equals(link.name())) {
                long mac = link.mac().bits();
                switch (ip.family()) {
                    case IPV4 -> {
                        ArpWriter.probe(arp, MacAddress.BROADCAST.bits(), mac, ip.v4Bits());
                        links.send(link.index(), arp, arp.length);
                    }
                    case IPV6 -> {
                        NdpWriter.duplicateAddressDetection(ndp, mac, ip.high(), ip.low());
                        links.send(link.index(), ndp, NdpWriter.SHORT_LENGTH);
                    }
                }
            }
        }
    }

    /** Sends an anti-spoofing check frame to a speaker that can acknowledge it. */
    public void test(SpoofCheckFrame test) {
        for (Link link : List.copyOf(open(test.ip().family()))) {
            if (link.name().equals(test.interfaceName())) {
                long mac = test.mac().bits();
                switch (test.ip().family()) {
                    case IPV4 -> ArpWriter.gratuitousReply(arp, mac, test.ip().v4Bits());
                    case IPV6 -> writeAdvertisement(test.ip(), mac, link);
                }
                EthernetFrame.writeDestination(
                        test.ip().isV4() ? arp : ndp, test.witness().bits());
                send(link, test.ip());
            }
        }
    }

    /** Sends a claim to one speaker only. If that speaker announces the IP, it claims the IP again. */
    public void claimTo(MacAddress speaker, Target target) {
        open(target.ip().family()).stream()
                .filter(link -> link.name().equals(target.interfaceName()))
                .findFirst()
                .ifPresent(link -> test(new SpoofCheckFrame(target.ip(), link.mac(), link.name(), speaker)));
    }

    /** Claims the IP once on all its interfaces, immediately, if this node still owns it. */
    public void defend(IpAddress ip, Announcements current) {
        table.announcement(ip).ifPresent(one -> defend(one, current));
    }

    private void defend(Announcement one, Announcements current) {
        for (Link link : List.copyOf(open(one.ip().family()))) {
            if (one.owned() && one.interfaces().contains(link.name())) {
                GratuitousSchedule.Form form =
                        one.ip().isV4() ? GratuitousSchedule.Form.REPLY : GratuitousSchedule.Form.ADVERTISEMENT;
                send(new GratuitousSchedule.Frame(one.ip(), link.index(), form), current);
            }
        }
    }

    /** Returns whether first rounds, which clients are waiting for, are still queued. */
    public boolean hasFirstRounds() {
        return schedule.hasFirstRounds();
    }

    /** Returns when {@link #sendDue} has work next. */
    public long nextDue() {
        return Math.min(Math.min(schedule.nextDue(), defences.nextDue()), nextRefresh);
    }

    private void send(GratuitousSchedule.Frame due, Announcements current) {
        IpAddress ip = due.ip();
        Link link = known.getOrDefault(ip.family(), Map.of()).get(due.interfaceIndex());
        if (link == null || current.presence(ip, link.name()) != Presence.HERE) {
            return;
        }
        long mac = current.mac(ip, link.name(), link.mac().bits());
        switch (due.form()) {
            case REPLY -> ArpWriter.gratuitousReply(arp, mac, ip.v4Bits());
            case REQUEST -> ArpWriter.gratuitousRequest(arp, mac, ip.v4Bits());
            case ADVERTISEMENT -> writeAdvertisement(ip, mac, link);
        }
        if (send(link, ip)) {
            current.counters(ip).gratuitous().increment();
        }
    }

    private void writeAdvertisement(IpAddress ip, long mac, Link link) {
        IpAddress source = source(link);
        NdpWriter.unsolicitedAdvertisement(ndp, mac, source.high(), source.low(), ip.high(), ip.low());
    }

    private void writeSolicitation(IpAddress ip, MacAddress mac, Link link) {
        IpAddress source = source(link);
        NdpWriter.unicastSolicitation(
                ndp, mac.bits(), link.mac().bits(), source.high(), source.low(), ip.high(), ip.low());
    }

    // Returns the link-local address, which every interface that is open for NDP has.
    private static IpAddress source(Link link) {
        return link.linkLocal().orElseThrow();
    }

    /** Sends the frame that has been prepared for the IP. */
    private boolean send(Link link, IpAddress ip) {
        byte[] frame = ip.isV4() ? arp : ndp;
        EthernetFrame.writeSource(frame, link.mac().bits());
        return links.send(link.index(), frame, frame.length);
    }

    private Collection<Link> open(IpFamily family) {
        return known.getOrDefault(family, Map.of()).values();
    }

    private void burstOn(Link link, IpFamily family, Collection<Announcement> announced, long now) {
        for (Announcement one : announced) {
            if (one.owned() && one.ip().family() == family && one.interfaces().contains(link.name())) {
                burst(one.ip(), link, now);
            }
        }
    }

    private void burst(IpAddress ip, Link link, long now) {
        schedule.burst(ip, link.index(), now);
        log.burst(ip, link);
    }
}
