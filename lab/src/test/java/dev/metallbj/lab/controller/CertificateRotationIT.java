package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import dev.metallbj.controller.webhook.ConversionWebhook;
import dev.metallbj.controller.webhook.admission.AdmissionWebhooks;
import dev.metallbj.controller.webhook.certificate.CertificateReconciler;
import dev.metallbj.controller.webhook.certificate.Lifetimes;
import dev.metallbj.controller.webhook.certificate.ServiceHost;
import dev.metallbj.lab.controller.RawApiClient.Response;
import dev.metallbj.runtime.cli.Flag;
import dev.metallbj.runtime.cli.ValueType;
import dev.metallbj.runtime.http.Health;
import dev.metallbj.runtime.http.HttpPort;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.tls.CertificateExtensions;
import dev.metallbj.runtime.tls.CertificateWriter;
import dev.metallbj.runtime.tls.CertificateWriter.Content;
import dev.metallbj.runtime.tls.ServerTls;
import dev.metallbj.runtime.tls.TlsSettings;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Files;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLException;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that webhook calls succeed while certificates are renewed, and if the controller's clock is wrong. */
@Tag("api")
class CertificateRotationIT {

    /**
     * Renews the CA every 8 s and the serving certificate every 4 s. Each CA renewal rewrites the BGPPeer CRD, which
     * takes seconds on a busy machine.
     */
    private static final Lifetimes SHORT_LIFETIMES = new Lifetimes(
            Duration.ofSeconds(20),
            Duration.ofSeconds(12),
            Duration.ofSeconds(12),
            Duration.ofSeconds(8),
            Duration.ofSeconds(1),
            Duration.ofHours(12));

    private static final Duration TEST_DURATION = Duration.ofSeconds(18);
    private static final Duration CALL_INTERVAL = Duration.ofMillis(50);

