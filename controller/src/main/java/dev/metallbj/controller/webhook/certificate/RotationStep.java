package dev.metallbj.controller.webhook.certificate;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The next action for the certificate Secret, chosen from its content. Pure. */
sealed interface RotationStep {

    /** The Secret is valid and no renewal is due. */
    record Keep(WebhookKeys keys) implements RotationStep {}

    /** The Secret is invalid because of {@code problem}, and is restored from the keys in use. */
    record Restore(WebhookKeys keys, String problem) implements RotationStep {}

    /** The Secret is invalid because of {@code problem}, and this process has no valid keys either. */
    record IssueAll(String problem) implements RotationStep {}

    /** Only the serving certificate is due for renewal. */
    record RenewServing(WebhookKeys old, String reason) implements RotationStep {}

    /** The CA is due for renewal. */
    record RenewAll(WebhookKeys old, String reason) implements RotationStep {}

    /**
     * Chooses the action.
     *
     * @param data the Secret's PEM values, or an empty map if it does not exist
     * @param created when the Secret was created, by the API server's clock
     * @param inUse the keys that this process serves
     */
    static RotationStep decide(
            Map<String, String> data,
            Instant created,
            Optional<WebhookKeys> inUse,
            ServiceHost host,
            Lifetimes lifetimes,
            Instant now) {
        WebhookKeys stored;
        try {
            stored = WebhookKeys.read(data, host, now);
        } catch (GeneralSecurityException e) {
            String problem = data.isEmpty() ? "the Secret is empty or missing" : Objects.toString(e.getMessage());
            return inUse.filter(keys -> isValid(keys, host, now))
                    .<RotationStep>map(keys -> new Restore(keys, problem))
                    .orElseGet(() -> new IssueAll(problem));
        }
        if (isDue(stored.ca().certificate(), lifetimes.caLookAhead(), now)) {
            return new RenewAll(stored, "the CA certificate is about to expire");
        }
        if (startsAfter(stored.ca().certificate(), created)) {
            return new RenewAll(stored, "the CA certificate may not be valid yet by the API server's clock");
        }
        if (startsAfter(stored.serving().certificate(), created)) {
            return new RenewServing(stored, "the serving certificate may not be valid yet by the API server's clock");
        }
        if (isDue(stored.serving().certificate(), lifetimes.servingLookAhead(), now)) {
            return new RenewServing(stored, "the serving certificate is about to expire");
        }
        return new Keep(stored);
    }

    /** Returns when the next renewal is due. */
    static Instant due(WebhookKeys keys, Lifetimes lifetimes) {
        Instant ca = WebhookKeys.expiry(keys.ca().certificate()).minus(lifetimes.caLookAhead());
        Instant serving = WebhookKeys.expiry(keys.serving().certificate()).minus(lifetimes.servingLookAhead());
        return ca.isBefore(serving) ? ca : serving;
    }

    /**
     * Detects a stored certificate, such as MetalLB's, that may have been issued with a clock that was ahead. This node's
     * clock cannot show that, because it may still be ahead. The replacement starts at the epoch, so it is kept.
     */
    private static boolean startsAfter(X509Certificate certificate, Instant created) {
        return certificate.getNotBefore().toInstant().isAfter(created);
    }

    private static boolean isDue(X509Certificate certificate, Duration lookAhead, Instant now) {
        return !now.isBefore(WebhookKeys.expiry(certificate).minus(lookAhead));
    }

    private static boolean isValid(WebhookKeys keys, ServiceHost host, Instant now) {
        try {
            keys.check(host, now);
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
