package dev.metallbj.runtime.kubernetes.transport;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One request, and its response on the way to the consumer, who gets each part and the end only on demand. The methods of {@link AsyncBody} are for any
 * thread, the others for the loop's.
 */
final class Call implements AsyncBody, ResponseParser.Listener {

    private record Response(HttpRequest request, int code, Map<String, List<String>> headers, AsyncBody body)
            implements HttpResponse<AsyncBody> {
        @Override
        public List<String> headers(String name) {
            return headers.getOrDefault(name.toLowerCase(Locale.ROOT), List.of());
        }

        @Override
        public Optional<HttpResponse<?>> previousResponse() {
            return Optional.empty();
        }
    }

    private final StandardHttpRequest request;
    private final byte[] encoded;
    private final AsyncBody.Consumer<List<ByteBuffer>> consumer;
    private final Executor loop;
    private final long madeAt = System.nanoTime();
    private final CompletableFuture<HttpResponse<AsyncBody>> response = new CompletableFuture<>();
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    private List<ByteBuffer> pieces = new ArrayList<>();
    private @Nullable Response head;
    private @Nullable IOException failure;
    private long demand;
    private boolean ended;

    /** @throws IOException as {@link RequestEncoder#encode} */
    Call(StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer, Executor loop) throws IOException {
        this.request = request;
        this.encoded = RequestEncoder.encode(request);
        this.consumer = consumer;
        this.loop = loop;
    }

    String method() {
        return request.method();
    }

    byte[] encoded() {
        return encoded;
    }

    /** Completes when the head has come. Any thread. */
    CompletableFuture<HttpResponse<AsyncBody>> response() {
        return response;
    }

    /** Nanoseconds until the head has to be there. A body has no limit. */
    long timeLeft(long now) {
        Duration timeout = request.getTimeout();
        return head != null || timeout == null || timeout.isZero() ? Long.MAX_VALUE : madeAt + timeout.toNanos() - now;
    }

    /** Whether the consumer has taken all that came. */
    boolean isDrained() {
        return pieces.isEmpty();
    }

    @Override
    public void head(int status, Map<String, List<String>> fields) {
        head = new Response(request, status, fields, this);
    }

    @Override
    public void content(ByteBuffer piece) {
        pieces.add(piece);
    }

    void complete() {
        ended = true;
        deliver();
    }

    void fail(IOException cause) {
        failure = cause;
        if (head == null) {
            response.completeExceptionally(cause);
        }
        complete();
    }

    /** Hands on what has come, as far as it is asked for. */
    void deliver() {
        if (head != null && !response.isDone()) {
            response.complete(head);
        }
        if (demand > 0 && !isDrained() && !done.isDone()) {
            demand--;
            List<ByteBuffer> taken = pieces;
            pieces = new ArrayList<>();
            try {
                consumer.consume(taken, this);
            } catch (Exception refused) {
                done.completeExceptionally(refused);
            }
        }
        if (demand > 0 && ended) {
            if (failure == null) {
                done.complete(null);
            } else {
                done.completeExceptionally(failure);
            }
        }
    }

    @Override
    public void consume() {
        loop.execute(() -> {
            demand++;
            deliver();
        });
    }

    @Override
    public CompletableFuture<Void> done() {
        return done;
    }

    @Override
    public void cancel() {
        done.cancel(false);
        // In the same turn the loop closes the connection.
        loop.execute(() -> pieces.clear());
    }
}
