package dev.metallbj.election;

import dev.metallbj.config.Config;
import dev.metallbj.config.Layer2Advertisement;
import java.util.List;
import java.util.Optional;

/**
 * The pool that contains a Service's IPs, with its advertisements.
 *
 * <p>It is a separate value because an announced IP keeps its last placement when the pool is deleted (behaviour 6.8).
 *
 * @param pool the pool's name
 * @param advertisements those that select the pool, without duplicates
 */
public record Placement(String pool, List<Layer2Advertisement> advertisements) {
    public Placement {
        advertisements = List.copyOf(advertisements);
    }

    /** Returns the placement of the Service's IPs; empty if no single pool contains them all. */
    public static Optional<Placement> of(Config config, ServiceView service) {
        return config.poolOf(service.ips(), service.assignedFrom())
                .map(pool -> new Placement(pool.name(), config.advertisementsOf(pool.name())));
    }
}
