package dev.metallbj.lab.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.kubernetes.Listings;
import dev.metallbj.runtime.kubernetes.ServiceStatusPatch;
import dev.metallbj.runtime.kubernetes.ServiceStatusPatch.ConditionEdit;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import dev.metallbj.runtime.kubernetes.events.ObjectRef;
import dev.metallbj.runtime.kubernetes.http.ApiTimeouts;
import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.informer.Informers;
import dev.metallbj.runtime.kubernetes.informer.ObjectCache;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import dev.metallbj.runtime.kubernetes.model.LoadBalancerIngress;
import dev.metallbj.runtime.kubernetes.model.Namespace;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.kubernetes.model.ServiceStatus;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.text.EventReason;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the runtime module's status writes, Events and informers against a real API server, including outages. */
@Tag("api")
class RuntimeApiServerIT {
    private static final String NAMESPACE = "default";
    private static final String POOL = "metallb.io/ip-allocated-from-pool";
    private static final String ASSIGNED = ServiceStatus.ASSIGNED;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @AutoClose
    private static LocalApiServer server;

    private static KubernetesClient admin;
    private static final AtomicInteger NAMES = new AtomicInteger();

    private KubernetesClient client;

    @BeforeAll
    static void start() {
        server = LocalApiServer.builder().startOnLoopback();
        admin = server.client();
    }

    @BeforeEach
    void connect() {
        client = Clients.connect(Config.fromKubeconfig(server.kubeconfig().toFile()), "metallb-test");
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    @Test
    void statusAndAnnotationAreOneWrite() {
        String name = create();
        addForeignCondition(name);
        Service before = get(name);
        Service after = patch(before, List.of("198.51.100.1", "198.51.100.2"), Optional.of("green"))
                .write(client, ApiTimeouts.DEFAULT.response());
        assertEquals(List.of("198.51.100.1", "198.51.100.2"), addresses(after));
        assertEquals("green", after.getMetadata().getAnnotations().get(POOL));
        assertEquals("me", annotations(name).get("keep"), "other annotations stay");
        assertEquals(List.of("example.com/Seen True Seen"), conditions(name), "conditions of others stay");
        assertEquals(
                after.getMetadata().getResourceVersion(),
                get(name).getMetadata().getResourceVersion());

        Service cleared = patch(after, List.of(), Optional.empty()).write(client, ApiTimeouts.DEFAULT.response());
        assertEquals(List.of(), addresses(cleared));
        assertFalse(cleared.getMetadata().getAnnotations().containsKey(POOL));
        assertEquals(List.of("example.com/Seen True Seen"), conditions(name));
    }

    @Test
    void conditionsAreMergedAndAddressesAreReplaced() {
        String name = create();
        addForeignCondition(name);
        Instant first = Instant.parse("2026-01-02T03:04:05Z");
        Service assigned =
                write(get(name), Optional.of(List.of("198.51.100.1", "198.51.100.2")), put("True", "Assigned", first));
        assertEquals(List.of("example.com/Seen True Seen", "metallb.io/Assigned True Assigned"), conditions(name));
        assertEquals(first.toString(), assignedCondition(name).getLastTransitionTime());
        assertEquals(
                server.defaultIpMode(),
                assigned.getStatus().loadBalancer().ingress().getFirst().ipMode());
        assertEquals("Assigned", assigned.getStatus().assigned().orElseThrow().reason());

        // The patch omits the addresses and the transition time, so both are preserved.
        Service reworded = write(
                assigned,
                Optional.empty(),
                new ConditionEdit.Put(ASSIGNED, "True", "SecondFamilyMissing", "no IPv6", Optional.empty(), 0));
        assertEquals(List.of("198.51.100.1", "198.51.100.2"), addresses(reworded));
        assertEquals("SecondFamilyMissing", assignedCondition(name).getReason());
        assertEquals(first.toString(), assignedCondition(name).getLastTransitionTime());

        Service replaced = write(reworded, Optional.of(List.of("198.51.100.3")), put("True", "Assigned", first));
        assertEquals(List.of("198.51.100.3"), addresses(replaced), "the list is replaced, not merged");
        assertEquals(
                server.defaultIpMode(),
                replaced.getStatus().loadBalancer().ingress().getFirst().ipMode());

        Service removed = write(replaced, Optional.of(List.of()), new ConditionEdit.Remove(ASSIGNED));
        assertEquals(List.of("example.com/Seen True Seen"), conditions(name));
        assertEquals(List.of(), addresses(removed));

        Service nothing = write(removed, Optional.empty(), new ConditionEdit.Remove(ASSIGNED));
        assertEquals(
                removed.getMetadata().getResourceVersion(),
                nothing.getMetadata().getResourceVersion(),
                "removing what is not there changes nothing");
    }

    private Service write(Service service, Optional<List<String>> addresses, ConditionEdit condition) {
        return new ServiceStatusPatch(
                        NAMESPACE,
                        service.getMetadata().getName(),
                        service.getMetadata().getResourceVersion(),
                        addresses,
                        Map.of(),
                        Optional.of(condition))
                .write(client, ApiTimeouts.DEFAULT.response());
    }

    private static ConditionEdit put(String status, String reason, Instant since) {
        return new ConditionEdit.Put(ASSIGNED, status, reason, "set by the test", Optional.of(since), 0);
    }

    private static Condition assignedCondition(String name) {
        return admin.services().inNamespace(NAMESPACE).withName(name).require().getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals(ASSIGNED))
                .findFirst()
                .orElseThrow();
    }

