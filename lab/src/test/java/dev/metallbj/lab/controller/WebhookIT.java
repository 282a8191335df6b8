package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static dev.metallbj.lab.controller.WebhookRegistration.handshake;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.Controller;
import dev.metallbj.crd.bgp.BFDProfile;
import dev.metallbj.crd.bgp.BGPPeer;
import dev.metallbj.lab.controller.RawApiClient.Response;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.http.FreePorts;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the webhooks and their certificates with a real API server. The tests share one cluster, and each starts
 * without a webhook configuration or Secret.
 */
@Tag("api")
class WebhookIT {

    private static final String[] WEBHOOKS = {"--webhook-mode=enabled", "--webhook-port=0"};

    private static ControllerCluster cluster;
    private static WebhookRegistration registration;
    private static RawApiClient requests;

    @TempDir
    Path directory = Path.of("");

    private final List<Controller> controllers = new ArrayList<>();

    @BeforeAll
    static void startCluster() throws Exception {
        cluster = ControllerCluster.start();
        cluster.createNamespace("shop");
        registration = new WebhookRegistration(cluster.server());
        requests = new RawApiClient(cluster.server());
    }

    @AfterAll
    static void stopCluster() {
        requests.close();
        cluster.close();
    }

    @AfterEach
    void begin() {
        controllers.forEach(Controller::close);
        registration.remove();
        removeConfiguration();
    }

    private static void removeConfiguration() {
        for (String kind : List.of("IPAddressPool", "L2Advertisement", "BGPAdvertisement", "Community")) {
            cluster.client()
                    .genericKubernetesResources("metallb.io/v1beta1", kind)
                    .inNamespace(SYSTEM)
                    .delete();
        }
    }

    @Test
    void rejectsInvalidObjectsAndWarnsAboutSuspiciousOnes() throws Exception {
        run();
        Response good = pool("good", "192.0.2.0/28");
        assertTrue(good.accepted(), good::toString);
        assertEquals(List.of(), good.warnings());

        Response overlap = pool("bad", "192.0.2.8-192.0.2.20");
        assertEquals(422, overlap.code(), overlap::toString);
        for (String part : List.of("bad", "good", "192.0.2.8-192.0.2.20")) {
            assertTrue(overlap.body().contains(part), overlap::toString);
        }

        Response elsewhere = requests.create(
                "shop", "IPAddressPool", "metadata: {name: lost}\nspec: {addresses: [192.0.2.64/28]}\n");
        assertFalse(elsewhere.accepted(), elsewhere::toString);
        assertTrue(elsewhere.body().contains(SYSTEM), elsewhere::toString);

        Response star = requests.create(SYSTEM, "L2Advertisement", """
                metadata: {name: everywhere}
                spec: {nodeSelectors: [{matchLabels: {kubernetes.io/hostname: "*"}}]}
                """);
        assertTrue(star.accepted() && star.warnings().size() == 1, star::toString);
    }

    /** The pool is stored in another namespace while no webhook is registered, so the controller does not load it. */
    @Test
    void rejectsAnOversizedPoolWithoutLockingAStoredOne() throws Exception {
        String addresses = IntStream.range(0, 51_000)
                .mapToObj(i -> "'2001:db8::%x/128'".formatted(i))
                .collect(Collectors.joining(","));
        Response stored = requests.create(
                "shop",
                "IPAddressPool",
                "metadata: {name: big, finalizers: [example.com/keep]}\nspec: {addresses: [" + addresses + "]}\n");
        assertTrue(stored.accepted());
        run();

        Response rejected = pool("big", addresses);
        assertEquals(422, rejected.code());
        assertTrue(rejected.body().contains("shorten spec.addresses"), rejected::toString);

        var big = cluster.client()
                .genericKubernetesResources("metallb.io/v1beta1", "IPAddressPool")
                .inNamespace("shop")
                .withName("big");
        PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
        big.patch(merge, "{\"metadata\": {\"labels\": {\"team\": \"a\"}}}");
        big.delete();
        big.patch(merge, "{\"metadata\": {\"finalizers\": null}}");
        assertNull(big.get());
    }

