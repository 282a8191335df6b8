package dev.metallbj.controller.service;

import static dev.metallbj.controller.service.TestPools.pool;
import static dev.metallbj.controller.service.plan.PlanFixtures.svc;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.OwnedAddresses;
import dev.metallbj.controller.allocator.PoolCounters;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A pool's counters, from which its status, metrics and alerts follow, include only IPs that it would assign. */
class SkippedIpCountersTest {
    private static final OwnedAddresses OWNED = OwnedAddresses.NONE
            .withNodes(Map.of(IpAddress.parse("192.0.2.2"), "a", IpAddress.parse("192.0.2.3"), "b"))
            .withGateways(Set.of(IpAddress.parse("192.0.2.1")));

    private final SimulatedCluster cluster = new SimulatedCluster(true);

    private void assertCounts(long assigned, long available) {
        PoolCounters counters = Objects.requireNonNull(cluster.loop().counters().get("lan"));
        assertEquals(List.of(assigned, available), List.of(counters.assignedIpv4(), counters.availableIpv4()));
    }

    private void fill(int services) {
        for (int i = 0; i < services; i++) {
            assertEquals(1, cluster.apply(svc("app-" + i)).size());
        }
    }

    @Test
    void aPoolIsFullWhenOnlySkippedIpsAreLeft() {
        cluster.setOwnedAddresses(OWNED);
        cluster.setPools(pool("lan", "192.0.2.1-192.0.2.8"));
        assertCounts(0, 5);
        fill(5);
        assertCounts(5, 0);

        cluster.apply(svc("own").requests("192.0.2.2"));
        assertCounts(6, 0);
        cluster.restart();
        cluster.run();
        assertCounts(6, 0);
        cluster.delete(svc("own").key());
        assertCounts(5, 0);

        cluster.setOwnedAddresses(OwnedAddresses.NONE);
        cluster.run();
        assertCounts(5, 3);
    }

    @Test
    void aPoolThatHoldsOnlySkippedIpsOffersThem() {
        cluster.setOwnedAddresses(OWNED);
        cluster.setPools(pool("lan", "192.0.2.2-192.0.2.3"));
        assertCounts(0, 2);
        fill(2);
        assertCounts(2, 0);
    }

    @Test
    void anIpOfAnotherClassIsNotAvailable() {
        cluster.setPools(pool("lan", "192.0.2.1-192.0.2.4"));
        cluster.apply(svc("foreign").lbClass("example.com/other").has("192.0.2.4"));
        assertCounts(0, 3);
    }

    @Test
    void aCertificateThatListsEveryServiceWithholdsOnlyTheFloatingIp() {
        cluster.setPools(pool("lan", "192.0.2.1-192.0.2.4"), pool("spare", "198.51.100.0/28"));
        fill(3);
        Stream.of("192.0.2.1", "192.0.2.2", "192.0.2.3", "192.0.2.4").forEach(cluster::addCertificateIp);
        cluster.setOwnedAddresses(cluster.ownedAddresses().withOnInterfaces(Set.of(IpAddress.parse("192.0.2.4"))));
        cluster.applyPool(pool("lan", "192.0.2.1-192.0.2.5"));
        cluster.settle();
        assertEquals(List.of("192.0.2.5"), cluster.apply(svc("last")));
        assertCounts(4, 0);
        assertEquals(List.of("198.51.100.0"), cluster.apply(svc("web")));

        cluster.delete(svc("app-0").key());
        assertCounts(3, 1);
        assertEquals(List.of("192.0.2.1"), cluster.apply(svc("next")));
    }

    @Test
    void anIpOnAnInterfaceIsNotSkippedUnlessTheCertificateListsIt() {
        cluster.setOwnedAddresses(OwnedAddresses.NONE.withOnInterfaces(Set.of(IpAddress.parse("192.0.2.1"))));
        cluster.setPools(pool("lan", "192.0.2.1-192.0.2.2"));
        assertCounts(0, 2);
        assertEquals(List.of("192.0.2.1"), cluster.apply(svc("web")));
    }
}