    /** Returns all annotations. This project's Service model keeps only those that the components read. */
    private static Map<String, String> annotations(String name) {
        return admin.services()
                .inNamespace(NAMESPACE)
                .withName(name)
                .require()
                .getMetadata()
                .getAnnotations();
    }

    /** Returns all conditions, sorted, as {@code type status reason}. */
    private static List<String> conditions(String name) {
        return admin.services().inNamespace(NAMESPACE).withName(name).require().getStatus().getConditions().stream()
                .map(condition -> condition.getType() + " " + condition.getStatus() + " " + condition.getReason())
                .sorted()
                .toList();
    }

    @Test
    void aConcurrentlyChangedServiceIsNotOverwritten() {
        String name = create();
        Service before = get(name);
        addForeignCondition(name);
        assertNotEquals(
                before.getMetadata().getResourceVersion(),
                get(name).getMetadata().getResourceVersion());
        KubernetesClientException conflict = assertThrows(
                KubernetesClientException.class,
                () -> patch(before, List.of("198.51.100.1"), Optional.of("green"))
                        .write(client, ApiTimeouts.DEFAULT.response()));
        assertEquals(409, conflict.getCode());
        assertEquals(List.of(), addresses(get(name)));
        admin.services().inNamespace(NAMESPACE).withName(name).delete();
        KubernetesClientException gone = assertThrows(
                KubernetesClientException.class,
                () -> patch(before, List.of("198.51.100.1"), Optional.of("green"))
                        .write(client, ApiTimeouts.DEFAULT.response()));
        assertEquals(404, gone.getCode());
    }

    @Test
    void aRepeatedEventIncrementsTheCount() {
        Service service = get(create());
        try (EventRecorder events =
                new EventRecorder(client, "metallb-controller", "node-1", new Metrics(), Clock.systemUTC())) {
            ObjectRef about = ObjectRef.of(service);
            for (int i = 0; i < 3; i++) {
                events.record(
                        about, EventRecorder.Type.NORMAL, EventReason.ADDITIONAL_ASSIGN_FAILED, "no IPv6 address");
            }
            events.record(about, EventRecorder.Type.WARNING, EventReason.ALLOCATION_FAILED, "no");
            assertTrue(Await.until(TIMEOUT, () -> eventsAbout(service).size() == 2), () -> "" + eventsAbout(service));
        }
        Event counted = eventsAbout(service).stream()
                .filter(event -> event.getReason().equals("AdditionalAssignFailed"))
                .findFirst()
                .orElseThrow();
        assertEquals(3, counted.getCount());
        assertEquals("Normal", counted.getType());
        assertEquals("metallb-controller", counted.getSource().getComponent());
        assertEquals("node-1", counted.getSource().getHost());
        assertEquals(service.getMetadata().getUid(), counted.getInvolvedObject().getUid());
        assertEquals("Service", counted.getInvolvedObject().getKind());
        assertEquals("v1", counted.getInvolvedObject().getApiVersion());
    }

