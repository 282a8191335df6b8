package dev.metallbj.runtime.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.runtime.access.Reviewer.Review;
import dev.metallbj.runtime.http.Access.Decision;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ClusterAccessTest {

    private final Map<String, Review> known = new HashMap<>(Map.of("prometheus", new Review.Granted()));
    private final List<String> asked = new ArrayList<>();
    private Optional<KubernetesClientException> failure = Optional.empty();
    private long now = Long.MAX_VALUE - 1_000; // overflows during the test
    private final ClusterAccess access = new ClusterAccess(this::review, "/metrics", () -> now);

    private Review review(String token) {
        asked.add(token);
        if (failure.isPresent()) {
            throw failure.get();
        }
        return known.getOrDefault(token, new Review.Unknown("token is made up"));
    }

    @Test
    void anAllowedTokenIsReviewedOncePerMinute() {
        for (int second = 0; second < 120; second++) {
            assertAllowed("prometheus");
            advanceClock(Duration.ofSeconds(1));
        }
        assertEquals(2, asked.size());
    }

    @Test
    void eachDenialSuggestsAFix() {
        known.put("guest", new Review.Denied("system:serviceaccount:shop:guest"));
        assertDenied(401, "send the header \"Authorization: Bearer TOKEN\"", Optional.empty());
        assertDenied(401, "rejected this token (token is made up): use an unexpired token", Optional.of("other"));
        assertDenied(
                403,
                "user \"system:serviceaccount:shop:guest\" is not allowed to get /metrics: bind the user to a ClusterRole with the rule nonResourceURLs",
                Optional.of("guest"));
        assertEquals(List.of("other", "guest"), asked, "a request without a token is not reviewed");
    }

    @Test
    void aDenialExpiresSoonSoThatNewPermissionsApply() {
        known.put("guest", new Review.Denied("guest"));
        assertDenied(403, "is not allowed to", Optional.of("guest"));
        known.put("guest", new Review.Granted());
        advanceClock(Duration.ofSeconds(9));
        assertDenied(403, "is not allowed to", Optional.of("guest"));
        advanceClock(Duration.ofSeconds(1));
        assertAllowed("guest");
    }

    @Test
    void revokedPermissionsApplyAfterAMinute() {
        assertAllowed("prometheus");
        known.put("prometheus", new Review.Denied("prometheus"));
        advanceClock(Duration.ofSeconds(61));
        assertDenied(403, "is not allowed to", Optional.of("prometheus"));
    }

    @Test
    void aGrantLastsTenMinutesWhileTheApiServerIsUnreachable() {
        assertAllowed("prometheus");
        failure = Optional.of(new KubernetesClientException("connection refused"));
        for (int second = 0; second < 599; second++) {
            advanceClock(Duration.ofSeconds(1));
            assertAllowed("prometheus");
        }
        assertTrue(asked.size() <= 1 + 540 / 5, "asked again every 5 s at most: " + asked.size());
        advanceClock(Duration.ofSeconds(6));
        assertDenied(503, "cannot verify the token with the API server, try again", Optional.of("prometheus"));
        assertDenied(503, "cannot verify the token", Optional.of("other"));
    }

    @Test
    void aPendingReviewDoesNotBlockOtherClients() throws Exception {
        assertAllowed("prometheus");
        CountDownLatch asking = new CountDownLatch(1);
        CountDownLatch answered = new CountDownLatch(1);
        Reviewer slow = token -> {
            asking.countDown();
            try {
                answered.await();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
            return new Review.Unknown("");
        };
        ClusterAccess shared = new ClusterAccess(
                token -> token.equals("slow") ? slow.review(token) : review(token), "/metrics", () -> now);
        shared.decide(Optional.of("prometheus"));
        Thread waiting = Thread.ofVirtual().start(() -> shared.decide(Optional.of("slow")));
        asking.await();
        assertTimeoutPreemptively(
                Duration.ofSeconds(5),
                () -> assertEquals(new Decision.Allowed(), shared.decide(Optional.of("prometheus"))));
        answered.countDown();
        waiting.join();
    }

    @Test
    void aComponentThatCannotCreateReviewsNamesTheMissingPermission() {
        failure = Optional.of(new KubernetesClientException("tokenreviews is forbidden", 403, null));
        assertDenied(503, "allow the verb create on tokenreviews (authentication.k8s.io)", Optional.of("prometheus"));
    }

    @Test
    void invalidTokensAreRateLimitedWithoutBlockingKnownClients() {
        assertAllowed("prometheus");
        for (int second = 0; second < 120; second++) {
            for (int i = 0; i < 100; i++) {
                access.decide(Optional.of("made-up-" + second + "-" + i));
            }
            advanceClock(Duration.ofSeconds(1));
            assertAllowed("prometheus");
        }
        assertTrue(asked.size() < 20 + 5 * 121, "questions: " + asked.size());
        assertDenied(429, "use the same token for every scrape", exhausted());
    }

    private Optional<String> exhausted() {
        for (int i = 0; i < 30; i++) {
            access.decide(Optional.of("last-" + i));
        }
        return Optional.of("one-more");
    }

    @Test
    void theDecisionCacheIsBounded() {
        DecisionCache<String> tokens = new DecisionCache<>(3);
        for (int i = 0; i < 100; i++) {
            tokens.put(TokenHash.of("token-" + i), "d", 0, 10, 10);
        }
        assertEquals(3, tokens.size());
        assertEquals(Optional.of("d"), tokens.get(TokenHash.of("token-99"), 9));
        assertEquals(Optional.empty(), tokens.get(TokenHash.of("token-99"), 10));
        assertEquals(Optional.empty(), tokens.get(TokenHash.of("token-1"), 1));
    }

    private void advanceClock(Duration time) {
        now += time.toNanos();
    }

    private void assertAllowed(String token) {
        assertEquals(new Decision.Allowed(), access.decide(Optional.of(token)));
    }

    private void assertDenied(int status, String words, Optional<String> token) {
        Decision.Denied refused = assertInstanceOf(Decision.Denied.class, access.decide(token));
        assertEquals(status, refused.status());
        assertTrue(refused.message().contains(words), refused.message());
    }
}
