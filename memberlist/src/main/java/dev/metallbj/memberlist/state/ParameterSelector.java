package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.Bytes;
import java.util.function.Predicate;

/**
 * Selects the parameters for monitoring a member. A hashicorp/memberlist member may be throttled and does not expect
 * short timeouts, so it gets at least {@link Parameters#LAN}.
 *
 * @param own the parameters for this node's timers, and for members of this implementation
 * @param isOurs recognizes this implementation's metadata
 */
record ParameterSelector(Parameters own, Predicate<Bytes> isOurs) {
    /** Ignores the metadata of unknown members, because members of this implementation cost more probes. */
    boolean isOurs(Node node) {
        return !node.isUnknown() && isOurs.test(node.meta());
    }

    Parameters of(Node node) {
        boolean isFast = own.probeInterval().compareTo(Parameters.LAN.probeInterval()) < 0;
        return isFast && !isOurs(node) ? Parameters.LAN : own;
    }
}