    @Test
    void theEventsOfTheHistoryAreNotMerged() {
        Service service = get(create());
        try (EventRecorder events =
                new EventRecorder(client, "metallb-speaker", "node-1", new Metrics(), Clock.systemUTC())) {
            for (int i = 0; i < 3; i++) {
                events.record(
                        ObjectRef.of(service),
                        EventRecorder.Type.NORMAL,
                        EventReason.NODE_ASSIGNED,
                        "node-1",
                        Map.of("metallb.io/move-cause", "asked"));
                events.record(ObjectRef.of(service), EventRecorder.Type.WARNING, EventReason.ANNOUNCE_FAILED, "no");
            }
            assertTrue(Await.until(TIMEOUT, () -> eventsAbout(service).size() == 6), () -> "" + eventsAbout(service));
        }
    }

    @Test
    void anEventInATerminatingNamespaceDelaysNoOther() {
        admin.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName("terminating")
                        .endMetadata()
                        .build())
                .create();
        admin.namespaces().withName("terminating").delete();
        Service service = get(create());
        try (EventRecorder events =
                new EventRecorder(client, "metallb-speaker", "node-1", new Metrics(), Clock.systemUTC())) {
            // The same UID selects the same queue.
            ObjectRef doomed = ObjectRef.service(
                    "terminating", "web", service.getMetadata().getUid(), "1");
            events.record(doomed, EventRecorder.Type.WARNING, EventReason.ANNOUNCE_FAILED, "rejected");
            events.record(ObjectRef.of(service), EventRecorder.Type.WARNING, EventReason.ANNOUNCE_FAILED, "written");
            assertTrue(Await.until(TIMEOUT, () -> eventsAbout(service).size() == 1));
        }
    }

    /** Events about different objects are written concurrently, but those about one object stay in order. */
    @Test
    void eventsAboutOneObjectAreWrittenInTheirOrder() {
        List<Service> services = Stream.generate(() -> get(create())).limit(12).toList();
        List<String> messages =
                IntStream.range(0, 15).mapToObj(i -> "step " + i).toList();
        try (EventRecorder events =
                new EventRecorder(client, "metallb-controller", "node-1", new Metrics(), Clock.systemUTC())) {
            for (String message : messages) {
                services.forEach(service -> events.record(
                        ObjectRef.of(service), EventRecorder.Type.NORMAL, EventReason.NODE_ASSIGNED, message));
            }
            for (Service service : services) {
                assertTrue(
                        Await.until(TIMEOUT, () -> steps(service).size() == messages.size()),
                        () -> "" + steps(service));
            }
        }
        for (Service service : services) {
            assertEquals(messages, steps(service));
        }
    }

    /** Returns the Event messages in the order in which they were written. */
    private static List<String> steps(Service service) {
        return eventsAbout(service).stream()
                .sorted(Comparator.comparingLong(
                        event -> Long.parseLong(event.getMetadata().getResourceVersion())))
                .map(Event::getMessage)
                .toList();
    }

    @Test
    void aRepeatedEventIsRecreatedAfterItExpired() {
        Service service = get(create());
        try (EventRecorder events =
                new EventRecorder(client, "metallb-speaker", "node-1", new Metrics(), Clock.systemUTC())) {
            events.record(ObjectRef.of(service), EventRecorder.Type.NORMAL, EventReason.NODE_ASSIGNED, "announcing");
            assertTrue(Await.until(TIMEOUT, () -> eventsAbout(service).size() == 1));
            admin.resourceList(List.copyOf(eventsAbout(service))).delete();
            events.record(ObjectRef.of(service), EventRecorder.Type.NORMAL, EventReason.NODE_ASSIGNED, "announcing");
            assertTrue(Await.until(TIMEOUT, () -> eventsAbout(service).size() == 1));
        }
    }

    /** By default, the client library loses the watch at the event after any non-ASCII text, and relists. */
    @Test
    void aWatchSurvivesNonAsciiText() {
        String name = create();
        AtomicInteger listCalls = new AtomicInteger();
        AtomicBoolean read = new AtomicBoolean();
        Listings.of(client).subscribe("/api/v1/services", 250, new Listings.Listener() {
            @Override
            public void listing() {
                listCalls.incrementAndGet();
            }

            @Override
            public void complete() {
                listCalls.incrementAndGet();
                read.set(true);
            }
        });
        try (Informers informers = new Informers(client)) {
            ObjectCache<Service> services = informers.add(Selection.everywhere(Service.class), change -> {});
            informers.start();
            assertTrue(Await.until(TIMEOUT, informers::synced));
            assertTrue(Await.until(TIMEOUT, read::get), "the end of the list is reported");
            int before = listCalls.get();
            for (String text :
                    List.of("größe", "plain", "日本語 🎈", "x".repeat(1_000) + "ß", "\0\u202e\ud83c\udf88", "end")) {
                admin.services()
                        .inNamespace(NAMESPACE)
                        .withName(name)
                        .edit(service -> new ServiceBuilder(service)
                                .editMetadata()
                                .addToAnnotations("metallb.io/text", text)
                                .addToAnnotations("example.com/text", "x".repeat(20_000) + text)
                                .endMetadata()
                                .build());
                assertTrue(
                        Await.until(
                                TIMEOUT,
                                () -> services.get(NAMESPACE + "/" + name)
                                        .map(seen -> text.equals(seen.getMetadata()
                                                .getAnnotations()
                                                .get("metallb.io/text")))
                                        .orElse(false)),
                        text);
            }
            assertEquals(before, listCalls.get(), "the watch must not restart");
        }
    }

    @Test
    void theListRevisionCoversAnEarlierDeletion() {
        var service = admin.services().inNamespace(NAMESPACE).withName(create());
        long created = Long.parseLong(service.get().getMetadata().getResourceVersion());
        service.delete();
        try (Informers informers = new Informers(client)) {
            informers.add(Selection.everywhere(Service.class), change -> {});
            assertEquals(0, informers.listRevision());
            informers.start();
            assertTrue(Await.until(TIMEOUT, informers::synced));
            assertTrue(informers.listRevision() > created, informers.listRevision() + " is not after " + created);
        }
    }

    @Test
    void allPagesOfAListAreRead() {
        int before = admin.services().inAnyNamespace().list().getItems().size();
        IntStream.range(0, 300).parallel().forEach(i -> create());
        ConcurrentLinkedQueue<Change<Service>> changes = new ConcurrentLinkedQueue<>();
        try (Informers informers = new Informers(client)) {
            ObjectCache<Service> services = informers.add(Selection.everywhere(Service.class), changes::add);
            informers.start();
            assertTrue(Await.until(TIMEOUT, informers::synced));
            assertEquals(before + 300, services.size());
            assertEquals(before + 300, changes.size(), "all Services are reported before the cache is synced");
        }
        assertCompressed("/api/v1/services?limit=250");
    }

    private void assertCompressed(String list) {
        AtomicReference<String> encoding = new AtomicReference<>("");
        AtomicInteger bytes = new AtomicInteger();
        Interceptor seen = new Interceptor() {
            @Override
            public AsyncBody.Consumer<List<ByteBuffer>> consumer(
                    AsyncBody.Consumer<List<ByteBuffer>> consumer, HttpRequest request) {
                return (pieces, body) -> {
                    pieces.forEach(piece -> bytes.addAndGet(piece.remaining()));
                    consumer.consume(pieces, body);
                };
            }

            @Override
            public void after(
                    HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
                encoding.set(String.valueOf(response.header("Content-Encoding")));
            }
        };
        try (HttpClient http = client.getHttpClient()
                .newBuilder()
                .addOrReplaceInterceptor("seen", seen)
                .build()) {
            URI uri = URI.create(client.getMasterUrl() + list.substring(1));
            String text = http.sendAsync(http.newHttpRequestBuilder().uri(uri).build(), String.class)
                    .join()
                    .body();
            assertEquals("gzip", encoding.get());
            assertTrue(text.endsWith("}\n"), text);
            assertTrue(bytes.get() < text.length() / 5, bytes + " of " + text.length());
        }
    }

    /** The scenarios share one test, because each restart of the API server takes seconds. */
    @Test
    @Tag("slow")
    void cachesSurviveApiServerOutages() {
        server.kill();
        Informers informers = new Informers(client);
        ConcurrentLinkedQueue<Change<Service>> changes = new ConcurrentLinkedQueue<>();
        ObjectCache<Service> services = informers.add(Selection.everywhere(Service.class), changes::add);
        ObjectCache<Namespace> namespaces = informers.add(Selection.everywhere(Namespace.class), change -> {});
        EventRecorder events =
                new EventRecorder(client, "metallb-controller", "node-1", new Metrics(), Clock.systemUTC());
        try (informers;
                events) {
            informers.start();
            assertFalse(Await.until(Duration.ofMillis(1500), () -> informers.synced()), "nothing can be read");
            server.start();
            assertTrue(Await.until(TIMEOUT, informers::synced), "the informers sync once the API server is up");
            assertTrue(namespaces.get(NAMESPACE).isPresent());
            String kept = create();
            String deleted = create();
            assertTrue(Await.until(TIMEOUT, () -> services.get(key(deleted)).isPresent()), "the watch is live");

            server.kill();
            events.record(
                    ObjectRef.of(services.get(key(kept)).orElseThrow()),
                    EventRecorder.Type.NORMAL,
                    EventReason.IP_ALLOCATED,
                    "while it was away");
            assertTrue(services.get(key(kept)).isPresent(), "the cache keeps its objects");
            // Long enough for several failed attempts.
            assertFalse(Await.until(Duration.ofSeconds(4), () -> services.size() == 0));
            server.start();
            // The watch's resourceVersion predates the restart, so the API server responds with 410 Gone.
            String added = create();
            admin.services().inNamespace(NAMESPACE).withName(deleted).delete();
            assertTrue(Await.until(TIMEOUT, () -> services.get(key(added)).isPresent()), "a new Service is cached");
            assertTrue(
                    Await.until(TIMEOUT, () -> services.get(key(deleted)).isEmpty()), "a deleted Service is removed");
            assertTrue(Await.until(TIMEOUT, () -> hasChange(changes, Change.Kind.DELETED, deleted)));
            assertTrue(hasChange(changes, Change.Kind.ADDED, added));
            assertFalse(hasChange(changes, Change.Kind.DELETED, kept));
            assertTrue(
                    Await.until(TIMEOUT, () -> eventsAbout(get(kept)).size() == 1),
                    () -> "the Event is written after the outage: " + eventsAbout(get(kept)));
            String last = create();
            assertTrue(Await.until(TIMEOUT, () -> services.get(key(last)).isPresent()), "the new watch is live");
        }
    }

    private static boolean hasChange(Iterable<Change<Service>> changes, Change.Kind kind, String name) {
        for (Change<Service> change : changes) {
            if (change.kind() == kind && change.key().equals(key(name))) {
                return true;
            }
        }
        return false;
    }

    private static String create() {
        String name = "web-" + NAMES.getAndIncrement();
        admin.resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(NAMESPACE)
                        .addToAnnotations("keep", "me")
                        .endMetadata()
                        .withNewSpec()
                        .withType("LoadBalancer")
                        .withAllocateLoadBalancerNodePorts(false)
                        .addNewPort()
                        .withPort(80)
                        .endPort()
                        .endSpec()
                        .build())
                .create();
        return name;
    }

    private static void addForeignCondition(String name) {
        admin.services()
                .inNamespace(NAMESPACE)
                .withName(name)
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), """
                        {"status": {"conditions": [{"type": "example.com/Seen", "status": "True", "reason": "Seen",
                          "message": "by another controller", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}""");
    }

    private Service get(String name) {
        return client.resources(Service.class)
                .inNamespace(NAMESPACE)
                .withName(name)
                .require();
    }

    private static ServiceStatusPatch patch(Service service, List<String> addresses, Optional<String> pool) {
        return new ServiceStatusPatch(
                NAMESPACE,
                service.getMetadata().getName(),
                service.getMetadata().getResourceVersion(),
                Optional.of(addresses),
                Map.of(POOL, pool),
                Optional.empty());
    }

    private static List<String> addresses(Service service) {
        return service.getStatus().loadBalancer().ingress().stream()
                .map(LoadBalancerIngress::ip)
                .toList();
    }

    /** Returns only this project's Events. The API server sometimes emits its own when it repairs cluster IPs. */
    private static List<Event> eventsAbout(Service service) {
        return admin
                .v1()
                .events()
                .inNamespace(NAMESPACE)
                .withField("involvedObject.uid", service.getMetadata().getUid())
                .list()
                .getItems()
                .stream()
                .filter(event -> String.valueOf(event.getReportingComponent()).startsWith("metallb-"))
                .toList();
    }

    private static String key(String name) {
        return NAMESPACE + "/" + name;
    }
}
