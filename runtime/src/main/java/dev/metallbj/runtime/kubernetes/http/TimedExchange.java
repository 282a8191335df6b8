package dev.metallbj.runtime.kubernetes.http;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.utils.Utils;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One request and its response, with a deadline for the response headers and an idle timeout for the body. The JDK
 * client would wait for the rest of a body forever. Either timeout closes the connection.
 *
 * <p>The response and its body are delivered on the client's reader thread. All methods are thread-safe.
 */
public final class TimedExchange implements AsyncBody {

    /** Sends the request, and passes the response body to a receiver. */
    interface Sender {
        CompletableFuture<HttpResponse<AsyncBody>> send(AsyncBody.Consumer<List<ByteBuffer>> receiver)
                throws IOException;
    }

    private record Response(HttpResponse<?> original, AsyncBody body) implements HttpResponse<AsyncBody> {
        @Override
        public int code() {
            return original.code();
        }

        @Override
        public List<String> headers(String name) {
            return original.headers(name);
        }

        @Override
        public Map<String, List<String>> headers() {
            return original.headers();
        }

        @Override
        public HttpRequest request() {
            return original.request();
        }

        @Override
        public Optional<HttpResponse<?>> previousResponse() {
            return Optional.empty();
        }
    }

    private final java.util.function.Consumer<Throwable> failureListener;
    private final KeyExchangeOffer offer;
    private final boolean watch;
    private final Duration idleTimeout;
    private final Executor reader;
    private final CompletableFuture<HttpResponse<AsyncBody>> response = new CompletableFuture<>();
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final AtomicBoolean ended = new AtomicBoolean();

    /** Released at the end, because it may hold a whole list page while a pooled connection refers to this object. */
    private volatile AsyncBody.@Nullable Consumer<List<ByteBuffer>> consumer;

    private volatile Future<?> pending = CompletableFuture.completedFuture(null);
    private volatile @Nullable AsyncBody source;
    private volatile CompletableFuture<Void> timer = CompletableFuture.completedFuture(null);

    /** Whether the consumer is waiting for data. The time that it spends on earlier data does not count as idle. */
    private volatile boolean waiting;

    private volatile long waitingSince;

    /**
     * Creates an exchange that has not been sent yet.
     *
     * @param failureListener is called if the server or the network causes the request to fail
     * @param watch whether the body is a watch, whose end is routine and is not reported to the listener
     */
    TimedExchange(
            AsyncBody.Consumer<List<ByteBuffer>> consumer,
            java.util.function.Consumer<Throwable> failureListener,
            KeyExchangeOffer offer,
            boolean watch,
            Duration idleTimeout,
            Executor reader) {
        this.consumer = consumer;
        this.failureListener = failureListener;
        this.offer = offer;
        this.watch = watch;
        this.idleTimeout = idleTimeout;
        this.reader = reader;
        var _ = done.whenComplete((_, _) -> {
            this.consumer = null;
            timer.complete(null);
        });
    }

    /** Sends the request. The result completes when the response headers arrive, or fails at the deadline. */
    CompletableFuture<HttpResponse<AsyncBody>> start(long start, LongSupplier deadline, Sender sender) {
        scheduleDeadlineCheck(start, deadline);
        send(sender);
        return response;
    }

    /** The check does not wait for the reader thread, so it also cancels a request that is still queued there. */
    private void scheduleDeadlineCheck(long start, LongSupplier deadline) {
        long due = deadline.getAsLong();
        CompletableFuture<Void> check = schedule(Runnable::run, due - System.nanoTime(), () -> {
            if (deadline.getAsLong() != due) {
                scheduleDeadlineCheck(start, deadline);
            } else if (source == null) {
                fail(noResponse(Duration.ofNanos(Math.max(0, due - start))));
            }
        });
        var _ = response.whenComplete((_, _) -> check.complete(null));
    }

    /** Returns the failure of a request that timed out. */
    public static HttpTimeoutException noResponse(Duration timeout) {
        return new HttpTimeoutException("the API server did not respond within " + seconds(timeout));
    }

