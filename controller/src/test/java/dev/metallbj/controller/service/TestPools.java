package dev.metallbj.controller.service;

import dev.metallbj.crd.IPAddressPool;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;

/** Creates the pools for a {@link SimulatedCluster}. */
final class TestPools {
    private TestPools() {}

    static IPAddressPool pool(String name, String... addresses) {
        return pool(name, new IPAddressPool.Spec(List.of(addresses), true, false, null));
    }

    static IPAddressPool onlyOnRequest(String name, String... addresses) {
        return pool(name, new IPAddressPool.Spec(List.of(addresses), false, false, null));
    }

    static IPAddressPool pinned(String name, IPAddressPool.ServiceAllocation allocation, String... addresses) {
        return pool(name, new IPAddressPool.Spec(List.of(addresses), true, false, allocation));
    }

    static IPAddressPool pool(String name, IPAddressPool.Spec spec) {
        IPAddressPool pool = new IPAddressPool();
        pool.setMetadata(new ObjectMetaBuilder().withName(name).build());
        pool.setSpec(spec);
        return pool;
    }
}
