package dev.metallbj.controller.service.plan;

import static dev.metallbj.controller.service.plan.PlanFixtures.onlyOnRequest;
import static dev.metallbj.controller.service.plan.PlanFixtures.pool;
import static dev.metallbj.controller.service.plan.PlanFixtures.svc;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.OwnedAddresses;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks the planner's guarantees (behaviour 2 to 4). */
class ServicePlannerTest {
    private final Allocator allocator = new Allocator();
    private OwnedAddresses owned = OwnedAddresses.NONE;
    private final ServicePlanner planner = new ServicePlanner(allocator, "", Duration.ZERO);

    private void pools(Pool... pools) {
        allocator.setPools(List.of(pools), Map.of());
    }

    private static List<String> reasons(Plan plan) {
        return plan.events().stream().map(event -> event.reason().toString()).toList();
    }

    /** The IPs and pool of a write. Other tests check the conditions. */
    private record Given(List<String> ips, Optional<String> pool) {}

    private static Optional<Given> given(Plan plan) {
        return plan.write().map(write -> new Given(write.ingress(), write.pool()));
    }

    private static Optional<Given> write(String pool, String... ips) {
        return Optional.of(new Given(List.of(ips), Optional.of(pool)));
    }

    private static Optional<Given> nothing() {
        return Optional.of(new Given(List.of(), Optional.empty()));
    }

    private void adopt(List<ServiceView> services) {
        planner.adopt(
                services.stream().filter(planner::isManaged).toList(), view -> planner.record(view, List.of()), 0);
    }

    @Test
    void aPlanThatWasCarriedOutIsFollowedByOneWithoutAWrite() {
        pools(pool("p", "192.0.2.0/28"));
        PlanFixtures.TestService web = svc("web");
        Plan first = planner.plan(web.view(), 0);
        assertEquals(write("p", "192.0.2.0"), given(first));
        assertEquals(List.of("IPAllocated"), reasons(first));
        Plan second = planner.plan(web.carryOut(first).view(), 0);
        assertEquals(Optional.empty(), second.write());
        assertEquals(List.of(), second.events());
        assertEquals(second.before(), second.after());
    }

    @Test
    void aStatusClearedByHandIsFilledAgainAsItWas() {
        pools(pool("p", "192.0.2.0/28"));
        PlanFixtures.TestService first = svc("first");
        first.carryOut(planner.plan(first.view(), 0));
        PlanFixtures.TestService web = svc("web");
        web.carryOut(planner.plan(web.view(), 0));
        planner.plan(web.view(), 0);
        planner.forget(first.key());
        assertEquals(write("p", "192.0.2.1"), given(planner.plan(web.has().view(), 0)));
        planner.forget(web.key());
        assertEquals(
                write("p", "192.0.2.0"),
                given(planner.plan(web.annotated(Map.of()).view(), 0)),
                "without the annotation too: the lowest");
    }

    @Test
    void adoptionGivesAContestedAddressToTheOlderService() {
        pools(pool("p", "192.0.2.0/28"));
        PlanFixtures.TestService younger = svc("a").created(20).has("192.0.2.5");
        PlanFixtures.TestService older = svc("b").created(10).has("192.0.2.5");
        adopt(List.of(younger.view(), older.view()));
        Plan loser = planner.plan(younger.view(), 0);
        assertEquals(List.of("ClearAssignment", "IPAllocated"), reasons(loser));
        assertEquals(write("p", "192.0.2.0"), given(loser));
        // Only the annotation is missing.
        assertEquals(write("p", "192.0.2.5"), given(planner.plan(older.view(), 0)));
    }

    @Test
    void adoptionLeavesServicesOfOtherControllersAlone() {
        pools(pool("p", "192.0.2.0/28"));
        adopt(List.of(
                svc("other").lbClass("other").has("192.0.2.0").view(),
                svc("cluster").type("ClusterIP").has("192.0.2.1").view()));
        assertEquals(write("p", "192.0.2.0"), given(planner.plan(svc("web").view(), 0)));
        assertEquals(
                write("p", "192.0.2.2"), given(planner.plan(svc("mail").view(), 0)), "until its status is cleaned");
    }

    @Test
    void anotherSpellingOfTheSameIpCausesNoWrite() {
        pools(pool("p", "2001:db8::/120", "192.0.2.0/28"));
        PlanFixtures.TestService web = svc("web").preferDual().has("192.0.2.3", "2001:0db8::0003");
        web.annotated(Map.of(ServiceAnnotations.ALLOCATED_FROM, "p"));
        adopt(List.of(web.view()));
        assertEquals(Optional.empty(), planner.plan(web.view(), 0).write());
    }

