package dev.metallbj.runtime.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.metallbj.config.HomeNode;
import dev.metallbj.runtime.kubernetes.informer.TrimmedStore;
import dev.metallbj.runtime.kubernetes.model.Condition;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.kubernetes.model.ServiceStatus;
import dev.metallbj.runtime.kubernetes.model.ServiceStatus.LoadBalancerStatus;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the slim Service stores its home node annotation. */
class HomeAnnotationTest {
    private static final String HOME = "metallb.io/home";
    private static final String POOL = "metallb.io/ip-allocated-from-pool";

    private final TrimmedStore<Service> store = new TrimmedStore<>(Service::keepForAssigning);

    @Test
    void theControllersValueIsStoredApartFromOtherAnnotations() {
        Service web = kept("web", "node-1@40");
        Service shop = kept("shop", "node-2@41");
        assertEquals(Optional.of("node-1@40"), web.homeAnnotation());
        assertEquals(Optional.of("node-2@41"), shop.homeAnnotation());
        assertEquals(Map.of(POOL, "green"), web.annotations());
        assertSame(web.annotations(), shop.annotations());
    }

    @Test
    void aUsersValueIsKeptUnchanged() {
        for (String text : new String[] {"", "node-1", "node-1@900", "Node One!", "node-1@007"}) {
            assertEquals(Optional.of(text), kept("web", text).homeAnnotation(), text);
        }
        Service without = service("web", Map.of(POOL, "green"));
        store.put(without.key(), without);
        assertEquals(Optional.empty(), without.homeAnnotation());
    }

    /** The Service's resourceVersion is 77. */
    @ParameterizedTest
    @CsvSource({
        "a@40,, a@40", ", b@50, b@50", "a@40, b@30, a@40", "a@40, b@40, a@40", "a@40, b@50, b@50", "a@40, b@900, a@40",
        "a@40, b, b@77", "a@40, '', a@40", "a@40, Node One!, a@40", "a@900,, a@77", "damaged, b@30, b@30", ",,"
    })
    void bothComponentsReadTheSameEffectiveHome(
            @Nullable String condition, @Nullable String annotation, @Nullable String expected) {
        List<Consumer<Service>> trims = List.of(_ -> {}, Service::keepForAssigning, Service::keepForAnnouncing);
        for (Consumer<Service> trim : trims) {
            Service service = service("web", annotation == null ? Map.of() : Map.of(HOME, annotation));
            if (condition != null) {
                service.setStatus(new ServiceStatus(
                        LoadBalancerStatus.EMPTY,
                        List.of(new Condition(ServiceStatus.HOME, "True", "Selected", condition, "", 0))));
            }
            trim.accept(service);
            assertEquals(Optional.ofNullable(expected), service.home().map(HomeNode::text));
        }
    }

    private Service kept(String name, String home) {
        Service service = service(name, Map.of(POOL, "green", HOME, home));
        assertEquals(Optional.of(home), service.homeAnnotation(), "as in the API server's response");
        store.put(service.key(), service);
        return service;
    }

    private static Service service(String name, Map<String, String> annotations) {
        Service service = new Service();
        service.setMetadata(new ObjectMetaBuilder()
                .withNamespace("shop")
                .withName(name)
                .withResourceVersion("77")
                .withAnnotations(annotations)
                .build());
        return service;
    }
}
