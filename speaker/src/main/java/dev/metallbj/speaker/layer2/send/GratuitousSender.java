package dev.metallbj.speaker.layer2.send;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.layer2.packet.AnnouncedAddresses.Presence;
import dev.metallbj.speaker.layer2.probe.Segments;
import dev.metallbj.speaker.layer2.table.AddressTable;
import dev.metallbj.speaker.layer2.table.Announcement;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.layer2.telemetry.AnnouncementLog;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.SparePorts;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Broadcasts claims. An IP is claimed on an interface when it is first announced there, and when the interface
 * appears or changes its MAC address (behaviour 6.2). Owned by the announcer's loop thread.
 */
public final class GratuitousSender {
    private final OpenLinks links;
    private final Segments segments;
    private final AddressTable table;
    private final long refreshNanos;
    private final AnnouncementLog log;
    private final GratuitousSchedule schedule = new GratuitousSchedule();
    private final FrameSender frames;
    // The open interfaces, by family and index.
    private Map<IpFamily, Map<Integer, Link>> known = Map.of();
    private Set<String> failedLinks = Set.of();
    private SparePorts sparePorts = SparePorts.NONE;
    private long nextRefresh;

    /**
     * Creates the sender.
     *
     * @param table the announced IPs
     * @param refresh {@code --garp-interval}, counted from now; zero turns it off
     */
    public GratuitousSender(
            OpenLinks links, Segments segments, AddressTable table, Duration refresh, AnnouncementLog log, long now) {
        this.links = links;
        this.frames = new FrameSender(links);
        this.segments = segments;
        this.table = table;
        this.refreshNanos = refresh.toNanos();
        this.nextRefresh = refresh.isZero() ? GratuitousSchedule.NEVER : now + refreshNanos;
        this.log = log;
    }

    /**
     * Starts a burst for all IPs on each interface that is new or has changed its MAC address or name, or that shares a
     * segment with one that has stopped working.
     *
     * @param failed the interfaces that pass nothing although they have carrier
     */
    public void followLinks(Set<String> failed, long now) {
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
        Set<String> failedBefore = failedLinks;
        failedLinks = failed;
        if (present.equals(before) && failed.equals(failedBefore)) {
            return;
        }
        for (IpFamily family : IpFamily.values()) {
            List<Link> lost = before.getOrDefault(family, Map.of()).values().stream()
                    .filter(link -> !failedBefore.contains(link.name()))
                    .filter(link -> failed.contains(link.name())
                            || open(family).stream().noneMatch(other -> other.index() == link.index()))
                    .toList();
            for (Link link : open(family)) {
                Link was = before.getOrDefault(family, Map.of()).get(link.index());
                if (was == null
                        || !was.mac().equals(link.mac())
                        || !was.name().equals(link.name())
                        || !failed.contains(link.name())
                                && lost.stream().anyMatch(other -> segments.areOnSameSwitch(link, other))) {
                    burstOn(link, family, table.announcements(), now);
                }
            }
        }
    }

    /**
     * Claims each IP again if one of its interfaces has become a spare port, because clients may have learned that
     * interface's MAC address. Call it before {@link #followLinks}: an interface that is new has attracted no client.
     */
    public void followSparePorts(SparePorts current, long now) {
        SparePorts before = sparePorts;
        sparePorts = current;
        if (current.equals(before)) {
            return;
        }
        List<String> changed = open(IpFamily.IPV4).stream()
                .map(Link::name)
                .filter(name ->
                        !before.names().contains(name) || !before.subnets().equals(current.subnets()))
                .filter(current.names()::contains)
                .toList();
        for (Announcement each : table.announcements()) {
            if (changed.stream()
                    .anyMatch(name -> current.excludes(name, each.ip(), each.interfaces())
                            && !before.excludes(name, each.ip(), each.interfaces()))) {
                claimedOn(each).forEach(link -> burst(each.ip(), link, now));
            }
        }
    }

