package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.layer2.probe.ProbeRateLimiter.Purpose;
import java.util.List;

/**
 * An ownership probe to send: one frame for each destination.
 *
 * @param to the destination MAC addresses; empty for a broadcast
 * @param purpose the label under which the frames are counted
 */
public record ProbeRequest(Target target, List<MacAddress> to, Purpose purpose) {
    public ProbeRequest {
        to = List.copyOf(to);
    }
}