    private void send(Sender sender) {
        if (ended.get()) {
            return;
        }
        boolean wasNarrow = offer.isNarrow();
        CompletableFuture<HttpResponse<AsyncBody>> sent;
        try {
            sent = sender.send((buffers, _) -> deliver(buffers));
        } catch (IOException | RuntimeException e) {
            abort(e);
            return;
        }
        pending = sent;
        if (ended.get()) {
            sent.cancel(true); // A concurrent abort may have run before the field was set.
        }
        var _ = sent.whenComplete((headers, failure) -> reader.execute(() -> {
            if (failure == null) {
                beginBody(headers);
            } else if (wasNarrow && offer.widenAfter(failure)) {
                send(sender); // The handshake failed, so the server has not seen the request.
            } else {
                fail(failure);
            }
        }));
    }

    private void beginBody(HttpResponse<AsyncBody> headers) {
        AsyncBody body = headers.body();
        source = body;
        if (ended.get()) {
            body.cancel();
            return;
        }
        scheduleIdleCheck(idleTimeout.toNanos());
        response.complete(new Response(headers, this));
        var _ = body.done()
                .whenComplete((_, failure) -> reader.execute(() -> {
                    if (failure != null) {
                        fail(failure);
                    } else if (ended.compareAndSet(false, true)) {
                        done.complete(null);
                    }
                }));
    }

    private void deliver(List<ByteBuffer> buffers) {
        waiting = false;
        var target = consumer;
        if (target != null) {
            try {
                target.consume(buffers, this);
            } catch (Exception e) {
                abort(e);
            }
        }
    }

    @Override
    public void consume() {
        waitingSince = System.nanoTime();
        waiting = true;
        AsyncBody body = source;
        if (body != null) {
            // The JDK delivers buffered data on the thread that asks for it.
            reader.execute(body::consume);
        }
    }

    @Override
    public CompletableFuture<Void> done() {
        return done;
    }

    @Override
    public void cancel() {
        abort(new CancellationException());
    }

    /** Returns whether the consumer has been waiting for data since before {@code time}, in {@link System#nanoTime}. */
    public boolean isIdleSince(long time) {
        return waiting && waitingSince - time < 0;
    }

    /** Closes the connection and ends the body with {@code cause}, without notifying the failure listener. */
    public void abort(Throwable cause) {
        if (ended.compareAndSet(false, true)) {
            end(cause);
        }
    }

    private void fail(Throwable failure) {
        if (ended.compareAndSet(false, true)) {
            Throwable cause = explain(failure);
            try {
                if (!watch || source == null) {
                    failureListener.accept(cause);
                }
            } finally {
                end(cause);
            }
        }
    }

    /** Unwraps a failure, and adds the message that the JDK's {@link ConnectException} often lacks. */
    private static Throwable explain(Throwable failure) {
        Throwable cause = failure.getCause();
        if (failure instanceof CompletionException && cause != null) {
            return explain(cause);
        }
        if (failure instanceof ConnectException && failure.getMessage() == null) {
            return new ConnectException(
                            "cannot connect to the API server: connection refused, no route or unknown host")
                    .initCause(cause);
        }
        return failure;
    }

    private void end(Throwable cause) {
        // Cancel the request before reporting the failure. Otherwise a failed request could still be sent.
        pending.cancel(true);
        AsyncBody body = source;
        if (body != null) {
            reader.execute(body::cancel);
        }
        response.completeExceptionally(cause);
        done.completeExceptionally(cause);
    }

    /** The check runs on the reader thread, after any data that arrived while that thread was busy. */
    private void scheduleIdleCheck(long delayNanos) {
        timer = schedule(reader, delayNanos, () -> {
            if (ended.get()) {
                return;
            }
            long remaining = idleTimeout.toNanos() - (waiting ? System.nanoTime() - waitingSince : 0);
            if (remaining > 0) {
                scheduleIdleCheck(remaining);
            } else {
                fail(new HttpTimeoutException("the API server's response stalled for " + seconds(idleTimeout)));
            }
        });
    }

    /** Completing the result stops the timer. Cancelling it would too, but creates two exceptions. */
    private static CompletableFuture<Void> schedule(Executor executor, long delayNanos, Runnable task) {
        return Utils.schedule(executor, task, delayNanos, TimeUnit.NANOSECONDS);
    }

    private static String seconds(Duration duration) {
        return BigDecimal.valueOf(duration.toMillis(), 3).stripTrailingZeros().toPlainString() + " s";
    }
}
