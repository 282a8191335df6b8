package dev.metallbj.runtime.kubernetes.transport;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketResponse;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Gives fabric8's requests to the {@link ConnectionLoop}. Follows no redirects and has no WebSockets. Any thread. */
final class DirectClient extends StandardHttpClient<DirectClient, Transport, DirectClient.Settings> {

    /** What fabric8 collects from its configuration. Clients that are derived from one share its connections. */
    static final class Settings extends StandardHttpClientBuilder<DirectClient, Transport, Settings> {
        private final URI server;

        Settings(Transport transport, URI server) {
            super(transport);
            this.server = server;
        }

        @Override
        public HttpClient build() {
            return client == null
                    ? new DirectClient(this, new Origin(server, sslContext, connectTimeout), new AtomicBoolean())
                    : new DirectClient(this, client.origin, client.getClosed());
        }

        @Override
        protected Settings newInstance(Transport transport) {
            return new Settings(transport, server);
        }
    }

    private final Origin origin;
    private final ConnectionLoop loop;

    private DirectClient(Settings settings, Origin origin, AtomicBoolean closed) {
        super(settings, closed);
        this.origin = origin;
        this.loop = settings.getClientFactory().loop();
    }

    @Override
    public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
            StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        if (!origin.serves(request.uri())) {
            throw new IllegalArgumentException(request.uri() + " is not at the API server, " + origin);
        }
        try {
            Call call = new Call(request, consumer, loop);
            // fabric8 tells of a failure only where it repeats requests.
            var _ = call.response().whenComplete((response, failure) -> {
                if (failure != null) {
                    builder.getInterceptors().values().forEach(one -> one.afterConnectionFailure(request, failure));
                }
            });
            loop.send(origin, call);
            return call.response();
        } catch (IOException malformed) {
            return CompletableFuture.failedFuture(malformed);
        }
    }

    @Override
    public CompletableFuture<WebSocketResponse> buildWebSocketDirect(
            StandardWebSocketBuilder request, WebSocket.Listener listener) {
        throw new UnsupportedOperationException("no WebSockets: configure the client with onlyHttpWatches");
    }

    @Override
    protected void doClose() {
        loop.close();
    }
}
