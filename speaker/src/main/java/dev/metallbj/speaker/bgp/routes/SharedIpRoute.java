package dev.metallbj.speaker.bgp.routes;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.election.AnnounceFailedMessage;
import dev.metallbj.election.ServiceView;
import dev.metallbj.election.SharedIp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Selects the Services of one shared IP that get traffic, and decides whether this node advertises the IP. A router
 * spreads all ports of an IP over the same nodes, so only the nodes that serve all selected Services may advertise it.
 *
 * <p>Pure and not thread-safe. Times are monotonic nanoseconds.
 */
final class SharedIpRoute {
    /** How long a better selection has to last before it takes the IP from a Service that works. */
    static final Duration HOLD_TIME = Duration.ofSeconds(30);

    /** A Service that is left out for a shorter time, as while Pods start, gets no Warning. */
    static final Duration WARNING_DELAY = Duration.ofSeconds(3);

    static final long NEVER = Long.MAX_VALUE;

    /** What this node does with the IP. */
    enum Verdict {
        ADVERTISE,
        /** The node serves a selected Service only with terminating endpoints. */
        DRAIN,
        WITHHOLD
    }

    private record Sharer(ServiceView view, Instant created) {}

    private static final Comparator<Sharer> OLDEST_FIRST =
            Comparator.comparing(Sharer::created).thenComparing(sharer -> sharer.view.key());

    private final String node;
    private final IpAddress ip;
    private final Map<String, Sharer> sharers = new HashMap<>();
    private Set<String> selected = Set.of();
    private Verdict verdict = Verdict.ADVERTISE;
    private boolean hasAvailableNode = true;
    private long holdEnd = NEVER;

    /** When each Service that is left out gets its Warning; {@link #NEVER} once that time has passed. */
    private final Map<String, Long> warningTimes = new HashMap<>();

    SharedIpRoute(String node, IpAddress ip) {
        this.node = node;
        this.ip = ip;
    }

    void put(ServiceView service, Instant created) {
        sharers.put(service.key(), new Sharer(service, created));
    }

    void remove(String service) {
        sharers.remove(service);
    }

    /** Returns a view of the namespace/name of each Service that has the IP. */
    Set<String> services() {
        return sharers.keySet();
    }

    Verdict verdict() {
        return verdict;
    }

    /** See {@link AdvertisingNodes#hasAvailableNode}; it applies to the selected Services. */
    boolean hasAvailableNode() {
        return hasAvailableNode;
    }

    /** Returns whether any of the Services needs a local endpoint. */
    boolean hasLocalService() {
        return sharers.values().stream()
                .anyMatch(sharer -> sharer.view.trafficPolicy() == ServiceView.TrafficPolicy.LOCAL);
    }

    /** Returns when {@link #evaluate} must run again, even without a change. */
    long nextDue() {
        return warningTimes.values().stream().reduce(holdEnd, Math::min);
    }

    /** @param warnings receives the Service and the message of each Warning that this speaker has to emit */
    void evaluate(AdvertisingNodes eligible, long now, BiConsumer<String, String> warnings) {
        List<ServiceView> services = new ArrayList<>();
        Set<Advertisement> advertisements = new HashSet<>();
        if (sharers.size() > 1 && hasLocalService()) {
            for (Sharer sharer : sharers.values().stream().sorted(OLDEST_FIRST).toList()) {
                List<Advertisement> matching = eligible.advertisementsOf(sharer.view);
                if (sharer.view.endpoints().anyServing() && !matching.isEmpty()) {
                    services.add(sharer.view);
                    advertisements.addAll(matching);
                }
            }
        }
        List<String> nodes = services.isEmpty() ? List.of() : eligible.of(advertisements);
        List<String> speakers =
                nodes.stream().filter(eligible.speakers()::isLive).toList();
        List<ServiceView> chosen = select(services, findBest(services, speakers), nodes, now);
        selected = chosen.stream().map(ServiceView::key).collect(Collectors.toSet());
        hasAvailableNode = chosen.isEmpty() || eligible.hasAvailableNode(advertisements, chosen);
        if (!serves(node, chosen)) {
            verdict = Verdict.WITHHOLD;
        } else {
            boolean drains = chosen.stream().anyMatch(service -> service.lacksReadyEndpoint(node));
            verdict = drains ? Verdict.DRAIN : Verdict.ADVERTISE;
        }
        Optional<String> reporter =
                speakers.stream().filter(name -> serves(name, chosen)).findFirst();
        for (ServiceView service : takeDueWarnings(services, now)) {
            if (reporter.equals(Optional.of(node))) {
                warnings.accept(service.key(), AnnounceFailedMessage.ofSharedIp(ip, new SharedIp(services)));
            }
        }
    }

    /** Neither a Pod that keeps crashing nor the replacement of a speaker Pod may take the IP from a Service. */
    private List<ServiceView> select(List<ServiceView> services, List<ServiceView> best, List<String> nodes, long now) {
        List<ServiceView> current = services.stream()
                .filter(service -> selected.contains(service.key()))
                .toList();
        if (!new HashSet<>(best).containsAll(current) && nodes.stream().anyMatch(name -> serves(name, current))) {
            holdEnd = Math.min(holdEnd, now + HOLD_TIME.toNanos());
            if (now < holdEnd) {
                return findBest(
                        services,
                        nodes.stream().filter(name -> serves(name, current)).toList());
            }
        }
        holdEnd = NEVER;
        return best;
    }

    /** Returns the largest set of Services that one node serves. Ties go to the set with the oldest Service. */
    private static List<ServiceView> findBest(List<ServiceView> oldestFirst, List<String> nodes) {
        BitSet best = new BitSet();
        for (String name : nodes) {
            BitSet served = new BitSet();
            for (int i = 0; i < oldestFirst.size(); i++) {
                served.set(i, oldestFirst.get(i).canServeFrom(name));
            }
            best = isBetter(served, best) ? served : best;
        }
        return best.stream().mapToObj(oldestFirst::get).toList();
    }

    private static boolean isBetter(BitSet one, BitSet other) {
        if (one.cardinality() != other.cardinality()) {
            return one.cardinality() > other.cardinality();
        }
        BitSet difference = (BitSet) one.clone();
        difference.xor(other);
        return !difference.isEmpty() && one.get(difference.nextSetBit(0));
    }

    private static boolean serves(String name, List<ServiceView> services) {
        return services.stream().allMatch(service -> service.canServeFrom(name));
    }

    private List<ServiceView> takeDueWarnings(List<ServiceView> services, long now) {
        Map<String, Long> before = new HashMap<>(warningTimes);
        warningTimes.clear();
        List<ServiceView> due = new ArrayList<>();
        for (ServiceView service : services) {
            if (!selected.isEmpty() && !selected.contains(service.key())) {
                long time = before.getOrDefault(service.key(), now + WARNING_DELAY.toNanos());
                warningTimes.put(service.key(), time <= now ? NEVER : time);
                if (time <= now) {
                    due.add(service);
                }
            }
        }
        return due;
    }
}
