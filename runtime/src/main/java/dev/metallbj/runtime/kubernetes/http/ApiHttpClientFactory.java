package dev.metallbj.runtime.kubernetes.http;

import dev.metallbj.runtime.thread.WorkThreads;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLParameters;

/** Creates the HTTP client of one Kubernetes client, and owns the thread that reads its responses. Thread-safe. */
public final class ApiHttpClientFactory implements HttpClient.Factory, AutoCloseable {

    private final ThreadPoolExecutor readerThread = WorkThreads.lasting("kubernetes-http");
    private final KeyExchangeOffer offer = new KeyExchangeOffer(readerThread);
    private final CertificateAddresses certificateAddresses = new CertificateAddresses();
    private final Set<TimedExchange> exchanges = ConcurrentHashMap.newKeySet();
    private final Config config;
    private final ApiTimeouts timeouts;
    private final Optional<ApiProxy> proxy;
    private final ServerAddresses addresses;
    private volatile boolean closed;

    /** Creates a factory for the API server that {@code config} names. It removes fabric8's own proxy settings. */
    public ApiHttpClientFactory(Config config, ApiTimeouts timeouts, Optional<ApiProxy> proxy) {
        this(config, timeouts, proxy, InetAddress::getAllByName);
    }

    ApiHttpClientFactory(
            Config config, ApiTimeouts timeouts, Optional<ApiProxy> proxy, ServerAddresses.Resolver resolver) {
        config.setHttpProxy(null);
        config.setHttpsProxy(null);
        this.config = config;
        this.timeouts = timeouts;
        this.proxy = proxy;
        this.addresses = new ServerAddresses(URI.create(config.getMasterUrl()), resolver);
    }

    /** Runs a task on the thread that reads responses. The task must not block. */
    public void runOnReader(Runnable task) {
        readerThread.execute(task);
    }

    /** Returns a builder for the configuration that was given to the constructor. */
    @Override
    public HttpClient.Builder newBuilder(Config ignored) {
        return newBuilder();
    }

    @Override
    public HttpClient.Builder newBuilder() {
        HttpClient.Factory jdk = new JdkHttpClientFactory() {
            @Override
            protected java.net.http.HttpClient.Builder createNewHttpClientBuilder() {
                return java.net.http.HttpClient.newBuilder().executor(readerThread);
            }

            // Runs last, so these settings replace those of fabric8.
            @Override
            protected void additionalConfig(java.net.http.HttpClient.Builder builder) {
                SSLParameters tls = TlsPreference.parameters();
                addresses.serverName().ifPresent(name -> tls.setServerNames(List.of(name)));
                builder.sslParameters(tls)
                        .sslContext(ReloadingSslContext.create(config, addresses.host(), offer, certificateAddresses))
                        .followRedirects(java.net.http.HttpClient.Redirect.NEVER);
            }
        };
        HttpClient.Builder builder = jdk.newBuilder(config);
        builder.tag(certificateAddresses);
        proxy.ifPresent(selected -> selected.configure(builder));
        return ApiHttpClient.Builder.wrapping(builder, this);
    }

    ServerAddresses addresses() {
        return addresses;
    }

    /** Creates an exchange that fails when this factory is closed. */
    TimedExchange newExchange(
            HttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer, Consumer<Throwable> failureListener) {
        boolean watch = RequestQuery.isWatch(request);
        Duration idleTimeout = watch ? timeouts.watchIdle() : timeouts.response();
        TimedExchange exchange =
                new TimedExchange(consumer, failureListener, offer, watch, idleTimeout, this::runOnReader);
        exchanges.add(exchange);
        var _ = exchange.done().whenComplete((_, _) -> exchanges.remove(exchange));
        if (closed) {
            exchange.abort(closedException());
        }
        return exchange;
    }

    /** Returns how long a request without its own timeout waits for the response headers. */
    Duration defaultTimeout() {
        return timeouts.response();
    }

    /** Fails all current and later requests. Does not block. */
    @Override
    public void close() {
        closed = true;
        exchanges.forEach(exchange -> exchange.abort(closedException()));
        // The JDK client stops only when it is garbage collected, and it fails with a stack trace if its executor
        // rejects a task before that. So the thread is left to time out.
        readerThread.setKeepAliveTime(1, TimeUnit.SECONDS);
        readerThread.allowCoreThreadTimeOut(true);
    }

    private static IOException closedException() {
        return new IOException("the client is closed");
    }
}
