package dev.metallbj.lab.crd;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.config.bgp.BgpConfig;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.L2Advertisement;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.crd.ServiceL2Status;
import dev.metallbj.crd.bgp.BGPPeer;
import dev.metallbj.crd.bgp.BgpObjects;
import dev.metallbj.crd.bgp.BgpParser;
import dev.metallbj.crd.bgp.ParsedBgp;
import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a real API server with the CRDs in {@code crds/manifests} validates objects as in behaviour 1. */
@Tag("api")
class CrdApiServerIT {
    private static final String NAMESPACE = "metallb-system";
    private static final int INVALID = 422;
    private static final int TOO_MANY_REQUESTS = 429;

    @AutoClose
    private static LocalApiServer server;

    private static KubernetesClient client;
    private static int names;

    @BeforeAll
    static void start() {
        server = LocalApiServer.builder().startOnLoopback();
        client = server.client();
        server.manifests().installCrds(ProjectFiles.get("crds/manifests"));
        server.manifests().createNamespace(NAMESPACE);
    }

    @Test
    void everyCrdIsEstablishedWithoutWarnings() {
        List<String> names = new ArrayList<>();
        for (var crd :
                client.apiextensions().v1().customResourceDefinitions().list().getItems()) {
            names.add(crd.getMetadata().getName().replace(".metallb.io", ""));
            for (var condition : crd.getStatus().getConditions()) {
                boolean good = List.of("Established", "NamesAccepted").contains(condition.getType());
                assertEquals(good ? "True" : "False", condition.getStatus(), () -> names.getLast() + ": " + condition);
            }
        }
        assertEquals(
                List.of(
                        "bfdprofiles",
                        "bgpadvertisements",
                        "bgppeers",
                        "bgpsessionstates.frrk8s",
                        "communities",
                        "configurationstates",
                        "ipaddresspools",
                        "l2advertisements",
                        "servicebgpstatuses",
                        "servicel2statuses"),
                names.stream().sorted().toList());
    }

    @Test
    void defaultsAreFilledIn() {
        GenericKubernetesResource pool = create("IPAddressPool", "defaults", "{spec: {addresses: [192.0.2.0/30]}}");
        assertEquals(true, pool.get("spec", "autoAssign"));
        assertEquals(false, pool.get("spec", "avoidBuggyIPs"));
        GenericKubernetesResource advertisement = create("L2Advertisement", "no-spec", "{}");
        assertNull(advertisement.get("spec"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "IPAddressPool|{spec: {addresses: ['10.4.11.0 - 10.4.15.254'], autoAssign: false}}",
                "IPAddressPool|{spec: {addresses: [a], serviceAllocation: {priority: 50, namespaces: [x], namespaceSelectors: [{}], serviceSelectors: [{matchExpressions: [{key: a, operator: Exists}]}]}}}",
                "IPAddressPool|{spec: {addresses: [a], serviceAllocation: {serviceSelectors: [{matchLabels: {app: '*'}}]}}}",
                "IPAddressPool|{spec: {addresses: [a], serviceAllocation: {}}, status: {}}",
                "L2Advertisement|{}",
                "L2Advertisement|{spec: {}, status: {}}",
                "L2Advertisement|{spec: {ipAddressPools: [primary], nodeSelectors: [{matchLabels: {kubernetes.io/hostname: '*'}}], interfaces: [eth0]}}",
                "L2Advertisement|{spec: {ipAddressPoolSelectors: [{matchLabels: {a: b}}], serviceSelectors: [{}]}}",
                "L2Advertisement|{spec: {preferredNodeSelectors: [{weight: 1, preference: {}}, {weight: 100, preference: {matchLabels: {zone: a}}}]}}",
                "ServiceL2Status|{spec: {}}",
                "ConfigurationState|{spec: {}}",
            })
    void acceptsValidObjects(String kind, String body) {
        create(kind, name(), body);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "IPAddressPool|{}|spec: Required value",
                "IPAddressPool|{spec: {}}|spec.addresses: Required value",
                "IPAddressPool|{spec: {addresses: []}}|spec.addresses in body should have at least 1 items",
                "IPAddressPool|{spec: {addresses: 192.0.2.0/24}}|spec.addresses",
                "IPAddressPool|{spec: {addresses: [1]}}|spec.addresses[0]",
                "IPAddressPool|{spec: {addresses: [null]}}|spec.addresses[0]",
                "IPAddressPool|{spec: {addresses: [a], autoAssign: maybe}}|spec.autoAssign",
                "IPAddressPool|{spec: {addresses: [a], serviceAllocation: {priority: high}}}|priority",
                "IPAddressPool|{spec: {addresses: [a], serviceAllocation: {serviceSelectors: [{matchExpressions: [{key: a}]}]}}}|operator: Required value",
                "IPAddressPool|{spec: {addresses: [a], serviceAllocation: {serviceSelectors: [{matchExpressions: [{operator: In}]}]}}}|key: Required value",
                "L2Advertisement|{spec: {nodeSelectors: [{matchExpressions: [{key: a, operator: Maybe}]}]}}|supported values: \"In\", \"NotIn\", \"Exists\", \"DoesNotExist\"",
                "L2Advertisement|{spec: {nodeSelectors: [{matchLabels: {a: 1}}]}}|matchLabels",
                "L2Advertisement|{spec: {interfaces: eth0}}|spec.interfaces",
                "L2Advertisement|{spec: {preferredNodeSelectors: [{weight: 0, preference: {}}]}}|weight in body should be greater than or equal to 1",
                "L2Advertisement|{spec: {preferredNodeSelectors: [{weight: 101, preference: {}}]}}|weight in body should be less than or equal to 100",
                "L2Advertisement|{spec: {preferredNodeSelectors: [{weight: 1.5, preference: {}}]}}|weight",
                "L2Advertisement|{spec: {preferredNodeSelectors: [{preference: {}}]}}|weight: Required value",
                "L2Advertisement|{spec: {preferredNodeSelectors: [{weight: 1}]}}|preference: Required value",
            })
    void rejectsInvalidObjects(String kind, String body, String message) {
        assertRejected(message, () -> create(kind, name(), body));
    }

