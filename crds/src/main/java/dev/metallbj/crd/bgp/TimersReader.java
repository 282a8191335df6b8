package dev.metallbj.crd.bgp;

import dev.metallbj.config.Blanks;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.text.GoDuration;
import java.time.Duration;
import java.util.Optional;

/** Checks the times of one {@link BGPPeer} and fills in those that follow from the others. */
final class TimersReader {
    private static final String HOLD = "spec.holdTime";
    private static final String KEEPALIVE = "spec.keepaliveTime";
    private static final String CONNECT = "spec.connectTime";
    private static final int MAX_SECONDS = 0xffff;
    private static final String INVALID_DURATION = "is not a duration; use a number with a unit, such as 90s or 1m30s";

    /** Reading a number takes time by the square of its length. */
    private static final int MAX_DURATION_LENGTH = 64;

    private TimersReader() {}

    /** The timers, of use only if there is no problem. */
    static Peer.Timers read(BGPPeer.Spec spec, FieldValidator fields) {
        Optional<Duration> givenHold = duration(HOLD, spec.holdTime(), fields);
        Optional<Duration> givenKeepalive = duration(KEEPALIVE, spec.keepaliveTime(), fields);
        Duration hold = givenHold
                .or(() -> givenKeepalive.map(time -> time.multipliedBy(3)))
                .orElse(Peer.Timers.DEFAULT.hold());
        Duration wholeHold = Duration.ofSeconds(hold.toSeconds());
        // Without keepalives a session that has a hold time would only die.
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
        if (hold.isZero() && Blanks.trim(spec.bfdProfile()).isEmpty()) {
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
                return Optional.of(GoDuration.parse(Blanks.trim(text)));
            }
            fields.reject(field, text, INVALID_DURATION);
        } catch (IllegalArgumentException | ArithmeticException e) {
            fields.reject(field, text, INVALID_DURATION);
        }
        return Optional.empty();
    }
}