    @Test
    void theOldAllocatedFromAnnotationIsASoftRequest() {
        pools(pool("first", "192.0.2.0/28"), onlyOnRequest("wanted", "198.51.100.7/32"));
        Map<String, String> wanted = Map.of("metallb.universe.tf/ip-allocated-from-pool", "wanted");
        assertEquals(
                write("wanted", "198.51.100.7"),
                given(planner.plan(svc("a").annotated(wanted).view(), 0)));
        assertEquals(
                write("first", "192.0.2.0"),
                given(planner.plan(svc("b").annotated(wanted).view(), 0)),
                "the pool is full, so any other will do");
        Map<String, String> gone = Map.of("metallb.universe.tf/ip-allocated-from-pool", "gone");
        assertEquals(
                write("first", "192.0.2.1"),
                given(planner.plan(svc("c").annotated(gone).view(), 0)));
    }

    @Test
    void preferDualStackWithOneClusterIpSettlesOnIt() {
        pools(pool("p", "192.0.2.0/28", "2001:db8::/120"));
        PlanFixtures.TestService web = svc("web").oneClusterIpButPreferDual();
        Plan plan = planner.plan(web.view(), 0);
        assertEquals(write("p", "192.0.2.0"), given(plan));
        assertEquals(Optional.empty(), plan.waiting());
        assertEquals(
                Optional.empty(), planner.plan(web.carryOut(plan).view(), 0).write());
    }

    @Test
    void aServiceWithOneFamilyOfTwoWaitsForTheOther() {
        pools(pool("p", "192.0.2.0/28"));
        Plan plan = planner.plan(svc("web").preferDual().view(), 0);
        assertEquals(write("p", "192.0.2.0"), given(plan));
        assertEquals(List.of("IPAllocated", "AdditionalAssignFailed"), reasons(plan));
        assertEquals(
                Optional.of("secondFamilyMissing"),
                plan.waiting().map(waiting -> waiting.reason().label()));
    }

    @Test
    void aFailedRequestClearsAnOutdatedStatusAndReportsTheReason() {
        pools(pool("p", "192.0.2.0/32"));
        PlanFixtures.TestService holder = svc("holder");
        holder.carryOut(planner.plan(holder.view(), 0));
        Plan plan = planner.plan(
                svc("web").requests("192.0.2.0").has("198.51.100.1").view(), 0);
        assertEquals(nothing(), given(plan));
        assertEquals(
                "Failed to allocate IP for \"d/web\": can't change sharing key for \"d/web\", address also in use by d/holder: "
                        + "192.0.2.0 is not shared: the service that uses it has no metallb.io/allow-shared-ip annotation, and neither does this service"
                        + "; port TCP/80 is also in use. Request another IP, because Services that use the same port cannot share one.",
                plan.events().getLast().message());
        assertEquals(
                Optional.of("addressInUse"),
                plan.waiting().map(waiting -> waiting.reason().label()));
    }

    @Test
    void anExhaustedPoolIsNamed() {
        pools(pool("small", "192.0.2.0/32"), onlyOnRequest("closed", "192.0.2.8/32"));
        planner.plan(svc("holder").view(), 0);
        assertEquals(
                "Failed to allocate IP for \"d/web\": no available IPs: no IP left in the pool \"small\"; "
                        + "the pool \"closed\" has autoAssign false. Add addresses of each needed IP family to the full pool, or release an assigned IP.",
                planner.plan(svc("web").view(), 0).events().getFirst().message());
    }

    @Test
    void aServiceThatIsNoLoadBalancerAnyMoreIsCleaned() {
        pools(pool("p", "192.0.2.0/28"));
        PlanFixtures.TestService web = svc("web");
        web.carryOut(planner.plan(web.view(), 0));
        Plan plan = planner.plan(web.type("ClusterIP").view(), 0);
        assertEquals(nothing(), given(plan));
        assertEquals(Optional.empty(), plan.after());
        assertEquals(
                Optional.empty(), planner.plan(web.carryOut(plan).view(), 0).write());
    }

    @Test
    void theClassDeterminesWhetherAServiceIsManaged() {
        ServicePlanner ofClass = new ServicePlanner(allocator, "metallb", Duration.ZERO);
        assertTrue(planner.isManaged(svc("a").view()));
        assertFalse(planner.isManaged(svc("a").lbClass("metallb").view()));
        assertTrue(ofClass.isManaged(svc("a").lbClass("metallb").view()));
        assertFalse(ofClass.isManaged(svc("a").view()));
        // The API server drops the class together with the type, but the pool annotation remains.
        PlanFixtures.TestService former =
                svc("a").type("ClusterIP").annotated(Map.of(ServiceAnnotations.ALLOCATED_FROM, "p"));
        assertTrue(ofClass.isManaged(former.view()));
        assertFalse(ofClass.isManaged(svc("a").type("ClusterIP").view()));
    }

