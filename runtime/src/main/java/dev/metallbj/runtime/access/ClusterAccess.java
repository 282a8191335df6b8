package dev.metallbj.runtime.access;

import dev.metallbj.ratelimit.TokenBucket;
import dev.metallbj.runtime.access.Reviewer.Review;
import dev.metallbj.runtime.http.Access;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.Failure;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Allows a request if the API server accepts its token and the user may get the path. The API server protects its own
 * metrics in the same way.
 *
 * <p>A grant is cached for one minute and a denial for 10 s. While the API server is unreachable, an earlier grant
 * stays valid for up to 10 minutes, because metrics matter most during an outage.
 *
 * <p>Thread-safe. A thread that waits for the API server does not block the others.
 */
public final class ClusterAccess implements Access {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterAccess.class);

    private static final Duration GRANT_TTL = Duration.ofSeconds(60);
    private static final Duration DENIAL_TTL = Duration.ofSeconds(10);
    private static final Duration MAX_GRANT_AGE = Duration.ofMinutes(10);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final long LOG_INTERVAL_NANOS = Duration.ofSeconds(60).toNanos();

    /** Applies to grants and to denials separately. A cluster usually has one or two Prometheus servers. */
    private static final int CACHE_SIZE = 64;

    /** Limits token reviews, so that a client that sends invented tokens cannot keep the API server busy. */
    private static final Duration REVIEW_INTERVAL = Duration.ofMillis(200);

    private static final int REVIEW_BURST = 20;

    private final Reviewer reviewer;
    private final String path;
    private final LongSupplier nanos;
    private final DecisionCache<Decision.Allowed> granted = new DecisionCache<>(CACHE_SIZE);
    private final DecisionCache<Decision.Denied> refused = new DecisionCache<>(CACHE_SIZE);
    private final TokenBucket reviewLimiter;
    private long lastLogged;

    /**
     * Creates an instance without sending a request.
     *
     * @param client created by {@link dev.metallbj.runtime.kubernetes.Clients}
     * @param path the protected path, for example {@code /metrics}
     */
    public ClusterAccess(KubernetesClient client, String path) {
        this(new ApiReviewer(client, path), path, System::nanoTime);
    }

    ClusterAccess(Reviewer reviewer, String path, LongSupplier nanos) {
        this.reviewer = reviewer;
        this.path = path;
        this.nanos = nanos;
        this.reviewLimiter = new TokenBucket(REVIEW_BURST, REVIEW_INTERVAL, nanos.getAsLong());
        this.lastLogged = nanos.getAsLong() - LOG_INTERVAL_NANOS;
    }

    @Override
    public Decision decide(Optional<String> token) {
        if (token.isEmpty()) {
            return new Decision.Denied(
                    401,
                    "no token: send the header \"Authorization: Bearer TOKEN\" with the token of a service account of this cluster;"
                            + " in Prometheus set authorization.credentials_file or bearerTokenFile");
        }
        TokenHash hash = TokenHash.of(token.get());
        long now = nanos.getAsLong();
        return decideFromCache(hash, now).orElseGet(() -> review(token.get(), hash, now));
    }

    private synchronized Optional<Decision> decideFromCache(TokenHash hash, long now) {
        Optional<Decision> known =
                granted.get(hash, now).<Decision>map(allowed -> allowed).or(() -> refused.get(hash, now));
        if (known.isPresent() || reviewLimiter.tryAcquire(now)) {
            return known;
        }
        return Optional.of(earlierGrantOr(
                hash,
                now,
                new Decision.Denied(
                        429,
                        "too many unknown tokens are being verified at once: use the same token for every"
                                + " scrape, or try again later")));
    }

    private Decision review(String token, TokenHash hash, long now) {
        try {
            return cache(reviewer.review(token), hash, now);
        } catch (KubernetesClientException e) {
            return onReviewFailure(e, hash, now);
        }
    }

    private synchronized Decision cache(Review review, TokenHash hash, long now) {
        return switch (review) {
            case Review.Granted _ ->
                granted.put(hash, new Decision.Allowed(), now, GRANT_TTL.toNanos(), MAX_GRANT_AGE.toNanos());
            case Review.Denied denied ->
                refuse(
                        hash,
                        now,
                        new Decision.Denied(
                                403,
                                "user \""
                                        + denied.user()
                                        + "\" is not allowed to get "
                                        + path
                                        + ": bind the user to a ClusterRole with the rule nonResourceURLs [\""
                                        + path
                                        + "\"], verbs [\"get\"]"));
            case Review.Unknown unknown ->
                refuse(
                        hash,
                        now,
                        new Decision.Denied(
                                401,
                                "the API server rejected this token"
                                        + (unknown.reason().isEmpty() ? "" : " (" + unknown.reason() + ")")
                                        + ": use an unexpired token of a service account of this cluster"));
        };
    }

    private Decision refuse(TokenHash hash, long now, Decision.Denied refusal) {
        granted.forget(hash);
        return refused.put(hash, refusal, now, DENIAL_TTL.toNanos(), DENIAL_TTL.toNanos());
    }

    /** Falls back to an expired grant when the token cannot be reviewed now. */
    private Decision earlierGrantOr(TokenHash hash, long now, Decision.Denied otherwise) {
        return granted.extend(hash, now, RETRY_INTERVAL.toNanos())
                .<Decision>map(allowed -> allowed)
                .orElse(otherwise);
    }

    private synchronized Decision onReviewFailure(KubernetesClientException failed, TokenHash hash, long now) {
        String message = Failure.of(failed) == Failure.FORBIDDEN
                ? "this component is not allowed to verify tokens with the API server: allow the"
                        + " verb create on tokenreviews (authentication.k8s.io) and subjectaccessreviews"
                        + " (authorization.k8s.io) in the ClusterRole of its service account"
                : "cannot verify the token with the API server, try again later: " + Causes.line(failed);
        if (now - lastLogged >= LOG_INTERVAL_NANOS) {
            lastLogged = now;
            LOG.atWarn().addKeyValue("cause", Causes.line(failed)).log("rejected a metrics scrape: " + message);
        }
        return earlierGrantOr(hash, now, new Decision.Denied(503, message));
    }
}
