package dev.metallbj.controller.service.plan;

import static dev.metallbj.controller.service.plan.PlanFixtures.pinned;
import static dev.metallbj.controller.service.plan.PlanFixtures.pool;
import static dev.metallbj.controller.service.plan.PlanFixtures.svc;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Pool;
import dev.metallbj.config.ServiceAllocation;
import dev.metallbj.controller.allocator.Allocator;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pins the type and reason of each Service Event, and the part of its message that is shared with MetalLB. */
class ServiceEventsTest {
    private static final String ADDRESSES = "metallb.io/loadBalancerIPs";
    private static final String POOL = "metallb.io/address-pool";
    private static final String SHARE = "metallb.io/allow-shared-ip";
    private static final String ALLOCATED = "Normal IPAllocated: Assigned IP [\"203.0.113.16\"]";
    private static final String FAILED = "Warning AllocationFailed: Failed to allocate IP for \"d/web\": ";
    private static final Pool LAN = pool("lan", "203.0.113.16/30", "2001:db8::10/126");

    private final Allocator allocator = new Allocator();
    private final ServicePlanner planner = new ServicePlanner(allocator, "", Duration.ZERO);
    private final PlanFixtures.TestService web = svc("web");

    @BeforeEach
    void addPools() {
        setPools(LAN, pinned("bank", new ServiceAllocation(0, Set.of("bank"), List.of(), List.of()), "192.0.2.64/30"));
    }

    @Test
    void allocationListsTheAddressesAndAnnotatesThePool() {
        assertEvents(web.requireDual(), "Normal IPAllocated: Assigned IP [\"203.0.113.16\" \"2001:db8::10\"]");
        assertEquals(Optional.of("lan"), web.view().annotations().allocatedFrom());
        assertEvents(web);
    }

    @Test
    void theSecondFamilyIsReportedWhenItFailsAndWhenItIsAdded() {
        setPools(pool("lan", "203.0.113.16/30"));
        assertEvents(
                web.preferDual(),
                ALLOCATED,
                "Normal AdditionalAssignFailed: cannot assign additional IP in PreferDualStack: ");
        setPools(LAN);
        assertEvents(web, "Normal IPAllocated: Assigned additional IP \"2001:db8::10\"");
    }

    @Test
    void anAddressOutsideThePoolsIsCleared() {
        assertEvents(
                web.has("198.51.100.9"),
                "Normal ClearAssignment: current IP for \"d/web\" not allowed by config,"
                        + " will attempt for new IP assignment: [\"198.51.100.9\"] is not allowed in config",
                ALLOCATED);
    }

