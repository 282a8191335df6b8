package dev.metallbj.controller.allocator;

import static dev.metallbj.controller.allocator.Allocations.take;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Pool;
import dev.metallbj.config.ServiceAllocation;
import dev.metallbj.config.address.AddressEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the allocator's operations on their own: address order, repeated calls, rejections and pool counters. */
class AllocatorTest {
    private static final AllocationRequest WEB = applicant("web", "", 443);

    private final Allocator allocator = new Allocator();

    @Test
    void entriesAreUsedInListOrderEachFromItsLowestAddress() throws InvalidTextException {
        setPool(false, "203.0.113.200/31", "203.0.113.7-203.0.113.8");
        assertEquals(List.of("203.0.113.200", "203.0.113.201", "203.0.113.7", "203.0.113.8"), allocateAll());
    }

    @Test
    void avoidBuggyIpsSkipsAddressesAndDoesNotCountThem() throws InvalidTextException {
        setPool(true, "198.18.4.254-198.18.5.1");
        assertEquals(new PoolCounters(0, 0, 2, 0, 0), allocator.counters().get("lan"));
        assertRejected(
                AllocationError.NotInAnyPool.class,
                "[\"198.18.5.0\"] is not allowed in config",
                take(allocator, allocator.check(WEB, ips("198.18.5.0"))));
        assertEquals(List.of("198.18.4.254", "198.18.5.1"), allocateAll());
        assertEquals(new PoolCounters(2, 0, 0, 0, 2), allocator.counters().get("lan"));
    }

    @Test
    void aServiceKeepsItsAddressWhenItIsAllocatedAgain() throws InvalidTextException {
        setPool(false, "203.0.113.0/29", "2001:db8::/125");
        Allocation first =
                assertInstanceOf(Assignment.class, take(allocator, allocator.check(WEB, ips("203.0.113.5"))));
        assertEquals(first, take(allocator, allocator.find(WEB, Families.IPV4)));
        assertEquals(first, take(allocator, allocator.findInPool(WEB, Families.IPV4, "ignored")));
        assertEquals(first, take(allocator, allocator.findInPool(WEB, Families.PREFER_DUAL_IPV6_FIRST, "lan")));
    }

    @ParameterizedTest
    @CsvSource({"IPV6, ipv6", "DUAL, dual"})
    void anAllocatedServiceCannotAskForOtherFamilies(Families wanted, String name) throws InvalidTextException {
        setPool(false, "203.0.113.0/29", "2001:db8::/125");
        take(allocator, allocator.find(WEB, Families.IPV4));
        assertRejected(
                AllocationError.WrongFamily.class,
                "IP for wrong family assigned alloc ipv4 service family " + name,
                take(allocator, allocator.findInPool(WEB, wanted, "lan")));
    }

    @Test
    void aServiceHasAtMostOneAddressOfEachFamily() throws InvalidTextException {
        setPool(false, "203.0.113.0/29", "2001:db8::/125");
        assertRejected(
                AllocationError.SameFamily.class,
                "\"2001:db8::1\" \"2001:db8::2\" has the same family",
                take(allocator, allocator.check(WEB, ips("2001:db8::1", "2001:db8::2"))));
        assertRejected(
                AllocationError.MoreThanTwo.class,
                "more than two addresses",
                take(allocator, allocator.check(WEB, ips("203.0.113.1", "2001:db8::1", "2001:db8::2"))));
        assertEquals(Optional.empty(), allocator.assignment(WEB.service()));
    }

