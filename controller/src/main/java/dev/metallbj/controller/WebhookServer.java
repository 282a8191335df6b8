package dev.metallbj.controller;

import com.sun.net.httpserver.HttpHandler;
import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.webhook.ConversionWebhook;
import dev.metallbj.controller.webhook.admission.AdmissionWebhooks;
import dev.metallbj.controller.webhook.certificate.CaBundleCheck;
import dev.metallbj.controller.webhook.certificate.CertificateReconciler;
import dev.metallbj.controller.webhook.certificate.Lifetimes;
import dev.metallbj.controller.webhook.certificate.ServiceHost;
import dev.metallbj.runtime.cli.Arguments;
import dev.metallbj.runtime.cli.CommonFlags;
import dev.metallbj.runtime.cli.StartupException;
import dev.metallbj.runtime.cli.UsageException;
import dev.metallbj.runtime.http.Health;
import dev.metallbj.runtime.http.HttpPort;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.tls.ServerTls;
import dev.metallbj.runtime.tls.TlsSettings;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Serves the webhooks over HTTPS, and runs the rotation of the server's certificate. */
final class WebhookServer implements AutoCloseable {

    private final HttpPort port;
    private final Optional<CertificateReconciler> rotation;

    private WebhookServer(HttpPort port, Optional<CertificateReconciler> rotation) {
        this.port = port;
        this.rotation = rotation;
    }

    /**
     * Opens the port. Unless rotation is disabled, handshakes fail until {@link #start} has obtained a certificate.
     *
     * @param namespace the controller's namespace
     * @param services the cached Services; called on the server's threads
     * @param nodes maps each node address to a node's name; called on the server's threads
     * @param valuesObjects the objects that are kept in sync with the chart values, such as {@code IPAddressPool lan}
     * @throws UsageException if a {@code --tls-*} flag has an unknown value
     * @throws StartupException if the port cannot be opened or the certificate in {@code --cert-dir} cannot be read
     */
    static WebhookServer open(
            Arguments arguments,
            KubernetesClient client,
            String namespace,
            Health health,
            Supplier<List<Service>> services,
            Supplier<Map<IpAddress, String>> nodes,
            Supplier<List<String>> valuesObjects)
            throws UsageException, StartupException {
        TlsSettings settings = TlsSettings.from(arguments);
        Map<String, HttpHandler> handlers = new HashMap<>(new AdmissionWebhooks(
                        client, namespace, arguments.get(CommonFlags.LB_CLASS), services, nodes, valuesObjects)
                .handlers());
        handlers.put(ConversionWebhook.PATH, ConversionWebhook.handler());
        if (arguments.get(ControllerFlags.DISABLE_CERT_ROTATION)) {
            // The tool that provides the certificate must also maintain the CA bundles.
            ServerTls tls = ServerTls.of(Path.of(arguments.get(ControllerFlags.CERT_DIR)), settings);
            return new WebhookServer(open(arguments, handlers, tls), Optional.empty());
        }
        CertificateReconciler rotation = new CertificateReconciler(
                client,
                new ServiceHost(namespace, arguments.get(ControllerFlags.CERT_SERVICE_NAME)),
                arguments.get(ControllerFlags.WEBHOOK_SECRET),
                Lifetimes.DEFAULT,
                Clock.systemUTC(),
                health.condition("webhooks", "no certificate yet"));
        ServerTls tls = ServerTls.of(rotation::identity, settings);
        return new WebhookServer(open(arguments, handlers, tls), Optional.of(rotation));
    }

    private static HttpPort open(Arguments arguments, Map<String, HttpHandler> handlers, ServerTls tls)
            throws StartupException {
        int number = arguments.get(ControllerFlags.WEBHOOK_PORT);
        return HttpPort.openForPosts(ControllerFlags.WEBHOOK_PORT, number, handlers, tls);
    }

    /** Starts the certificate rotation and returns immediately. */
    void start() {
        rotation.ifPresent(reconciler -> reconciler.start(port.port()));
    }

    /** Returns the check of the CA bundle, or empty if another tool manages the certificate. */
    Optional<CaBundleCheck> caBundleCheck() {
        return rotation.map(CertificateReconciler::caBundleCheck);
    }

    /** Returns the TCP port. */
    int port() {
        return port.port();
    }

    @Override
    public void close() {
        rotation.ifPresent(CertificateReconciler::close);
        port.close();
    }
}
