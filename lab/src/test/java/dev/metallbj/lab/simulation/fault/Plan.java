package dev.metallbj.lab.simulation.fault;

import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.simulation.cluster.Layout;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Everything that determines a history. As text, it is the layout and the {@link Fault faults}, separated by semicolons:
 * {@code nodes=4 services=8 local=2 seed=7 IPV6 TWO_NETWORKS; 15..25 DEAD_PORT n1 eth1}. The defaults are three nodes,
 * three Services for each node, and IPv4.
 *
 * @param seed determines the IPs, the latencies and the speakers' random numbers
 */
public record Plan(long seed, Layout layout, List<Fault> faults) {
    private static final Set<String> KEYS = Set.of("nodes", "services", "local", "seed");

    /**
     * Reads the text that {@link #toString} writes.
     *
     * @throws IllegalArgumentException if the text has an unknown word
     */
    public static Plan parse(String text) {
        String[] parts = text.split(";", -1);
        Map<String, Long> numbers = new HashMap<>();
        List<IpFamily> families = new ArrayList<>();
        Set<Layout.Option> options = EnumSet.noneOf(Layout.Option.class);
        for (String word : parts[0].strip().split("\\s+", -1)) {
            String[] pair = word.split("=", -1);
            if (pair.length == 2 && KEYS.contains(pair[0])) {
                numbers.put(pair[0], Long.valueOf(pair[1]));
            } else if (word.startsWith("IPV")) {
                families.add(IpFamily.valueOf(word));
            } else {
                options.add(Layout.Option.valueOf(word));
            }
        }
        long nodes = numbers.getOrDefault("nodes", 3L);
        Layout layout = new Layout(
                (int) nodes,
                numbers.getOrDefault("services", 3 * nodes).intValue(),
                numbers.getOrDefault("local", 0L).intValue(),
                families.isEmpty() ? List.of(IpFamily.IPV4) : families,
                options);
        return new Plan(
                numbers.getOrDefault("seed", 1L),
                layout,
                Stream.of(parts).skip(1).map(Fault::parse).toList());
    }

    public Plan with(long newSeed, IpFamily family) {
        return new Plan(newSeed, layout.with(List.of(family), layout.options()), faults);
    }

    /** When the last fault has ended, or has begun if it never ends. */
    public long lastChange() {
        return faults.stream()
                .mapToLong(fault -> fault.end() == Fault.FOREVER ? fault.start() : fault.recovery())
                .max()
                .orElse(0);
    }

    /** The plans that have one fault, option or IP family less. */
    public List<Plan> simplifications() {
        List<Plan> plans = new ArrayList<>();
        for (Fault fault : faults) {
            plans.add(new Plan(
                    seed,
                    layout,
                    faults.stream().filter(other -> !other.equals(fault)).toList()));
        }
        List<Layout> layouts = new ArrayList<>();
        for (Layout.Option option : layout.options()) {
            Set<Layout.Option> fewer = EnumSet.copyOf(layout.options());
            fewer.remove(option);
            layouts.add(layout.with(layout.families(), fewer));
        }
        if (layout.families().size() > 1) {
            layout.families().forEach(family -> layouts.add(layout.with(List.of(family), layout.options())));
        }
        layouts.stream()
                .filter(simpler ->
                        faults.stream().allMatch(fault -> simpler.networks().contains(fault.network())))
                .forEach(simpler -> plans.add(new Plan(seed, simpler, faults)));
        return plans;
    }

    @Override
    public String toString() {
        StringJoiner head = new StringJoiner(" ").add("nodes=" + layout.nodes()).add("services=" + layout.services());
        if (layout.localServices() > 0) {
            head.add("local=" + layout.localServices());
        }
        head.add("seed=" + seed);
        layout.families().forEach(family -> head.add(family.name()));
        layout.options().forEach(option -> head.add(option.name()));
        StringJoiner text = new StringJoiner("; ").add(head.toString());
        faults.forEach(fault -> text.add(fault.toString()));
        return text.toString();
    }
}
