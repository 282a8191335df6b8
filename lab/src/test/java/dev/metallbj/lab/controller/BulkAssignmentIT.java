package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.annotated;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.apiserver.RequestCounts;
import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the controller makes the minimum number of writes for many Services, as counted by the API server.
 * {@code make bench ONLY=assignment} measures the duration.
 */
@Tag("api")
class BulkAssignmentIT {

    private static final int SERVICES = 300;
    private static final int IN_FIRST_RANGE = 32;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String NAMESPACE = "crowd";

    private ControllerCluster cluster;
    private int markers;

    @BeforeEach
    void createServices() {
        cluster = ControllerCluster.start();
        // The controller pauses for up to 4 s after a slow pass, which could skip the report of a shorter wait.
        cluster.useProductionTimers();
        cluster.createNamespace(NAMESPACE);
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            for (int i = 0; i < SERVICES; i++) {
                String name = "s" + i;
                threads.execute(() -> cluster.create(NAMESPACE, name));
            }
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** The scenarios share one test, because creating the Services takes most of the time. */
    @Test
    void eachServiceIsWrittenOnceAndAgainOnlyIfItsIpChanges() {
        cluster.applyPool("green", "192.0.2.0/27", "198.51.100.0/24", "203.0.113.0/26");
        RequestCounts before = cluster.server().requests();

        cluster.runController();

        await("all have an address", () -> withAddress(services()).size() == SERVICES);
        await("one Event each", () -> ourEvents().size() >= SERVICES);
        assertEquals(SERVICES, Set.copyOf(addresses()).size(), "no IP is assigned twice");
        awaitMarker("203.0.113.61");
        assertEquals(SERVICES + 1, statusWrites(before), "status writes");
        assertEquals(Map.of(1, SERVICES + 1L), eventsPerService(), "Services by their number of Events");
        assertEquals(Optional.of(0L), cluster.metric("metallb_k8s_events_dropped_total"));

        cluster.stopController();
        before = cluster.server().requests();
        cluster.runController();
        awaitMarker("203.0.113.62");
        assertEquals(1, statusWrites(before), "status writes after a restart: the marker's");

        before = cluster.server().requests();
        cluster.applyPool("green", "192.0.2.0/27", "198.51.100.0/24", "203.0.113.0/25");
        cluster.awaitPool("green", 32 + 256 + 128);
        awaitMarker("203.0.113.100");
        assertEquals(1, statusWrites(before), "status writes after an edit that moves none: the marker's");

        before = cluster.server().requests();
        cluster.applyPool("green", "192.0.2.32/27", "198.51.100.0/24", "203.0.113.0/25");
        await(
                "no Service uses the first range",
                () -> addresses().stream().noneMatch(BulkAssignmentIT::isInFirstRange));
        awaitMarker("203.0.113.63");
        assertEquals(2 * IN_FIRST_RANGE + 1, statusWrites(before), "status writes that report the wait, and then move");
        assertTrue(Collections.max(eventsPerService().keySet()) <= 4, () -> "Events: " + eventsPerService());
    }

    /**
     * Creates a marker Service and waits for its IP, which shows that all earlier changes are processed. This adds one
     * status write and one Event.
     */
    private void awaitMarker(String address) {
        String name = "marker" + markers++;
        cluster.create(NAMESPACE, name, annotated("loadBalancerIPs", address));
        await(address, () -> cluster.ips(NAMESPACE, name).equals(List.of(address)));
        await(
                "its Event",
                () -> ourEvents().stream()
                        .anyMatch(event -> event.getInvolvedObject().getName().equals(name)));
    }

    private List<Service> services() {
        return cluster.client().services().inNamespace(NAMESPACE).list().getItems();
    }

    private static Set<String> withAddress(List<Service> services) {
        Set<String> names = new HashSet<>();
        for (Service service : services) {
            if (!ServiceAddresses.of(service).isEmpty()) {
                names.add(service.getMetadata().getName());
            }
        }
        return names;
    }

    private List<String> addresses() {
        return services().stream()
                .flatMap(service -> ServiceAddresses.of(service).stream())
                .toList();
    }

    private static boolean isInFirstRange(String address) {
        return address.startsWith("192.0.2.") && Integer.parseInt(address.substring(8)) < IN_FIRST_RANGE;
    }

    private List<Event> ourEvents() {
        return cluster.client().v1().events().inNamespace(NAMESPACE).list().getItems().stream()
                .filter(event -> "metallb-controller".equals(event.getReportingComponent()))
                .toList();
    }

    /** Maps a number of Events to the number of Services that have it. A repeated Event counts once per repetition. */
    private Map<Integer, Long> eventsPerService() {
        Map<String, Integer> byService = ourEvents().stream()
                .collect(Collectors.toMap(event -> event.getInvolvedObject().getName(), Event::getCount, Integer::sum));
        return byService.values().stream().collect(Collectors.groupingBy(count -> count, Collectors.counting()));
    }

    private long statusWrites(RequestCounts before) {
        RequestCounts counts = cluster.server().requests().since(before);
        return counts.writes("services", "status");
    }

    private static void await(String what, BooleanSupplier condition) {
        assertTrue(Await.every(Duration.ofMillis(100), TIMEOUT, condition), () -> "timed out waiting for: " + what);
    }
}
