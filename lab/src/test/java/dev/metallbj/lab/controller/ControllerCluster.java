package dev.metallbj.lab.controller;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.controller.Controller;
import dev.metallbj.controller.ControllerTimers;
import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.apiserver.SharedApiServer;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.http.FreePorts;
import dev.metallbj.runtime.kubernetes.Clients;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServiceFluent;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A real API server with a controller in this JVM, and helpers to create and inspect pools and Services. */
final class ControllerCluster implements AutoCloseable {

    static final String SYSTEM = "metallb-system";
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * Replaces the controller's grace period, from which it derives its other waits for pools. It is shorter than
     * {@link #TIMEOUT}, so an await method outlasts them all.
     */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(5);

    /** Short leader election timings, so that tests need not wait long. */
    static final String[] SHORT_LEASE = {
        "--lease-duration=3s", "--lease-renew-deadline=2s", "--lease-retry-period=500ms"
    };

    static final String LEASE = "metallb-controller";

    private static final String POOL = "metallb.io/ip-allocated-from-pool";

    private final LocalApiServer server;
    private final Runnable releaseServer;
    private Optional<Controller> controller = Optional.empty();
    private ControllerTimers timers = new ControllerTimers(
            GRACE_PERIOD, ControllerTimers.DEFAULT.homeCorrectionDelay(), ControllerTimers.DEFAULT.statusPageLinger());

    private ControllerCluster(LocalApiServer server, Runnable releaseServer) {
        this.server = server;
        this.releaseServer = releaseServer;
        server.manifests().createNamespace(SYSTEM);
    }

    /** Returns a cluster with the CRDs and the system namespace, but without pools or a controller. */
    static ControllerCluster start() {
        SharedApiServer shared = SharedApiServer.onLoopback();
        return new ControllerCluster(shared.server(), shared::close);
    }

    /** As {@link #start}, with an API server that no other test uses afterwards. */
    static ControllerCluster startDedicated() {
        LocalApiServer server = LocalApiServer.builder().startOnLoopback();
        server.manifests().installCrds(ProjectFiles.get("crds/manifests"));
        return new ControllerCluster(server, server::close);
    }

    LocalApiServer server() {
        return server;
    }

    KubernetesClient client() {
        return server.client();
    }

    /** Sets all long delays to this value for controllers that start after this call. */
    void shortenTimers(Duration delay) {
        timers = new ControllerTimers(delay, delay, delay);
    }

    /** Gives the controllers that start after this call the delays that users get. */
    void useProductionTimers() {
        timers = ControllerTimers.DEFAULT;
    }

    /** Starts a controller without waiting for it. Webhooks are disabled unless the flags enable them. */
    Controller startController(String... flags) {
        return startControllerThrough(server.url(), flags);
    }

    /** Like {@link #startController}, but connects through the given URL, such as that of a relay. */
    Controller startControllerThrough(String url, String... flags) {
        return startControllerThrough(connect(url), flags);
    }

    /** Like {@link #startController}, but with the given client. */
    Controller startControllerThrough(KubernetesClient client, String... flags) {
        Controller started = startReplica("test", client, flags);
        controller = Optional.of(started);
        return started;
    }

    /**
     * Starts an additional controller without waiting for it. The caller closes it.
     *
     * @param pod its identity in the Lease
     * @param url the URL at which it reaches the API server
     */
    Controller startReplica(String pod, String url, String... flags) {
        return startReplica(pod, connect(url), flags);
    }

    private KubernetesClient connect(String url) {
        Config config = Config.fromKubeconfig(server.kubeconfig().toFile());
        config.setMasterUrl(url + "/");
        return Clients.connect(config, "metallb-controller");
    }

    /** Starts one more controller with the given client. The caller closes the controller. */
    Controller startReplica(String pod, KubernetesClient client, String... flags) {
        List<String> arguments = new ArrayList<>(List.of(
                "--namespace=" + SYSTEM,
                "--port=" + FreePorts.next(),
                "--health-probe-port=0",
                "--status-page-port=0",
                "--pod-name=" + pod,
                "--webhook-mode=disabled"));
        arguments.addAll(List.of(flags));
        try {
            Controller started = new Controller(Controller.arguments(arguments, Map.of()), client, timers);
            started.start();
            return started;
        } catch (Exception e) {
            throw new IllegalStateException("the controller failed to start", e);
        }
    }

    /** Returns the leader election Lease, if it exists. */
    Optional<Lease> lease() {
        return Optional.ofNullable(
                client().leases().inNamespace(SYSTEM).withName(LEASE).get());
    }

    /** Returns the holder of the Lease, or an empty string if there is none. */
    String leader() {
        return lease().map(Lease::getSpec)
                .flatMap(spec -> Optional.ofNullable(spec.getHolderIdentity()))
                .orElse("");
    }

    void awaitLeader(String pod) {
        await(pod + " leads", () -> leader().equals(pod));
    }

    /** Starts a controller and waits until it is ready and the leader. */
    void runController(String... flags) {
        awaitLeading(startController(flags));
    }

    /** Like {@link #runController}, with a registered webhook and with the pools of {@link #applyValues}. */
    void runControllerWithWebhookAndValues() {
        WebhookRegistration registration = new WebhookRegistration(server);
        applyValues(Map.of());
        Controller started =
                startController("--webhook-mode=enabled", "--webhook-port=0", "--objects-configmap=values");
        registration.create(started.webhookPort());
        awaitLeading(started);
        registration.awaitValidation();
        registration.awaitConversion();
    }

    /** Writes the ConfigMap that the chart renders from {@code ipAddressPools}. Commas separate a pool's ranges. */
    void applyValues(Map<String, String> rangesByPool) {
        String pools = rangesByPool.entrySet().stream()
                .map(pool -> """
                        {"apiVersion": "metallb.io/v1beta1", "kind": "IPAddressPool", "metadata": {"name": "%s"}, \
                        "spec": {"addresses": [%s]}}""".formatted(pool.getKey(), quoted(pool.getValue().split(",", -1))))
                .collect(Collectors.joining(","));
        server.manifests().applyText("""
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: values}
                data: {objects.json: '[%s]'}
                """.formatted(pools), SYSTEM, Map.of());
    }

    static void awaitLeading(Controller started) {
        await("ready", () -> started.health().readinessFailures().isEmpty() && started.leads());
    }

    void stopController() {
        controller.ifPresent(Controller::close);
        controller = Optional.empty();
    }

    /** Creates or updates a pool. */
    void applyPool(String name, String... addresses) {
        server.manifests().applyText("""
                        apiVersion: metallb.io/v1beta1
                        kind: IPAddressPool
                        metadata: {name: %s}
                        spec: {addresses: [%s]}
                        """.formatted(name, quoted(addresses)), SYSTEM, Map.of());
    }

    void deletePool(String name) {
        client().genericKubernetesResources("metallb.io/v1beta1", "IPAddressPool")
                .inNamespace(SYSTEM)
                .withName(name)
                .delete();
    }

    /** Creates a namespace and returns its name. Tests that share an API server each use their own namespace. */
    String createNamespace(String name) {
        server.manifests().createNamespace(name);
        return name;
    }

    /** Completes the deletion of a namespace, because no namespace controller runs here. */
    void finalizeNamespace(String name) {
        client().resource(new NamespaceBuilder(requireNonNull(
                                client().namespaces().withName(name).get()))
                        .editSpec()
                        .withFinalizers()
                        .endSpec()
                        .build())
                .subresource("finalize")
                .update();
    }

    /** Creates a Service of type LoadBalancer with one port. */
    Service create(String namespace, String name, UnaryOperator<ServiceBuilder> change) {
        ServiceBuilder plain = new ServiceBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withType("LoadBalancer")
                .withAllocateLoadBalancerNodePorts(false)
                .addNewPort()
                .withPort(80)
                .endPort()
                .endSpec();
        return client().resource(change.apply(plain).build()).create();
    }

    Service create(String namespace, String name) {
        return create(namespace, name, service -> service);
    }

    /** Adds an annotation with the prefix {@code metallb.io/}. */
    static UnaryOperator<ServiceBuilder> annotated(String key, String value) {
        return service -> service.editMetadata()
                .addToAnnotations("metallb.io/" + key, value)
                .endMetadata();
    }

    /** Applies a change to the Service's spec. */
    static UnaryOperator<ServiceBuilder> spec(
            UnaryOperator<ServiceFluent<ServiceBuilder>.SpecNested<ServiceBuilder>> change) {
        return service -> change.apply(service.editSpec()).endSpec();
    }

    Service get(String namespace, String name) {
        return requireNonNull(
                client().services().inNamespace(namespace).withName(name).get(), namespace + "/" + name);
    }

    /** Changes a Service's type to ClusterIP, and clears the fields that the API server rejects for that type. */
    void changeToClusterIp(String namespace, String name) {
        client().services()
                .inNamespace(namespace)
                .withName(name)
                .edit(service -> new ServiceBuilder(service)
                        .editSpec()
                        .withType("ClusterIP")
                        .withAllocateLoadBalancerNodePorts(null)
                        .withExternalTrafficPolicy(null)
                        .endSpec()
                        .build());
    }

    /** Returns whether the Service's first IP has the API server's default {@code ipMode}. */
    boolean hasDefaultIpMode(String namespace, String name) {
        var ingress = get(namespace, name).getStatus().getLoadBalancer().getIngress();
        return Objects.requireNonNullElse(ingress.getFirst().getIpMode(), "").equals(server.defaultIpMode());
    }

    void delete(String namespace, String name) {
        client().services().inNamespace(namespace).withName(name).delete();
    }

    /** Writes IPs to the status, as a user might. Without IPs, clears the list. */
    void setIps(String namespace, String name, String... ips) {
        String ingress =
                List.of(ips).stream().map(ip -> "{\"ip\": \"" + ip + "\"}").collect(Collectors.joining(","));
        client().services()
                .inNamespace(namespace)
                .withName(name)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"status\": {\"loadBalancer\": {\"ingress\": "
                                + (ips.length == 0 ? "null" : "[" + ingress + "]") + "}}}");
    }