    @Test
    void rejectsInvalidBgpObjectsOnCreateAndUpdate() throws Exception {
        run();
        pool("routed", "198.51.100.0/24");
        String peer = "myASN: 64500, peerASN: 64501, peerAddress: 192.0.2.1, bfdProfile: good";
        assertValidated("BGPPeer", peer, "holdTime: 1s", "it must be 3s to 65535s");
        assertValidated("BGPAdvertisement", "localPref: 5", "aggregationLength: 16", "it must be at least 24");
        assertValidated("Community", "", "communities: [{name: a, value: b}]", "is not a valid community");
        Response suspicious = requests.create(
                SYSTEM, "BFDProfile", "metadata: {name: good}\nspec: {recieveInterval: 50, echoMode: true}");
        assertTrue(suspicious.accepted(), suspicious::toString);
        for (String warning : List.of("unknown field \\\"spec.recieveInterval", "spec.echoMode")) {
            assertTrue(suspicious.warnings().toString().contains(warning), suspicious::toString);
        }
        cluster.server()
                .manifests()
                .applyText("{apiVersion: v1, kind: Node, metadata: {name: edge, labels: {rack: a}}}", SYSTEM, Map.of());
        assertRejected(
                "BGPPeer",
                "spec: {" + peer + ", nodeSelectors: [{matchLabels: {rack: a}}]}",
                "the router of BGPPeer good");
        cluster.client().nodes().withName("edge").delete();

        var profile =
                cluster.client().resources(BFDProfile.class).inNamespace(SYSTEM).withName("good");
        String inUse =
                assertThrows(KubernetesClientException.class, profile::delete).toString();
        assertTrue(inUse.contains("is used by BGPPeer good"), inUse);
        cluster.client()
                .resources(BGPPeer.class)
                .inNamespace(SYSTEM)
                .withName("good")
                .delete();
        profile.delete();
        assertNull(profile.get());
    }

    /** Asserts that the bad field is rejected on create and update. Leaves a valid object named {@code good}. */
    private static void assertValidated(String kind, String fields, String badField, String message) throws Exception {
        String bad = "spec: {" + badField + ", " + fields + "}";
        assertRejected(kind, bad, message);
        Response good = requests.create(SYSTEM, kind, "metadata: {name: good}\nspec: {" + fields + "}");
        assertTrue(good.accepted() && good.warnings().isEmpty(), good::toString);
        var stored = cluster.client()
                .genericKubernetesResources("metallb.io/" + RawApiClient.storageVersion(kind), kind)
                .inNamespace(SYSTEM)
                .withName("good");
        String change = assertThrows(
                        KubernetesClientException.class, () -> stored.patch(PatchContext.of(PatchType.JSON_MERGE), bad))
                .toString();
        assertTrue(change.contains(message), change);
    }

    private static void assertRejected(String kind, String yaml, String message) throws Exception {
        Response response = requests.create(SYSTEM, kind, "metadata: {name: bad}\n" + yaml);
        assertTrue(response.code() == 422 && response.body().contains(message), response::toString);
    }

