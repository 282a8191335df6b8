package dev.metallbj.speaker.bgp.routes;

import dev.metallbj.election.ServiceView;
import dev.metallbj.speaker.bgp.routes.RouteRules.Placement;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers each Service's placement, whether or not this node announces it. A Service keeps the IPs of a deleted pool
 * while that is replaced, or while another pool is invalid. Not thread-safe.
 */
public final class PlacementCache {
    private final Map<String, Placement> placements = new HashMap<>();

    /** Returns the Service's placement under these rules or, if its IPs are in no pool, their last one. */
    public Optional<Placement> update(String key, ServiceView service, RouteRules rules) {
        Optional<Placement> placement = rules.place(service)
                .or(() -> Optional.ofNullable(placements.get(key))
                        .filter(last -> last.ips().equals(service.ips())));
        placement
                .filter(found -> !found.advertisements().isEmpty())
                .ifPresentOrElse(found -> placements.put(key, found), () -> remove(key));
        return placement;
    }

    /** Forgets a Service that was deleted or has no IP. */
    public void remove(String key) {
        placements.remove(key);
    }
}
