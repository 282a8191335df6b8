package dev.metallbj.controller.placement.choice;

import dev.metallbj.controller.allocator.ServiceKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides when a Service's home node moves to the node that announces it (behaviour 3.6). A single report is not
 * enough: a node that was isolated announces every IP, and its report can reach the API server after it has withdrawn
 * them.
 *
 * <p>Pure and not thread-safe. Times are monotonic nanoseconds on the controller's clock.
 */
public final class HomeMoveTracker {
    /** How long one other node must be the only announcer before it becomes the home node. */
    public static final Duration CONFIRMATION_PERIOD = Duration.ofSeconds(10);

    /** How often the controller observes a reported Service. */
    public static final Duration OBSERVATION_INTERVAL = Duration.ofSeconds(2);

    /**
     * What the API shows about one Service.
     *
     * @param home the name of its home node, if it has one
     * @param reporters the nodes that list the Service in {@code servicesAwayFromHome}
     * @param announcers the nodes that have a ServiceL2Status for the Service
     */
    public record Observation(Optional<String> home, Set<String> reporters, Set<String> announcers) {}

    private record Candidate(Optional<String> home, String node, long since) {}

    private final Map<ServiceKey, Candidate> candidates = new HashMap<>();

    /**
     * Records an observation.
     *
     * @param isLive whether a node is Ready and has a ready speaker. The objects of other nodes are ignored, because a
     *     dead speaker cannot delete them
     * @return the new home node, if all observations of the last {@link #CONFIRMATION_PERIOD} agree on it
     */
    public Optional<String> observe(ServiceKey service, Observation seen, Predicate<String> isLive, long now) {
        Optional<String> node = soleAnnouncer(seen, isLive);
        if (node.isEmpty() || node.equals(seen.home())) {
            forget(service);
            return Optional.empty();
        }
        Candidate candidate = candidates.get(service);
        if (candidate == null
                || !candidate.node().equals(node.get())
                || !candidate.home().equals(seen.home())) {
            candidate = new Candidate(seen.home(), node.get(), now);
            candidates.put(service, candidate);
        }
        return now - candidate.since() >= CONFIRMATION_PERIOD.toNanos() ? node : Optional.empty();
    }

    /** Returns whether the confirmation period of this Service has started. */
    public boolean isTracking(ServiceKey service) {
        return candidates.containsKey(service);
    }

    /** Restarts the confirmation period. Call this when the report is withdrawn or an observation fails. */
    public void forget(ServiceKey service) {
        candidates.remove(service);
    }

    private static Optional<String> soleAnnouncer(Observation seen, Predicate<String> isLive) {
        Set<String> nodes = new HashSet<>(seen.announcers());
        nodes.addAll(seen.reporters());
        nodes.removeIf(isLive.negate());
        return nodes.size() == 1
                ? nodes.stream().findFirst().filter(seen.reporters()::contains).filter(seen.announcers()::contains)
                : Optional.empty();
    }
}
