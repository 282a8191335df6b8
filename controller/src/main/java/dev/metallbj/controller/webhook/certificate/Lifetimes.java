package dev.metallbj.controller.webhook.certificate;

import java.time.Duration;

/**
 * The validity periods and renewal times of the certificates. All durations are positive.
 *
 * @param ca the validity of a CA
 * @param caLookAhead how long before its expiry a CA is replaced, together with the serving certificate
 * @param serving the validity of a serving certificate, which never outlives its CA
 * @param servingLookAhead how long before its expiry a serving certificate is replaced; at most {@code
 *     caLookAhead}
 * @param propagation the time allowed for all API servers to see a new CA before it is used
 * @param recheck the longest interval between checks of the Secret and the webhook configuration
 */
public record Lifetimes(
        Duration ca,
        Duration caLookAhead,
        Duration serving,
        Duration servingLookAhead,
        Duration propagation,
        Duration recheck) {

    /** A CA is valid for ten years, and a serving certificate for one year. */
    public static final Lifetimes DEFAULT = new Lifetimes(
            Duration.ofDays(3650),
            Duration.ofDays(365),
            Duration.ofDays(365),
            Duration.ofDays(90),
            Duration.ofSeconds(5),
            Duration.ofHours(12));

    /** Rejects values with which a new certificate would be due for renewal immediately. */
    public Lifetimes {
        if (servingLookAhead.compareTo(caLookAhead) > 0
                || servingLookAhead.compareTo(serving) >= 0
                || caLookAhead.compareTo(ca) >= 0) {
            throw new IllegalArgumentException("look-ahead too long: " + servingLookAhead + ", " + caLookAhead);
        }
    }
}
