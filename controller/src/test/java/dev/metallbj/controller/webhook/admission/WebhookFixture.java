package dev.metallbj.controller.webhook.admission;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.webhook.UnavailableException;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.L2Advertisement;
import dev.metallbj.crd.MetallbResource;
import dev.metallbj.runtime.kubernetes.model.LoadBalancerIngress;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.kubernetes.model.ServicePort;
import dev.metallbj.runtime.kubernetes.model.ServiceSpec;
import dev.metallbj.runtime.kubernetes.model.ServiceStatus;
import dev.metallbj.runtime.kubernetes.model.ServiceStatus.LoadBalancerStatus;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Serves the webhooks on a loopback port over in-memory objects, and sends reviews as the API server does. */
final class WebhookFixture implements AutoCloseable {
    static final String SYSTEM = "metallb-system";
    static final String OTHER_INSTALLATION = "dmz";
    static final String POOLS = "/validate-metallb-io-v1beta1-ipaddresspool";
    static final String ADVERTISEMENTS = "/validate-metallb-io-v1beta1-l2advertisement";

    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();
    private static final ObjectMapper JSON = new ObjectMapper();

    final Map<String, IPAddressPool> pools = new TreeMap<>();
    final Map<String, L2Advertisement> advertisements = new TreeMap<>();
    final Map<String, Map<String, String>> namespaces = new HashMap<>();
    final Map<String, MetallbResource> bgp = new TreeMap<>();
    final List<Map<String, String>> nodeLabels = new ArrayList<>();
    final List<Service> services = new ArrayList<>();
    final Map<IpAddress, String> nodes = new HashMap<>();
    /** If not empty, every read fails with this message. */
    String outage = "";

    private final HttpServer server;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    WebhookFixture() {
        this("");
    }

