package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.ServiceL2Status;
import dev.metallbj.crd.bgp.BGPPeer;
import dev.metallbj.crd.bgp.BGPSessionState;
import dev.metallbj.crd.bgp.ServiceBGPStatus;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.apiserver.AuditLog;
import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.chart.Helm;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs both components with only the chart's service accounts and roles. The API server's audit log must show no denied
 * request and no unused RBAC permission.
 */
@NeedsLab
@Tag("slow")
class RbacPermissionsIT {
    private static final String SYSTEM = "metallb-system";
    /**
     * Permissions that are needed but do not appear in the audit log. The API server checks the first two when a
     * server-side apply creates an object, and logs the request as a patch. The speaker reads its own Pod only if its
     * Pod watch has not shown it, for example without gossip. It reads its DaemonSet only before a BGP graceful
     * restart. Only MetalLB's controller updates a Service's status, while it is being replaced. The speaker reads a
     * node's Lease only while it stands in for that node.
     */
    private static final Set<String> UNAUDITED_PERMISSIONS = Set.of(
            "create ipaddresspools.metallb.io",
            "create l2advertisements.metallb.io",
            "get pods",
            "get leases.coordination.k8s.io",
            "get daemonsets.apps",
            "update services/status");

    private static final String POOLS = """
            ipAddressPools:
            - {name: primary, addresses: [192.0.2.10-192.0.2.20]}
            - {name: second, addresses: [203.0.113.0/28], autoAssign: false}
            l2Advertisements: [{name: primary}, {name: second, ipAddressPools: [second]}]
            """;

    @TempDir
    Path directory = Path.of("");

    @SuppressWarnings("NullAway.Init") // initialized by the test
    private Lab lab;

    @SuppressWarnings("NullAway.Init") // initialized by the test
    private ComponentProcess controller;

    @Test
    void noRequestIsDeniedAndEveryPermissionIsUsed() throws Exception {
        try (Lab started = Lab.builder().nodes(2).leastPrivilege().start()) {
            lab = started;
            String rendered = install(POOLS);
            controller = lab.startController(
                    List.of("--webhook-mode=enabled", "--objects-configmap=metallb-values-objects"),
                    Map.of("METALLB_ML_SECRET_NAME", "metallb-memberlist", "METALLB_DEPLOYMENT", "metallb-controller"),
                    Optional.empty());
            // As in a new installation: the Secret is not mounted yet.
            Map<String, String> gossip = Map.of(
                    "METALLB_ML_SECRET_NAME",
                    "metallb-memberlist",
                    "METALLB_ML_SECRET_KEY_PATH",
                    java.nio.file.Files.createDirectory(directory.resolve("unmounted"))
                            .toString());
            List<ComponentProcess> speakers = lab.nodes().stream()
                    .map(node -> lab.startSpeaker(node, List.of(), gossip, Optional.empty()))
                    .toList();
            controller.awaitReady(Duration.ofSeconds(60));
            speakers.forEach(speaker -> speaker.awaitReady(Duration.ofSeconds(60)));

            exercisePermissions();
            startStandbyController();
            removeAllPools();

            List<String> violations = new ArrayList<>();
            check(rendered, ComponentProcess.Kind.CONTROLLER, violations);
            check(rendered, ComponentProcess.Kind.SPEAKER, violations);
            assertEquals(List.of(), violations, () -> "\n" + String.join("\n", violations));
        }
    }