    @Test
    void peersAreWrittenAndReadInEitherVersion() throws Exception {
        run();
        registration.awaitConversion();
        for (String version : List.of("v1beta1", "v1beta2")) {
            cluster.server().manifests().applyText("""
                            apiVersion: metallb.io/%s
                            kind: BGPPeer
                            metadata: {name: from-%s}
                            spec: {myASN: 64500, peerASN: 64501, keepaliveTime: 30s, peerAddress: 192.0.2.1, peerPort: 1179, vrf: from-%s}
                            """.formatted(version, version, version), SYSTEM, Map.of());
        }
        Map<String, Object> spec = new HashMap<>(
                Map.of("myASN", 64500, "peerASN", 64501, "keepaliveTime", "30s", "peerAddress", "192.0.2.1"));
        spec.putAll(Map.of("peerPort", 1179, "disableMP", false, "dualStackAddressFamily", false));
        for (String version : List.of("v1beta1", "v1beta2")) {
            var peers = cluster.client().genericKubernetesResources("metallb.io/" + version, "BGPPeer");
            // The API server fills its cache for a version on the first request.
            await(
                    "peers as " + version,
                    () -> served(() -> peers.inNamespace(SYSTEM).list()));
            List<GenericKubernetesResource> found =
                    peers.inNamespace(SYSTEM).list().getItems();
            assertEquals(2, found.size());
            for (GenericKubernetesResource peer : found) {
                assertEquals("metallb.io/" + version, peer.getApiVersion());
                spec.put("vrf", peer.getMetadata().getName());
                assertEquals(spec, peer.getAdditionalProperties().get("spec"));
            }
        }
        cluster.client()
                .genericKubernetesResources("metallb.io/v1beta1", "BGPPeer")
                .inNamespace(SYSTEM)
                .delete();
    }

    private static boolean served(Runnable request) {
        try {
            request.run();
            return true;
        } catch (KubernetesClientException e) {
            return false;
        }
    }

    @Test
    void callsTakeLessThan200Ms() throws Exception {
        run();
        long[] took = new long[20];
        for (int i = 0; i < took.length; i++) {
            long begin = System.nanoTime();
            assertTrue(tryPool().accepted());
            took[i] = (System.nanoTime() - begin) / 1_000_000;
        }
        Arrays.sort(took);
        System.out.printf("create with webhook: median %d ms, longest %d ms%n", took[10], took[19]);
        assertTrue(took[10] < 200, () -> Arrays.toString(took));
    }

    @Test
    void aMissingConfigurationIsReportedAndAwaited() throws Exception {
        Controller controller = start();
        await(
                "the readiness check gives the reason",
                () -> controller
                        .health()
                        .readinessFailures()
                        .toString()
                        .contains(
                                "webhooks: ValidatingWebhookConfiguration metallb-webhook-configuration does not exist"));
        registration.create(controller.webhookPort());
        awaitReady(controller);

        cluster.client()
                .admissionRegistration()
                .v1()
                .validatingWebhookConfigurations()
                .withName("metallb-webhook-configuration")
                .delete();
        await(
                "not ready after the deletion",
                () -> !controller.health().readinessFailures().isEmpty());
        registration.create(controller.webhookPort());
        awaitReady(controller);
        registration.awaitValidation();
        assertTrue(tryPool().accepted());
    }

    @Test
    void aRestartWritesNothing() throws Exception {
        Controller first = run();
        Map<String, String> secret = registration.secret();
        first.close();
        String before = registration.resourceVersion();
        Controller second = start("--webhook-port=" + first.webhookPort());
        awaitReady(second);
        assertTrue(tryPool().accepted());
        assertEquals(before, registration.resourceVersion());
        assertEquals(secret, registration.secret());
    }

    @Test
    void aDeletedEmptiedOrCorruptSecretIsRestored() throws Exception {
        Controller controller = run();
        Map<String, String> secret = registration.secret();
        List<Runnable> damages = List.of(
                registration::deleteSecret,
                registration::emptySecret,
                () -> registration.overwriteSecret("tls.crt", "garbage"),
                () -> registration.overwriteSecret("tls.key", secret.getOrDefault("ca.key", "")));
        String before = registration.resourceVersion();
        for (Runnable damage : damages) {
            var intact = registration.secretVersion();
            damage.run();
            // The controller may already have restored the data, so only the resourceVersion shows the damage.
            assertNotEquals(intact, registration.secretVersion());
            awaitRestored(secret);
            assertTrue(tryPool().accepted());
        }
        assertEquals(List.of(), controller.health().readinessFailures());
        assertEquals(before, registration.resourceVersion(), "the webhook configuration is unchanged");
    }

