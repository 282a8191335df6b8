package dev.metallbj.runtime.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.runtime.cli.Arguments;
import dev.metallbj.runtime.cli.CommandLine;
import dev.metallbj.runtime.cli.CommonFlags;
import dev.metallbj.runtime.http.Access.Decision;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.runtime.tls.SelfSignedCertificate;
import dev.metallbj.runtime.tls.ServerTls;
import dev.metallbj.runtime.tls.TlsIdentity;
import dev.metallbj.runtime.tls.TlsSettings;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code --metrics-secure}, which falls back to a self-signed certificate. */
class SecureMetricsTest {

    private final Metrics metrics = new Metrics();

    @TempDir
    Path directory = Path.of("");

    @Test
    void aClientThatTrustsTheCertificateAcceptsItAtEachNameAndAddress() throws Exception {
        TlsIdentity own = new SelfSignedCertificate().get().orElseThrow();
        TlsSettings settings = new TlsSettings(List.of("TLSv1.3", "TLSv1.2"), List.of(), List.of());
        ServerTls tls = ServerTls.of(() -> Optional.of(own), settings);
        try (HttpPort port = MetricsHttp.open(0, metrics, tls, _ -> new Decision.Allowed());
                HttpClient client = HttpClient.newBuilder()
                        .sslContext(trusting(own.certificate()))
                        .build()) {
            for (String host : List.of("localhost", "127.0.0.1")) {
                assertEquals(200, get(client, host, port.port()).statusCode());
            }
        }
    }

    @Test
    void theCertificateNamesThisHostAndIsValidAtAnyTime() throws Exception {
        SelfSignedCertificate source = new SelfSignedCertificate();
        X509Certificate certificate = source.get().orElseThrow().certificate();
        assertSame(certificate, source.get().orElseThrow().certificate(), "the certificate is created once");
        certificate.verify(certificate.getPublicKey());
        for (String time : List.of("1970-01-02T00:00:00Z", "2026-01-01T00:00:00Z", "2999-01-01T00:00:00Z")) {
            certificate.checkValidity(Date.from(Instant.parse(time)));
        }
        List<String> names = new ArrayList<>();
        certificate
                .getSubjectAlternativeNames()
                .forEach(name -> names.add(name.getLast().toString()));
        String host = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        assertTrue(names.containsAll(List.of(host, "localhost", "127.0.0.1")), names::toString);
        assertTrue(names.size() <= 10, names::toString);
        assertEquals(3, certificate.getVersion());
    }

    /** A directory is reloaded at most every two seconds, so three ports share one wait. */
    @Test
    void theDirectoryIsUsedAsSoonAsItHasAValidCertificate(@TempDir Path repaired, @TempDir Path emptied)
            throws Exception {
        writeBrokenCertificate(repaired);
        Certificates.write(emptied, "EC", "pkcs8");
        try (HttpPort brokenPort = startWith(directory);
                HttpPort repairedPort = startWith(repaired);
                HttpPort emptiedPort = startWith(emptied)) {
            assertEquals("CN=metallb-metrics", subject(brokenPort.port()));
            assertEquals("CN=metallb-metrics", subject(repairedPort.port()));
            assertEquals("CN=EC", subject(emptiedPort.port()));

            writeBrokenCertificate(directory);
            Certificates.write(repaired, "EC", "pkcs8");
            Files.delete(emptied.resolve("tls.key"));
            Thread.sleep(2100);

            assertEquals("CN=metallb-metrics", subject(brokenPort.port()));
            assertEquals("CN=EC", subject(repairedPort.port()));
            assertEquals("CN=EC", subject(emptiedPort.port()), "the last valid certificate stays in use");
        }
    }

    @Test
    void secureRequiresAuthorizationAndFalseServesPlainHttp() throws Exception {
        try (HttpPort port = MetricsHttp.start(
                        arguments("--metrics-secure", "--port=" + FreePorts.next()),
                        metrics,
                        () -> _ -> new Decision.Denied(403, "want another"));
                HttpClient client = client()) {
            assertEquals(403, get(client, "127.0.0.1", port.port()).statusCode());
        }
        try (HttpPort port = MetricsHttp.start(
                        arguments("--metrics-secure=false", "--port=" + FreePorts.next()), metrics, () -> {
                            throw new AssertionError("plain HTTP needs no authorization");
                        });
                HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest plain = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port.port() + "/metrics"))
                    .build();
            assertEquals(
                    200,
                    client.send(plain, HttpResponse.BodyHandlers.discarding()).statusCode());
        }
    }

    @Test
    void onlyPlainHttpIsLimitedToSomeAddresses() throws Exception {
        for (boolean secure : List.of(true, false)) {
            Arguments arguments = arguments("--metrics-secure=" + secure, "--port=" + FreePorts.next());
            try (HttpPort port = MetricsHttp.start(
                            arguments, metrics, () -> _ -> new Decision.Allowed(), Optional.of(List::of));
                    HttpClient client = client()) {
                if (secure) {
                    assertEquals(200, get(client, "127.0.0.2", port.port()).statusCode());
                } else {
                    assertThrows(ConnectException.class, () -> get(client, "127.0.0.2", port.port()));
                }
            }
        }
    }

    private HttpPort startWith(Path directory) throws Exception {
        Arguments arguments =
                arguments("--metrics-secure", "--metrics-cert-dir=" + directory, "--port=" + FreePorts.next());
        return MetricsHttp.start(arguments, metrics, () -> _ -> new Decision.Allowed());
    }

    private static void writeBrokenCertificate(Path directory) throws Exception {
        Files.writeString(directory.resolve("tls.crt"), "broken");
        Files.writeString(directory.resolve("tls.key"), "broken");
    }

    private static Arguments arguments(String... flags) throws Exception {
        return new CommandLine("test", "", CommonFlags.ALL, List.of()).parse(List.of(flags), Map.of());
    }

    /** Uses a new client, because an existing connection would still show the old certificate. */
    private static String subject(int port) throws Exception {
        try (HttpClient client = client()) {
            return ((X509Certificate) get(client, "127.0.0.1", port)
                            .sslSession()
                            .orElseThrow()
                            .getPeerCertificates()[0])
                    .getSubjectX500Principal()
                    .getName();
        }
    }

    private static HttpClient client() throws Exception {
        return HttpClient.newBuilder().sslContext(TrustsAnyone.context()).build();
    }

    private static HttpResponse<Void> get(HttpClient client, String host, int port) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://" + host + ":" + port + "/metrics"))
                .build();
        return client.send(request, HttpResponse.BodyHandlers.discarding());
    }

    private static SSLContext trusting(X509Certificate certificate) throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("it", certificate);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