    /** Makes each component use each of its permissions. */
    private void exercisePermissions() {
        createService();
        await("an address", () -> !status().isEmpty());
        lab.endpoints().setReady("default", "web", lab.nodes());
        await("a status", () -> count("ServiceL2Status") == 1);
        exerciseBgp();
        exerciseBgp(); // The speakers repeat their BGP Events, and patch them.
        controller.metrics();
        awaitControllerRequest("watch", "endpointslices");
        statusPage("/overview");
        statusPage("/why?service=default/web");
        // A repeated Event is patched to increase its count.
        for (int i = 0; i < 2; i++) {
            requestIp("192.0.2.99");
            await("the request is rejected", () -> assignedReason().equals("NotAllowed"));
            lab.endpoints().setReady("default", "web", List.of());
            await("no status", () -> count("ServiceL2Status") == 0);
            requestIp("192.0.2.15");
            await("the request is met", () -> assignedReason().equals("Assigned"));
            lab.endpoints().setReady("default", "web", lab.nodes());
            await("a status again", () -> count("ServiceL2Status") == 1);
        }
        // Applying a pool directly calls the webhook and updates the pool's status.
        apply("""
                apiVersion: metallb.io/v1beta1
                kind: IPAddressPool
                metadata: {name: third, namespace: metallb-system}
                spec: {addresses: [198.51.100.0/28]}
                """);
        // The components must patch these labels back.
        for (String state :
                List.of("controller", "speaker-" + lab.nodes().getFirst().name())) {
            merge("ConfigurationState", state, "{\"metadata\": {\"labels\": {\"metallb.io/component-type\": \"x\"}}}");
        }
        awaitStatusLabelRestored();
        install(POOLS.replaceAll("- \\{name: second.*\n", "")
                .replace(", {name: second, ipAddressPools: [second]}", ""));
        await("the second pool is pruned", () -> count("IPAddressPool") == 2 && count("L2Advertisement") == 1);
        lab.kubernetes().services().inNamespace("default").withName("web").delete();
        await("no status", () -> count("ServiceL2Status") == 0);
    }

    /** A replica that is not the leader lists and watches the Lease. */
    private void startStandbyController() {
        ComponentProcess standby = lab.startController(
                "--pod-name=standby", "--port=7572", "--health-probe-port=0", "--status-page-port=0");
        standby.awaitLog(line -> line.event().equals("standby"), Duration.ofSeconds(60));
        awaitControllerRequest("watch", "leases");
    }

    /** Without any pool, the controller checks for the ConfigMap that configured MetalLB before 0.13. */
    private void removeAllPools() {
        lab.kubernetes()
                .configMaps()
                .inNamespace(SYSTEM)
                .withName("metallb-values-objects")
                .edit(values -> {
                    values.setData(Map.of("objects.json", "[]"));
                    return values;
                });
        await("the pool from the values is pruned", () -> count("IPAddressPool") == 1);
        lab.kubernetes().resources(IPAddressPool.class).inNamespace(SYSTEM).delete();
        createService();
        awaitControllerRequest("get", "configmaps");
    }

    private void awaitControllerRequest(String verb, String resource) {
        await(
                "the controller's request to " + verb + " " + resource,
                () -> lab.apiServer().audit(lab.user(ComponentProcess.Kind.CONTROLLER)).stream()
                        .anyMatch(request -> request.verb().equals(verb)
                                && request.resource().equals(resource)));
    }

    private void createService() {
        apply("""
                apiVersion: v1
                kind: Service
                metadata: {name: web}
                spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}
                """);
    }

    /** Repeats the edit, because a speaker that is still processing the IP changes may delete the edited status. */
    private void awaitStatusLabelRestored() {
        await("a speaker restores the label", () -> {
            if (!labels().contains("x")) {
                all(ServiceL2Status.class).forEach(this::mislabel);
            }
            return lab.apiServer().audit(lab.user(ComponentProcess.Kind.SPEAKER)).stream()
                    .anyMatch(request ->
                            request.verb().equals("patch") && request.resource().equals("servicel2statuses"));
        });
        await("the label is restored", () -> count("ServiceL2Status") == 1 && labels().equals(Set.of("web")));
    }

    private void mislabel(ServiceL2Status status) {
        try {
            merge(
                    "ServiceL2Status",
                    status.getMetadata().getName(),
                    "{\"metadata\": {\"labels\": {\"metallb.io/service-name\": \"x\"}}}");
        } catch (KubernetesClientException e) {
            assertEquals(404, e.getCode(), e::toString);
        }
    }