    @Test
    void theAddressOfANodeIsAssignedOnlyOnRequestAndIsNeverTakenAway() {
        setNodes(Map.of(IpAddress.parse("192.0.2.0"), "node-a", IpAddress.parse("192.0.2.2"), "node-b"));
        pools(pool("p", "192.0.2.0-192.0.2.3"));
        PlanFixtures.TestService first = svc("first");
        Plan plan = planner.plan(first.view(), 0);
        assertEquals(write("p", "192.0.2.1"), given(plan));
        assertEquals(List.of("IPAllocated"), reasons(plan));
        first.carryOut(plan);

        Plan asked = planner.plan(svc("asks").requests("192.0.2.2").view(), 0);
        assertEquals(write("p", "192.0.2.2"), given(asked));
        assertEquals(List.of("IPAllocated", "NodeAddress"), reasons(asked));
        assertTrue(
                asked.events().getLast().message().startsWith("192.0.2.2 is also an address of the node \"node-b\""));

        planner.plan(svc("other").view(), 0);
        Plan last = planner.plan(svc("last").view(), 0);
        assertEquals(Optional.empty(), last.after(), "only a node's address is left");
        assertEquals(List.of("AllocationFailed"), reasons(last));

        setNodes(Map.of(IpAddress.parse("192.0.2.1"), "node-c"));
        assertEquals(Optional.empty(), planner.plan(first.view(), 0).write(), "the Service had the IP before the node");
        planner.forget(first.key());
        planner.forget(svc("last").key());
        assertEquals(
                write("p", "192.0.2.0"),
                given(planner.plan(first.has().view(), 0)),
                "its previous IP now belongs to a node");
    }

    @Test
    void anIpOfTheApiServerIsAssignedOnlyOnRequest() {
        setNodes(Map.of(IpAddress.parse("192.0.2.3"), "node-a"));
        setApiServerIps(
                Set.of(IpAddress.parse("192.0.2.0"), IpAddress.parse("192.0.2.2"), IpAddress.parse("192.0.2.3")));
        pools(pool("p", "192.0.2.0-192.0.2.3"));
        Plan first = planner.plan(svc("first").view(), 0);
        assertEquals(write("p", "192.0.2.1"), given(first));
        assertEquals(List.of("IPAllocated"), reasons(first));

        Plan asked = planner.plan(svc("asks").requests("192.0.2.2").view(), 0);
        assertEquals(write("p", "192.0.2.2"), given(asked));
        assertEquals(List.of("IPAllocated", "NodeAddress"), reasons(asked));
        assertTrue(asked.events().getLast().message().startsWith("192.0.2.2 is in the API server's certificate"));

        Plan onNode = planner.plan(svc("node").requests("192.0.2.3").view(), 0);
        assertEquals(List.of("IPAllocated", "NodeAddress"), reasons(onNode));
        assertTrue(onNode.events().getLast().message().startsWith("192.0.2.3 is also an address of the node"));

        assertEquals(
                Optional.empty(), planner.plan(svc("last").view(), 0).after(), "only the API server's address is left");
    }

    @Test
    void anIpThatLeavesTheCertificateIsAssignedAgain() {
        pools(pool("p", "192.0.2.0-192.0.2.3"));
        setApiServerIps(Set.of(IpAddress.parse("192.0.2.0")));
        assertEquals(write("p", "192.0.2.1"), given(planner.plan(svc("first").view(), 0)));
        setApiServerIps(Set.of());
        assertEquals(write("p", "192.0.2.0"), given(planner.plan(svc("second").view(), 0)));
    }

    @Test
    void aServiceThatExposesTheApiKeepsItsIpAndGetsItBackFromItsHistory() {
        pools(pool("p", "192.0.2.0-192.0.2.3"));
        PlanFixtures.TestService api = svc("api");
        api.carryOut(planner.plan(api.view(), 0));
        setApiServerIps(Set.of(IpAddress.parse("192.0.2.0")));
        assertEquals(Optional.empty(), planner.plan(api.view(), 0).write());

        planner.forget(api.key());
        assertEquals(write("p", "192.0.2.0"), given(planner.plan(api.has().view(), 0)));
    }

    @Test
    void aPoolThatIsRenamedTakesItsServicesAlong() {
        pools(pool("old", "192.0.2.0/28"));
        PlanFixtures.TestService web = svc("web");
        web.carryOut(planner.plan(web.view(), 0));
        planner.plan(web.view(), 0);
        pools(pool("new", "192.0.2.0/29"));
        Plan plan = planner.plan(web.view(), 0);
        assertEquals(write("new", "192.0.2.0"), given(plan));
        assertEquals(List.of(), plan.events());
    }

    private void setNodes(Map<IpAddress, String> nodes) {
        owned = owned.withNodes(nodes);
        allocator.setOwned(owned);
    }

    private void setApiServerIps(Set<IpAddress> addresses) {
        owned = owned.withApiServer(addresses);
        allocator.setOwned(owned);
    }
}
