package dev.metallbj.crd.bgp;

import dev.metallbj.config.Pool;
import dev.metallbj.config.bgp.Advertisement;
import java.util.List;

/** Reads an advertisement for those who only ask what it selects. A function: no state, any thread. */
public final class StoredAdvertisement {
    private StoredAdvertisement() {}

    /** Its pools, nodes, Services and peers, whether speakers accept it or not. Communities that are given by name are left out. */
    public static Advertisement read(BGPAdvertisement resource, List<Pool> pools) {
        return new BgpAdvertisementReader(resource, new FieldValidator(resource)).read(pools, new CommunityResolver());
    }
}
