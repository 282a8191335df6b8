package dev.metallbj.lab.apiserver;

import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Repeats a read or deletion that gets status 429, as {@code kubectl} does. The API server responds so until it has
 * filled its cache for a kind, which it starts at the first request after a restart or after the CRD was created.
 * Thread-safe.
 */
final class RetryInterceptor implements Interceptor {
    private static final int TOO_MANY_REQUESTS = 429;
    private static final long FIRST_DELAY_MILLIS = 100;

    /** The delays double, and add up to 6 s. */
    private static final int RETRIES = 6;

    private final long delayMillis;

    private RetryInterceptor(long delayMillis) {
        this.delayMillis = delayMillis;
    }

    /** Adds an interceptor for each retry, because fabric8 lets each of them repeat a request only once. */
    static void addTo(HttpClient.Builder http) {
        for (int i = 0; i < RETRIES; i++) {
            http.addOrReplaceInterceptor("cold-cache-" + i, new RetryInterceptor(FIRST_DELAY_MILLIS << i));
        }
    }

    @Override
    public CompletableFuture<Boolean> afterFailure(BasicBuilder builder, HttpResponse<?> response, RequestTags tags) {
        return response.code() == TOO_MANY_REQUESTS
                        && List.of("GET", "DELETE").contains(response.request().method())
                ? new CompletableFuture<Boolean>().completeOnTimeout(true, delayMillis, TimeUnit.MILLISECONDS)
                : CompletableFuture.completedFuture(false);
    }
}