    @Test
    void aCorruptSecretIsReplacedAtStartup() throws Exception {
        Controller first = run();
        String ca = registration.secret().getOrDefault("ca.crt", "");
        first.close();
        registration.overwriteSecret("ca.key", "garbage");
        Controller second = start();
        registration.create(second.webhookPort());
        awaitReady(second);
        registration.awaitValidation();
        assertNotEquals(ca, registration.secret().getOrDefault("ca.crt", ""));
        assertTrue(tryPool().accepted());
    }

    @Test
    void anEmptiedOrOverwrittenCaBundleIsRestored() throws Exception {
        run();
        String bundle = registration.bundle();
        assertEquals(registration.secret().get("ca.crt"), bundle);
        for (String other : List.of("", registration.secret().getOrDefault("tls.crt", ""))) {
            registration.overwriteBundle(other);
            await("the bundle is back", () -> registration.bundle().equals(bundle));
        }
        registration.awaitValidation();
        assertTrue(tryPool().accepted());
    }

    @Test
    void replicasThatStartTogetherShareOneCertificate() throws Exception {
        // The API server calls only the first replica, so the test checks each certificate directly.
        Controller one = start();
        Controller two = start();
        registration.create(one.webhookPort());
        awaitReady(one);
        awaitReady(two);
        registration.awaitValidation();
        String ca = registration.secret().getOrDefault("ca.crt", "");
        assertEquals(ca, registration.bundle());
        assertEquals(handshake(one.webhookPort(), ca), handshake(two.webhookPort(), ca));
        assertTrue(tryPool().accepted());

        // Both replicas react to the deletion. The slower one finds the Secret that it would have written.
        Map<String, String> secret = registration.secret();
        registration.deleteSecret();
        registration.overwriteBundle("");
        await("the bundle is back", () -> registration.bundle().equals(ca));
        assertEquals(Map.of(), registration.secret(), "the bundle does not wait for the Secret");
        awaitRestored(secret);
        Thread.sleep(500);
        assertEquals(secret, registration.secret());
        assertEquals(ca, registration.bundle());
    }

    /** The controller waits 10 s before it restores a deleted Secret, but not for one that is damaged. */
    private static void awaitRestored(Map<String, String> secret) {
        Duration delay = Duration.ofSeconds(registration.secretVersion().isEmpty() ? 10 : 0);
        assertTrue(
                Await.until(
                        ControllerCluster.TIMEOUT.plus(delay),
                        () -> registration.secret().equals(secret)),
                "the Secret is not back");
    }

    @Test
    @Tag("slow")
    void waitsForTheApiServerAtStartup() throws Exception {
        cluster.server().stop();
        Controller controller = start();
        try {
            await(
                    "the readiness check gives the reason",
                    () -> controller.health().readinessFailures().stream()
                            .anyMatch(line -> line.startsWith("webhooks: ") && !line.contains("no certificate yet")));
        } finally {
            cluster.server().start();
        }
        registration.create(controller.webhookPort());
        awaitReady(controller);
        registration.awaitValidation();
        assertTrue(tryPool().accepted());
    }

    @Test
    void webhookOnlyModeAssignsNoIps() throws Exception {
        cluster.client().leases().inNamespace(SYSTEM).delete();
        Controller controller = start("--webhook-mode=onlywebhook");
        registration.create(controller.webhookPort());
        awaitReady(controller);
        registration.awaitValidation();
        assertTrue(pool("green", "192.0.2.0/24").accepted());
        cluster.create("shop", "web");
        Response rejected = pool("bad", "192.0.2.0/33");
        assertFalse(rejected.accepted(), rejected::toString);
        Thread.sleep(500);
        assertEquals(List.of(), cluster.ips("shop", "web"));
        assertEquals(
                List.of(), cluster.client().leases().inNamespace(SYSTEM).list().getItems());
        cluster.delete("shop", "web");
    }

