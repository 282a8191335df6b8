package dev.metallbj.controller.service.watch;

import static dev.metallbj.controller.service.TestServices.service;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.runtime.kubernetes.model.Service;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LatestServiceCacheTest {

    private static final ServiceKey WEB = new ServiceKey("shop", "web");

    private final Map<ServiceKey, Service> watched = new HashMap<>();
    private final LatestServiceCache cache = new LatestServiceCache(new LatestServiceCache.Cache() {
        @Override
        public Optional<Service> get(ServiceKey key) {
            return Optional.ofNullable(watched.get(key));
        }

        @Override
        public List<Service> all() {
            return List.copyOf(watched.values());
        }
    });

    @Test
    void aResponseIsUsedUntilTheWatchCatchesUp() {
        watched.put(WEB, service("web", "u1", 9));
        Service response = service("web", "u1", 10, "192.0.2.1");

        cache.recordResponse(response);

        assertEquals(Optional.of(response), cache.latest(WEB));
        assertEquals(List.of(response), cache.all());
        Service seen = service("web", "u1", 10, "192.0.2.1");
        watched.put(WEB, seen);
        assertEquals(Optional.of(seen), cache.latest(WEB));
    }

    @Test
    void resourceVersionsAreNumbers() {
        watched.put(WEB, service("web", "u1", 999));
        Service response = service("web", "u1", 1000);

        cache.recordResponse(response);

        assertEquals(Optional.of(response), cache.latest(WEB), "as text 1000 is before 999");
    }

    @Test
    void ignoresAResponseForAServiceThatWasRecreated() {
        Service recreated = service("web", "u2", 20);
        watched.put(WEB, recreated);

        cache.recordResponse(service("web", "u1", 30, "192.0.2.1"));

        assertEquals(Optional.of(recreated), cache.latest(WEB));
    }

    @Test
    void aRelistWinsEvenIfItIsOlder() {
        Service restored = service("web", "u1", 9);
        watched.put(WEB, restored);
        cache.recordResponse(service("web", "u1", 10, "192.0.2.1"));

        cache.forgetResponses();

        assertEquals(Optional.of(restored), cache.latest(WEB));
    }

    @Test
    void aServiceThatIsNotInTheWatchCacheIsDeleted() {
        cache.recordResponse(service("web", "u1", 10));

        assertEquals(Optional.empty(), cache.latest(WEB));
        assertEquals(List.of(), cache.all());
    }
}
