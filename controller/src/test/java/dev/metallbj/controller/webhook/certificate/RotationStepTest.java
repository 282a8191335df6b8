package dev.metallbj.controller.webhook.certificate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks rotation decisions over twenty simulated years, and for invalid Secrets. */
class RotationStepTest {

    private static final ServiceHost HOST = new ServiceHost("metallb-system", "metallb-webhook-service");
    private static final Lifetimes LIFETIMES = Lifetimes.DEFAULT;
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /** Eleven steps are 275 days, after which a serving certificate has 90 days left. */
    private static final Duration LOOKS = Duration.ofDays(25);

    private final CertificateIssuer issuer = new CertificateIssuer(HOST, LIFETIMES);

    @Test
    void certificateStaysValidForTwentyYears() throws Exception {
        WebhookKeys keys = issuer.issueAll(START);
        int servings = 0;
        int cas = 0;
        for (Instant now = START; now.isBefore(START.plus(Duration.ofDays(7300))); now = now.plus(LOOKS)) {
            keys.check(HOST, now);
            switch (decide(keys.data(), Optional.of(keys), now)) {
                case RotationStep.Keep keep -> {
                    assertTrue(keep.keys().sameAs(keys));
                    assertTrue(now.isBefore(RotationStep.due(keys, LIFETIMES)), "due");
                }
                case RotationStep.RenewServing renew -> {
                    assertDue(90, keys.serving().certificate(), now);
                    keys = issuer.issueServing(renew.old().ca(), now);
                    servings++;
                }
                case RotationStep.RenewAll renew -> {
                    assertDue(365, renew.old().ca().certificate(), now);
                    keys = issuer.issueAll(now);
                    cas++;
                }
                case RotationStep.Restore other -> throw new AssertionError(other);
                case RotationStep.IssueAll other -> throw new AssertionError(other);
            }
        }
        assertEquals(2, cas);
        assertEquals(24, servings);
    }

    @Test
    void restoresAnInvalidSecretFromTheKeysInUse() throws Exception {
        WebhookKeys keys = issuer.issueAll(START);
        RotationStep.Restore deleted =
                assertInstanceOf(RotationStep.Restore.class, decide(Map.of(), Optional.of(keys), START));
        assertEquals("the Secret is empty or missing", deleted.problem());
        assertTrue(deleted.keys().sameAs(keys));
        RotationStep.Restore garbage =
                assertInstanceOf(RotationStep.Restore.class, decide(Map.of("ca.crt", "x"), Optional.of(keys), START));
        assertTrue(garbage.problem().startsWith("ca.key: is missing"), garbage.problem());
    }

    @Test
    void issuesNewKeysIfNoneAreValid() throws Exception {
        assertInstanceOf(RotationStep.IssueAll.class, decide(Map.of(), Optional.empty(), START));
        WebhookKeys old = issuer.issueAll(START.minus(Duration.ofDays(400)));
        RotationStep.IssueAll begin =
                assertInstanceOf(RotationStep.IssueAll.class, decide(old.data(), Optional.of(old), START));
        assertTrue(begin.problem().startsWith("tls.crt: expired at "), begin.problem());
    }

    @Test
    void keepsMetalLbsSecretUntilRenewalIsDue() throws Exception {
        Map<String, String> secret = MetalLbSecrets.secret(HOST.name(), START, Duration.ofDays(3650));
        assertInstanceOf(RotationStep.Keep.class, decide(secret, Optional.empty(), START));
        assertInstanceOf(
                RotationStep.RenewAll.class, decide(secret, Optional.empty(), START.plus(Duration.ofDays(3290))));
    }

    @Test
    void replacesCertificatesThatWereIssuedWithAClockThatWasAhead() throws Exception {
        Instant ahead = START.plus(Duration.ofHours(9));
        Map<String, String> secret = MetalLbSecrets.secret(HOST.name(), ahead, Duration.ofDays(3650));
        assertInstanceOf(RotationStep.IssueAll.class, decide(secret, Optional.empty(), START), "corrected clock");
        assertInstanceOf(RotationStep.RenewAll.class, decide(secret, Optional.empty(), ahead), "still ahead");

        Map<String, String> replacement = issuer.issueAll(ahead).data();
        assertInstanceOf(RotationStep.Keep.class, decide(replacement, Optional.empty(), START));
        assertInstanceOf(RotationStep.Keep.class, decide(replacement, Optional.empty(), ahead));
    }

    @Test
    void rejectsLifetimesThatWouldCauseEndlessRenewal() {
        Duration day = Duration.ofDays(1);
        assertThrows(IllegalArgumentException.class, () -> new Lifetimes(day, day, day, day, day, day));
    }

    private static void assertDue(long lookAhead, X509Certificate certificate, Instant now) {
        long left = Duration.between(now, WebhookKeys.expiry(certificate)).toDays();
        assertTrue(left <= lookAhead && left > lookAhead - LOOKS.toDays(), left + " days");
    }

    private static RotationStep decide(Map<String, String> secret, Optional<WebhookKeys> inUse, Instant now) {
        return RotationStep.decide(secret, START, inUse, HOST, LIFETIMES, now);
    }
}
