package dev.metallbj.speaker.layer2.ownership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.ServiceView;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NewEndpointDelayTest {
    private static final String SERVICE = "default/web";
    private static final long WAIT = NewEndpointDelay.DELAY;

    private final NewEndpointDelay endpoints = new NewEndpointDelay();
    private long now;

    @Test
    void initialEndpointsCountImmediately() {
        assertCounts(Set.of("a", "b"), Set.of("a"), Set.of("a", "b"), Set.of("a"));
        assertEquals(NewEndpointDelay.NEVER, endpoints.nextDue());
    }

    @Test
    void newEndpointIsDelayedWhileAnotherServesEvenIfTerminating() {
        assertCounts(Set.of("a"), Set.of("a"), Set.of("a"), Set.of("a"));
        assertCounts(Set.of("a", "b"), Set.of("b"), Set.of("a"), Set.of());
        assertEquals(now + WAIT, endpoints.nextDue());
        assertEquals(List.of(), dueServices());
        now += WAIT;
        assertEquals(List.of(SERVICE), dueServices());
        assertCounts(Set.of("a", "b"), Set.of("b"), Set.of("a", "b"), Set.of("b"));
        assertEquals(NewEndpointDelay.NEVER, endpoints.nextDue());
    }

    @Test
    void newEndpointCountsImmediatelyWhenNoOtherServes() {
        assertCounts(Set.of("a"), Set.of("a"), Set.of("a"), Set.of("a"));
        assertCounts(Set.of("a", "b"), Set.of("b"), Set.of("a"), Set.of());
        assertCounts(Set.of("b"), Set.of("b"), Set.of("b"), Set.of("b"));
        assertCounts(Set.of("b", "c"), Set.of("b", "c"), Set.of("b"), Set.of("b"));
        assertCounts(Set.of(), Set.of(), Set.of(), Set.of());
        assertCounts(Set.of("d"), Set.of("d"), Set.of("d"), Set.of("d"));
    }

    @Test
    void servingNodeKeepsServingWithItsNextEndpoint() {
        assertCounts(Set.of("a", "b"), Set.of("b"), Set.of("a", "b"), Set.of("b"));
        assertCounts(Set.of("a", "b"), Set.of("a", "b"), Set.of("a", "b"), Set.of("b"));
    }

    @Test
    void clusterTrafficPolicyIsNotDelayed() {
        ServiceView web = view(TrafficPolicy.CLUSTER, new Endpoints(true, Set.of("a")));
        assertSame(web, endpoints.settled(SERVICE, web, now));
        ServiceView more = view(TrafficPolicy.CLUSTER, new Endpoints(true, Set.of("a", "b")));
        assertSame(more, endpoints.settled(SERVICE, more, now));
    }

    private void assertCounts(
            Set<String> serving, Set<String> ready, Set<String> expectedServing, Set<String> expectedReady) {
        ServiceView view = view(TrafficPolicy.LOCAL, new Endpoints(!serving.isEmpty(), serving, ready));
        assertEquals(
                new Endpoints(!serving.isEmpty(), expectedServing, expectedReady),
                endpoints.settled(SERVICE, view, now).endpoints());
    }

    private List<String> dueServices() {
        List<String> services = new ArrayList<>();
        endpoints.tick(now, services::add);
        return services;
    }

    private static ServiceView view(TrafficPolicy policy, Endpoints endpoints) {
        return new ServiceView(
                "default", "web", Map.of(), policy, false, List.of(IpAddress.parse("192.0.2.1")), endpoints);
    }
}
