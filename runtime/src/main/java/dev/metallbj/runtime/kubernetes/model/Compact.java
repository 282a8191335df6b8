package dev.metallbj.runtime.kubernetes.model;

import dev.metallbj.config.HomeNode;
import dev.metallbj.runtime.kubernetes.model.EndpointSlice.EndpointConditions;
import dev.metallbj.runtime.kubernetes.model.ServiceStatus.LoadBalancerStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Converts deserialized values, which may be null or oversized, into small immutable ones. Thread-safe. */
final class Compact {

    /** The conditions of a Service that has its IPs. All such Services share this list. */
    private static final List<Condition> ASSIGNED =
            List.of(new Condition(ServiceStatus.ASSIGNED, "True", "Assigned", "", "", 0));

    /** A power of two. Values with the same slot replace each other, so memory use is bounded. */
    private static final int CACHE_SIZE = 256;

    // Races are harmless: the values are immutable, and a stale read only keeps a second copy.
    private static final @Nullable Object[] CACHE = new Object[CACHE_SIZE];

    /** Matches both the current and the old prefix of MetalLB's annotations. */
    private static final String ANNOTATION_PREFIX = "metallb.";

    private Compact() {}

    static String text(@Nullable String value) {
        return value == null ? "" : value;
    }

    static <T> List<T> list(@Nullable List<T> values) {
        return values == null ? List.of() : List.copyOf(values);
    }

    static Map<String, String> map(@Nullable Map<String, String> values) {
        return values == null ? Map.of() : Map.copyOf(values);
    }

    static LoadBalancerStatus balancer(@Nullable LoadBalancerStatus value) {
        return value == null ? LoadBalancerStatus.EMPTY : value;
    }

    static EndpointConditions conditions(@Nullable EndpointConditions value) {
        return value == null ? EndpointConditions.UNKNOWN : value;
    }

    /** Keeps the conditions that behaviour 5 uses, without their messages. */
    static List<Condition> nodeConditions(@Nullable List<Condition> values) {
        return list(values).stream()
                .filter(condition -> condition.type().equals("NetworkUnavailable")
                        || condition.type().equals("Ready"))
                .map(condition -> new Condition(
                        condition.type(),
                        condition.status(),
                        condition.reason(),
                        "",
                        condition.lastTransitionTime(),
                        0))
                .toList();
    }

    /** Keeps our conditions, without their times, and without the message of a successful assignment. */
    static List<Condition> serviceConditions(@Nullable List<Condition> values) {
        List<Condition> ours = new ArrayList<>(3);
        for (Condition condition : list(values)) {
            switch (condition.type()) {
                case ServiceStatus.ASSIGNED ->
                    ours.add(
                            condition.reason().equals("Assigned")
                                            && condition.status().equals("True")
                                    ? ASSIGNED.getFirst()
                                    : new Condition(
                                            condition.type(),
                                            condition.status(),
                                            condition.reason(),
                                            shared(condition.message()),
                                            "",
                                            0));
                case ServiceStatus.HOME, ServiceStatus.ADDRESS_HISTORY ->
                    ours.add(new Condition(
                            condition.type(), condition.status(), condition.reason(), condition.message(), "", 0));
                default -> {
                    // It belongs to another controller.
                }
            }
        }
        return ours.equals(ASSIGNED) ? ASSIGNED : List.copyOf(ours);
    }

    /** Returns a list of this condition. All fully assigned Services share one list. */
    static List<Condition> assignedCondition(Optional<Condition> condition) {
        return condition
                .map(value -> value.equals(ASSIGNED.getFirst()) ? ASSIGNED : List.of(value))
                .orElse(List.of());
    }

    /** Like {@link #list}, but shares one instance between the thousands of objects that have the same values. */
    static <T> List<T> sharedList(@Nullable List<T> values) {
        return shared(list(values));
    }

    /** Keeps only MetalLB's annotations. Most Services have equal ones, and share the map. */
    static Map<String, String> annotations(@Nullable Map<String, String> values) {
        if (values == null) {
            return Map.of();
        }
        Map<String, String> ours = new HashMap<>();
        values.forEach((key, value) -> {
            if (key.startsWith(ANNOTATION_PREFIX)) {
                ours.put(key, value);
            }
        });
        return shared(Map.copyOf(ours));
    }

    /** Returns the annotations without the given key. */
    static Map<String, String> without(String key, Map<String, String> annotations) {
        Map<String, String> others = new HashMap<>(annotations);
        others.remove(key);
        return shared(Map.copyOf(others));
    }

    /** Returns the annotations whose key matches. */
    static Map<String, String> only(Predicate<String> isKept, Map<String, String> annotations) {
        Map<String, String> matching = new HashMap<>(annotations);
        return matching.keySet().removeIf(isKept.negate()) ? shared(Map.copyOf(matching)) : annotations;
    }

    /** Like {@link HomeNode#parse}, but shares the node name between Services. */
    static @Nullable HomeNode home(String annotation, long revision) {
        return HomeNode.parse(annotation, revision)
                .map(home -> new HomeNode(shared(home.name()), home.revision()))
                .orElse(null);
    }

    /** Returns an equal cached value, or caches and returns this one. */
    @SuppressWarnings("unchecked") // An equal value has the same type.
    static <T> T shared(T value) {
        int hash = value.hashCode();
        int slot = (hash ^ (hash >>> 16)) & (CACHE_SIZE - 1);
        Object cached = CACHE[slot];
        if (cached != null && cached.equals(value)) {
            return (T) cached;
        }
        CACHE[slot] = value;
        return value;
    }
}