    /** No router has the peer's address. The statuses are written even if the session is down. */
    private void exerciseBgp() {
        lab.apiServer().manifests().applyText("""
    {apiVersion: v1, kind: Secret, metadata: {name: router}, type: kubernetes.io/basic-auth, stringData: {password: secret}}
    ---
    {apiVersion: metallb.io/v1beta2, kind: BGPPeer, metadata: {name: router},
     spec: {myASN: 64500, peerASN: 64501, peerAddress: 192.0.2.254, passwordSecret: {name: router}}}
    ---
    {apiVersion: metallb.io/v1beta1, kind: BGPAdvertisement, metadata: {name: all}}
    """, SYSTEM, Map.of());
        awaitLabelRestored(ServiceBGPStatus.class, ServiceBGPStatus.SERVICE_NAME_LABEL);
        awaitLabelRestored(BGPSessionState.class, BGPSessionState.PEER_LABEL);
        await("the page shows the session", () -> statusPage("/overview").contains("192.0.2.254"));
        lab.kubernetes()
                .resources(BGPPeer.class)
                .inNamespace(SYSTEM)
                .withName("router")
                .delete();
        await(
                "no BGP statuses",
                () -> all(ServiceBGPStatus.class).isEmpty()
                        && all(BGPSessionState.class).isEmpty());
    }