    @Test
    void aDeprecatedAnnotationWorksWithAWarning() {
        assertEvents(
                web.annotated(Map.of("metallb.universe.tf/loadBalancerIPs", "203.0.113.18")),
                "Normal IPAllocated: Assigned IP [\"203.0.113.18\"]",
                "Warning deprecatedAnnotation: Service uses deprecated annotation metallb.universe.tf/loadBalancerIPs");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            198.51.100.9                           | NotAllowed | ["198.51.100.9"] is not allowed in config
            192.0.2.65                             | NotAllowed | pool bank not compatible for ip assignment
            2001:db8::11                           | Invalid    | requested loadBalancer IP(s) ["2001:db8::11"]
            203.0.113                              | Invalid    | invalid metallb.io/loadBalancerIPs: "203.0.113"
            203.0.113.16,203.0.113.17              | Invalid    | IPFamilyForAddresses: same address family
            203.0.113.16,2001:db8::10,2001:db8::11 | Invalid    | IPFamilyForAddresses: invalid ips length 3
            """)
    void aRequestThatCannotBeMet(String request, String reason, String message) {
        assertEvents(web.annotated(Map.of(ADDRESSES, request)), FAILED + message);
        assertPending(reason);
    }

    @Test
    void anIpv6ServiceCannotRequestAnIpv4Address() {
        assertEvents(
                web.clusterIps("fd00::9").requests("203.0.113.17"),
                FAILED + "requested loadBalancer IP(s) [\"203.0.113.17\"] does not match the ipFamily of the service");
    }

    @Test
    void aRequestedAddressMustBeInTheRequestedPool() {
        assertEvents(web.requests("203.0.113.16").annotated(Map.of(POOL, "lan")), ALLOCATED);
        assertEvents(web.requests("198.51.100.9"), FAILED + "[\"198.51.100.9\"] is not allowed in config");
    }

    @Test
    void requestingAnotherPoolMovesTheService() {
        setPools(LAN, pool("wan", "198.51.100.32/30"));
        assertEvents(web, ALLOCATED);
        assertEvents(web.annotated(Map.of(POOL, "wan")), "Normal IPAllocated: Assigned IP [\"198.51.100.32\"]");
    }

    @Test
    void aRequestForBothFamiliesCompletesASingleAddress() {
        assertEvents(
                web.preferDual().has("203.0.113.17").annotated(Map.of(ADDRESSES, "203.0.113.17,2001:db8::13")),
                "Normal IPAllocated: Assigned IP [\"203.0.113.17\" \"2001:db8::13\"]");
    }

    @Test
    void aRequestForTheWrongFamilyLeavesTheCurrentAddress() {
        assertEvents(web, ALLOCATED);
        assertEvents(web.requests("2001:db8::13"), FAILED + "requested loadBalancer IP(s)");
        assertEquals(List.of("203.0.113.16"), web.view().ingress());
        assertEquals("Invalid", web.condition().orElseThrow().reason());
    }

    @Test
    void anUnknownPool() {
        assertEvents(web.annotated(Map.of(POOL, "wan")), FAILED + "unknown pool \"wan\"");
        assertPending("UnknownPool");
    }

    @Test
    void noPoolIsOpenToTheService() {
        setPools(PlanFixtures.onlyOnRequest("lan", "203.0.113.16/30"));
        assertEvents(web, FAILED + "no available IPs");
        assertPending("NotAllowed");
    }

    @Test
    void aRequestedAddressOrPortIsInUse() {
        assertEvents(svc("holder").annotated(Map.of(SHARE, "one")), ALLOCATED);
        assertEvents(
                web.requests("203.0.113.16"),
                FAILED + "can't change sharing key for \"d/web\", address also in use by d/holder");
        assertPending("AddressInUse");
        assertEvents(web.annotated(Map.of(SHARE, "one")), FAILED + "port TCP/80 is already in use on \"203.0.113.16\"");
        assertPending("AddressInUse");
    }

    @Test
    void anUnreadableRequestKeepsTheAddress() {
        assertEvents(web, ALLOCATED);
        assertEvents(web.requests("vip"), "Warning LoadBalancerFailed: invalid requested loadbalancer IPs: ");
        assertEquals(List.of("203.0.113.16"), web.view().ingress());
    }

    @ParameterizedTest
    @ValueSource(strings = {"pending", "198.51.100.1 198.51.100.2", "198.51.100.1 2001:db8:9::1 2001:db8:9::2"})
    void anInvalidStatusIsReplaced(String status) {
        assertEvents(
                web.has(status.split(" ")),
                "Warning nolbIPsIPFamily: Failed to retrieve LBIPs IPFamily for [",
                ALLOCATED);
    }

    @Test
    void aServiceWithoutAUsableClusterIpGetsNoAddress() {
        assertEvents(web.clusterIps());
        assertPending("Invalid");
        assertEvents(web.clusterIps("None"), FAILED + "IPFamilyForAddresses: Invalid address [\"None\"]");
        assertPending("Invalid");
    }

    @Test
    void anUnusableClusterIpDoesNotTakeAnAddressAway() {
        assertEvents(
                web.has("203.0.113.19").clusterIps("None"),
                "Warning noclusterIPsIPFamily: Failed to retrieve ClusterIPs IPFamily for [\"None\"]");
        assertEquals(List.of("203.0.113.19"), web.view().ingress());
    }

    @Test
    void clusterIpsThatContradictTheFamilyPolicy() {
        assertEvents(
                web.requireDual().clusterIps("10.96.0.9"),
                "Warning not enough clusterips: Service requires dual stack but not enough clusterips");
        assertEvents(web.single().clusterIps("10.96.0.9", "fd00::9"), FAILED + "no available IPs");
        assertEquals(List.of(), web.view().ingress());
    }

    @Test
    void aServiceOfAnotherTypeIsNotWritten() {
        assertEquals(
                Optional.empty(), planner.plan(web.type("NodePort").view(), 0).write());
    }

    @Test
    void aPendingServiceThatChangesItsTypeLosesItsCondition() {
        assertEvents(web.annotated(Map.of(POOL, "wan")), FAILED);
        assertEvents(web.type("ClusterIP"));
        assertEquals(Optional.empty(), web.condition());
    }

    private void setPools(Pool... pools) {
        allocator.setPools(List.of(pools), Map.of());
    }

    /** Reconciles the Service once and expects one Event for each prefix. */
    private void assertEvents(PlanFixtures.TestService service, String... prefixes) {
        Plan plan = planner.plan(service.view(), 0);
        service.carryOut(plan);
        List<String> events = plan.events().stream()
                .map(event -> event.type() + " " + event.reason() + ": " + event.message())
                .toList();
        assertEquals(prefixes.length, events.size(), events::toString);
        for (int i = 0; i < prefixes.length; i++) {
            assertTrue(events.get(i).startsWith(prefixes[i]), events.get(i));
        }
    }

    private void assertPending(String reason) {
        assertEquals(List.of(), web.view().ingress());
        assertEquals(reason, web.condition().orElseThrow().reason());
    }
}
