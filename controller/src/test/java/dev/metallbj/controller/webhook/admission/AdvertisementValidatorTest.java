package dev.metallbj.controller.webhook.admission;

import static dev.metallbj.controller.webhook.admission.WebhookFixture.ADVERTISEMENTS;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.controller.webhook.admission.WebhookFixture.Response;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks which L2Advertisements are allowed, and their warnings. */
class AdvertisementValidatorTest {
    private final WebhookFixture webhook = new WebhookFixture();

    @AfterEach
    void close() {
        webhook.close();
    }

    @Test
    void reportsAllProblemsInOneResponse() {
        Response response = webhook.advertisement(
                "x",
                "{ipAddressPools: [a, a], nodeSelectors: [{matchLabels: {'b c': d}}], serviceSelectors: [{}, {}]}");
        assertFalse(response.allowed());
        assertEquals(
                List.of(
                        "L2Advertisement metallb-system/x: spec.ipAddressPools[1] \"a\" is listed twice; remove one",
                        "L2Advertisement metallb-system/x: spec.nodeSelectors[0].matchLabels \"b c: d\" has the label name \"b"
                                + " c\"; it must be 1 to 63 letters, digits, - _ or . that start and end with a letter or digit",
                        "L2Advertisement metallb-system/x: spec.serviceSelectors[1] is the same as spec.serviceSelectors[0];"
                                + " remove one"),
                List.of(response.message().split("\n", -1)));
    }

    @Test
    void allowsAnAdvertisementWhilePoolsAreInvalid() {
        webhook.pool("a", "{addresses: [192.0.2.0/28]}");
        webhook.stored("a").setSpec(null);
        Response response = webhook.advertisement("x", "{ipAddressPools: [a]}");
        assertTrue(response.allowed());
        assertEquals(List.of(), response.warnings());
    }

    @Test
    void deniesAdvertisementsInOtherNamespaces() {
        Map<String, Object> object = WebhookFixture.object("L2Advertisement", "x", "shop", Map.of());
        assertEquals(
                "L2Advertisement shop/x: metadata.namespace \"shop\" is not the controller's namespace, so"
                        + " the object would have no effect; create it in the namespace \"metallb-system\"",
                webhook.review(ADVERTISEMENTS, "L2Advertisement", object, Optional.empty())
                        .message());
        assertTrue(webhook.review(ADVERTISEMENTS, "L2Advertisement", Optional.empty(), Optional.of(object))
                .allowed());
    }

    @Test
    void allowsAdvertisementsOfAnotherInstallation() {
        Map<String, Object> object =
                WebhookFixture.object("L2Advertisement", "x", WebhookFixture.OTHER_INSTALLATION, Map.of());
        Response response = webhook.review(ADVERTISEMENTS, "L2Advertisement", object, Optional.empty());
        assertTrue(response.allowed(), response::message);
        assertEquals(List.of(), response.warnings());
    }

    /** A common setup: a default advertisement, and a restricted one for the same pool in another directory. */
    @Test
    void warnsThatADefaultAdvertisementOverridesRestrictions() throws IOException {
        webhook.pool("default-pool", "{addresses: [192.0.2.0/28]}");
        assertEquals(
                List.of(),
                applyFile("gitops/default/l2advertisement.yaml", "default-l2-advertisement")
                        .warnings());
        assertEquals(
                List.of(
                        "L2Advertisement metallb-system/example: nodeSelectors, interfaces have no effect for pool"
                                + " default-pool, which L2Advertisement default-l2-advertisement announces without restrictions"),
                applyFile("gitops/layer2-options/l2advertisement.yaml", "example")
                        .warnings());
        // Applies the same objects in reverse order.
        webhook.advertisements.remove("default-l2-advertisement");
        assertEquals(
                List.of("L2Advertisement metallb-system/default-l2-advertisement: announces pool default-pool"
                        + " without restrictions, so nodeSelectors, interfaces of L2Advertisement example have no"
                        + " effect there"),
                applyFile("gitops/default/l2advertisement.yaml", "default-l2-advertisement")
                        .warnings());
    }

