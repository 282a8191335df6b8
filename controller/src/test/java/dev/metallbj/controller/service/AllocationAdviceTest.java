package dev.metallbj.controller.service;

import static dev.metallbj.controller.service.TestPools.onlyOnRequest;
import static dev.metallbj.controller.service.TestPools.pinned;
import static dev.metallbj.controller.service.TestPools.pool;
import static dev.metallbj.controller.service.plan.PlanFixtures.svc;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.service.plan.PlanFixtures.TestService;
import dev.metallbj.controller.service.plan.ServicePlanner;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.text.AddressAdvice;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the fix in a pending Service's condition, and checks that the Service then has its IPs. */
class AllocationAdviceTest {
    private static final String IP = "192.0.2.1";
    private static final String ONE_IP = "192.0.2.1/32";
    private static final String TWO_IPS = "192.0.2.1-192.0.2.2";
    private static final String IPV6 = "2001:db8::/120";
    private static final Map<String, String> SHARED = Map.of(Step.SHARING_KEY, "key");
    private static final String ADD_TO_FULL_POOL =
            "Add addresses of each needed IP family to the full pool, or release";

    private final SimulatedCluster cluster = new SimulatedCluster(true);
    private final TestService holder = svc("holder");
    private final TestService web = svc("web");

    private void assertAdvice(String... parts) {
        cluster.apply(web);
        String message = cluster.services.condition(web.key()).message();
        for (String part : parts) {
            assertTrue(message.contains(part), () -> part + "\nis not in:\n" + message);
        }
    }

    private void assertFixed() {
        cluster.apply(web);
        cluster.pass(ServicePlanner.SHORT_WAIT);
        var condition = cluster.services.condition(web.key());
        assertEquals("Assigned", condition.reason(), condition.message());
    }

