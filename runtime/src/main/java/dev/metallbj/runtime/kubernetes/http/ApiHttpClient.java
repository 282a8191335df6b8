package dev.metallbj.runtime.kubernetes.http;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketResponse;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Runs fabric8's interceptors, and sends each request through fabric8's JDK client as a {@link TimedExchange}.
 * Thread-safe.
 *
 * <p>An interceptor alone cannot do this: it can neither cancel a request, nor see it fail while retries are disabled.
 */
final class ApiHttpClient extends StandardHttpClient<ApiHttpClient, ApiHttpClientFactory, ApiHttpClient.Builder> {

    /** Holds the interceptors and tags of a client. Derived clients share the JDK client and its connections. */
    static final class Builder extends StandardHttpClientBuilder<ApiHttpClient, ApiHttpClientFactory, Builder> {
        private final StandardHttpClient<?, ?, ?> jdk;
        private final boolean proxied;

        private Builder(ApiHttpClientFactory factory, StandardHttpClient<?, ?, ?> jdk, boolean proxied) {
            super(factory);
            this.jdk = jdk;
            this.proxied = proxied;
        }

        /** Builds the JDK client, and takes over the interceptors and tags that fabric8 has configured for it. */
        static Builder wrapping(HttpClient.Builder jdkBuilder, ApiHttpClientFactory factory) {
            var configured = (StandardHttpClientBuilder<?, ?, ?>) jdkBuilder;
            var jdk = (StandardHttpClient<?, ?, ?>) configured.build();
            Builder builder = new Builder(factory, jdk, configured.getProxyAddress() != null);
            builder.interceptors.putAll(configured.getInterceptors());
            builder.tags.putAll(configured.getTags());
            return builder;
        }

        @Override
        public HttpClient build() {
            return new ApiHttpClient(this);
        }

        @Override
        protected Builder newInstance(ApiHttpClientFactory factory) {
            return new Builder(factory, jdk, proxied);
        }
    }

    private final ApiHttpClientFactory factory;
    private final StandardHttpClient<?, ?, ?> jdk;
    private final boolean proxied;

    private ApiHttpClient(Builder builder) {
        super(
                builder,
                builder.getClient() == null
                        ? new AtomicBoolean()
                        : builder.getClient().getClosed());
        this.factory = builder.getClientFactory();
        this.jdk = builder.jdk;
        this.proxied = builder.proxied;
    }

    @Override
    public CompletableFuture<HttpResponse<AsyncBody>> consumeBytes(
            HttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        return request.method().equals("GET")
                ? ColdCacheRetry.send(() -> super.consumeBytes(request, consumer))
                : super.consumeBytes(request, consumer);
    }

    @Override
    public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
            StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        Duration requested = request.getTimeout();
        Duration timeout = requested != null && requested.isPositive() ? requested : factory.defaultTimeout();
        long start = System.nanoTime();
        LongSupplier deadline = RequestDeadline.of(start, timeout);
        URI uri = factory.addresses().route(request.uri());
        TimedExchange exchange = factory.newExchange(request, consumer, failure -> onFailure(request, uri, failure));
        return exchange.start(
                start, deadline, receiver -> jdk.consumeBytesDirect(prepare(request, uri, deadline), receiver));
    }

    private void onFailure(HttpRequest request, URI uri, Throwable failure) {
        if (!proxied && (failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException)) {
            factory.addresses().connectFailed(uri);
        }
        builder.getInterceptors().values().forEach(interceptor -> interceptor.afterConnectionFailure(request, failure));
    }

    /** Copies a request for the JDK client. The copy has no timeout, because the exchange enforces it. */
    private static StandardHttpRequest prepare(StandardHttpRequest request, URI uri, LongSupplier deadline)
            throws IOException {
        StandardHttpRequest.Builder copy = new StandardHttpRequest.Builder();
        copy.uri(uri);
        for (Map.Entry<String, List<String>> header : request.headers().entrySet()) {
            for (String value : header.getValue()) {
                copy.header(header.getKey(), checkedValue(header.getKey(), value));
            }
        }
        byte[] body = body(request);
        if (body.length == 0) {
            copy.method(request.method(), request.getContentType(), null);
        } else {
            copy.method(request.method(), request.getContentType(), new ExpiringBody(body, deadline), body.length);
        }
        return copy.build();
    }

    private static String checkedValue(String name, String value) throws ProtocolException {
        // A token file may end with a line break.
        String stripped = value.strip();
        if (stripped.indexOf('\r') >= 0 || stripped.indexOf('\n') >= 0) {
            // The JDK's own message would quote the value, which may be a secret.
            throw new ProtocolException("the header field " + name + " has a line break; remove it");
        }
        return stripped;
    }

    private static byte[] body(StandardHttpRequest request) throws IOException {
        return switch (request.body()) {
            case StandardHttpRequest.StringBodyContent text -> text.getContent().getBytes(StandardCharsets.UTF_8);
            case StandardHttpRequest.ByteArrayBodyContent bytes -> bytes.getContent();
            case StandardHttpRequest.InputStreamBodyContent stream ->
                stream.getContent().readAllBytes();
            case null, default -> new byte[0];
        };
    }

    @Override
    public CompletableFuture<WebSocketResponse> buildWebSocketDirect(
            StandardWebSocketBuilder request, WebSocket.Listener listener) {
        throw new UnsupportedOperationException("no WebSockets: configure the client with onlyHttpWatches");
    }

    @Override
    protected void doClose() {
        factory.close();
        jdk.close();
    }
}
