package dev.metallbj.speaker.inquiry;

import dev.metallbj.speaker.inquiry.Budget.Purpose;
import dev.metallbj.speaker.packet.MacAddress;
import java.util.List;

/**
 * An ownership probe to send: one frame for each destination.
 *
 * @param to the destination MAC addresses; empty for a broadcast
 * @param purpose the label under which the frames are counted
 */
public record Question(Target target, List<MacAddress> to, Purpose purpose) {
    public Question {
        to = List.copyOf(to);
    }
}
