package dev.metallbj.speaker.bgp.routes;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.config.bgp.Peer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The attributes of one prefix for each peer.
 *
 * @param byPeer the attributes by BGPPeer name; other peers do not get the prefix
 * @param conflicting the prefix's advertisements if they set different local preferences for one peer, otherwise empty
 */
public record Route(Map<String, PathAttributes> byPeer, List<String> conflicting) {
    public Route {
        byPeer = Map.copyOf(byPeer);
        conflicting = List.copyOf(conflicting);
    }

    /**
     * Merges advertisements: the route has all of their communities and the highest local preference.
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
        boolean conflict = false;
        for (Advertisement advertisement : advertisements) {
            PathAttributes own = PathAttributes.of(advertisement, defaultLocalPref);
            for (Peer peer : peers) {
                if (advertisement.isFor(peer.name()) && peer.carries(family)) {
                    conflict |= byPeer.getOrDefault(peer.name(), own).localPref() != own.localPref();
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
                conflict ? advertisements.stream().map(Advertisement::name).toList() : List.of());
    }
}
