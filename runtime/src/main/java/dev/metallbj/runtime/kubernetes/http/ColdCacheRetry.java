package dev.metallbj.runtime.kubernetes.http;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.utils.Utils;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Repeats a read for up to 3 s while the API server fills its cache for a kind (KEP-4568). For a custom resource, it
 * starts to do so at the first request after a restart or an installation, so that request is routinely rejected.
 * Thread-safe.
 */
final class ColdCacheRetry {

    private static final int TOO_MANY_REQUESTS = 429;
    private static final long FIRST_DELAY_MILLIS = 100;
    private static final long LAST_DELAY_MILLIS = 1_600;

    private final Supplier<CompletableFuture<HttpResponse<AsyncBody>>> read;
    private final CompletableFuture<HttpResponse<AsyncBody>> result = new CompletableFuture<>();

    private ColdCacheRetry(Supplier<CompletableFuture<HttpResponse<AsyncBody>>> read) {
        this.read = read;
    }

    /** Sends a request that has no effect, and returns the last response. Cancelling the result ends the retries. */
    static CompletableFuture<HttpResponse<AsyncBody>> send(Supplier<CompletableFuture<HttpResponse<AsyncBody>>> read) {
        ColdCacheRetry retry = new ColdCacheRetry(read);
        retry.attempt(FIRST_DELAY_MILLIS);
        return retry.result;
    }

    private void attempt(long retryDelayMillis) {
        if (result.isDone()) {
            return;
        }
        var _ = read.get().whenComplete((response, failure) -> {
            if (failure != null) {
                result.completeExceptionally(failure);
            } else if (isColdCache(response) && retryDelayMillis <= LAST_DELAY_MILLIS) {
                response.body().cancel();
                var _ = Utils.schedule(
                        Runnable::run, () -> attempt(2 * retryDelayMillis), retryDelayMillis, TimeUnit.MILLISECONDS);
            } else if (!result.complete(response)) {
                response.body().cancel();
            }
        });
    }

    /** An overloaded API server sends the same status, but in plain text, and must not get more requests. */
    private static boolean isColdCache(HttpResponse<?> response) {
        return response.code() == TOO_MANY_REQUESTS
                && response.headers("Content-Type").stream().anyMatch(type -> type.startsWith("application/json"));
    }
}
