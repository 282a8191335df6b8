package dev.metallbj.runtime.kubernetes;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/**
 * Renews the token as fabric8 does, every minute and after a 401 response, but does not repeat the rejected request.
 * The caller decides whether to retry, because it must check the Lease before each write.
 */
final class TokenRenewalInterceptor extends TokenRefreshInterceptor {

    TokenRenewalInterceptor(Config config) {
        // The factory is used only for requests to an OpenID Connect provider.
        super(config, new JdkHttpClientFactory(), Instant.now());
    }

    @Override
    public CompletableFuture<Boolean> afterFailure(BasicBuilder headers, HttpResponse<?> response, RequestTags tags) {
        return super.afterFailure(headers, response, tags).thenApply(renewed -> false);
    }
}
