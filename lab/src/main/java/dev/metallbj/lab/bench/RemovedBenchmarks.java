package dev.metallbj.lab.bench;

import java.util.List;
import java.util.Map;

/** Maps the names of removed benchmarks, which {@code --only} still accepts, to what replaces them. */
final class RemovedBenchmarks {
    /** The integration tests that cover the same scenario. */
    static final Map<String, String> TESTS = Map.of(
            "gossip-cut", "SplitBrainIT",
            "interfaces", "InterfaceChangesIT",
            "partition", "SplitBrainIT",
            "pause", "GossipFailoverIT",
            "planned", "StandInIT",
            "speaker-gone", "StandInIT",
            "start", "StandInIT",
            "status-page", "ManyServicesPageIT",
            "wire-check", "NetworkTypesIT");

    /** The benchmarks that measure the most similar work. */
    static final Map<String, String> BENCHMARKS = Map.ofEntries(
            Map.entry("allocator", "assignment"),
            Map.entry("answers", "arp"),
            Map.entry("bgp-routes", "bgp-outage"),
            Map.entry("edits", "assignment"),
            Map.entry("failover", "failover-repeated"),
            Map.entry("flags", "startup"),
            Map.entry("footprint", "startup"),
            Map.entry("gossip", "rest"),
            Map.entry("ndp", "arp"),
            Map.entry("noise", "arp"),
            Map.entry("parts", "arp"),
            Map.entry("planning", "assignment"),
            Map.entry("scale", "failover-large"),
            Map.entry("service", "assignment"),
            Map.entry("starts", "limits"));

    private RemovedBenchmarks() {}

    static boolean contains(String name) {
        return TESTS.containsKey(name) || BENCHMARKS.containsKey(name);
    }

    /** Returns a message for each of the names that belongs to a removed benchmark. */
    static List<String> notices(List<String> names) {
        return names.stream()
                .filter(RemovedBenchmarks::contains)
                .map(RemovedBenchmarks::notice)
                .toList();
    }

    private static String notice(String name) {
        String test = TESTS.get(name);
        return "the benchmark \"" + name + "\" was "
                + (test == null
                        ? "removed; the most similar one is \"" + BENCHMARKS.get(name) + "\""
                        : "replaced by the integration test " + test + "; see docs/development/testing.md");
    }
}
