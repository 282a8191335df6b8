package dev.metallbj.runtime.access;

import dev.metallbj.runtime.access.Reviewer.Review;
import dev.metallbj.runtime.http.Access;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.Failure;
import dev.metallbj.runtime.ratelimit.TokenBucket;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets those in whose token the cluster knows and who may get the path, as the API server's own metrics do it. What it said is remembered: who was let in
 * for a minute, who was not for ten seconds; and while it cannot be asked, who was let in before stays so for ten minutes, because it is then that metrics
 * are looked at. Any thread; while one waits for the API server, the others go on.
 */
public final class ClusterAccess implements Access {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterAccess.class);

    private static final Duration GRANT_COUNTS = Duration.ofSeconds(60);
    private static final Duration REFUSAL_COUNTS = Duration.ofSeconds(10);
    private static final Duration GRANT_LASTS = Duration.ofMinutes(10);
    private static final Duration ASK_AGAIN_AFTER_FAILURE = Duration.ofSeconds(5);
    private static final long QUIET_NANOS = Duration.ofSeconds(60).toNanos();

    /** Of each kind. A cluster has one or two Prometheus. */
    private static final int REMEMBERED = 64;

    /** Limits token reviews, so that a client that sends invented tokens cannot keep the API server busy. */
    private static final Duration REVIEW_INTERVAL = Duration.ofMillis(200);

    private static final int REVIEW_BURST = 20;

    private final Reviewer reviewer;
    private final String path;
    private final LongSupplier nanos;
    private final RememberedTokens<Decision.Allowed> granted = new RememberedTokens<>(REMEMBERED);
    private final RememberedTokens<Decision.Refused> refused = new RememberedTokens<>(REMEMBERED);
    private final TokenBucket reviewLimiter;
    private long lastLine;

    /**
     * Asks with a client; makes no request yet.
     *
     * @param client made by {@link dev.metallbj.runtime.kubernetes.Clients}
     * @param path that is read, for example {@code /metrics}
     */
    public ClusterAccess(KubernetesClient client, String path) {
        this(new ApiReviewer(client, path), path, System::nanoTime);
    }

    ClusterAccess(Reviewer reviewer, String path, LongSupplier nanos) {
        this.reviewer = reviewer;
        this.path = path;
        this.nanos = nanos;
        this.reviewLimiter = new TokenBucket(REVIEW_BURST, REVIEW_INTERVAL, nanos.getAsLong());
        this.lastLine = nanos.getAsLong() - QUIET_NANOS;
    }

    @Override
    public Decision decide(Optional<String> token) {
        if (token.isEmpty()) {
            return new Decision.Refused(
                    401,
                    "no token: send the header \"Authorization: Bearer TOKEN\" with the token of a service account of this cluster;"
                            + " in Prometheus set authorization.credentials_file or bearerTokenFile");
        }
        TokenHash hash = TokenHash.of(token.get());
        long now = nanos.getAsLong();
        return withoutAsking(hash, now).orElseGet(() -> ask(token.get(), hash, now));
    }

    private synchronized Optional<Decision> withoutAsking(TokenHash hash, long now) {
        Optional<Decision> known =
                granted.get(hash, now).<Decision>map(one -> one).or(() -> refused.get(hash, now));
        if (known.isPresent() || reviewLimiter.tryAcquire(now)) {
            return known;
        }
        return Optional.of(earlier(
                hash,
                now,
                new Decision.Refused(
                        429,
                        "too many unknown tokens are being verified at once: use the same token for every"
                                + " scrape, or try again later")));
    }

    private Decision ask(String token, TokenHash hash, long now) {
        try {
            return remember(reviewer.review(token), hash, now);
        } catch (KubernetesClientException failed) {
            return cannotAsk(failed, hash, now);
        }
    }

    private synchronized Decision remember(Review review, TokenHash hash, long now) {
        return switch (review) {
            case Review.Granted _ ->
                granted.put(hash, new Decision.Allowed(), now, GRANT_COUNTS.toNanos(), GRANT_LASTS.toNanos());
            case Review.Denied denied ->
                refuse(
                        hash,
                        now,
                        new Decision.Refused(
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
                        new Decision.Refused(
                                401,
                                "the API server rejected this token"
                                        + (unknown.reason().isEmpty() ? "" : " (" + unknown.reason() + ")")
                                        + ": use an unexpired token of a service account of this cluster"));
        };
    }

    private Decision refuse(TokenHash hash, long now, Decision.Refused refusal) {
        granted.forget(hash);
        return refused.put(hash, refusal, now, REFUSAL_COUNTS.toNanos(), REFUSAL_COUNTS.toNanos());
    }

    /** Who was let in before is so again when there is no telling. */
    private Decision earlier(TokenHash hash, long now, Decision.Refused otherwise) {
        return granted.extend(hash, now, ASK_AGAIN_AFTER_FAILURE.toNanos())
                .<Decision>map(one -> one)
                .orElse(otherwise);
    }

    private synchronized Decision cannotAsk(KubernetesClientException failed, TokenHash hash, long now) {
        String why = Failure.of(failed) == Failure.FORBIDDEN
                ? "this component is not allowed to verify tokens with the API server: allow the"
                        + " verb create on tokenreviews (authentication.k8s.io) and subjectaccessreviews"
                        + " (authorization.k8s.io) in the ClusterRole of its service account"
                : "cannot verify the token with the API server, try again later: " + Causes.line(failed);
        if (now - lastLine >= QUIET_NANOS) {
            lastLine = now;
            LOG.atWarn().addKeyValue("cause", Causes.line(failed)).log("rejected a metrics scrape: " + why);
        }
        return earlier(hash, now, new Decision.Refused(503, why));
    }
}