    /** Returns the message of a Service's condition; empty if there is no such condition. */
    String conditionMessage(String namespace, String name, String type) {
        return get(namespace, name).getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals(type))
                .map(condition -> condition.getMessage())
                .findFirst()
                .orElse("");
    }

    void removeCondition(String namespace, String name, String type) {
        client().services()
                .inNamespace(namespace)
                .withName(name)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.STRATEGIC_MERGE),
                        "{\"status\": {\"conditions\": [{\"type\": \"" + type + "\", \"$patch\": \"delete\"}]}}");
    }

    Map<String, String> annotations(String namespace, String name) {
        return Objects.requireNonNullElse(get(namespace, name).getMetadata().getAnnotations(), Map.of());
    }

    /** Replaces all annotations of a Service with an update, as an operator does. */
    void setAnnotations(String namespace, String name, Map<String, String> annotations) {
        Service service = get(namespace, name);
        service.getMetadata().setAnnotations(annotations);
        client().resource(service).update();
    }

    List<String> ips(String namespace, String name) {
        return ServiceAddresses.of(get(namespace, name));
    }

    /** Returns the pool in the Service's annotation, or an empty string. */
    String poolOf(String namespace, String name) {
        return Objects.requireNonNullElse(get(namespace, name).getMetadata().getAnnotations(), Map.<String, String>of())
                .getOrDefault(POOL, "");
    }

    /** Returns the controller's ConfigurationState. */
    Resource<ConfigurationState> state() {
        return client().resources(ConfigurationState.class).inNamespace(SYSTEM).withName("controller");
    }

    /** Returns the ConfigurationState's error summary, or "no status": a ready controller may not have written it yet. */
    String errorSummary() {
        ConfigurationState state = state().get();
        ConfigurationState.Status status = state == null ? null : state.getStatus();
        return status == null ? "no status" : status.errorSummary();
    }

    void awaitIps(String namespace, String name, String... ips) {
        if (!Await.until(TIMEOUT, () -> ips(namespace, name).equals(List.of(ips)))) {
            fail("not within " + TIMEOUT.toSeconds() + " s: " + namespace + "/" + name + " has " + List.of(ips)
                    + ", but " + ips(namespace, name) + "; " + events(namespace, name));
        }
    }

    /** Waits until each of these Services has an IP. The controller writes statuses in parallel, in any order. */
    void awaitAssigned(String namespace, String... names) {
        for (String name : names) {
            await(
                    namespace + "/" + name + " has an IP",
                    () -> !ips(namespace, name).isEmpty());
        }
    }

    /** Returns the controller's Events on a Service, oldest first, as {@code type reason: message xCount}. */
    List<String> events(String namespace, String name) {
        return client().v1().events().inNamespace(namespace).list().getItems().stream()
                .filter(event -> event.getInvolvedObject().getName().equals(name))
                .filter(event -> "metallb-controller".equals(event.getReportingComponent()))
                .sorted(Comparator.comparing(event -> event.getMetadata().getName()))
                .map(ControllerCluster::text)
                .toList();
    }

    /** Waits for an Event on a Service whose text contains all the given parts. */
    void awaitEvent(String namespace, String name, String... parts) {
        await(
                "an event with " + List.of(parts) + " on " + namespace + "/" + name + ", but "
                        + events(namespace, name),
                () -> events(namespace, name).stream()
                        .anyMatch(event -> List.of(parts).stream().allMatch(event::contains)));
    }

    private static String text(Event event) {
        return event.getType() + " " + event.getReason() + ": " + event.getMessage() + " x" + event.getCount();
    }

    /** Returns the value of a series of the current controller, if the series exists. */
    Optional<Long> metric(String series) {
        return metric(controller.orElseThrow(), series);
    }

    /** Returns the value of a series of the given controller, if the series exists. */
    static Optional<Long> metric(Controller of, String series) {
        URI uri = URI.create("http://127.0.0.1:" + of.metricsPort() + "/metrics");
        try (HttpClient http = HttpClient.newHttpClient()) {
            String text = http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
            return text.lines()
                    .filter(line -> line.startsWith(series + " "))
                    .map(line -> Long.parseLong(line.substring(series.length() + 1)))
                    .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot scrape the metrics", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    void awaitMetric(String series, long value) {
        await(series + " " + value, () -> metric(series).equals(Optional.of(value)));
    }

    /** Waits until the controller uses a pool of this size. A Service's watch event can overtake that of a pool. */
    void awaitPool(String name, long size) {
        awaitMetric(poolSizeSeries(name), size);
    }

    /** Waits until the controller no longer uses a pool that its metrics have shown. */
    void awaitNoPool(String name) {
        await("no pool " + name, () -> metric(poolSizeSeries(name)).isEmpty());
    }

    private static String poolSizeSeries(String name) {
        return "metallb_allocator_addresses_total{pool=\"" + name + "\"}";
    }

    /** Returns an object's row in {@code kubectl get -o wide} as a JSON array, or an empty string if it has none. */
    String row(String plural, String name) {
        try {
            // Shortly after its CRD is created, a kind is served but responds with 429.
            for (JsonNode row : new ObjectMapper().readTree(table(plural)).path("rows")) {
                if (row.at("/cells/0").asText().equals(name)) {
                    return row.get("cells").toString();
                }
            }
            return "";
        } catch (Exception e) {
            throw new IllegalStateException("cannot get the table of " + plural, e);
        }
    }

    private String table(String plural) throws Exception {
        URI uri = URI.create(server.url() + "/apis/metallb.io/v1beta1/namespaces/" + SYSTEM + "/" + plural);
        var http = client().getHttpClient();
        var request = http.newHttpRequestBuilder()
                .uri(uri)
                .header("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io")
                .build();
        return http.sendAsync(request, String.class).get(10, TimeUnit.SECONDS).body();
    }

    static void await(String what, BooleanSupplier condition) {
        if (!Await.until(TIMEOUT, condition)) {
            fail("not within " + TIMEOUT.toSeconds() + " s: " + what);
        }
    }

    /** Returns the resourceVersion of every Service. Equal results show that nothing was written in between. */
    Map<String, String> resourceVersions() {
        return client().services().inAnyNamespace().list().getItems().stream()
                .collect(Collectors.toMap(
                        service -> service.getMetadata().getNamespace() + "/"
                                + service.getMetadata().getName(),
                        service -> service.getMetadata().getResourceVersion()));
    }

    @Override
    public void close() {
        stopController();
        releaseServer.run();
    }

    private static String quoted(String... addresses) {
        return List.of(addresses).stream().map(address -> '"' + address + '"').collect(Collectors.joining(","));
    }
}
