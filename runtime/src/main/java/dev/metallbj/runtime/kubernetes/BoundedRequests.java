package dev.metallbj.runtime.kubernetes;

import dev.metallbj.runtime.kubernetes.http.TimedExchange;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.utils.Utils;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Sends requests that must complete within a timeout, on the connections of an existing client. Thread-safe.
 *
 * <p>The client's request timeout ends when the response headers arrive, and a slow body can take much longer. So the
 * calling thread is also interrupted when the timeout expires.
 */
public final class BoundedRequests {

    private final KubernetesClient client;
    private final Duration limit;

    /**
     * Uses the same timeout for each request.
     *
     * @param client created by {@link Clients}; this class does not close it
     * @param limit the time from the start of a request, including connecting, to the end of its response; at least 1
     *     ms
     */
    public BoundedRequests(KubernetesClient client, Duration limit) {
        this.client = withTimeout(client, limit);
        this.limit = limit;
    }

    private static KubernetesClient withTimeout(KubernetesClient client, Duration limit) {
        // Copy the client's settings, because the defaults would enable ten retries.
        RequestConfig settings = new RequestConfigBuilder(
                        client.getConfiguration().getRequestConfig())
                .withRequestTimeout((int) limit.toMillis())
                .build();
        return client.newClient(settings).adapt(KubernetesClient.class);
    }

    /** Returns the timeout for each request. */
    public Duration limit() {
        return limit;
    }

    /**
     * Sends a request on the calling thread.
     *
     * @param request sends exactly one request with the client that it is given
     * @throws KubernetesClientException if the request fails or times out; after a timeout, it is unknown whether the
     *     API server applied it
     */
    public <T> T send(Function<KubernetesClient, T> request) {
        Interrupter interrupter = new Interrupter(limit);
        try {
            return request.apply(client);
        } catch (KubernetesClientException e) {
            throw interrupter.hasFired()
                    ? new KubernetesClientException(e.getMessage(), TimedExchange.noResponse(limit))
                    : e;
        } finally {
            interrupter.cancel();
        }
    }

    /** Interrupts the thread that created it after a timeout, unless it is cancelled first. */
    private static final class Interrupter {

        private final Thread waiting = Thread.currentThread();
        private final CompletableFuture<Void> timer;
        private boolean cancelled;
        private boolean fired;

        Interrupter(Duration limit) {
            timer = Utils.schedule(Runnable::run, this::fire, limit.toMillis(), TimeUnit.MILLISECONDS);
        }

        private synchronized void fire() {
            if (!cancelled) {
                fired = true;
                waiting.interrupt();
            }
        }

        synchronized boolean hasFired() {
            return fired;
        }

        /** Also clears the interrupt, which must not affect the thread's later work. */
        synchronized void cancel() {
            cancelled = true;
            timer.complete(null); // Unlike cancel(), this creates no exception.
            if (fired) {
                Thread.interrupted();
            }
        }
    }
}
