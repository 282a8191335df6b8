package dev.metallbj.lab.simulation.network;

import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Drops or delays frames between ports that have carrier.
 *
 * @param path selects the sending and the receiving port
 * @param loss probability from 0 to 1
 * @param delay in nanoseconds
 */
public record Impairment(BiPredicate<Port, Port> path, Set<Traffic> traffic, double loss, long delay) {
    public static final Set<Traffic> ALL_TRAFFIC = Set.of(Traffic.values());

    /** Drops every frame on the path. */
    public static Impairment dropAll(BiPredicate<Port, Port> path) {
        return new Impairment(path, ALL_TRAFFIC, 1, 0);
    }

    boolean appliesTo(Port from, Port to, Traffic kind) {
        return path.test(from, to) && traffic.contains(kind);
    }
}
