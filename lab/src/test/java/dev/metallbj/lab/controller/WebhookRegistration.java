package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.project.ProjectFiles;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Manages the objects that the webhooks need: their configuration, the BGPPeer CRD, the Service and the Secret. */
final class WebhookRegistration {

    static final String SECRET = "metallb-webhook-cert";

    private static final String CONFIGURATION = "metallb-webhook-configuration";
    private static final String HOST = "metallb-webhook-service." + SYSTEM + ".svc";

    private final LocalApiServer server;

    WebhookRegistration(LocalApiServer server) {
        this.server = server;
    }

    /** Registers the webhooks at a local port. The API server reaches it through an ExternalName Service. */
    void create(int port) {
        server.manifests().applyText("""
                        apiVersion: v1
                        kind: Service
                        metadata: {name: metallb-webhook-service}
                        spec: {type: ExternalName, externalName: 127.0.0.1}
                        """, SYSTEM, Map.of());
        Map<String, String> here = Map.of("port: 443", "port: " + port);
        server.manifests().applyText(document("name: bgppeers.metallb.io"), SYSTEM, here);
        server.manifests().applyText(configuration(), SYSTEM, here);
    }

    /**
     * Returns the chart's webhook configuration as with {@code crds.validationFailurePolicy: Fail}, which rejects pools
     * and advertisements while the webhook is unreachable.
     */
    private static String configuration() {
        String document = document("kind: ValidatingWebhookConfiguration");
        for (int i = 0; i < 2; i++) {
            document = document.replaceFirst("failurePolicy: Ignore", "failurePolicy: Fail");
        }
        return document;
    }

    private static String document(String content) {
        try {
            return Arrays.stream(Files.readString(ProjectFiles.get("deploy/metallb.yaml"))
                            .split("(?m)^---$"))
                    .filter(one -> one.contains(content))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException("deploy/metallb.yaml", e);
        }
    }

    /**
     * Waits until the API server calls the validating webhooks. It reads their configuration from a cache, which may
     * still lack the CA bundle when the controller becomes ready.
     */
    void awaitValidation() {
        String reversed = "192.0.2.9-192.0.2.1";
        ControllerCluster.await(
                "the API server calls the validating webhook",
                () -> createDryRun("IPAddressPool", Map.of("addresses", List.of(reversed)))
                        .filter(error -> error.contains(reversed))
                        .isPresent());
    }

    /** Waits until the API server converts BGPPeers. A new CA bundle in the CRD takes effect after a short delay. */
    void awaitConversion() {
        ControllerCluster.await(
                "the API server converts BGPPeers", () -> tryToConvert().isEmpty());
    }

    /** Creates a v1beta1 BGPPeer in a dry run, which calls the conversion webhook. Returns the error, if any. */
    Optional<String> tryToConvert() {
        return createDryRun("BGPPeer", Map.of("myASN", 64500, "peerASN", 64501, "peerAddress", "192.0.2.1"));
    }

    private Optional<String> createDryRun(String kind, Map<String, Object> spec) {
        GenericKubernetesResource object = new GenericKubernetesResource();
        object.setApiVersion("metallb.io/v1beta1");
        object.setKind(kind);
        object.setMetadata(new ObjectMetaBuilder().withName("tried").build());
        object.setAdditionalProperty("spec", spec);
        try {
            server.client()
                    .genericKubernetesResources(object.getApiVersion(), kind)
                    .inNamespace(SYSTEM)
                    .resource(object)
                    .dryRun(true)
                    .create();
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return Optional.of(e.toString());
        }
    }

    /** Deletes the webhook configuration and the Secret, which restores the state before installation. */
    void remove() {
        configurations().withName(CONFIGURATION).delete();
        deleteSecret();
    }

    /** Returns the PEM CA bundle of the webhooks, or an empty string if it is missing or they differ. */
    String bundle() {
        Set<String> bundles = get().getWebhooks().stream()
                .map(webhook ->
                        Objects.requireNonNullElse(webhook.getClientConfig().getCaBundle(), ""))
                .collect(Collectors.toSet());
        return bundles.size() == 1
                ? new String(Base64.getDecoder().decode(bundles.iterator().next()), UTF_8)
                : "";
    }

    /** Replaces the CA bundle of the first webhook. */
    void overwriteBundle(String pem) {
        String value = Base64.getEncoder().encodeToString(pem.getBytes(UTF_8));
        configurations().withName(CONFIGURATION).patch(PatchContext.of(PatchType.JSON), """
                        [{"op": "replace", "path": "/webhooks/0/clientConfig/caBundle", "value": "%s"}]
                        """.formatted(value));
    }

    String resourceVersion() {
        return get().getMetadata().getResourceVersion();
    }

    ValidatingWebhookConfiguration get() {
        return configurations().withName(CONFIGURATION).require();
    }

    private io.fabric8.kubernetes.client.dsl.NonNamespaceOperation<
                    ValidatingWebhookConfiguration,
                    ?,
                    io.fabric8.kubernetes.client.dsl.Resource<ValidatingWebhookConfiguration>>
            configurations() {
        return server.client().admissionRegistration().v1().validatingWebhookConfigurations();
    }

    /** Returns the Secret's decoded data, or an empty map if it does not exist. */
    Map<String, String> secret() {
        Secret secret =
                server.client().secrets().inNamespace(SYSTEM).withName(SECRET).get();
        return Optional.ofNullable(secret).map(Secret::getData).orElse(Map.of()).entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        entry -> new String(Base64.getDecoder().decode(entry.getValue()), UTF_8)));
    }

    /** Returns the Secret's resourceVersion, if it exists. */
    Optional<String> secretVersion() {
        Secret secret =
                server.client().secrets().inNamespace(SYSTEM).withName(SECRET).get();
        return Optional.ofNullable(secret).map(found -> found.getMetadata().getResourceVersion());
    }

    void deleteSecret() {
        server.client().secrets().inNamespace(SYSTEM).withName(SECRET).delete();
    }

    /** Changes one key of the Secret. */
    void overwriteSecret(String key, String text) {
        server.client().secrets().inNamespace(SYSTEM).withName(SECRET).edit(secret -> {
            secret.getData().put(key, Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
            return secret;
        });
    }

    /** Removes all keys from the Secret. */
    void emptySecret() {
        server.client()
                .secrets()
                .inNamespace(SYSTEM)
                .withName(SECRET)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"data\": null}");
    }

    /**
     * Connects to a port, verifies the certificate as the API server does, and returns it.
     *
     * @param bundle the only trusted certificates, in PEM format
     */
    static X509Certificate handshake(int port, String bundle) throws IOException, GeneralSecurityException {
        try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), port);
                SSLSocket socket = (SSLSocket) RawApiClient.trusting(bundle.getBytes(UTF_8))
                        .getSocketFactory()
                        .createSocket(plain, HOST, port, true)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return (X509Certificate)
                    List.of(socket.getSession().getPeerCertificates()).getFirst();
        }
    }
}
