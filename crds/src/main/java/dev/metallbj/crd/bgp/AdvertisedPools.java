package dev.metallbj.crd.bgp;

import dev.metallbj.config.Pool;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Which pools are meant for BGP, on whatever node. A function: no state, any thread. */
public final class AdvertisedPools {
    private AdvertisedPools() {}

    /** The names of the pools that one of the advertisements selects, be it valid or not. */
    public static Set<String> of(List<BGPAdvertisement> advertisements, List<Pool> pools) {
        return advertisements.stream()
                .map(one -> new BgpAdvertisementReader(one, new Fields(one)).read(pools, new CommunityNames()))
                .flatMap(one -> one.pools().stream())
                .collect(Collectors.toUnmodifiableSet());
    }
}