    private <T extends HasMetadata> void awaitLabelRestored(Class<T> kind, String label) {
        await(
                "a " + kind.getSimpleName() + " of each node",
                () -> all(kind).size() == lab.nodes().size());
        lab.kubernetes()
                .resource(all(kind).getFirst())
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"labels\": {\"" + label + "\": \"x\"}}}");
        await(
                label + " is restored",
                () -> all(kind).stream()
                        .noneMatch(one -> one.getMetadata().getLabels().containsValue("x")));
    }

    /** Sets a limit, because the API server serves such a list even while its cache is still initializing. */
    private <T extends HasMetadata> List<T> all(Class<T> kind) {
        return lab.kubernetes()
                .resources(kind)
                .inNamespace(SYSTEM)
                .list(new ListOptionsBuilder().withLimit(100L).build())
                .getItems();
    }

    /** Returns a path of the status page. */
    private String statusPage(String path) {
        return ProductFixture.statusPage(lab, path);
    }

    /**
     * Applies the rendered chart, but points the webhook Service at the controller on the API server's loopback
     * interface.
     */
    private String install(String values) {
        try {
            Helm helm = Helm.withoutCluster(directory);
            Path file = java.nio.file.Files.writeString(directory.resolve("values.yaml"), values);
            String rendered = helm.run(
                    "template",
                    "--no-hooks",
                    "metallb",
                    ProjectFiles.get("helm/metallb").toString(),
                    "-n",
                    SYSTEM,
                    "-f",
                    file.toString());
            List<String> documents = Arrays.stream(rendered.split("(?m)^---$"))
                    .filter(one -> !one.contains("\nkind: Service\n"))
                    .toList();
            lab.apiServer()
                    .manifests()
                    .applyText(String.join("\n---\n", documents), SYSTEM, Map.of("port: 443", "port: 9443"));
            lab.apiServer().manifests().applyText("""
                            apiVersion: v1
                            kind: Service
                            metadata: {name: metallb-webhook-service}
                            spec: {type: ExternalName, externalName: 127.0.0.1}
                            """, SYSTEM, Map.of());
            return rendered;
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private void check(String rendered, ComponentProcess.Kind kind, List<String> violations) {
        List<AuditLog.Request> requests = lab.apiServer().audit(lab.user(kind));
        assertTrue(requests.size() > 20, () -> kind + " sent only " + requests.size() + "  requests");
        requests.stream()
                .filter(request -> request.code() == 403)
                .forEach(request -> violations.add(kind + " was denied: " + request));
        Set<String> used = new TreeSet<>();
        requests.forEach(request -> used.add(permission(request.group(), request.resource(), request.verb())));
        for (String permission : permissions(rendered, "metallb-" + kind.name().toLowerCase(java.util.Locale.ROOT))) {
            if (!used.contains(permission) && !UNAUDITED_PERMISSIONS.contains(permission)) {
                violations.add(kind + "  has an unused permission: " + permission);
            }
        }
    }

    /** Returns the permissions of all roles that are bound to a service account. */
    private static Set<String> permissions(String rendered, String account) {
        List<JsonNode> objects = Arrays.stream(rendered.split("(?m)^---$"))
                .filter(one -> one.contains("kind: "))
                .map(one -> new ObjectMapper().<JsonNode>valueToTree(Serialization.unmarshal(one, Map.class)))
                .toList();
        Set<String> permissions = new TreeSet<>();
        for (JsonNode binding : objects) {
            if (binding.at("/kind").asText().endsWith("RoleBinding")
                    && binding.at("/subjects").findValuesAsText("name").contains(account)) {
                objects.stream()
                        .filter(role -> role.at("/kind").equals(binding.at("/roleRef/kind"))
                                && role.at("/metadata/name").equals(binding.at("/roleRef/name")))
                        .forEach(role -> role.at("/rules").forEach(rule -> add(rule, permissions)));
            }
        }
        return permissions;
    }

    private static void add(JsonNode rule, Set<String> permissions) {
        for (JsonNode group : rule.path("apiGroups")) {
            for (JsonNode resource : rule.path("resources")) {
                for (JsonNode verb : rule.path("verbs")) {
                    permissions.add(permission(group.asText(), resource.asText(), verb.asText()));
                }
            }
        }
    }

    private static String permission(String group, String resource, String verb) {
        return verb + " " + resource + (group.isEmpty() ? "" : "." + group);
    }

    private void requestIp(String address) {
        lab.kubernetes()
                .services()
                .inNamespace("default")
                .withName("web")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"metallb.io/loadBalancerIPs\": \"" + address + "\"}}}");
    }

    private void merge(String kind, String name, String patch) {
        lab.kubernetes()
                .genericKubernetesResources("metallb.io/v1beta1", kind)
                .inNamespace(SYSTEM)
                .withName(name)
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    private void apply(String yaml) {
        lab.apiServer().manifests().applyText(yaml, "default", Map.of());
    }

    private String assignedReason() {
        return lab
                .kubernetes()
                .services()
                .inNamespace("default")
                .withName("web")
                .require()
                .getStatus()
                .getConditions()
                .stream()
                .filter(condition -> condition.getType().equals("metallb.io/Assigned"))
                .findFirst()
                .orElseThrow()
                .getReason();
    }

    private String status() {
        return String.join(",", ServiceAddresses.of(lab.kubernetes(), "default", "web"));
    }

    /** Returns the Service names in the labels of all ServiceL2Status objects. */
    private Set<String> labels() {
        Set<String> labels = new TreeSet<>();
        lab.kubernetes()
                .genericKubernetesResources("metallb.io/v1beta1", "ServiceL2Status")
                .inNamespace(SYSTEM)
                .list()
                .getItems()
                .forEach(one -> labels.add(one.getMetadata().getLabels().getOrDefault("metallb.io/service-name", "")));
        return labels;
    }

    private int count(String kind) {
        return lab.kubernetes()
                .genericKubernetesResources("metallb.io/v1beta1", kind)
                .inNamespace(SYSTEM)
                .list()
                .getItems()
                .size();
    }

    private void await(String what, BooleanSupplier condition) {
        Supplier<String> logs = () -> what + "; " + ProductFixture.log(controller);
        assertTrue(Await.until(TIMEOUT, condition), logs);
    }
}
