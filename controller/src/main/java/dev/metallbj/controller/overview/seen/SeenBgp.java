package dev.metallbj.controller.overview.seen;

import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.allocator.ServiceKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * What is configured and reported about BGP.
 *
 * @param peers when each BGPPeer was created, by its name
 * @param advertisements what they select, also those that speakers refuse; in the order of their names
 * @param sessions by node, in the order of their peers; those of a speaker that is gone too
 * @param routes by Service, in the order of their nodes
 * @param isComplete whether peers, advertisements and sessions could all be read, so that what is missing here does not exist
 */
public record SeenBgp(
        Map<String, Instant> peers,
        List<Advertisement> advertisements,
        Map<String, List<SeenSession>> sessions,
        Map<ServiceKey, List<SeenRoute>> routes,
        boolean isComplete) {
    /** Of a cluster without BGP. */
    public static final SeenBgp NONE = new SeenBgp(Map.of(), List.of(), Map.of(), Map.of(), true);

    /** Whether there is any peer or advertisement. */
    public boolean isUsed() {
        return !peers.isEmpty() || !advertisements.isEmpty();
    }

    /** Those that select a pool. */
    public List<Advertisement> advertisementsOf(String pool) {
        return advertisements.stream().filter(one -> one.pools().contains(pool)).toList();
    }

    /** The kinds that a sentence about a missing advertisement has to name. */
    public String advertisementKinds() {
        return isUsed() ? "L2Advertisement or BGPAdvertisement" : "L2Advertisement";
    }
}
