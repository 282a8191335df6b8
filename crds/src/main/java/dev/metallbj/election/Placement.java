package dev.metallbj.election;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.Pool;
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

    /** Returns the placement of the IPs; empty if no single pool contains them all. */
    public static Optional<Placement> of(Config config, List<IpAddress> ips) {
        Optional<Pool> pool = config.poolOf(ips.getFirst());
        if (pool.isEmpty()) {
            return Optional.empty();
        }
        String name = pool.get().name();
        for (IpAddress ip : ips.subList(1, ips.size())) {
            if (!config.poolOf(ip).map(Pool::name).equals(Optional.of(name))) {
                return Optional.empty();
            }
        }
        return Optional.of(new Placement(name, config.advertisementsOf(name)));
    }
}
