package dev.metallbj.controller.diagnosis.collect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.config.IpFamily;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.snapshot.EndpointInfo;
import dev.metallbj.runtime.kubernetes.model.EndpointSlice.Endpoint;
import dev.metallbj.runtime.kubernetes.model.EndpointSlice.EndpointConditions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointIndexTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ServiceKey WEB = new ServiceKey("shop", "web");

    private final AtomicInteger changes = new AtomicInteger();
    private final EndpointIndex index = new EndpointIndex(changes::incrementAndGet);

    private static SlimEndpointSlice slice(String service, String name, String node) {
        Map<String, String> labels = Map.of("kubernetes.io/service-name", service);
        Map<String, Object> metadata = Map.of("namespace", "shop", "name", name, "labels", labels);
        return JSON.convertValue(
                Map.of("metadata", metadata, "endpoints", List.of(Map.of("nodeName", node))), SlimEndpointSlice.class);
    }

    private void list(SlimEndpointSlice... slices) {
        index.beginRelist();
        List.of(slices).forEach(index::put);
        index.endRelist();
    }

    private Set<String> nodes() {
        return index.get(WEB).orElseThrow().serving().servingNodes();
    }

    @Test
    void mergesTheSlicesOfAService() {
        list(slice("web", "web-1", "a"), slice("web", "web-2", "b"), slice("", "orphan", "c"));
        assertEquals(Set.of("a", "b"), nodes());

        index.put(slice("web", "web-2", "c"));
        assertEquals(Set.of("a", "c"), nodes());

        index.remove(slice("web", "web-1", "a"));
        index.remove(slice("web", "web-2", "c"));
        assertEquals(Optional.of(EndpointInfo.NONE), index.get(WEB));
    }

    @Test
    void keepsTheNodesOfUnreadyEndpoints() {
        EndpointConditions unready = new EndpointConditions(false, false, false);
        SlimEndpointSlice first = slice("web", "web-1", "a");
        first.setEndpoints(List.of(new Endpoint("a", EndpointConditions.UNKNOWN), new Endpoint("b", unready)));
        SlimEndpointSlice second = slice("web", "web-2", "c");
        second.setEndpoints(
                List.of(new Endpoint("c", new EndpointConditions(false, false, true)), new Endpoint("", unready)));
        list(first, second);

        assertEquals(Set.of("a"), nodes());
        assertEquals(Set.of("b", "c"), index.get(WEB).orElseThrow().unreadyNodes());
    }

    @Test
    void countsUpToTwoReadyEndpointsForEachNode() {
        SlimEndpointSlice first = slice("web", "web-1", "a");
        first.setEndpoints(Stream.of("a", "a", "a", "b", "c", "", "")
                .map(node -> new Endpoint(node, EndpointConditions.UNKNOWN))
                .toList());
        SlimEndpointSlice terminating = slice("web", "web-3", "c");
        terminating.setEndpoints(List.of(new Endpoint("c", new EndpointConditions(false, true, true))));
        list(first, slice("web", "web-2", "b"), terminating);

        assertEquals(
                Map.of("a", 2, "b", 2, "c", 1, "", 2),
                index.get(WEB).orElseThrow().readyCounts());
    }

    @ParameterizedTest
    @CsvSource({"IPv4/a IPv6/a, 1", "IPv4/a IPv4/a, 2", "IPv4/a IPv6/b IPv6/a, 1", "IPv4/a IPv6/a IPv4/a, 2"})
    void countsADualStackPodOnce(String familiesAndNodes, int expected) {
        String[] specs = familiesAndNodes.split(" ");
        SlimEndpointSlice[] slices = new SlimEndpointSlice[specs.length];
        for (int i = 0; i < specs.length; i++) {
            slices[i] = slice("web", "web-" + i, specs[i].split("/")[1]);
            slices[i].setAddressType(specs[i].split("/")[0]);
        }
        list(slices);

        assertEquals(expected, index.get(WEB).orElseThrow().readyCounts().get("a"));
    }

    @Test
    void showsOnlyCompleteLists() {
        index.beginRelist();
        index.put(slice("web", "web-1", "a"));
        assertEquals(Optional.empty(), index.get(WEB));
        index.endRelist();

        index.beginRelist();
        assertEquals(Set.of("a"), nodes());
        index.endRelist();
        assertEquals(Set.of(), nodes());
    }

    @Test
    void anEqualSummaryIsSharedAndIsNoChange() {
        list(slice("web", "web-1", "a"), slice("mail", "mail-1", "a"));
        assertSame(
                index.get(WEB).orElseThrow(),
                index.get(new ServiceKey("shop", "mail")).orElseThrow());

        int before = changes.get();
        index.put(slice("web", "web-1", "a"));
        assertEquals(before, changes.get());
    }

    @Test
    void knowsWhichFamiliesHaveEndpoints() {
        SlimEndpointSlice v4 = slice("web", "web-1", "a");
        v4.setAddressType("IPv4");
        SlimEndpointSlice v6 = slice("web", "web-2", "a");
        v6.setAddressType("IPv6");
        v6.setEndpoints(null);
        list(v4, v6);

        assertEquals(
                Map.of(IpFamily.IPV4, true, IpFamily.IPV6, false),
                index.get(WEB).orElseThrow().families());
    }
}
