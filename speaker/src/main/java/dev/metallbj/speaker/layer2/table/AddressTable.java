package dev.metallbj.speaker.layer2.table;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.layer2.packet.IpMap;
import dev.metallbj.speaker.layer2.standin.StandIn;
import dev.metallbj.speaker.layer2.telemetry.AddressCounters;
import dev.metallbj.speaker.layer2.telemetry.AnnounceMetrics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tracks which Services hold each IP. A shared IP is announced as long as any Service holds it, on the interfaces of
 * all its holders. Owned by the announcer's loop thread.
 */
public final class AddressTable {
    /** How one Service announces an IP. */
    private record Holder(Interfaces interfaces, boolean owner, Optional<StandIn> standIn) {
        Optional<String> nodeIfOther() {
            return standIn.map(StandIn::node);
        }
    }

    private static final class Entry {
        final AddressCounters counters;

        Map<String, Holder> holders = Map.of();
        Announcement announcement;

        Entry(IpAddress ip, AddressCounters counters) {
            this.counters = counters;
            this.announcement = new Announcement(ip, Interfaces.NONE, false, counters);
        }

        /** Returns the interfaces on which claims are sent. */
        Interfaces claimedOn() {
            return announcement.owned() ? announcement.interfaces() : Interfaces.NONE;
        }
    }

    /**
     * A change in how an IP is replied for or claimed.
     *
     * @param before the interfaces on which it was claimed until now
     * @param after the interfaces on which it is claimed now
     * @param isKnown whether this node has replied for it with the same MAC address, so that one claim is enough
     */
    public record Change(IpAddress ip, Interfaces before, Interfaces after, boolean isKnown) {}

    private record EntryState(Interfaces answeredOn, Interfaces claimedOn, Optional<StandIn> standIn) {
        static final EntryState NOTHING = new EntryState(Interfaces.NONE, Interfaces.NONE, Optional.empty());

        static EntryState of(Entry entry) {
            return new EntryState(entry.announcement.interfaces(), entry.claimedOn(), entry.announcement.standIn());
        }
    }

    private final AnnounceMetrics metrics;
    private final Map<IpAddress, Entry> entries = new HashMap<>();
    private final Map<IpAddress, EntryState> before = new LinkedHashMap<>();
    /** The announcements of all entries, in a form that other threads can read. */
    private IpMap<Announcement> byIp = IpMap.empty();

    public AddressTable(AnnounceMetrics metrics) {
        this.metrics = metrics;
    }

    /**
     * Records that the Service announces the IP on these interfaces, replacing its previous entry.
     *
     * @param claimed false while another node should take over
     * @param standIn the node on whose behalf this one replies, if any
     */
    void hold(IpAddress ip, String service, Interfaces interfaces, boolean claimed, Optional<StandIn> standIn) {
        Entry entry = entries.computeIfAbsent(ip, _ -> new Entry(ip, metrics.counters(ip)));
        Map<String, Holder> holders = new HashMap<>(entry.holders);
        Holder was = holders.put(service, new Holder(interfaces, claimed, standIn));
        update(ip, entry, holders);
        if (was != null && !was.nodeIfOther().equals(standIn.map(StandIn::node))) {
            metrics.withdrawn(service, ip, was.nodeIfOther());
        }
        metrics.announced(service, ip, standIn.map(StandIn::node));
    }

    /** Returns the Services for which this node replies for the IP, including those that it is releasing. */
    public Set<String> holders(IpAddress ip) {
        Entry entry = entries.get(ip);
        return entry == null ? Set.of() : Set.copyOf(entry.holders.keySet());
    }

    /** Removes the Service's entry for the IP, if there is one. */
    void release(IpAddress ip, String service) {
        Entry entry = entries.get(ip);
        if (entry == null || !entry.holders.containsKey(service)) {
            return;
        }
        Map<String, Holder> holders = new HashMap<>(entry.holders);
        Holder was = holders.remove(service);
        update(ip, entry, holders);
        metrics.withdrawn(service, ip, was == null ? Optional.empty() : was.nodeIfOther());
        if (holders.isEmpty()) {
            entries.remove(ip);
            byIp = byIp.without(ip);
            metrics.forget(ip);
        }
    }

    /**
     * Returns the net changes since the last call. An IP released and held again on the same interfaces is unchanged.
     */
    public List<Change> takeChanges() {
        List<Change> changes = new ArrayList<>();
        before.forEach((ip, was) -> {
            Entry entry = entries.get(ip);
            EntryState is = entry == null ? EntryState.NOTHING : EntryState.of(entry);
            if (!is.equals(was)) {
                boolean isKnown = was.standIn.isEmpty() && was.answeredOn.equals(is.answeredOn);
                changes.add(new Change(ip, was.claimedOn, is.claimedOn, isKnown));
            }
        });
        before.clear();
        return changes;
    }

    /** Returns whether {@link #takeChanges} may have a result. */
    public boolean hasChanges() {
        return !before.isEmpty();
    }

    /** Returns an immutable snapshot, in constant time. */
    public Announcements snapshot(Announcements.Validity validity) {
        return new Announcements(byIp, validity);
    }

    /** Returns the announcement of every held IP. */
    public List<Announcement> announcements() {
        return entries.values().stream().map(entry -> entry.announcement).toList();
    }

    /** Returns every held IP. */
    public List<IpAddress> addresses() {
        return List.copyOf(entries.keySet());
    }

    /** Returns the IPs that have been held since the last call of {@link #takeChanges}, possibly with duplicates. */
    public Stream<IpAddress> recentAddresses() {
        return Stream.concat(entries.keySet().stream(), before.keySet().stream());
    }

    /** Returns the IP's announcement, if it is held. */
    public Optional<Announcement> announcement(IpAddress ip) {
        Entry entry = entries.get(ip);
        return entry == null ? Optional.empty() : Optional.of(entry.announcement);
    }

    /** Returns the IPs that are claimed on the interface, which excludes those being released. */
    public List<IpAddress> ownedOn(String interfaceName) {
        return entries.values().stream()
                .filter(entry -> entry.claimedOn().contains(interfaceName))
                .map(entry -> entry.announcement.ip())
                .toList();
    }

    /** Returns the number of held IPs. */
    public int size() {
        return entries.size();
    }

    private void update(IpAddress ip, Entry entry, Map<String, Holder> holders) {
        before.putIfAbsent(ip, EntryState.of(entry));
        entry.holders = Map.copyOf(holders); // Kept compact, because nearly every IP has one holder.
        Interfaces union = Interfaces.NONE;
        boolean owned = false;
        Optional<StandIn> standIn = Optional.empty();
        for (Holder holder : holders.values()) {
            union = union.union(holder.interfaces);
            owned |= holder.owner;
            standIn = standIn.or(holder::standIn);
        }
        // Some routing switches send an IP's traffic to the port of its last claim, whatever MAC address that
        // contained.
        entry.announcement = new Announcement(ip, union, owned && standIn.isEmpty(), entry.counters, standIn);
        byIp = byIp.with(ip, entry.announcement);
    }
}
