package dev.metallbj.controller.allocator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.controller.allocator.AllocationError.AddressLocation;
import dev.metallbj.controller.allocator.AllocationError.PoolObstacle;
import dev.metallbj.controller.allocator.AllocationError.PoolReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AllocationErrorTest {
    private static final ServiceKey ME = new ServiceKey("d", "me");
    private static final ServiceKey OTHER = new ServiceKey("d", "other");
    private static final IpAddress ADDRESS = IpAddress.parse("192.0.2.1");

    private static String inUse(SharingKey theirs, SharingKey own) {
        String message =
                new AllocationError.AddressInUse(ME, ADDRESS, List.of(OTHER), theirs, own, Optional.empty()).message();
        String prefix = "can't change sharing key for \"d/me\", address also in use by d/other: ";
        assertTrue(message.startsWith(prefix), message);
        return message.substring(prefix.length());
    }

    @Test
    void everyPoolIsNamedWithItsReason() {
        AllocationError refusal = new AllocationError.Exhausted(
                ME,
                List.of(
                        new PoolReason("a", PoolObstacle.FULL),
                        new PoolReason("b", PoolObstacle.NO_SUCH_FAMILY, Optional.of(IpFamily.IPV6), Optional.empty()),
                        new PoolReason("c", PoolObstacle.NOT_FOR_NAMESPACE),
                        new PoolReason("d", PoolObstacle.NOT_SELECTED),
                        new PoolReason("e", PoolObstacle.ONLY_ON_REQUEST)));
        assertEquals(
                "no available IPs: no IP left in the pool \"a\"; "
                        + "no IP left in the pool \"b\" for this service, because the pool has no IPv6 addresses; "
                        + "the pool \"c\" does not allow the namespace \"d\"; "
                        + "the serviceSelectors of the pool \"d\" do not match the service; "
                        + "the pool \"e\" has autoAssign false. "
                        + "Add addresses of each needed IP family to the full pool, or release an assigned IP.",
                refusal.message());
    }

    @Test
    void theSuggestedFixDependsOnTheCause() {
        assertEquals(
                "no available IPs: the pool \"e\" has autoAssign false. "
                        + "To use a pool with autoAssign false, name it in the annotation metallb.io/address-pool.",
                new AllocationError.Exhausted(ME, List.of(new PoolReason("e", PoolObstacle.ONLY_ON_REQUEST)))
                        .message());
        assertEquals(
                "no available IPs: the pool \"c\" does not allow the namespace \"d\". Add a pool that this service may use.",
                new AllocationError.Exhausted(ME, List.of(new PoolReason("c", PoolObstacle.NOT_FOR_NAMESPACE)))
                        .message());
    }

    @Test
    void namesTheConflictingServiceAndTheDifference() {
        SharingKey cluster = new SharingKey("k", "");
        assertEquals(
                "192.0.2.1 is not shared: the service that uses it has no metallb.io/allow-shared-ip annotation",
                inUse(SharingKey.NONE, cluster));
        assertEquals(
                "192.0.2.1 is shared with the sharing key \"k\", but this service has no metallb.io/allow-shared-ip annotation",
                inUse(cluster, SharingKey.NONE));
        assertEquals(
                "192.0.2.1 is shared with the sharing key \"k\", but this service has the key \"q\"",
                inUse(cluster, new SharingKey("q", "")));
        assertEquals(
                "192.0.2.1 is shared with the sharing key \"k\", but this service has the key \"k\u00a0\", which looks the same but contains different characters",
                inUse(cluster, new SharingKey("k\u00a0", "")));
        assertEquals(
                "192.0.2.1 is shared with the sharing key \"k\" by services with externalTrafficPolicy"
                        + " Cluster, but this service has externalTrafficPolicy Local and the selector \"app=a\". "
                        + SuggestedFix.MATCH_BACKENDS.sentence(),
                inUse(cluster, new SharingKey("k", "app=a")));
        assertEquals(
                "port TCP/80 is already in use on \"192.0.2.1\": by d/other; 4 more ports of this service are also in use. "
                        + SuggestedFix.CHANGE_PORTS.sentence(),
                new AllocationError.PortInUse(ADDRESS, new ServicePort("TCP", 80), OTHER, 4).message());
    }

    @Test
    void namesANonAsciiCharacterInAPoolName() {
        assertEquals(
                "unknown pool \"to\u2011web\", which has U+2011 (NON-BREAKING HYPHEN) after \"to\", instead of \"-\": "
                        + "the only pool is \"to-web\"",
                new AllocationError.UnknownPool("to\u2011web", List.of("to-web")).message());
    }

    @Test
    void namesThePoolOfEachRequestedIp() {
        assertEquals(
                "[\"192.0.2.1\"] is not allowed in config: 192.0.2.1 is not in any pool",
                new AllocationError.NotInAnyPool(List.of(new AddressLocation(ADDRESS, Optional.empty(), false)))
                        .message());
        assertEquals(
                "[\"192.0.2.1\"] is not allowed in config: 192.0.2.1 is in the pool \"p\", which excludes"
                        + " it because avoidBuggyIPs is set",
                new AllocationError.NotInAnyPool(List.of(new AddressLocation(ADDRESS, Optional.of("p"), true)))
                        .message());
        assertEquals(
                "[\"192.0.2.1\" \"2001:db8::1\"] is not allowed in config: 192.0.2.1 is in the pool \"p\", "
                        + "2001:db8::1 is in the pool \"q\"; all addresses of a service must be from one pool. "
                        + SuggestedFix.REQUEST_FROM_ONE_POOL.sentence(),
                new AllocationError.NotInAnyPool(List.of(
                                new AddressLocation(ADDRESS, Optional.of("p"), false),
                                new AddressLocation(IpAddress.parse("2001:db8::1"), Optional.of("q"), false)))
                        .message());
    }

    @Test
    void limitsTheMessageForManyPools() {
        List<PoolReason> pools = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (int i = 0; i < 5000; i++) {
            pools.add(new PoolReason("p".repeat(249) + i, PoolObstacle.FULL));
            names.add("p".repeat(249) + i);
        }
        String message = new AllocationError.Exhausted(ME, pools).message();
        assertTrue(message.length() < 900, message);
        assertTrue(message.contains("; and 4998 more pools. Add"), message);
        String unknown = new AllocationError.UnknownPool("x".repeat(200_000), names).message();
        assertTrue(unknown.length() < 1000, unknown);
        assertTrue(unknown.endsWith(" and 4995 more"), unknown);
    }

    @Test
    void limitsTheMessageForManyServicesAndLongKeys() {
        List<ServiceKey> users = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            users.add(new ServiceKey("d", "s" + i));
        }
        // The emoji is a surrogate pair, which truncation must not split.
        SharingKey key = new SharingKey("k" + "😀".repeat(100_000), "a=b");
        String message = new AllocationError.AddressInUse(
                        ME,
                        ADDRESS,
                        users,
                        key,
                        new SharingKey(key.key(), "c=" + "d".repeat(100_000)),
                        Optional.empty())
                .message();
        assertTrue(message.length() < 1000, message);
        assertTrue(message.startsWith("can't change sharing key for \"d/me\", address also in use by d/s0,d/s1,"));
        assertTrue(message.contains(" more: 192.0.2.1 is shared with the sharing key \"k😀"), message);
        assertTrue(message.contains("😀...\" (200001 characters)"), message);
        assertTrue(new String(message.getBytes(UTF_8), UTF_8).equals(message), "a surrogate pair was split");
    }
}
