package dev.metallbj.lab.controller;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.metallbj.lab.apiserver.LocalApiServer;
import io.fabric8.kubernetes.client.Config;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Creates objects as kubectl does and returns the response with its warnings, which fabric8 drops. Thread-safe. */
final class RawApiClient implements AutoCloseable {

    private final HttpClient http;
    private final String server;
    private final String token;

    /** An HTTP response of the API server, with the values of its Warning headers. */
    record Response(int code, String body, List<String> warnings) {

        boolean accepted() {
            return code == 200 || code == 201;
        }

        @Override
        public String toString() {
            return code + " " + warnings + " " + body;
        }
    }

    RawApiClient(LocalApiServer server) throws IOException, GeneralSecurityException {
        Config config = Config.fromKubeconfig(Files.readString(server.kubeconfig()));
        this.server = server.url();
        this.token = config.getAutoOAuthToken() == null ? config.getOauthToken() : config.getAutoOAuthToken();
        this.http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(trusting(Base64.getDecoder().decode(config.getCaCertData())))
                .build();
    }

    /** Creates an object of the group metallb.io. */
    Response create(String namespace, String kind, String yaml) throws IOException, InterruptedException {
        return post(namespace, kind, yaml, "");
    }

    /** Sends a dry-run create request, which calls the webhooks but stores nothing. */
    Response createDryRun(String namespace, String kind, String yaml) throws IOException, InterruptedException {
        return post(namespace, kind, yaml, "&dryRun=All");
    }

    /** Returns the storage version of a kind. */
    static String storageVersion(String kind) {
        return kind.equals("BGPPeer") ? "v1beta2" : "v1beta1";
    }

    private Response post(String namespace, String kind, String yaml, String query)
            throws IOException, InterruptedException {
        String version = storageVersion(kind);
        String plural = kind.toLowerCase(Locale.ROOT).replaceFirst("y$", "ie") + "s";
        URI uri = URI.create(server + "/apis/metallb.io/" + version + "/namespaces/" + namespace + "/" + plural
                + "?fieldManager=kubectl" + query);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .timeout(Duration.ofSeconds(20))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/yaml")
                .header("Accept", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "apiVersion: metallb.io/" + version + "\nkind: " + kind + "\n" + yaml))
                .build();
        HttpResponse<byte[]> response = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
        return new Response(
                response.statusCode(),
                new String(response.body(), UTF_8),
                response.headers().allValues("Warning"));
    }

    @Override
    public void close() {
        http.close();
    }

    /** Returns a TLS context that trusts only the given PEM certificates. */
    static SSLContext trusting(byte[] pem) throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        int number = 0;
        for (var certificate :
                CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem))) {
            trusted.setCertificateEntry("authority-" + number++, certificate);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