    WebhookFixture(String lbClass) {
        AdmissionWebhooks admission =
                new AdmissionWebhooks(new Stored(), SYSTEM, lbClass, () -> services, () -> nodes, List::of);
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
        } catch (IOException e) {
            throw new IllegalStateException("no port", e);
        }
        admission.handlers().forEach(server::createContext);
        server.start();
    }

    /**
     * The webhook's response.
     *
     * @param code the HTTP status code
     * @param message the reason for a denial or failure, or empty if the request was allowed
     */
    record Response(int code, boolean allowed, String message, List<String> warnings, String body) {}

    private final class Stored implements StoredObjects {
        @Override
        public List<IPAddressPool> pools() throws UnavailableException {
            check();
            return List.copyOf(pools.values());
        }

        @Override
        public List<L2Advertisement> advertisements() throws UnavailableException {
            check();
            return List.copyOf(advertisements.values());
        }

        @Override
        public Map<String, Map<String, String>> namespaces() throws UnavailableException {
            check();
            return namespaces;
        }

        @Override
        public <T extends MetallbResource> List<T> bgp(Class<T> kind) throws UnavailableException {
            check();
            return bgp.values().stream()
                    .filter(kind::isInstance)
                    .map(kind::cast)
                    .toList();
        }

        @Override
        public List<Map<String, String>> nodeLabels() throws UnavailableException {
            check();
            return nodeLabels;
        }

        @Override
        public boolean hasController(String namespace) {
            return namespace.equals(OTHER_INSTALLATION);
        }

        private void check() throws UnavailableException {
            if (!outage.isEmpty()) {
                throw new UnavailableException(outage, new IOException("test"));
            }
        }
    }

    /** Builds a stored pool. */
    IPAddressPool stored(String name) {
        return requireNonNull(pools.get(name));
    }

    StoredObjects stored() {
        return new Stored();
    }

    int port() {
        return server.getAddress().getPort();
    }

    /** Submits a pool in the controller's namespace, and stores it if it is allowed. */
    Response pool(String name, String spec) {
        return pool(name, SYSTEM, spec);
    }

    Response pool(String name, String namespace, String spec) {
        IPAddressPool before = pools.get(name);
        Map<String, Object> object = object("IPAddressPool", name, namespace, json(spec));
        Response response = review(POOLS, "IPAddressPool", object, asJson(before));
        if (response.allowed()) {
            pools.put(name, SERIALIZATION.convertValue(object, IPAddressPool.class));
        }
        return response;
    }

    Response deletePool(String name) {
        Response response = review(POOLS, "IPAddressPool", Optional.empty(), asJson(pools.get(name)));
        pools.remove(name);
        return response;
    }

    /** Submits an L2Advertisement in the controller's namespace, and stores it if it is allowed. */
    Response advertisement(String name, String spec) {
        L2Advertisement before = advertisements.get(name);
        Map<String, Object> object = object("L2Advertisement", name, SYSTEM, json(spec));
        Response response = review(ADVERTISEMENTS, "L2Advertisement", object, asJson(before));
        if (response.allowed()) {
            advertisements.put(name, SERIALIZATION.convertValue(object, L2Advertisement.class));
        }
        return response;
    }

    /** Submits a BGP object in the controller's namespace, and stores it if it is allowed. */
    Response bgp(Class<? extends MetallbResource> type, String name, String spec) {
        String kind = type.getSimpleName();
        Map<String, Object> object = object(kind, name, SYSTEM, json(spec));
        Response response = review(path(kind), kind, object, asJson(bgp.get(kind + name)));
        if (response.allowed()) {
            bgp.put(kind + name, SERIALIZATION.convertValue(object, type));
        }
        return response;
    }

    static String path(String kind) {
        return "/validate-metallb-io-v1beta1-" + kind.toLowerCase(Locale.ROOT);
    }

    /** A cached Service with one port and these IPs. */
    Service service(String namespace, String name, int second, Map<String, String> annotations, String... ips) {
        Service service = new Service();
        service.setMetadata(new ObjectMetaBuilder()
                .withNamespace(namespace)
                .withName(name)
                .withUid(namespace + "/" + name)
                .withResourceVersion("1")
                .withAnnotations(annotations)
                .withCreationTimestamp(
                        "2026-01-01T%02d:%02d:%02dZ".formatted(second / 3600, second / 60 % 60, second % 60))
                .build());
        service.setSpec(new ServiceSpec(
                "LoadBalancer",
                "198.18.0.1",
                List.of("198.18.0.1"),
                List.of("IPv4"),
                "SingleStack",
                "Cluster",
                "",
                "",
                List.of(new ServicePort("", "TCP", 80)),
                Map.of()));
        service.setStatus(new ServiceStatus(
                new LoadBalancerStatus(Arrays.stream(ips)
                        .map(ip -> new LoadBalancerIngress(ip, "", "VIP", List.of()))
                        .toList()),
                List.of()));
        services.add(service);
        return service;
    }

    static Map<String, Object> object(String kind, String name, String namespace, Object spec) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("apiVersion", "metallb.io/v1beta1");
        object.put("kind", kind);
        object.put("metadata", new LinkedHashMap<>(Map.of("name", name, "namespace", namespace)));
        object.put("spec", spec);
        return object;
    }

    Response review(String path, String kind, Map<String, Object> object, Optional<Map<String, Object>> before) {
        return review(path, kind, Optional.of(object), before);
    }

    /** Posts a review: a DELETE if {@code object} is absent, and an UPDATE if both objects are given. */
    Response review(
            String path, String kind, Optional<Map<String, Object>> object, Optional<Map<String, Object>> before) {
        String operation = object.isEmpty() ? "DELETE" : before.isEmpty() ? "CREATE" : "UPDATE";
        @SuppressWarnings("unchecked")
        Map<String, Object> metadata = (Map<String, Object>)
                requireNonNull(object.or(() -> before).orElseThrow().get("metadata"));
        Map<String, Object> request = new LinkedHashMap<>();
        request.put("uid", "u-1");
        request.put("kind", Map.of("group", "metallb.io", "version", "v1beta1", "kind", kind));
        request.put("operation", operation);
        request.put("namespace", metadata.get("namespace"));
        request.put("userInfo", Map.of("username", "somebody"));
        request.put("object", object.orElse(null));
        request.put("oldObject", before.orElse(null));
        return post(path, text(review(request)));
    }

    static Map<String, Object> review(Map<String, Object> request) {
        Map<String, Object> review = new LinkedHashMap<>();
        review.put("kind", "AdmissionReview");
        review.put("apiVersion", "admission.k8s.io/v1");
        review.put("request", request);
        return review;
    }

    static String text(Object value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    static Object json(String yaml) {
        return SERIALIZATION.unmarshal("---\n" + yaml, Object.class);
    }

    Response post(String path, String body) {
        return send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path + "?timeout=10s"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    Response send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return read(response);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static Response read(HttpResponse<String> http) throws IOException {
        JsonNode body = JSON.readTree(http.body());
        if (http.statusCode() != 200) {
            return new Response(http.statusCode(), false, body.path("message").asText(), List.of(), http.body());
        }
        JsonNode response = body.get("response");
        List<String> warnings = new ArrayList<>();
        response.path("warnings").forEach(warning -> warnings.add(warning.asText()));
        return new Response(
                200,
                response.get("allowed").asBoolean(),
                response.at("/status/message").asText(),
                warnings,
                http.body());
    }

    private static Optional<Map<String, Object>> asJson(@Nullable MetallbResource resource) {
        if (resource == null) {
            return Optional.empty();
        }
        @SuppressWarnings("unchecked")
        Map<String, Object> object = SERIALIZATION.convertValue(resource, Map.class);
        return Optional.of(object);
    }

    @Override
    public void close() {
        server.stop(0);
        client.close();
    }
}