    @Test
    void theNodeAndServiceOfAnL2StatusAreImmutable() {
        create("ServiceL2Status", "l2-subject", "{}");
        writeStatus(
                "ServiceL2Status",
                "l2-subject",
                "{node: n1, serviceName: web, serviceNamespace: shop, interfaces: [{name: eth0}]}");
        writeStatus(
                "ServiceL2Status",
                "l2-subject",
                "{node: n1, serviceName: web, serviceNamespace: shop, interfaces: [{name: eth1}]}");
        assertRejected(
                "node cannot be changed",
                () -> writeStatus(
                        "ServiceL2Status", "l2-subject", "{node: n2, serviceName: web, serviceNamespace: shop}"));
        assertRejected(
                "serviceName cannot be changed",
                () -> writeStatus(
                        "ServiceL2Status", "l2-subject", "{node: n1, serviceName: api, serviceNamespace: shop}"));
        assertRejected(
                "serviceNamespace cannot be changed",
                () -> writeStatus(
                        "ServiceL2Status", "l2-subject", "{node: n1, serviceName: web, serviceNamespace: x}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{result: Perhaps}|supported values: \"Invalid\", \"Unknown\", \"Valid\"",
                "{conditions: [{type: A, status: Perhaps, reason: R, message: '', lastTransitionTime: '2026-01-02T03:04:05Z'}]}|supported values: \"False\", \"True\", \"Unknown\"",
                "{conditions: [{type: A, status: 'True', reason: '', message: '', lastTransitionTime: '2026-01-02T03:04:05Z'}]}|reason in body should be at least 1 chars long",
                "{conditions: [{type: A, status: 'True', reason: R, message: '', lastTransitionTime: yesterday}]}|date-time",
                "{conditions: [{type: '-', status: 'True', reason: R, message: '', lastTransitionTime: '2026-01-02T03:04:05Z'}]}|type in body should match",
                "{conditions: [{type: A, status: 'True', reason: R, lastTransitionTime: '2026-01-02T03:04:05Z'}]}|message: Required value",
            })
    void rejectsAnInvalidStatus(String status, String message) {
        String name = name();
        create("ConfigurationState", name, "{}");
        assertRejected(message, () -> writeStatus("ConfigurationState", name, status));
    }

    @Test
    void typedClassesRoundTripThroughTheClient() throws Exception {
        // Wait until these kinds can be listed.
        table("ipaddresspools");
        table("servicel2statuses");
        create("IPAddressPool", "typed", "{spec: {addresses: [198.51.100.0/30], avoidBuggyIPs: true}}");
        var pools = client.resources(IPAddressPool.class).inNamespace(NAMESPACE);
        IPAddressPool read = pools.withName("typed").require();
        assertEquals(List.of("198.51.100.0/30"), read.getSpec().addresses());
        assertTrue(read.getSpec().autoAssign() && read.getSpec().avoidBuggyIPs());
        IPAddressPool.Status status = IPAddressPool.Status.of(1, 0, 2, Long.MAX_VALUE);
        read.setStatus(status);
        pools.resource(read).patchStatus();
        assertEquals(status, pools.withName("typed").require().getStatus());
        assertFalse(pools.list().getItems().isEmpty());

        create("L2Advertisement", "typed", "{spec: {ipAddressPools: [typed]}}");
        L2Advertisement advertisement = client.resources(L2Advertisement.class)
                .inNamespace(NAMESPACE)
                .withName("typed")
                .require();
        ParsedConfig.Valid config =
                assertInstanceOf(ParsedConfig.Valid.class, ConfigParser.parse(List.of(read), List.of(advertisement)));
        assertEquals(1, config.config().advertisementsOf("typed").size());

        ServiceL2Status announced = new ServiceL2Status();
        announced.getMetadata().setGenerateName("l2-");
        announced.getMetadata().setLabels(Map.of(ServiceL2Status.NODE_LABEL, "n1"));
        var statuses = client.resources(ServiceL2Status.class).inNamespace(NAMESPACE);
        ServiceL2Status created = statuses.resource(announced).create();
        created.setStatus(new ServiceL2Status.Status("n1", "web", "shop", List.of()));
        statuses.resource(created).patchStatus();
        assertEquals(
                created.getStatus(),
                statuses.withLabel(ServiceL2Status.NODE_LABEL, "n1")
                        .list()
                        .getItems()
                        .getFirst()
                        .getStatus());

        ConfigurationState state = new ConfigurationState();
        state.getMetadata().setName("typed");
        var states = client.resources(ConfigurationState.class).inNamespace(NAMESPACE);
        state = states.resource(state).create();
        state.setStatus(new ConfigurationState.Status(
                ConfigurationState.Result.VALID,
                "",
                List.of(new ConfigurationState.Condition(
                        "Parsed", ConfigurationState.ConditionStatus.TRUE, 1L, "2026-01-02T03:04:05Z", "Read", ""))));
        states.resource(state).patchStatus();
        assertEquals(state.getStatus(), states.withName("typed").require().getStatus());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "v1beta1 BGPPeer",
                "v1beta2 BGPPeer",
                "v1beta1 BGPAdvertisement",
                "v1beta1 Community",
                "v1beta1 BFDProfile",
                "v1beta1 ServiceBGPStatus"
            })
    void strictValidationRejectsAnUnknownFieldOfABgpKind(String versionAndKind) {
        String[] parts = versionAndKind.split(" ");
        String rejection = assertThrows(
                        KubernetesClientException.class, () -> create(parts[0], parts[1], name(), "{spec: {typo: 1}}"))
                .toString();
        assertTrue(rejection.contains("unknown field \"spec.typo\""), rejection);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    v1beta2 | BGPPeer          | {peerASN: 1}                     | spec.myASN: Required
    v1beta2 | BGPPeer          | {myASN: 4294967296}              | spec.myASN
    v1beta2 | BGPPeer          | {myASN: 1, dynamicASN: any}      | spec.dynamicASN
    v1beta2 | BGPPeer          | {myASN: 1, connectTime: 1500ms}  | whole seconds
    v1beta1 | BFDProfile       | {detectMultiplier: 1}            | spec.detectMultiplier
    v1beta1 | BGPAdvertisement | {aggregationLength: 24, serviceSelectors: [{}]} | serviceSelectors need
    """)
    void bgpSchemasRejectInvalidValues(String version, String kind, String spec, String words) {
        String rejection = assertThrows(
                        KubernetesClientException.class, () -> create(version, kind, name(), "{spec: " + spec + "}"))
                .toString();
        assertTrue(rejection.contains(words), rejection);
    }

    @Test
    void gracefulRestartCannotBeChanged() {
        create(
                "v1beta2",
                "BGPPeer",
                "graceful",
                "{spec: {myASN: 4294967295, connectTime: 1m, enableGracefulRestart: true}}");
        var peer = resources("v1beta2", "BGPPeer").withName("graceful");
        String rejection = assertThrows(
                        KubernetesClientException.class,
                        () -> peer.patch(PatchContext.of(PatchType.JSON_MERGE), "spec: {enableGracefulRestart: false}"))
                .toString();
        assertTrue(rejection.contains("cannot be changed"), rejection);
    }

    /** Each object has every field of its schema. A field that has been released must stay in this table. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    bgppeers | {spec: {myASN: 1, peerASN: 2, dynamicASN: external, localASN: 3, peerAddress: 192.0.2.1, \
      interface: eth1, peerPort: 180, sourceAddress: 192.0.2.2, holdTime: 9s, keepaliveTime: 3s, connectTime: 5s, \
      routerID: 192.0.2.3, nodeSelectors: SELECTORS, password: a, passwordSecret: {name: b, namespace: c}, \
      bfdProfile: d, enableGracefulRestart: true, ebgpMultiHop: true, vrf: red, dualStackAddressFamily: true, \
      disableMP: true}}
    bgpadvertisements | {spec: {ipAddressPools: [a], ipAddressPoolSelectors: SELECTORS, nodeSelectors: SELECTORS, \
      serviceSelectors: SELECTORS, peers: [b], aggregationLength: 24, aggregationLengthV6: 64, localPref: 5, \
      asPathPrepend: 3, communities: [c]}}
    communities | {spec: {communities: [{name: a, value: "1:2"}]}}
    bfdprofiles | {spec: {receiveInterval: 10, transmitInterval: 20, detectMultiplier: 2, echoMode: true, \
      echoInterval: 30, passiveMode: true, minimumTtl: 250}}
    servicebgpstatuses | {status: {node: a, serviceName: b, serviceNamespace: c, peers: [d]}}
    """)
    void everyFieldThatAReleaseStoredSurvivesTheUpgrade(String plural, String fields) {
        String body = fields.replace(
                "SELECTORS", "[{matchLabels: {a: b}, matchExpressions: [{key: c, operator: In, values: [d]}]}]");
        Map<String, Object> expected = parse(body).getAdditionalProperties();
        var crd = crd(plural).require().getSpec();
        String kind = crd.getNames().getKind();
        storeWithoutSchema(plural, version -> {
            create(version, kind, "complete", body);
            if (expected.containsKey("status")) {
                writeStatus(kind, "complete", json(expected.get("status")));
            }
        });

        for (var version : crd.getVersions()) {
            Map<String, Object> read = resources(version.getName(), kind)
                    .withName("complete")
                    .require()
                    .getAdditionalProperties();
            assertEquals(expected, read, version.getName());
            var schema = version.getSchema().getOpenAPIV3Schema().getProperties();
            read.forEach((field, value) -> assertHasEveryField(requireNonNull(schema.get(field)), value));
        }
    }

