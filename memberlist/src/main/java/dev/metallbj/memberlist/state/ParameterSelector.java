package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.Bytes;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Selects the parameters for monitoring a member. A hashicorp/memberlist member may be throttled and does not expect
 * short timeouts, so it gets at least {@link Parameters#LAN}.
 *
 * @param own the parameters for this node's timers, and for members of this implementation
 * @param isOurs recognizes this implementation's metadata
 * @param allowedSilence returns the time that a member asks for in its metadata
 */
record ParameterSelector(Parameters own, Predicate<Bytes> isOurs, Function<Bytes, Duration> allowedSilence) {
    /** Ignores the metadata of unknown members, because members of this implementation cost more probes. */
    boolean isOurs(Node node) {
        return !node.isUnknown() && isOurs.test(node.meta());
    }

    Parameters of(Node node) {
        boolean isFast = own.probeInterval().compareTo(Parameters.LAN.probeInterval()) < 0;
        return isFast && !isOurs(node) ? Parameters.LAN : own;
    }

    /** Returns the shortest suspicion that the member has asked for, in nanoseconds. One probe has failed before it. */
    long requestedSuspicion(Node node) {
        return isOurs(node)
                ? allowedSilence.apply(node.meta()).minus(own.probeInterval()).toNanos()
                : 0;
    }
}