    private static IPAddressPool reserved(List<String> namespaces, String... addresses) {
        return pinned("team", new IPAddressPool.ServiceAllocation(0L, namespaces, List.of(), List.of()), addresses);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPortConflictNeedsAnotherPortOrIp(boolean changesPort) {
        cluster.setPools(pool("lan", TWO_IPS));
        cluster.apply(holder.annotated(SHARED));
        web.annotated(SHARED).requests(IP);
        assertAdvice("port TCP/80 is already in use", "Request another IP, or change the ports that are in use.");

        var _ = changesPort ? web.port(443) : web.requests("192.0.2.2");
        assertFixed();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sharingIsNotSuggestedToServicesWithTheSamePort(boolean hasKeys) {
        cluster.setPools(pool("lan", TWO_IPS));
        cluster.apply(holder.annotated(hasKeys ? SHARED : Map.of()));
        web.annotated(hasKeys ? SHARED : Map.of()).local("app=web").requests(IP);
        assertAdvice("can't change sharing key", "; port TCP/80 is also in use. Request another IP, because");

        web.requests("192.0.2.2");
        assertFixed();
    }

    @Test
    void aFullPoolIsBlamedOnTheBackendsOnlyIfThePortsDiffer() {
        cluster.setPools(pool("lan", ONE_IP));
        cluster.apply(holder.annotated(SHARED));
        web.annotated(SHARED).local("app=web");
        assertAdvice("port TCP/80 is also in use). " + ADD_TO_FULL_POOL);

        web.port(443);
        assertAdvice("Give all Services of the IP the same externalTrafficPolicy");
        web.cluster();
        assertFixed();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRequestedPoolThatIsFullAndForbiddenNeedsAnotherRequestOrBothChanges(boolean changesPool) {
        cluster.setPools(reserved(List.of("team"), ONE_IP), pool("lan", "198.51.100.0/30"));
        assertEquals(List.of(IP), cluster.apply(svc("team", "holder")));
        web.annotated(Map.of(Step.REQUESTED_POOL, "team"));
        assertAdvice(
                "no available IPs",
                "Request another pool, or allow this service in the pool's serviceAllocation and add addresses");

        if (changesPool) {
            cluster.applyPool(reserved(List.of("team", "d"), TWO_IPS));
        } else {
            web.annotated(Map.of(Step.REQUESTED_POOL, "lan"));
        }
        assertFixed();
    }

    @Test
    void aRequestedPoolThatIsOnlyForbiddenNeedsNoAddresses() {
        cluster.setPools(reserved(List.of("team"), ONE_IP));
        web.annotated(Map.of(Step.REQUESTED_POOL, "team"));
        assertAdvice("not compatible for ip assignment", "Allow this service in the pool's serviceAllocation, or");

        cluster.applyPool(reserved(List.of("team", "d"), ONE_IP));
        assertFixed();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDualStackServiceIsPointedToItsFullPool(boolean releases) {
        cluster.setPools(pool("lan", ONE_IP, IPV6));
        cluster.apply(holder);
        cluster.applyPool(pool("extra", "198.51.100.0/28"));
        web.requireDual();
        assertAdvice(
                "no available IPs: no IP left in the pool \"lan\", where no IPv4 address is free;",
                "\"extra\" for this service, because the pool has no IPv6 addresses. " + ADD_TO_FULL_POOL);

        if (releases) {
            cluster.delete(holder.key());
        } else {
            cluster.applyPool(pool("lan", TWO_IPS, IPV6));
        }
        assertFixed();
    }

    @Test
    void aSingleStackServiceLearnsWhichFamilyOfThePoolIsFull() {
        cluster.setPools(pool("lan", ONE_IP, IPV6));
        cluster.apply(holder);
        assertAdvice("where no IPv4 address is free. " + ADD_TO_FULL_POOL);

        cluster.applyPool(pool("lan", TWO_IPS, IPV6));
        assertFixed();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMissingFamilyIsAddedToTheNamedPool(boolean prefersBoth) {
        cluster.setPools(pool("lan", ONE_IP));
        if (prefersBoth) {
            web.preferDual();
        } else {
            cluster.apply(holder);
            web.clusterIps("fd00::1");
        }
        assertAdvice("the pool has no IPv6 addresses. Add addresses of that family to the pool that lacks them.");

        cluster.applyPool(pool("lan", ONE_IP, IPV6));
        assertFixed();
    }

    @Test
    void ipsFromTwoPoolsNeedOnePoolWithBothFamilies() {
        cluster.setPools(pool("four", TWO_IPS), pool("six", IPV6));
        web.requireDual().annotated(Map.of(Step.REQUESTED_IPS, IP + ",2001:db8::1"));
        assertAdvice("Request both IPs from a pool that has both IP families. If there is none, first add unused");

        cluster.applyPool(pool("four", TWO_IPS, "2001:db8:1::/120"));
        web.annotated(Map.of(Step.REQUESTED_IPS, IP + ",2001:db8:1::1"));
        assertFixed();
    }

    /** Checks each statement of {@link AddressAdvice#REASSIGNMENT}. */
    @Test
    void aServiceWhoseIpIsRemovedGetsAnotherOnlyIfItDoesNotRequestIt() {
        cluster.setPools(pool("lan", "192.0.2.1-192.0.2.9"));
        TestService changed = svc("changed");
        cluster.apply(web.requests(IP));
        cluster.apply(changed.requests("192.0.2.2"));
        assertEquals(List.of("192.0.2.3"), cluster.apply(holder));

        cluster.apply(changed.requests("192.0.2.9"));
        cluster.setPools(pool("lan", "192.0.2.4-192.0.2.9"));
        cluster.pass(ServicePlanner.RANGE_GRACE_PERIOD);
        assertEquals(List.of("192.0.2.4"), cluster.ips(holder));
        assertEquals(List.of("192.0.2.9"), cluster.ips(changed));
        assertEquals(List.of(), cluster.ips(web));
    }

    @Test
    void anIgnoredAnnotationIsReportedOnceAlthoughTheIpStays() {
        cluster.setPools(pool("lan", TWO_IPS));
        cluster.apply(web.annotated(Map.of(Step.REQUESTED_IPS, IP)));
        cluster.takeEvents();

        web.annotated(Map.of(Step.REQUESTED_IPS, IP, "metallb.universe.tf/loadBalancerIPs", "192.0.2.2"));
        assertEquals(List.of(IP), cluster.apply(web));
        cluster.apply(web.port(443));
        cluster.restart();
        List<String> events = cluster.takeEvents();
        assertEquals(1, events.size(), events::toString);
        assertTrue(events.getFirst().contains("which is ignored because of " + Step.REQUESTED_IPS), events::toString);
    }

    @Test
    void aPoolWithoutAutoAssignIsSuggestedOnlyIfItHasAnIp() {
        cluster.setPools(onlyOnRequest("manual", ONE_IP));
        cluster.apply(holder.requests(IP));
        assertAdvice("has autoAssign false, and no IP for this service. Add a pool that this service may use.");

        cluster.applyPool(onlyOnRequest("spare", "198.51.100.0/30"));
        assertAdvice("\"spare\" has autoAssign false. To use a pool with autoAssign false, name it");
        web.annotated(Map.of(Step.REQUESTED_POOL, "spare"));
        assertFixed();
    }

    @Test
    void aServiceThatGetsAnotherIpAutomaticallyIsNotAdvisedToRequestOne() {
        cluster.setPools(pool("lan", TWO_IPS));
        cluster.apply(holder.annotated(SHARED));
        cluster.apply(web.annotated(SHARED).port(443));
        assertEquals(List.of("192.0.2.2"), cluster.apply(web.port(80)));

        String events = cluster.takeEvents().toString();
        assertTrue(events.contains("port TCP/80 is already in use"), events);
        assertFalse(events.contains("Request another IP"), events);
    }
}