    @Test
    void anAdditionalAddressNeedsAKnownPoolWithAFreeAddress() throws InvalidTextException {
        setPool(false, "203.0.113.0/29", "2001:db8::1/128");
        IpAddress existing = IpAddress.parse("203.0.113.3");
        AllocationRequest holder = applicant("holder", "", 53);
        take(allocator, allocator.find(holder, Families.IPV6));
        assertRejected(
                AllocationError.UnknownPool.class,
                "unknown pool \"wan\"",
                take(allocator, allocator.findSecondFamily(WEB, existing, "wan")));
        assertRejected(
                AllocationError.Exhausted.class,
                "no available IPs",
                take(allocator, allocator.findSecondFamily(WEB, existing, "lan")));

        allocator.unassign(holder.service());
        assertEquals(
                ips("203.0.113.3", "2001:db8::1"),
                addresses(take(allocator, allocator.findSecondFamily(WEB, existing, "lan"))));
    }

    @Test
    void aSharedAddressWithAPortConflictIsSkipped() throws InvalidTextException {
        setPool(false, "203.0.113.0/31");
        assertEquals(
                ips("203.0.113.0"),
                addresses(take(allocator, allocator.find(applicant("a", "key", 53), Families.IPV4))));
        assertEquals(
                ips("203.0.113.1"),
                addresses(take(allocator, allocator.find(applicant("b", "key", 53), Families.IPV4))));
        assertRejected(
                AllocationError.Exhausted.class,
                "no available IPs",
                take(allocator, allocator.find(applicant("c", "key", 53), Families.IPV4)));
        assertEquals(
                ips("203.0.113.0"),
                addresses(take(allocator, allocator.find(applicant("c", "key", 54), Families.IPV4))));
    }

    @ParameterizedTest
    @CsvSource({
        "edge, IPV4, the pool \"public\" does not allow the namespace \"shop\"",
        "edge, IPV6, the pool \"public\" does not allow the namespace \"shop\"",
        "shop, IPV4, the serviceSelectors of the pool \"public\" do not match the service"
    })
    void aRequestedPoolThatIsForbiddenIsNotReportedAsFull(String namespace, Families families, String cause)
            throws InvalidTextException {
        setPool(false, "192.0.2.200/32");
        assertEquals(List.of("192.0.2.200"), allocateAll());
        LabelSelector selector = new LabelSelector(List.of(LabelSelector.Requirement.ofLabel("tier", "front")));
        ServiceAllocation allocation = new ServiceAllocation(0, Set.of(namespace), List.of(), List.of(selector));
        List<IpRange> ranges = List.of(AddressEntry.parse("192.0.2.200/32"));
        allocator.setPools(
                List.of(new Pool("public", Map.of(), ranges, true, false, Optional.of(allocation))), Map.of());

        assertRejected(
                AllocationError.Exhausted.class,
                "no available IPs: " + cause + ". " + SuggestedFix.REQUEST_OTHER_POOL.sentence(),
                take(allocator, allocator.findInPool(WEB, families, "public")));
    }

