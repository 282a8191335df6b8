package dev.metallbj.crd.bgp;

import dev.metallbj.config.Pool;
import dev.metallbj.config.bgp.Advertisement;
import java.util.List;

/** Reads an advertisement for callers that only need to know what it selects. Stateless and thread-safe. */
public final class StoredAdvertisement {
    private StoredAdvertisement() {}

    /** Returns the advertisement, even if it is invalid. Communities that a Community object defines are omitted. */
    public static Advertisement read(BGPAdvertisement resource, List<Pool> pools) {
        return new BgpAdvertisementReader(resource, new FieldValidator(resource)).read(pools, new CommunityResolver());
    }
}
