package dev.metallbj.runtime.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.HomeNode;
import dev.metallbj.runtime.kubernetes.informer.TrimmedStore;
import dev.metallbj.runtime.kubernetes.model.Service;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the caches remember when a client replaces the conditions of a Service. */
class RemovedConditionsTest {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    private static final String CONDITIONS = """
            {"type": "metallb.io/Assigned", "status": "True", "reason": "Assigned"},
            {"type": "metallb.io/Home", "status": "True", "message": "a@40"},
            {"type": "metallb.io/AddressHistory", "status": "True", "message": "192.0.2.1,192.0.2.9"}""";

    /** The previous version has the UID one, the resourceVersion 50, the IP 192.0.2.1 and the home node a@40. */
    @ParameterizedTest
    @CsvSource({
        "one, 60, 192.0.2.1,     , a@40",
        "one, 60, 192.0.2.1, b@30, a@40",
        "one, 60, 192.0.2.1, b@55, b@55",
        "one, 60, 192.0.2.1, b,    b@61",
        "one, 60, 192.0.2.2,     ,",
        "one, 45, 192.0.2.1,     ,",
        "two, 60, 192.0.2.1,     ,"
    })
    void bothComponentsKeepTheHomeNodeOfTheSameServiceAndIp(
            String uid, int revision, String ip, @Nullable String annotation, @Nullable String expected) {
        for (Consumer<Service> trim :
                List.<Consumer<Service>>of(Service::keepForAssigning, Service::keepForAnnouncing)) {
            TrimmedStore<Service> store = new TrimmedStore<>(trim);
            put(store, "one", 50, "192.0.2.1", null, CONDITIONS);
            put(store, uid, revision, ip, annotation, "");
            Service later = put(store, uid, revision + 1, ip, annotation, "");
            assertEquals(Optional.ofNullable(expected), later.home().map(HomeNode::text));
        }
    }

    @Test
    void theControllerCanTellRemovedConditionsFromStoredOnes() {
        TrimmedStore<Service> store = new TrimmedStore<>(Service::keepForAssigning);
        assertFalse(put(store, "one", 45, "192.0.2.1", null, "").isAssignedConditionRemoved());
        put(store, "one", 50, "192.0.2.1", null, CONDITIONS);
        Service replaced = put(store, "one", 60, "192.0.2.1", null, "");
        assertTrue(replaced.isAssignedConditionRemoved());
        assertEquals(Optional.empty(), replaced.homeCondition());
        assertEquals(Optional.empty(), replaced.historyCondition());
        assertEquals(Optional.of("a@40"), replaced.lastHomeCondition());
        assertEquals(Optional.of("192.0.2.1,192.0.2.9"), replaced.lastHistoryCondition());

        Service restored = put(store, "one", 70, "192.0.2.1", null, CONDITIONS);
        assertFalse(restored.isAssignedConditionRemoved());
        assertEquals(Optional.of("a@40"), restored.homeCondition());
    }

    private static Service put(
            TrimmedStore<Service> store,
            String uid,
            int revision,
            String ip,
            @Nullable String home,
            String conditions) {
        String annotations = home == null ? "" : "\"metallb.io/home\": \"" + home + "\"";
        Service service = JSON.unmarshal("""
                {"metadata": {"namespace": "shop", "name": "web", "uid": "%s", "resourceVersion": "%d", "annotations": {%s}},
                 "spec": {"type": "LoadBalancer"},
                 "status": {"loadBalancer": {"ingress": [{"ip": "%s"}]}, "conditions": [%s]}}
                """.formatted(uid, revision, annotations, ip, conditions), Service.class);
        store.put(service.key(), service);
        return service;
    }
}
