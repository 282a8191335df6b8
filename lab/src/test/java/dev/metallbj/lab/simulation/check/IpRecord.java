package dev.metallbj.lab.simulation.check;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;

/** What the two clients experienced with one IP in one run. Durations are in nanoseconds. */
public final class IpRecord {
    static final long SAMPLE_INTERVAL = 100 * Scheduler.MILLISECOND;

    private static final int CLIENTS = 2;

    /** From this sample on, the IP is also compared with a run of MetalLB in which it belongs to this node. */
    record Placement(String node, int from) {}

    private final String service;
    private final IpAddress ip;
    private final List<Placement> placements = new ArrayList<>();

    /** For each client, the samples in which the measure applied. */
    private final Map<Measure, List<BitSet>> samples = new EnumMap<>(Measure.class);

    private final BitSet earlyDuplicates = new BitSet();
    private final int[] moves = new int[CLIENTS];
    private final int[] movesFromHealthyNodes = new int[CLIENTS];
    private int handovers;

    IpRecord(String service, IpAddress ip) {
        this.service = service;
        this.ip = ip;
        for (Measure measure : Measure.values()) {
            BitSet first = new BitSet();
            // Two announcers count in full even if only one client hears both.
            samples.put(measure, List.of(first, measure == Measure.DUPLICATES ? first : new BitSet()));
        }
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

    /** The sample from which the IP was on this one of its {@link #nodes}. */
    public int placedAt(int index) {
        return placements.get(index).from;
    }

    void add(Measure measure, int client, int sample) {
        samples(measure).get(client).set(sample);
    }

    /** Marks a duplicate as the accepted price of fast failure detection. It still counts in {@link #time}. */
    void acceptEarlyDuplicate(int sample) {
        earlyDuplicates.set(sample);
    }

    void moved(int client) {
        moves[client]++;
    }

    void movedFromHealthyNode(int client) {
        movesFromHealthyNodes[client]++;
    }

    void handedOver() {
        handovers++;
    }

    /** How often a client was directed to another node, for the client that saw the most. */
    public int moves() {
        return Math.max(moves[0], moves[1]);
    }

    /** Those of the {@link #moves} that left a healthy node. */
    public int movesFromHealthyNodes() {
        return Math.max(movesFromHealthyNodes[0], movesFromHealthyNodes[1]);
    }

    /** How often a node began to reply. */
    public int handovers() {
        return handovers;
    }

    /** Averaged over the clients. */
    public long time(Measure measure) {
        return samples(measure).stream().mapToLong(BitSet::cardinality).sum() * SAMPLE_INTERVAL / CLIENTS;
    }

    /** The downtime in which a working reply was available, but another announcer's reply had reached the client. */
    public long misledTime() {
        long total = 0;
        for (int client = 0; client < CLIENTS; client++) {
            BitSet misled = (BitSet) samples(Measure.DOWNTIME).get(client).clone();
            misled.and(samples(Measure.DUPLICATES).get(client));
            misled.andNot(samples(Measure.NO_REPLY).get(client));
            total += misled.cardinality();
        }
        return total * SAMPLE_INTERVAL / CLIENTS;
    }

    /** A record of the same IP in which nothing went wrong. */
    public IpRecord perfect() {
        return new IpRecord(service, ip);
    }

    /** Returns a violation if this record exceeds MetalLB's by more than the tolerance. */
    public Optional<Violation> compare(Measure measure, IpRecord theirs, long tolerance) {
        long accepted = 0;
        if (measure == Measure.DUPLICATES) {
            BitSet onlyOurs = (BitSet) earlyDuplicates.clone();
            onlyOurs.andNot(theirs.samples(measure).getFirst());
            accepted = onlyOurs.cardinality() * SAMPLE_INTERVAL;
        }
        return time(measure) - accepted <= theirs.time(measure) + tolerance
                ? Optional.empty()
                : Optional.of(new Violation(
                        measure.invariant,
                        ip + " " + measure.description + " for " + describe(measure) + "; with MetalLB, "
                                + theirs.describe(measure)));
    }

    /** Adds whatever went wrong in another run, from this sample on. */
    public void include(IpRecord other, int from) {
        for (int client = 0; client < CLIENTS; client++) {
            for (Measure measure : Measure.values()) {
                BitSet later = (BitSet) other.samples(measure).get(client).clone();
                later.clear(0, from);
                samples(measure).get(client).or(later);
            }
            moves[client] = Math.max(moves[client], other.moves[client]);
            movesFromHealthyNodes[client] =
                    Math.max(movesFromHealthyNodes[client], other.movesFromHealthyNodes[client]);
        }
    }

    private List<BitSet> samples(Measure measure) {
        return Objects.requireNonNull(samples.get(measure));
    }

    private String describe(Measure measure) {
        return Scheduler.seconds(time(measure)) + " "
                + samples(measure).stream().map(IpRecord::periods).distinct().toList();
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