    /** The minimum permissions that the webhooks need. The replicas have no others. */
    private static final String ROLES = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: webhooks}
            rules:
            - {apiGroups: [""], resources: [secrets], verbs: [create]}
            - {apiGroups: [""], resources: [secrets], resourceNames: [metallb-webhook-cert], verbs: [get, list, watch, patch]}
            - {apiGroups: [metallb.io], resources: [ipaddresspools, l2advertisements, bgppeers], verbs: [list]}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: webhooks}
            rules:
            - apiGroups: [admissionregistration.k8s.io]
              resources: [validatingwebhookconfigurations]
              resourceNames: [metallb-webhook-configuration]
              verbs: [get, list, watch, patch]
            - apiGroups: [apiextensions.k8s.io]
              resources: [customresourcedefinitions]
              resourceNames: [bgppeers.metallb.io]
              verbs: [get, list, watch, patch]
            - {apiGroups: [""], resources: [namespaces], verbs: [list]}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: webhooks}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: webhooks}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: webhooks}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: webhooks}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: webhooks}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: webhooks}]
            """;

    @Test
    void noCallFailsWhileEverythingIsRenewed() throws Exception {
        try (ControllerCluster cluster = startWithRoles();
                RawApiClient requests = new RawApiClient(cluster.server());
                Replica one = new Replica(cluster);
                Replica two = new Replica(cluster)) {
            WebhookRegistration registration = new WebhookRegistration(cluster.server());
            registration.create(one.port.port());
            await(
                    "ready",
                    () -> one.health.readinessFailures().isEmpty()
                            && two.health.readinessFailures().isEmpty());

            registration.awaitValidation();
            registration.awaitConversion();
            assertThrows(
                    KubernetesClientException.class,
                    () -> one.client.secrets().inNamespace(SYSTEM).list(),
                    "the roles must be enforced");

            List<String> failures = new ArrayList<>();
            Set<X509Certificate> servingCertificates = new HashSet<>();
            Set<String> caCertificates = new HashSet<>();
            int calls = 0;
            long end = System.nanoTime() + TEST_DURATION.toNanos();
            while (System.nanoTime() < end) {
                Response response = requests.createDryRun(
                        SYSTEM, "IPAddressPool", "metadata: {name: tried}\nspec: {addresses: [192.0.2.0/24]}\n");
                if (!response.accepted()) {
                    failures.add(response.toString());
                }
                registration.tryToConvert().ifPresent(failures::add);
                long read = System.nanoTime();
                String bundle = registration.bundle();
                for (Replica replica : List.of(one, two)) {
                    handshake(replica, bundle, read).ifPresent(servingCertificates::add);
                }
                caCertificates.add(registration.secret().getOrDefault("ca.crt", ""));
                calls++;
                Thread.sleep(CALL_INTERVAL);
            }
            System.out.printf(
                    "%d calls, %d serving certificates, %d CAs, bundle of %d%n",
                    calls,
                    servingCertificates.size(),
                    caCertificates.size(),
                    registration.bundle().split("BEGIN", -1).length - 1);
            assertEquals(List.of(), failures);
            assertTrue(
                    servingCertificates.size() >= 4 && caCertificates.size() >= 2, "too few certificates were renewed");
            assertTrue(registration.bundle().contains(registration.secret().getOrDefault("ca.crt", "none")));
        }
    }

    @Test
    void aControllerWhoseClockIsAheadReplacesACertificateThatIsNotValidYet() throws Exception {
        Clock ahead = Clock.offset(Clock.systemUTC(), Duration.ofHours(9));
        try (ControllerCluster cluster = startWithRoles()) {
            storeCertificates(cluster, ahead.instant().minus(Duration.ofHours(1)));
            try (Replica replica = new Replica(cluster, Lifetimes.DEFAULT, ahead)) {
                WebhookRegistration registration = new WebhookRegistration(cluster.server());
                registration.create(replica.port.port());
                registration.awaitValidation();
                assertTrue(registration.bundle().contains(registration.secret().getOrDefault("ca.crt", "none")));
            }
        }
    }

    /** Creates the Secret with certificates that are valid for ten years from {@code start}. */
    private static void storeCertificates(ControllerCluster cluster, Instant start) throws Exception {
        Instant end = start.plus(Duration.ofDays(3650));
        X500Principal caName = new X500Principal("O=metallb,CN=metallb-webhook-ca");
        KeyPair ca = CertificateWriter.newKey();
        KeyPair serving = CertificateWriter.newKey();
        Content caContent = new Content(caName, ca.getPublic(), start, end, CertificateExtensions.ofCa());
        Content servingContent = new Content(
                new X500Principal("CN=webhook"),
                serving.getPublic(),
                start,
                end,
                List.of(CertificateExtensions.names(List.of("metallb-webhook-service." + SYSTEM + ".svc"), List.of())));
        Map<String, String> data = Map.of(
                "ca.crt",
                        pem(
                                "CERTIFICATE",
                                CertificateWriter.write(caContent, caName, ca.getPrivate())
                                        .getEncoded()),
                "ca.key", pem("PRIVATE KEY", ca.getPrivate().getEncoded()),
                "tls.crt",
                        pem(
                                "CERTIFICATE",
                                CertificateWriter.write(servingContent, caName, ca.getPrivate())
                                        .getEncoded()),
                "tls.key", pem("PRIVATE KEY", serving.getPrivate().getEncoded()));
        cluster.client()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(SYSTEM)
                        .withName(WebhookRegistration.SECRET)
                        .endMetadata()
                        .withStringData(data)
                        .build())
                .create();
    }

    private static String pem(String label, byte[] der) {
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                .formatted(label, Base64.getMimeEncoder().encodeToString(der));
    }

    /**
     * Opens a new TLS connection to a replica, as the API server would.
     *
     * @return empty if the handshake failed because a busy machine let the bundle outlive the propagation delay
     */
    private static Optional<X509Certificate> handshake(Replica replica, String bundle, long read) throws Exception {
        try {
            return Optional.of(WebhookRegistration.handshake(replica.port.port(), bundle));
        } catch (SSLException e) {
            if (System.nanoTime() - read > SHORT_LIFETIMES.propagation().toNanos()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static ControllerCluster startWithRoles() {
        ControllerCluster cluster = ControllerCluster.start();
        cluster.server().manifests().applyText(ROLES, SYSTEM, Map.of());
        return cluster;
    }

    /** The webhook server and certificate rotation of one controller. */
    private static final class Replica implements AutoCloseable {

        private final Health health = new Health();
        private final KubernetesClient client;
        private final CertificateReconciler rotation;
        private final HttpPort port;

        Replica(ControllerCluster cluster) throws Exception {
            this(cluster, SHORT_LIFETIMES, Clock.systemUTC());
        }

        Replica(ControllerCluster cluster, Lifetimes lifetimes, Clock clock) throws Exception {
            Config config =
                    Config.fromKubeconfig(Files.readString(cluster.server().kubeconfig()));
            config.setImpersonateUsername("webhooks");
            client = Clients.connect(config, "metallb-controller");
            rotation = new CertificateReconciler(
                    client,
                    new ServiceHost(SYSTEM, "metallb-webhook-service"),
                    WebhookRegistration.SECRET,
                    lifetimes,
                    clock,
                    health.condition("webhooks", "no certificate yet"));
            Map<String, HttpHandler> handlers =
                    new HashMap<>(new AdmissionWebhooks(client, SYSTEM, "", List::of, Map::of, List::of).handlers());
            handlers.put(ConversionWebhook.PATH, ConversionWebhook.handler());
            port = HttpPort.openForPosts(
                    Flag.of("webhook-port", ValueType.port(), 0, ""),
                    0,
                    handlers,
                    ServerTls.of(rotation::identity, new TlsSettings(List.of("TLSv1.3"), List.of(), List.of())));
            rotation.start(port.port());
        }

        @Override
        public void close() {
            rotation.close();
            port.close();
            client.close();
        }
    }
}
