package dev.metallbj.lab.simulation.check;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/** What the clients experienced with one IP in one run. Times are counted in samples. */
public final class IpRecord {
    static final long SAMPLE_INTERVAL = 100 * Scheduler.MILLISECOND;

    /** What each handover may add to the downtime, and to the time with two announcers. */
    private static final long HANDOVER_TOLERANCE = Scheduler.SECOND;

    /** From this sample on, the IP is also compared with a run of MetalLB in which it belongs to this node. */
    record Placement(String node, int from) {}

    private final String service;
    private final IpAddress ip;
    private final List<Placement> placements = new ArrayList<>();
    private final List<BitSet> downtime = List.of(new BitSet(), new BitSet());
    private final BitSet duplicates = new BitSet();
    private final int[] moves = new int[downtime.size()];
    private int handovers;

    IpRecord(String service, IpAddress ip) {
        this.service = service;
        this.ip = ip;
    }

    public String service() {
        return service;
    }

    public IpAddress ip() {
        return ip;
    }

    void placeOn(String node, int sample) {
        if (placements.stream().noneMatch(placement -> placement.node.equals(node))) {
            placements.add(new Placement(node, placements.isEmpty() ? 0 : sample));
        }
    }

    /** The nodes on which the IP was when a fault began or ended, in order. */
    public List<String> nodes() {
        return placements.stream().map(Placement::node).toList();
    }

    void unreachable(int client, int sample) {
        downtime.get(client).set(sample);
    }

    void duplicated(int sample) {
        duplicates.set(sample);
    }

    void movedFromHealthyNode(int client) {
        moves[client]++;
    }

    void handedOver() {
        handovers++;
    }

    /** The moves away from a healthy node, for the client that saw the most. */
    public int moves() {
        return Math.max(moves[0], moves[1]);
    }

    /** In nanoseconds, averaged over the clients. */
    public long downtime() {
        return downtime.stream().mapToLong(BitSet::cardinality).sum() * SAMPLE_INTERVAL / downtime.size();
    }

    /** In nanoseconds. */
    public long duplicateTime() {
        return duplicates.cardinality() * SAMPLE_INTERVAL;
    }

    /** The sample from which the IP was on this one of its {@link #nodes}. */
    public int placedAt(int index) {
        return placements.get(index).from;
    }

    /** A record of the same IP in which nothing went wrong. */
    public IpRecord perfect() {
        return new IpRecord(service, ip);
    }

    /** Returns how this record is worse than MetalLB's. */
    public Optional<Violation> compare(IpRecord worst) {
        long tolerance = handovers * HANDOVER_TOLERANCE;
        if (moves() > worst.moves()) {
            return violation(Invariant.MOVES, "left a healthy node " + moves() + " times", worst.moves() + " times");
        }
        if (duplicateTime() > worst.duplicateTime() + tolerance) {
            return violation(
                    Invariant.DUPLICATE_TIME,
                    "had two announcers for " + Scheduler.seconds(duplicateTime()) + " " + periods(duplicates),
                    Scheduler.seconds(worst.duplicateTime()) + " " + periods(worst.duplicates));
        }
        if (downtime() > worst.downtime() + tolerance) {
            return violation(Invariant.DOWNTIME, "was unreachable for " + describeDowntime(), worst.describeDowntime());
        }
        return Optional.empty();
    }

    /** Adds whatever went wrong in another run, from this sample on. */
    public void include(IpRecord other, int from) {
        for (int client = 0; client < downtime.size(); client++) {
            downtime.get(client).or(since(other.downtime.get(client), from));
            moves[client] = Math.max(moves[client], other.moves[client]);
        }
        duplicates.or(since(other.duplicates, from));
    }

    private static BitSet since(BitSet samples, int from) {
        BitSet later = (BitSet) samples.clone();
        later.clear(0, from);
        return later;
    }

    private Optional<Violation> violation(Invariant invariant, String ours, String reference) {
        return Optional.of(new Violation(invariant, ip + " " + ours + "; with MetalLB, " + reference));
    }

    private String describeDowntime() {
        return Scheduler.seconds(downtime()) + " "
                + downtime.stream().map(IpRecord::periods).distinct().toList();
    }

    private static String periods(BitSet samples) {
        StringJoiner text = new StringJoiner(", ", "(", ")");
        double seconds = (double) Scheduler.SECOND / SAMPLE_INTERVAL;
        for (int from = samples.nextSetBit(0); from >= 0; from = samples.nextSetBit(samples.nextClearBit(from))) {
            text.add(from / seconds + ".." + samples.nextClearBit(from) / seconds);
        }
        return text.toString();
    }
}
