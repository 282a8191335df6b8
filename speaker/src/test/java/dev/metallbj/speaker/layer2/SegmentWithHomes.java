package dev.metallbj.speaker.layer2;

import dev.metallbj.config.HomeNode;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.election.ServiceView;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Speakers on a made-up segment, a controller that writes homes as long as it is there, and a record of where each address was. */
final class SegmentWithHomes {
    /** From a report to the homes that it asks for. */
    private static final long CONTROLLER_LOOKS_EVERY = 500;

    private final MadeUpSegment segment;
    final List<String> ips = new ArrayList<>();
    boolean hasController = true;

    /** Whose hardware address was answered last and alone, for each address. */
    private final Map<String, Integer> places = new TreeMap<>();

    private final Map<String, List<String>> moves = new TreeMap<>();
    private long revision = 1_000;
    /** In milliseconds. */
    private long elapsed;

    private long nobodySince;
    long longestNobody;

    private long doubledSince;

    /** For how long an address was answered for with several hardware addresses. */
    long longestDoubled;

    SegmentWithHomes(int speakers, int addresses, long seed) {
        this(speakers, addresses, seed, RuleNegotiation.NEWEST);
    }

    /** @param newestRules that the first speakers know */
    SegmentWithHomes(int speakers, int addresses, long seed, int newestRules) {
        segment = new MadeUpSegment(speakers, seed, newestRules);
        segment.cluster.config = FakeCluster.config(List.of(), "198.51.100.0", "198.51.110.255");
        for (int i = 0; i < addresses; i++) {
            ips.add("198.51.100." + (10 + i));
            segment.cluster.service("s" + i, ips.get(i));
            write("s" + i, Optional.empty());
        }
    }

    /** As the API server stores it: with a new revision, of which everybody is told. */
    private void write(String name, Optional<HomeNode> home) {
        change(name, service(name).withHome(home));
    }

    private void change(String name, ServiceView view) {
        revision++;
        segment.cluster.services.put("default/" + name, view);
        segment.cluster.revision = revision;
        segment.cluster.homeRevision = Math.max(
                segment.cluster.homeRevision,
                view.home().map(HomeNode::revision).orElse(0L));
        segment.changed("default/" + name);
    }

    private ServiceView service(String name) {
        return Objects.requireNonNull(segment.cluster.services.get("default/" + name));
    }

    /** A user writes the node alone, which counts from now on; empty = he asks for another one. */
    void moveByHand(int service, String node) {
        write("s" + service, node.isEmpty() ? Optional.empty() : Optional.of(new HomeNode(node, revision + 1)));
    }

    /** Where the Pods of a Service with the policy Local are. */
    void endpoints(int service, Set<String> serving, Set<String> ready) {
        ServiceView before = service("s" + service);
        change(
                "s" + service,
                new ServiceView(
                        before.namespace(),
                        before.name(),
                        Map.of(),
                        TrafficPolicy.LOCAL,
                        false,
                        before.ips(),
                        new Endpoints(!serving.isEmpty(), serving, ready),
                        before.home()));
    }

    MadeUpSegment speakers() {
        return segment;
    }

    void run(long millis) {
        run(millis, 1);
    }

    /** In larger steps: nobody comes or goes. */
    void rest(long millis) {
        run(millis, 50);
    }

    private void run(long millis, int step) {
        for (long until = elapsed + millis; elapsed < until; ) {
            segment.step(step);
            elapsed += step;
            if (elapsed / CONTROLLER_LOOKS_EVERY > (elapsed - step) / CONTROLLER_LOOKS_EVERY && hasController) {
                control();
            }
            if (elapsed / 5 > (elapsed - step) / 5) {
                look();
            }
        }
    }

    private void control() {
        for (int i = 0; i < segment.size(); i++) {
            String node = MadeUpSegment.name(i);
            for (String service : segment.awayFromHome(i)) {
                String name = service.substring(service.indexOf('/') + 1);
                if (service(name)
                        .home()
                        .filter(home -> home.name().equals(node))
                        .isEmpty()) {
                    write(name, Optional.of(new HomeNode(node, revision)));
                }
            }
        }
    }

    private void look() {
        boolean isAnyMissing = false;
        boolean isAnyDoubled = false;
        for (String ip : ips) {
            List<Integer> answering = segment.answered(ip);
            isAnyMissing |= answering.isEmpty();
            isAnyDoubled |= answering.size() > 1 && Set.copyOf(answering).size() > 1;
            if (answering.size() == 1) {
                Integer last = places.put(ip, answering.getFirst());
                if (last != null && !last.equals(answering.getFirst())) {
                    moves.computeIfAbsent(ip, _ -> new ArrayList<>())
                            .add((last + 1) + ">" + (answering.getFirst() + 1) + " at " + elapsed);
                }
            }
        }
        if (!isAnyMissing) {
            nobodySince = elapsed;
        }
        longestNobody = Math.max(longestNobody, elapsed - nobodySince);
        doubledSince = isAnyDoubled ? doubledSince : elapsed;
        longestDoubled = Math.max(longestDoubled, elapsed - doubledSince);
    }

    /** The number of the node whose hardware address is answered for each address, in the order of the Services. */
    List<Integer> places() {
        return ips.stream().map(ip -> places.getOrDefault(ip, -1)).toList();
    }

    /** What has moved since the last call. */
    Map<String, List<String>> takeMoves() {
        Map<String, List<String>> taken = Map.copyOf(moves);
        moves.clear();
        longestNobody = 0;
        return taken;
    }

    /** The home of each Service's addresses. */
    List<String> homes() {
        List<String> homes = new ArrayList<>();
        for (int i = 0; i < ips.size(); i++) {
            homes.add(service("s" + i).home().map(HomeNode::name).orElse(""));
        }
        return homes;
    }
}