    @Test
    void namespaceSelectorsFollowTheLabelsOfNamespaces() throws InvalidTextException {
        LabelSelector selector = new LabelSelector(List.of(LabelSelector.Requirement.ofLabel("tier", "front")));
        ServiceAllocation allocation = new ServiceAllocation(0, Set.of(), List.of(selector), List.of());
        List<Pool> pools = List.of(new Pool(
                "front",
                Map.of(),
                List.of(AddressEntry.parse("203.0.113.0/29")),
                true,
                false,
                Optional.of(allocation)));

        allocator.setPools(pools, Map.of("blog", Map.of("tier", "front"), "shop", Map.of()));
        assertRejected(
                AllocationError.Exhausted.class,
                "no available IPs",
                take(allocator, allocator.find(WEB, Families.IPV4)));
        assertRejected(
                AllocationError.PoolNotForThisService.class,
                "pool front not compatible for ip assignment",
                take(allocator, allocator.check(WEB, ips("203.0.113.1"))));

        assertFalse(allocator
                .setPools(pools, Map.of("blog", Map.of("tier", "front")))
                .changed());
        allocator.setPools(pools, Map.of("shop", Map.of("tier", "front")));
        assertEquals(ips("203.0.113.0"), addresses(take(allocator, allocator.find(WEB, Families.IPV4))));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            203.0.113.1/32,  IPV6,                   NO_SUCH_FAMILY
            2001:db8::1/128, IPV4,                   NO_SUCH_FAMILY
            2001:db8::1/128, DUAL,                   NO_SUCH_FAMILY
            2001:db8::1/128, IPV6,                   FULL
            2001:db8::1/128, PREFER_DUAL_IPV4_FIRST, FULL
            203.0.113.1/32,  PREFER_DUAL_IPV6_FIRST, FULL
            """)
    void aFullPoolIsDistinguishedFromOneWithoutTheFamily(
            String entry, Families families, AllocationError.PoolObstacle why) throws InvalidTextException {
        setPool(false, entry);
        take(allocator, allocator.find(applicant("holder", "", 53), Families.PREFER_DUAL_IPV4_FIRST));
        AllocationError.Exhausted exhausted =
                assertInstanceOf(AllocationError.Exhausted.class, take(allocator, allocator.find(WEB, families)));
        assertEquals(why, exhausted.pools().getFirst().obstacle());
    }

    @Test
    void theSameKeyWithOtherLocalBackendsDoesNotShare() throws InvalidTextException {
        setPool(false, "203.0.113.1/32");
        take(allocator, allocator.find(applicant("cluster", "key", 53), Families.IPV4));
        AllocationRequest local =
                new AllocationRequest(WEB.service(), Map.of(), WEB.ports(), new SharingKey("key", "app=web"));
        assertRejected(
                AllocationError.Exhausted.class,
                "no available IPs",
                take(allocator, allocator.find(local, Families.IPV4)));
    }

    /** As in MetalLB. Kubernetes requires a port on every LoadBalancer Service. */
    @Test
    void anAddressIsFreeOnceItsLastServiceWithPortsLeaves() throws InvalidTextException {
        setPool(false, "203.0.113.1/32");
        AllocationRequest withPort = applicant("dns", "key", 53);
        take(
                allocator,
                allocator.find(
                        new AllocationRequest(
                                new ServiceKey("shop", "portless"), Map.of(), List.of(), withPort.sharing()),
                        Families.IPV4));
        take(allocator, allocator.find(withPort, Families.IPV4));
        assertInstanceOf(AllocationError.AddressInUse.class, take(allocator, allocator.check(WEB, ips("203.0.113.1"))));
        allocator.unassign(withPort.service());
        assertEquals(ips("203.0.113.1"), addresses(take(allocator, allocator.check(WEB, ips("203.0.113.1")))));
    }

    private void setPool(boolean avoidBuggyIps, String... entries) throws InvalidTextException {
        List<IpRange> ranges = new ArrayList<>();
        for (String entry : entries) {
            ranges.add(AddressEntry.parse(entry));
        }
        allocator.setPools(List.of(new Pool("lan", Map.of(), ranges, true, avoidBuggyIps, Optional.empty())), Map.of());
    }

    /** Allocates IPv4 addresses to new Services until the pool is exhausted. */
    private List<String> allocateAll() {
        List<String> addresses = new ArrayList<>();
        while (take(allocator, allocator.find(applicant("app-" + addresses.size(), "", 80), Families.IPV4))
                instanceof Assignment next) {
            addresses.add(next.addresses().getFirst().toString());
        }
        return addresses;
    }

    private static void assertRejected(Class<? extends AllocationError> type, String prefix, Allocation result) {
        String message = assertInstanceOf(type, result).message();
        assertTrue(message.startsWith(prefix), message);
    }

    private static List<IpAddress> addresses(Allocation result) {
        return assertInstanceOf(Assignment.class, result).addresses();
    }

    private static List<IpAddress> ips(String... texts) {
        return Stream.of(texts).map(IpAddress::parse).toList();
    }

    private static AllocationRequest applicant(String name, String sharingKey, int port) {
        return new AllocationRequest(
                new ServiceKey("shop", name),
                Map.of(),
                List.of(new ServicePort("TCP", port)),
                new SharingKey(sharingKey, ""));
    }
}
