package dev.metallbj.speaker.bgp.routes;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.config.bgp.Peer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The attributes of one prefix for each peer.
 *
 * @param byPeer the attributes by BGPPeer name; other peers do not get the prefix
 * @param conflicting the prefix's advertisements if they set different values of a field for one peer, otherwise empty
 * @param conflictingFields the names of those fields
 */
public record Route(Map<String, PathAttributes> byPeer, List<String> conflicting, Set<String> conflictingFields) {
    public Route {
        byPeer = Map.copyOf(byPeer);
        conflicting = List.copyOf(conflicting);
        conflictingFields = Set.copyOf(conflictingFields);
    }

    /**
     * Merges advertisements: the route has all of their communities, the highest local preference and the longest
     * AS path.
     *
     * @param ready names of the advertisements with a Service behind the prefix that is not draining. A peer that gets
     *     the route from none of them gets it at the lowest preference.
     * @param defaultLocalPref applies to an advertisement that sets none
     */
    static Route of(
            IpFamily family,
            List<Advertisement> advertisements,
            Set<String> ready,
            List<Peer> peers,
            long defaultLocalPref) {
        Map<String, PathAttributes> byPeer = new HashMap<>();
        Set<String> conflictingFields = new HashSet<>();
        for (Advertisement advertisement : advertisements) {
            PathAttributes own = PathAttributes.of(advertisement, defaultLocalPref);
            for (Peer peer : peers) {
                if (advertisement.isFor(peer.name()) && peer.carries(family)) {
                    PathAttributes earlier = byPeer.getOrDefault(peer.name(), own);
                    if (earlier.localPref() != own.localPref()) {
                        conflictingFields.add("localPref");
                    }
                    if (earlier.asPathPrepend() != own.asPathPrepend()) {
                        conflictingFields.add("asPathPrepend");
                    }
                    byPeer.merge(peer.name(), own, PathAttributes::merge);
                }
            }
        }
        byPeer.replaceAll((peer, attributes) ->
                advertisements.stream().anyMatch(ad -> ad.isFor(peer) && ready.contains(ad.name()))
                        ? attributes
                        : attributes.depreferred());
        return new Route(
                byPeer,
                conflictingFields.isEmpty()
                        ? List.of()
                        : advertisements.stream().map(Advertisement::name).toList(),
                conflictingFields);
    }
}