    /** Starts a burst on the interfaces on which the IP is newly claimed, or on all if it has left one. */
    public void addressChanged(AddressTable.Change change, long now) {
        // The clients of an interface that is no longer used must learn another MAC address.
        boolean leavesInterface = open(change.ip().family()).stream()
                .anyMatch(link ->
                        isUsed(link, change.ip(), change.before()) && !isUsed(link, change.ip(), change.after()));
        for (Link link : open(change.ip().family())) {
            boolean was = isUsed(link, change.ip(), change.before());
            boolean is = isUsed(link, change.ip(), change.after());
            if (is && !was && change.isKnown() && !leavesInterface) {
                schedule.once(change.ip(), link.index(), now);
            } else if (is && (!was || leavesInterface)) {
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

    /** Cancels all scheduled claims. */
    public void cancelAll() {
        schedule.cancelAll();
    }

    /** Schedules one rate-limited round for all IPs on all interfaces. */
    private void refresh(long now) {
        table.announcements()
                .forEach(announcement -> claimedOn(announcement)
                        .forEach(link -> schedule.refresh(announcement.ip(), link.index(), now)));
    }

    private Stream<Link> claimedOn(Announcement announcement) {
        return open(announcement.ip().family()).stream()
                .filter(link -> announcement.owned() && isUsed(link, announcement.ip(), announcement.interfaces()));
    }

    private boolean isUsed(Link link, IpAddress ip, Interfaces allowed) {
        return allowed.contains(link.name()) && !sparePorts.excludes(link.name(), ip, allowed);
    }

    /** Repeats the claims for an IP, if this node announces it. */
    public void repeat(IpAddress ip, long now) {
        table.announcement(ip).stream()
                .flatMap(this::claimedOn)
                .forEach(link -> schedule.defend(ip, link.index(), now));
    }

    /** Sends the frames that are due, after checking that this node still owns each IP on the interface. */
    public void sendDue(Announcements current, long now) {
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

    /** Claims the IP once on all its interfaces, immediately, if this node still owns it. */
    public void defend(IpAddress ip, Announcements current) {
        table.announcement(ip).stream()
                .flatMap(this::claimedOn)
                .forEach(link ->
                        send(new GratuitousSchedule.Frame(ip, link.index(), GratuitousSchedule.Form.REPLY), current));
    }

    /** Returns whether first rounds, which clients are waiting for, are still queued. */
    public boolean hasFirstRounds() {
        return schedule.hasFirstRounds();
    }

    /** Returns when {@link #sendDue} has work next. */
    public long nextDue() {
        return Math.min(schedule.nextDue(), nextRefresh);
    }

    private void send(GratuitousSchedule.Frame due, Announcements current) {
        IpAddress ip = due.ip();
        Link link = known.getOrDefault(ip.family(), Map.of()).get(due.interfaceIndex());
        if (link == null || current.presence(ip, link.name()) != Presence.HERE || isReplaced(link, ip, current)) {
            return;
        }
        if (frames.broadcastClaim(link, ip, due.form() == GratuitousSchedule.Form.REQUEST)) {
            current.counters(ip).gratuitous().increment();
        }
    }

    /** A failed interface may still send. Its claims would draw clients away from a working one on the same segment. */
    private boolean isReplaced(Link link, IpAddress ip, Announcements current) {
        return failedLinks.contains(link.name())
                && open(ip.family()).stream()
                        .anyMatch(other -> !failedLinks.contains(other.name())
                                && current.presence(ip, other.name()) == Presence.HERE
                                && segments.areOnSameSwitch(other, link));
    }

    private Collection<Link> open(IpFamily family) {
        return known.getOrDefault(family, Map.of()).values();
    }

    private void burstOn(Link link, IpFamily family, Collection<Announcement> announced, long now) {
        for (Announcement announcement : announced) {
            if (announcement.owned()
                    && announcement.ip().family() == family
                    && isUsed(link, announcement.ip(), announcement.interfaces())) {
                burst(announcement.ip(), link, now);
            }
        }
    }

    private void burst(IpAddress ip, Link link, long now) {
        schedule.burst(ip, link.index(), now);
        log.burst(ip, link);
    }
}