    private static void assertHasEveryField(JSONSchemaProps schema, Object value) {
        if (value instanceof List<?> entries) {
            assertHasEveryField(schema.getItems().getSchema(), entries.getFirst());
        } else if (value instanceof Map<?, ?> fields && schema.getAdditionalProperties() == null) {
            assertEquals(schema.getProperties().keySet(), fields.keySet());
            schema.getProperties()
                    .forEach((name, field) -> assertHasEveryField(field, requireNonNull(fields.get(name))));
        }
    }

    @Test
    void aPeerStoredWithoutASchemaLosesUnknownFieldsAndIsInvalidOnlyForWrongTypes() {
        storeWithoutSchema("bgppeers", version -> {
            create(version, "BGPPeer", "unchecked", """
    {spec: {myASN: "64500", peerAddress: {v4: 192.0.2.1}, peerPort: [{a: 1}], nodeSelectors: {rack: a},
     disableMP: 0, dualStackAddressFamily: "no"}}""");
            create(version, "BGPPeer", "right", """
    {beside: 1, spec: {myASN: 64500, peerASN: 64501, peerAddress: 192.0.2.7, weight: 0.5}}""");
        });

        assertNull(resources("v1beta2", "BGPPeer").withName("right").require().get("spec", "weight"));
        // Without a limit, the response is 429 until the API server has refilled its cache.
        List<BGPPeer> peers = client.resources(BGPPeer.class)
                .inNamespace(NAMESPACE)
                .list(new ListOptionsBuilder().withLimit(1000L).build())
                .getItems();
        ParsedBgp parsed = BgpParser.parse(
                new BgpObjects(peers, List.of(), List.of(), List.of(), Map.of()), List.of(), Map.of(), BgpConfig.EMPTY);
        assertEquals(
                List.of("right"),
                parsed.config().peers().stream().map(Peer::name).toList());
        assertEquals(
                6,
                parsed.problems().stream()
                        .filter(problem -> problem.object().endsWith("/unchecked"))
                        .count(),
                parsed::toString);
        var unchecked = resources("v1beta2", "BGPPeer").withName("unchecked");
        unchecked.delete();
        assertNull(unchecked.get());
    }

