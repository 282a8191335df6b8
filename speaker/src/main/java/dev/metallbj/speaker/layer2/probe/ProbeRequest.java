package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.Optional;

/**
 * An ARP request or neighbor solicitation to send.
 *
 * @param isAddressProbe whether it is sent from the unspecified address, which changes no cache (RFC 5227 section
 *     2.1.1), instead of the interface's own
 * @param to the destination; empty for a broadcast
 */
public record ProbeRequest(
        Target target, boolean isAddressProbe, Optional<MacAddress> to, FrameBudget.Purpose purpose) {
    /** Returns a probe for other hosts that use a Service IP. */
    static ProbeRequest forConflicts(Target target) {
        return new ProbeRequest(target, true, Optional.empty(), FrameBudget.Purpose.BACKGROUND);
    }
}