    @Test
    void anExternalCertificateIsUsedUnchanged() throws Exception {
        Controller first = run();
        first.close();
        Map<String, String> created = registration.secret();
        write(created);
        registration.deleteSecret();
        String before = registration.resourceVersion();

        Controller controller =
                start("--webhook-port=" + first.webhookPort(), "--disable-cert-rotation", "--cert-dir=" + directory);
        awaitReady(controller);
        assertTrue(tryPool().accepted());
        assertEquals(before, registration.resourceVersion(), "the CA bundle of an external certificate is unchanged");
        assertEquals(Map.of(), registration.secret());
    }

    @Test
    void thePackagedControllerCreatesCertificates() throws Exception {
        int port = FreePorts.next();
        registration.create(port);
        ProcessBuilder builder = new ProcessBuilder(
                        ProjectFiles.dist()
                                .resolve("controller/bin/metallb-controller")
                                .toString(),
                        "--namespace=" + SYSTEM,
                        "--port=0",
                        "--health-probe-port=0",
                        "--webhook-port=" + port)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile());
        builder.environment()
                .putAll(Map.of(
                        "KUBECONFIG", cluster.server().kubeconfig().toString(),
                        "JAVA_HOME", System.getProperty("java.home")));
        Process process = builder.start();
        try {
            boolean created = Await.until(
                    Duration.ofSeconds(30), () -> !registration.bundle().isEmpty());
            assertTrue(created, () -> read(directory.resolve("log")));
            assertEquals(registration.secret().get("ca.crt"), registration.bundle());
            handshake(port, registration.bundle());
        } finally {
            process.destroy();
            process.waitFor();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Test
    void sampleManifestsAreAccepted() throws Exception {
        run();
        int accepted = 0;
        for (Path file : manifests(ProjectFiles.get("lab/manifests"))) {
            accepted += apply(Files.readString(file));
            removeConfiguration();
        }
        System.out.println(accepted + " objects accepted");
        assertTrue(accepted >= 14, () -> "too few sample objects were found");
    }

    /** Applies each metallb.io object in the system namespace, and returns how many were accepted. */
    private static int apply(String text) {
        int accepted = 0;
        for (String document : text.split("(?m)^---.*$", -1)) {
            if (document.contains("apiVersion: metallb.io/")) {
                accepted += cluster.server()
                        .manifests()
                        .applyText(
                                document.replaceAll("(?m)^  namespace: .*$", "  namespace: " + SYSTEM),
                                SYSTEM,
                                Map.of())
                        .size();
            }
        }
        return accepted;
    }

    private static List<Path> manifests(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    // Skip Helm values.
                    .filter(file -> !file.getFileName().toString().startsWith("values"))
                    .sorted()
                    .toList();
        }
    }

    private void write(Map<String, String> secret) throws IOException {
        for (String key : List.of("tls.crt", "tls.key")) {
            Files.writeString(directory.resolve(key), secret.getOrDefault(key, ""));
        }
    }

    private Controller start(String... flags) {
        List<String> all = new ArrayList<>(List.of(WEBHOOKS));
        all.addAll(List.of(flags));
        Controller controller = cluster.startController(all.toArray(String[]::new));
        controllers.add(controller);
        return controller;
    }

    /** Starts a controller, registers its webhooks, and waits until the API server calls them. */
    private Controller run() {
        Controller controller = start();
        registration.create(controller.webhookPort());
        awaitReady(controller);
        registration.awaitValidation();
        return controller;
    }

    private static void awaitReady(Controller controller) {
        await(
                "ready, but " + controller.health().readinessFailures(),
                () -> controller.health().readinessFailures().isEmpty());
    }

    private static Response pool(String name, String addresses) throws Exception {
        return requests.create(
                SYSTEM, "IPAddressPool", "metadata: {name: %s}\nspec: {addresses: [%s]}\n".formatted(name, addresses));
    }

    private static Response tryPool() throws Exception {
        return requests.createDryRun(
                SYSTEM, "IPAddressPool", "metadata: {name: tried}\nspec: {addresses: [203.0.113.0/24]}\n");
    }
}
