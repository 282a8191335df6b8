package dev.metallbj.crd.bgp;

import dev.metallbj.config.bgp.Peer;
import dev.metallbj.text.GoDuration;
import dev.metallbj.text.Whitespace;
import java.time.Duration;
import java.util.Optional;

/** Validates the timers of a {@link BGPPeer} and derives the omitted ones. */
final class TimersReader {
    private static final String HOLD = "spec.holdTime";
    private static final String KEEPALIVE = "spec.keepaliveTime";
    private static final String CONNECT = "spec.connectTime";
    private static final int MAX_SECONDS = 0xffff;
    private static final String INVALID_DURATION = "is not a duration; use a number with a unit, such as 90s or 1m30s";

    /** Limits the input, because parsing a number takes quadratic time. */
    private static final int MAX_DURATION_LENGTH = 64;

    private TimersReader() {}

    /** Returns the timers, which are usable only if validation recorded no problem. */
    static Peer.Timers read(BGPPeer.Spec spec, FieldValidator fields) {
        Optional<Duration> givenHold = duration(HOLD, spec.holdTime(), fields);
        Optional<Duration> givenKeepalive = duration(KEEPALIVE, spec.keepaliveTime(), fields);
        Duration hold = givenHold
                .or(() -> givenKeepalive.map(time -> time.multipliedBy(3)))
                .orElse(Peer.Timers.DEFAULT.hold());
        Duration wholeHold = Duration.ofSeconds(hold.toSeconds());
        // A keepaliveTime of 0 counts as omitted, because without keepalives the hold timer would expire.
        Duration keepalive = givenKeepalive.filter(time -> !time.isZero()).orElse(wholeHold.dividedBy(3));
        if (!hold.isZero() && (hold.toSeconds() < 3 || hold.toSeconds() > MAX_SECONDS)) {
            String source = givenHold.isPresent()
                    ? ""
                    : "is three times keepaliveTime \"" + spec.keepaliveTime() + "\", which ";
            fields.reject(
                    HOLD, spec.holdTime(), source + "is out of range; it must be 3s to 65535s, or 0s for no timeout");
        } else if (keepalive.compareTo(hold) > 0) {
            fields.reject(
                    KEEPALIVE,
                    spec.keepaliveTime(),
                    "is longer than holdTime (" + hold.toSeconds() + "s); a third of holdTime is typical");
        }
        if (hold.isZero() && Whitespace.trim(spec.bfdProfile()).isEmpty()) {
            fields.warn(
                    givenHold.isPresent() ? HOLD : KEEPALIVE,
                    givenHold.isPresent() ? spec.holdTime() : spec.keepaliveTime(),
                    "disables the hold timer, so without BFD the router keeps the routes of a failed node"
                            + " indefinitely; remove holdTime and keepaliveTime, set holdTime to a value such as 9s,"
                            + " or set bfdProfile");
        }
        Duration connect = duration(CONNECT, spec.connectTime(), fields).orElse(Peer.Timers.DEFAULT.connect());
        if (connect.toSeconds() < 1 || connect.toSeconds() > MAX_SECONDS || connect.toMillisPart() != 0) {
            fields.reject(CONNECT, spec.connectTime(), "must be whole seconds, 1s to 65535s");
        }
        return new Peer.Timers(wholeHold, keepalive, connect);
    }

    private static Optional<Duration> duration(String field, String text, FieldValidator fields) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            if (text.length() <= MAX_DURATION_LENGTH) {
                return Optional.of(GoDuration.parse(Whitespace.trim(text)));
            }
            fields.reject(field, text, INVALID_DURATION);
        } catch (IllegalArgumentException | ArithmeticException e) {
            fields.reject(field, text, INVALID_DURATION);
        }
        return Optional.empty();
    }
}
