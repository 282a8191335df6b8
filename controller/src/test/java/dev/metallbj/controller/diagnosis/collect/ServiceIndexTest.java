package dev.metallbj.controller.diagnosis.collect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Route;
import dev.metallbj.crd.bgp.ServiceBGPStatus;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ServiceIndexTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ServiceKey WEB = new ServiceKey("shop", "web");

    private final ServiceIndex<ServiceBGPStatus, Route> routes = ServiceIndex.ofRoutes();

    private static ServiceBGPStatus status(String service, String node, String peer) {
        return JSON.convertValue(
                Map.of(
                        "status",
                        Map.of(
                                "serviceNamespace",
                                "shop",
                                "serviceName",
                                service,
                                "node",
                                node,
                                "peers",
                                List.of(peer))),
                ServiceBGPStatus.class);
    }

    @Test
    void equalStatusesShareOneValue() {
        for (int i = 0; i < 30_000; i++) {
            routes.put(status("service-" + i / 3, "node-" + i % 3, "tor"));
        }
        Set<Route> kept = Collections.newSetFromMap(new IdentityHashMap<>());
        routes.all().values().forEach(kept::addAll);
        assertEquals(10_000, routes.all().size());
        assertEquals(3, kept.size());
    }

    @Test
    void theLatestStatusOfANodeReplacesItsPreviousOne() {
        routes.put(status("web", "b", "tor"));
        routes.put(status("web", "a", "tor"));
        routes.put(status("web", "b", "spine"));
        routes.remove(status("web", "a", "tor"));
        assertEquals(Map.of(WEB, List.of(new Route("b", List.of("spine")))), routes.all());

        routes.beginRelist();
        assertEquals(Map.of(), routes.all());
    }

    @Test
    void aStatusThatWasStoredWithoutASchemaIsIgnored() {
        routes.put(JSON.convertValue(Map.of("status", "anything"), ServiceBGPStatus.class));
        assertEquals(Map.of(), routes.all());
    }
}
