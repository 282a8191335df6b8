package dev.metallbj.speaker.announce.hold;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.announce.telemetry.AddressCounters;
import dev.metallbj.speaker.announce.telemetry.AnnounceMetrics;
import dev.metallbj.speaker.standin.StandIn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Who holds which address. Services may share one: it is announced as long as one of them holds it, on the interfaces of all its holders.
 * Owned by the announcer's loop thread.
 */
public final class AddressTable {
    /** What one Service says of an address. */
    private record Holder(Interfaces interfaces, boolean owner, Optional<StandIn> standIn) {
        Optional<String> nodeIfOther() {
            return standIn.map(StandIn::node);
        }
    }

    private static final class Entry {
        final AddressCounters counters;
        final OwnerChange ownerChange = new OwnerChange();
        Map<String, Holder> holders = Map.of();
        Announcement announcement;

        Entry(IpAddress ip, AddressCounters counters) {
            this.counters = counters;
            this.announcement = new Announcement(ip, Interfaces.NONE, false, counters);
        }

        /** Where gratuitous frames claim it. */
        Interfaces claimedOn() {
            return announcement.owned() ? announcement.interfaces() : Interfaces.NONE;
        }
    }

    /**
     * What is answered or claimed changed.
     *
     * @param before the interfaces on which the address was claimed in the same name
     * @param after those on which it is claimed
     * @param isKnown whether clients have the address so already, as while this node stands in for another: one claim is enough, for that node's speaker
     */
    public record Change(IpAddress ip, Interfaces before, Interfaces after, boolean isKnown) {}

    private record Before(Interfaces answeredOn, Interfaces claimedOn, Optional<StandIn> standIn) {
        static final Before NOTHING = new Before(Interfaces.NONE, Interfaces.NONE, Optional.empty());

        static Before of(Entry entry) {
            return new Before(entry.announcement.interfaces(), entry.claimedOn(), entry.announcement.standIn());
        }

        /** What of it is the same for clients afterwards. */
        Interfaces claimedLike(Before after) {
            return standIn.equals(after.standIn) ? claimedOn : Interfaces.NONE;
        }
    }

    private final AnnounceMetrics metrics;
    private final Map<IpAddress, Entry> entries = new HashMap<>();
    private final Map<IpAddress, Before> before = new LinkedHashMap<>();
    private final List<OwnerChange> takenOver = new ArrayList<>();

    public AddressTable(AnnounceMetrics metrics) {
        this.metrics = metrics;
    }

    /**
     * The Service announces the address on these interfaces; whatever it said of that address before is replaced.
     *
     * @param claimed false while another node should take over
     * @param standIn in whose name, if it is another node's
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

    /** Records that a live node replies for the IP until it sees this node's claim. Call it before {@link #hold}. */
    void expectPreviousOwner(IpAddress ip) {
        Entry entry = entries.computeIfAbsent(ip, _ -> new Entry(ip, metrics.counters(ip)));
        if (entry.holders.isEmpty()) {
            takenOver.add(entry.ownerChange);
        }
    }

    /** The Services that answer for the address, owners or not. */
    public Set<String> holders(IpAddress ip) {
        Entry entry = entries.get(ip);
        return entry == null ? Set.of() : Set.copyOf(entry.holders.keySet());
    }

    /** The Service announces the address no more; no effect if it did not. */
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
            metrics.forget(ip);
        }
    }

    /** What changed since the last call, seen as a whole: released and held again on the same interfaces is no change. */
    public List<Change> takeChanges() {
        List<Change> changes = new ArrayList<>();
        before.forEach((ip, was) -> {
            Entry entry = entries.get(ip);
            Before is = entry == null ? Before.NOTHING : Before.of(entry);
            if (!is.equals(was)) {
                boolean isKnown =
                        is.standIn.isPresent() || was.standIn.isEmpty() && was.answeredOn.equals(is.answeredOn);
                changes.add(new Change(ip, was.claimedLike(is), is.claimedOn, isKnown));
            }
        });
        before.clear();
        return changes;
    }

    /**
     * What is held is published now: from this moment on this node answers for what it took over.
     *
     * @param nanos monotonic nanoseconds
     * @param millis the same moment in milliseconds since 1970, the clock of captured frames
     */
    public void publishing(long nanos, long millis) {
        for (OwnerChange ownerChange : takenOver) {
            ownerChange.takenOver(nanos, millis);
        }
        takenOver.clear();
    }

    /** Every address that has a holder. */
    public List<Announcement> announcements() {
        List<Announcement> all = new ArrayList<>(entries.size());
        for (Entry entry : entries.values()) {
            all.add(entry.announcement);
        }
        return all;
    }

    /** The same as addresses. */
    public List<IpAddress> addresses() {
        return List.copyOf(entries.keySet());
    }

    /** The address, if it has a holder. */
    public Optional<Announcement> announcement(IpAddress ip) {
        Entry entry = entries.get(ip);
        return entry == null ? Optional.empty() : Optional.of(entry.announcement);
    }

    /** The addresses that are owned, not only answered for, on an interface. */
    public List<IpAddress> ownedOn(String interfaceName) {
        List<IpAddress> owned = new ArrayList<>();
        for (Entry entry : entries.values()) {
            if (entry.claimedOn().contains(interfaceName)) {
                owned.add(entry.announcement.ip());
            }
        }
        return owned;
    }

    /** Number of addresses. */
    public int size() {
        return entries.size();
    }

    private void update(IpAddress ip, Entry entry, Map<String, Holder> holders) {
        before.putIfAbsent(ip, Before.of(entry));
        entry.holders = Map.copyOf(holders); // compact: nearly every address has one holder
        Interfaces union = Interfaces.NONE;
        boolean owned = false;
        Optional<StandIn> standIn = Optional.empty();
        for (Holder holder : holders.values()) {
            union = union.union(holder.interfaces);
            owned |= holder.owner;
            standIn = standIn.or(holder::standIn);
        }
        entry.announcement = new Announcement(ip, union, owned, entry.counters, entry.ownerChange, standIn);
    }
}
