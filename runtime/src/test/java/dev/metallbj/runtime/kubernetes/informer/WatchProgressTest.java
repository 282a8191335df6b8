package dev.metallbj.runtime.kubernetes.informer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.runtime.kubernetes.model.Service;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Passes an informer's callbacks to a cache, and checks its progress. */
class WatchProgressTest {
    private final TrimmedStore<Service> store = new TrimmedStore<>();
    private final ObjectCache<Service> cache = new ObjectCache<>(store);
    private final List<Long> seenByListener = new ArrayList<>();
    private final ChangeHandler<Service> handler = new ChangeHandler<>(
            store, cache, _ -> seenByListener.add(cache.progress().readUpTo()), () -> {});

    @Test
    void aListCoversMoreThanItsObjects() {
        list("9", "7", "5");

        assertProgress(7, 9);
    }

    @Test
    void anEventCountsAfterTheListenerHasReceivedIt() {
        list("9");

        handler.onAdd(service("11"));
        handler.onDelete(service("12"), false);

        assertProgress(12, 12);
        assertEquals(List.of(9L, 11L), seenByListener);
    }

    @Test
    void aListCountsAsReadOnlyWhenItIsComplete() {
        list("9", "7");

        handler.onBeforeList("9");
        handler.onAdd(service("30"));
        assertProgress(30, 9);

        handler.onAdd(service("20"));
        handler.onList("31", false);
        assertProgress(30, 31);
    }

    @Test
    void theProgressGoesBackWhenEtcdIsRestored() {
        list("90", "70");

        list("9", "7");

        assertProgress(0, 9);

        handler.onUpdate(service("7"), service("10"));
        assertProgress(10, 10);
    }

    @Test
    void anObjectWithFullMetadataCountsToo() {
        ObjectCache<Namespace> namespaces = new ObjectCache<>(new TrimmedStore<>());
        var changes = new ChangeHandler<>(new TrimmedStore<>(), namespaces, _ -> {}, () -> {});
        Namespace namespace = new Namespace();
        namespace.setMetadata(service("7").getMetadata());
        assertEquals(0, namespaces.progress().newest());

        changes.onAdd(namespace);

        assertEquals(7, namespaces.progress().newest());
    }

    @Test
    void anOpaqueResourceVersionCountsAsZero() {
        list("b", "a");

        assertProgress(0, 0);
    }

    private void list(String version, String... objects) {
        handler.onBeforeList(null);
        for (String object : objects) {
            handler.onAdd(service(object));
        }
        handler.onList(version, false);
    }

    private void assertProgress(long newest, long readUpTo) {
        assertEquals(newest, cache.progress().newest());
        assertEquals(readUpTo, cache.progress().readUpTo());
    }

    private static Service service(String version) {
        Service service = new Service();
        service.setMetadata(new ObjectMetaBuilder()
                .withName("web")
                .withResourceVersion(version)
                .build());
        return service;
    }
}