    @Test
    void warnsThatServiceSelectorsStopTheAnnouncementOfASharedIp() {
        webhook.pool("lan", "{addresses: [192.0.2.0/28]}");
        webhook.pool("dmz", "{addresses: [192.0.2.16/28]}");
        Map<String, String> shared = Map.of("metallb.io/allow-shared-ip", "key");
        Stream.of(
                        webhook.service("shop", "dns", 1, shared, "192.0.2.1"),
                        webhook.service("shop", "alone", 2, Map.of(), "192.0.2.2"),
                        webhook.service("shop", "other-pool", 3, shared, "192.0.2.17"))
                .forEach(service -> service.setMetadata(service.getMetadata()
                        .edit()
                        .addToLabels("tier", "front")
                        .build()));
        webhook.service("shop", "unlabeled", 4, shared, "192.0.2.3");

        Response response =
                webhook.advertisement("x", "{ipAddressPools: [lan], serviceSelectors: [{matchLabels: {tier: front}}]}");
        assertTrue(response.allowed());
        assertEquals(
                List.of("L2Advertisement metallb-system/x: spec.serviceSelectors match Services with"
                        + " metallb.io/allow-shared-ip, so layer 2 mode does not announce shop/dns; select shared IPs"
                        + " only with an L2Advertisement that has no serviceSelectors"),
                response.warnings());
        assertEquals(
                List.of(), webhook.advertisement("x", "{ipAddressPools: [lan]}").warnings());
    }

    @Test
    void splitsWarningsWithLongNames() {
        String pool = "p".repeat(63);
        webhook.pool(pool, "{addresses: [192.0.2.0/28]}");
        webhook.advertisement("d".repeat(63), "{}");
        List<String> warnings =
                webhook.advertisement("x".repeat(63), "{interfaces: [eth0]}").warnings();
        assertEquals(2, warnings.size());
        assertTrue(warnings.stream().allMatch(warning -> warning.length() <= 256));
        assertEquals(
                "L2Advertisement metallb-system/" + "x".repeat(63) + ": interfaces have no effect for pool " + pool
                        + ", which L2Advertisement " + "d".repeat(63) + " announces without restrictions",
                warnings.get(0) + " " + warnings.get(1).substring("... ".length()));
    }

    @Test
    void warnsAboutUnknownPoolsAndWildcardValues() {
        List<String> warnings = webhook.advertisement(
                        "x", "{ipAddressPools: [zzz], nodeSelectors: [{matchLabels: {kubernetes.io/hostname: '*'}}]}")
                .warnings();
        assertEquals(
                List.of(
                        "L2Advertisement metallb-system/x: spec.nodeSelectors[0].matchLabels"
                                + " \"kubernetes.io/hostname: *\" matches any value of the label; the standard Kubernetes"
                                + " equivalent is the Exists operator in matchExpressions",
                        "L2Advertisement metallb-system/x: spec.ipAddressPools[0] \"zzz\" is not an IPAddressPool in this namespace,"
                                + " so nothing is announced for it"),
                warnings);
    }

    @Test
    void allowsAnAdvertisementIfTheApiServerIsUnavailable() {
        webhook.outage = "cannot read the L2Advertisements: no response from the API server within 2 s";
        assertEquals(
                List.of("L2Advertisement metallb-system/x was not validated against other objects: " + webhook.outage),
                webhook.advertisement("x", "{}").warnings());
    }

    /** Uses the configuration that the chart renders. */
    private static String manifest() throws IOException {
        return Arrays.stream(Files.readString(Path.of("../deploy/metallb.yaml")).split("(?m)^---$"))
                .filter(document -> document.contains("kind: ValidatingWebhookConfiguration"))
                .findFirst()
                .orElseThrow();
    }

    /** Every path in this project's manifest and in MetalLB's webhook configuration must be served. */
    @Test
    void theManifestNamesPathsThatExist() throws IOException {
        TreeSet<String> paths = new TreeSet<>();
        new ObjectMapper()
                .valueToTree(new KubernetesSerialization().unmarshal(manifest(), Map.class))
                .get("webhooks")
                .forEach(hook -> paths.add(hook.at("/clientConfig/service/path").asText()));
        TreeSet<String> handled =
                new TreeSet<>(new AdmissionWebhooks(webhook.stored(), "ns", "", List::of, Map::of, List::of)
                        .handlers()
                        .keySet());
        assertTrue(handled.containsAll(paths), paths + " and " + handled);
        paths.add("/validate-metallb-io-v1beta1-bgppeer"); // Used by MetalLB 0.13.
        assertEquals(paths, handled);
    }

    private Response applyFile(String file, String name) throws IOException {
        Map<?, ?> object =
                new KubernetesSerialization().unmarshal(Files.readString(Path.of("../lab/manifests", file)), Map.class);
        assertEquals(name, ((Map<?, ?>) requireNonNull(object.get("metadata"))).get("name"));
        return webhook.advertisement(name, WebhookFixture.text(requireNonNull(object.get("spec"))));
    }
}
