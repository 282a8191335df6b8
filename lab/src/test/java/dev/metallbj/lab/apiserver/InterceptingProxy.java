package dev.metallbj.lab.apiserver;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/**
 * Forwards requests to an API server as its administrator, and holds or throttles the selected ones. A request is
 * selected by a regular expression for a part of {@code METHOD PATH}. Thread-safe.
 */
public final class InterceptingProxy implements AutoCloseable {
    private static final int TOO_MANY_REQUESTS = 429;

    private final Config upstream;
    private final HttpClient client;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private volatile Optional<Pattern> held = Optional.empty();
    private volatile Optional<Pattern> throttled = Optional.empty();
    private volatile boolean hasHeldRequest;

    public InterceptingProxy(LocalApiServer apiServer) throws IOException, GeneralSecurityException {
        upstream = Config.fromKubeconfig(apiServer.kubeconfig().toFile());
        client = HttpClient.newBuilder()
                .sslContext(SSLUtils.sslContext(upstream))
                .build();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    /** Returns the configuration of a client that uses this proxy. */
    public Config config() {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                .build();
    }

    /** Holds these requests until {@link #release}. */
    public void hold(String requests) {
        held = Optional.of(Pattern.compile(requests));
    }

    public boolean hasHeldRequest() {
        return hasHeldRequest;
    }

    /** Forwards the held requests, and holds no more. */
    public void release() {
        released.complete(true);
    }

    /** Responds to these requests as an overloaded API server does. */
    public void throttle(String requests) {
        throttled = Optional.of(Pattern.compile(requests));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (matches(throttled, exchange)) {
                exchange.sendResponseHeaders(TOO_MANY_REQUESTS, -1);
                return;
            }
            if (matches(held, exchange)) {
                hasHeldRequest = true;
                released.get();
            }
            forward(exchange);
        } catch (InterruptedException | ExecutionException e) {
            throw new IOException("the proxy was closed", e);
        }
    }

    private static boolean matches(Optional<Pattern> pattern, HttpExchange exchange) {
        String request =
                exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
        return pattern.filter(selected -> selected.matcher(request).find()).isPresent();
    }

    private void forward(HttpExchange exchange) throws IOException, InterruptedException {
        String type =
                Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Content-Type"), "application/json");
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(upstream.getMasterUrl()).resolve(exchange.getRequestURI()))
                .method(
                        exchange.getRequestMethod(),
                        HttpRequest.BodyPublishers.ofByteArray(
                                exchange.getRequestBody().readAllBytes()))
                .header("Content-Type", type)
                .header("Authorization", "Bearer " + upstream.getAutoOAuthToken())
                .build();
        HttpResponse<InputStream> response = client.send(request, HttpResponse.BodyHandlers.ofInputStream());
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(response.statusCode(), 0);
        try (InputStream body = response.body()) {
            byte[] buffer = new byte[8192];
            for (int length = 0; length >= 0; length = body.read(buffer)) {
                exchange.getResponseBody().write(buffer, 0, length);
                exchange.getResponseBody().flush(); // A watch event must not wait in the buffer.
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        client.shutdownNow();
    }
}
