package dev.metallbj.runtime.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.metallbj.runtime.cli.Arguments;
import dev.metallbj.runtime.cli.CommonFlags;
import dev.metallbj.runtime.cli.StartupException;
import dev.metallbj.runtime.cli.UsageException;
import dev.metallbj.runtime.http.Access.Decision;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.runtime.tls.CertificateDirectory;
import dev.metallbj.runtime.tls.SelfSignedCertificate;
import dev.metallbj.runtime.tls.ServerTls;
import dev.metallbj.runtime.tls.TlsIdentity;
import dev.metallbj.runtime.tls.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Serves {@code /metrics}. By default it uses plain HTTP without authentication, as existing scrape configurations
 * expect. With {@code --metrics-secure} or a certificate directory, it uses HTTPS and requires an authorized token.
 */
public final class MetricsHttp {

    /** The path that is served. */
    public static final String PATH = "/metrics";

    private static final String BEARER = "Bearer ";

    private MetricsHttp() {}

    /** Like {@link #start(Arguments, Metrics, Supplier, Optional)}, on all addresses. */
    public static HttpPort start(Arguments arguments, Metrics metrics, Supplier<Access> access)
            throws UsageException, StartupException {
        return start(arguments, metrics, access, Optional.empty());
    }

    /**
     * Listens on {@code --port}, unless that is 0.
     *
     * @param access authorizes scrapes; it is created only for HTTPS
     * @param plainAddresses if present, plain HTTP is served only on loopback and on these addresses. They are polled on
     *     the port's thread
     * @throws UsageException if a {@code --tls-...} flag has an unknown value, even without HTTPS
     * @throws StartupException if the port cannot be opened or the certificate cannot be read
     */
    public static HttpPort start(
            Arguments arguments,
            Metrics metrics,
            Supplier<Access> access,
            Optional<Supplier<List<InetAddress>>> plainAddresses)
            throws UsageException, StartupException {
        TlsSettings settings = TlsSettings.from(arguments);
        int port = arguments.get(CommonFlags.PORT);
        if (port == 0) {
            return HttpPort.off();
        }
        Optional<ServerTls> tls = tls(arguments, settings);
        return tls.isEmpty() ? open(port, metrics, plainAddresses) : open(port, metrics, tls.get(), access.get());
    }

    private static Optional<ServerTls> tls(Arguments arguments, TlsSettings settings) throws StartupException {
        String directory = arguments.get(CommonFlags.METRICS_CERT_DIR);
        if (!arguments.get(CommonFlags.METRICS_SECURE)) {
            return directory.isEmpty() ? Optional.empty() : Optional.of(ServerTls.of(Path.of(directory), settings));
        }
        // With --metrics-secure, a missing certificate must not prevent the start.
        Supplier<Optional<TlsIdentity>> selfSigned = new SelfSignedCertificate();
        return Optional.of(ServerTls.of(
                directory.isEmpty() ? selfSigned : new CertificateDirectory(Path.of(directory), selfSigned), settings));
    }

    /** Serves plain HTTP. */
    static HttpPort open(int port, Metrics metrics, Optional<Supplier<List<InetAddress>>> addresses)
            throws StartupException {
        Map<String, HttpHandler> handlers = Map.of(PATH, exchange -> scrape(exchange, metrics));
        return addresses.isEmpty()
                ? HttpPort.open(CommonFlags.PORT, port, handlers, Optional.empty())
                : HttpPort.openOn(addresses.get(), CommonFlags.PORT, port, handlers);
    }

    /** Serves HTTPS. */
    static HttpPort open(int port, Metrics metrics, ServerTls tls, Access access) throws StartupException {
        Map<String, HttpHandler> handlers = Map.of(PATH, exchange -> scrapeIfAllowed(exchange, metrics, access));
        return HttpPort.open(CommonFlags.PORT, port, handlers, Optional.of(tls));
    }

    private static void scrapeIfAllowed(HttpExchange exchange, Metrics metrics, Access access) throws IOException {
        switch (access.decide(token(exchange))) {
            case Decision.Allowed _ -> scrape(exchange, metrics);
            case Decision.Denied refused -> deny(exchange, refused);
        }
    }

    /** Reads a bearer token (RFC 6750 section 2.1). The scheme is case-insensitive (RFC 9110 section 11.1). */
    private static Optional<String> token(HttpExchange exchange) {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization"))
                .filter(value -> value.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                .map(value -> value.substring(BEARER.length()).strip())
                .filter(token -> !token.isEmpty());
    }

    private static void deny(HttpExchange exchange, Decision.Denied refused) throws IOException {
        if (refused.status() == 401) {
            exchange.getResponseHeaders().set("WWW-Authenticate", "Bearer realm=\"metrics\"");
        }
        TextResponse.send(exchange, refused.status(), refused.message());
    }

    private static void scrape(HttpExchange exchange, Metrics metrics) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", Metrics.CONTENT_TYPE);
        boolean head = exchange.getRequestMethod().equals("HEAD");
        // Length 0 selects chunked encoding, so that the megabyte for 10,000 series is never held in memory.
        exchange.sendResponseHeaders(200, head ? -1 : 0);
        if (!head) {
            metrics.writeTo(exchange.getResponseBody());
        }
    }
}