    /**
     * Runs {@code store} with the storage version while the CRD has no schema, as in the first release. Like the CRDs
     * up to 0.4.0, it then keeps every field.
     */
    private static void storeWithoutSchema(String plural, Consumer<String> store) {
        var spec = crd(plural).require().getSpec();
        String kind = spec.getNames().getKind();
        String version = spec.getVersions().getLast().getName();
        crd(plural).patch(PatchContext.of(PatchType.JSON), """
    [{"op": "replace", "path": "/spec/versions/%d/schema/openAPIV3Schema",
      "value": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}]""".formatted(
                        spec.getVersions().size() - 1));
        awaitValidation(version, kind, false);
        store.accept(version);
        crd(plural)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        json(Map.of("spec", Map.of("versions", spec.getVersions()))));
        awaitValidation(version, kind, true);
    }

    /** A CRD change takes effect after a short delay. */
    private static void awaitValidation(String version, String kind, boolean checked) {
        assertTrue(Await.until(Duration.ofSeconds(20), () -> {
            try {
                create(version, kind, name(), "{spec: text}");
                return !checked;
            } catch (KubernetesClientException e) {
                return checked && e.getCode() == INVALID;
            }
        }));
    }

    private static Resource<CustomResourceDefinition> crd(String plural) {
        return client.apiextensions().v1().customResourceDefinitions().withName(plural + ".metallb.io");
    }

    private static String json(Object value) {
        return client.getKubernetesSerialization().asJson(value);
    }

    @Test
    void aPeerOfTheOldVersionIsReadInTheNewOne() {
        create(
                "v1beta1",
                "BGPPeer",
                "old",
                "{spec: {myASN: 64500, peerPort: 0, peerAddress: 192.0.2.1, bfdProfile: x}}");
        GenericKubernetesResource read =
                resources("v1beta2", "BGPPeer").withName("old").require();
        assertEquals("metallb.io/v1beta2", read.getApiVersion());
        assertEquals("192.0.2.1", read.get("spec", "peerAddress"));
        assertEquals("x", read.get("spec", "bfdProfile"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ipaddresspools|Name, Auto Assign, Avoid Buggy IPs, Addresses, Assigned, Available|Assigned IPv4, Available IPv4, Assigned IPv6, Available IPv6",
                "l2advertisements|Name, IPAddressPools, IPAddressPool Selectors, Interfaces|Node Selectors",
                "servicel2statuses|Name, Allocated Node, Service Name, Service Namespace|",
                "configurationstates|Name, Result, ErrorSummary, Age|",
                "bgppeers|Name, Address, ASN, BFD Profile, Multi Hops|",
                "bgpadvertisements|Name, IPAddressPools, IPAddressPool Selectors, Peers|Node Selectors",
                "communities|Name, Age|",
                "bfdprofiles|Name, Passive Mode, Transmit Interval, Receive Interval, Multiplier|",
                "servicebgpstatuses|Name, Node, Service Name, Service Namespace|",
            })
    void kubectlPrintsTheColumns(String plural, String columns, String wideColumns) throws Exception {
        List<String> narrow = new ArrayList<>();
        List<String> wide = new ArrayList<>();
        for (JsonNode column : table(plural).get("columnDefinitions")) {
            (column.get("priority").asInt() == 0 ? narrow : wide)
                    .add(column.get("name").asText());
        }
        assertEquals(columns, String.join(", ", narrow));
        assertEquals(wideColumns == null ? "" : wideColumns, String.join(", ", wide));
    }

    @Test
    void aTableRowShowsThePoolsSpecAndStatus() throws Exception {
        create("IPAddressPool", "row", "{spec: {addresses: [192.0.2.0/30, 2001:db8::/127]}}");
        writeStatus(
                "IPAddressPool",
                "row",
                "{assignedIPv4: 1, assignedIPv6: 2, availableIPv4: 3, availableIPv6: 0, assigned: 3, available: 3}");
        for (JsonNode row : table("ipaddresspools").get("rows")) {
            if (row.at("/cells/0").asText().equals("row")) {
                assertEquals(
                        "[\"row\",true,false,\"[\\\"192.0.2.0/30\\\",\\\"2001:db8::/127\\\"]\",3,3,1,3,2,0]",
                        row.get("cells").toString());
                return;
            }
        }
        throw new AssertionError("the pool is not in the table");
    }

    private static GenericKubernetesResource create(String kind, String name, String body) {
        return create("v1beta1", kind, name, body);
    }

    /** Uses strict validation, as {@code kubectl apply} does, so an unknown field is an error. */
    private static GenericKubernetesResource create(String version, String kind, String name, String body) {
        GenericKubernetesResource object = parse(body);
        object.setApiVersion("metallb.io/" + version);
        object.setKind(kind);
        object.getMetadata().setName(name);
        return resources(version, kind)
                .resource(object)
                .fieldValidation(Validation.STRICT)
                .create();
    }

    private static void writeStatus(String kind, String name, String status) {
        GenericKubernetesResource object =
                resources("v1beta1", kind).withName(name).require();
        object.setAdditionalProperty("status", parse("{status: " + status + "}").get("status"));
        resources("v1beta1", kind).resource(object).updateStatus();
    }

    private static GenericKubernetesResource parse(String body) {
        GenericKubernetesResource object = client.getKubernetesSerialization()
                .unmarshal("apiVersion: x/v1\nbody: " + body, GenericKubernetesResource.class);
        Map<String, Object> fields = object.get("body");
        GenericKubernetesResource parsed = new GenericKubernetesResource();
        parsed.setMetadata(new ObjectMeta());
        parsed.setAdditionalProperties(fields);
        return parsed;
    }

    private static NonNamespaceOperation<
                    GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
            resources(String version, String kind) {
        return client.genericKubernetesResources("metallb.io/" + version, kind).inNamespace(NAMESPACE);
    }

    private static void assertRejected(String message, Runnable attempt) {
        KubernetesClientException rejection = assertThrows(KubernetesClientException.class, attempt::run);
        assertEquals(INVALID, rejection.getCode(), rejection::getMessage);
        assertTrue(String.valueOf(rejection.getMessage()).contains(message), rejection::getMessage);
    }

    private static JsonNode table(String plural) throws Exception {
        // Shortly after its CRD is created, a kind is served but responds to every list with 429.
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        HttpResponse<String> response = requestTable(plural);
        while (response.code() == TOO_MANY_REQUESTS && System.nanoTime() - end < 0) {
            Thread.sleep(100);
            response = requestTable(plural);
        }
        assertEquals(200, response.code(), response.body());
        return new ObjectMapper().readTree(response.body());
    }

    /** Requests the table format, as {@code kubectl get} does. */
    private static HttpResponse<String> requestTable(String plural) throws Exception {
        URI uri = URI.create(client.getMasterUrl() + "apis/metallb.io/v1beta1/namespaces/" + NAMESPACE + "/" + plural);
        HttpClient http = client.getHttpClient();
        return http.sendAsync(
                        http.newHttpRequestBuilder()
                                .uri(uri)
                                .header("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io")
                                .build(),
                        String.class)
                .get(10, TimeUnit.SECONDS);
    }

    private static String name() {
        return "case-" + names++;
    }
}
