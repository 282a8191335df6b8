package dev.metallbj.speaker.layer2;

import dev.metallbj.speaker.layer2.probe.OpenInterfaces;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.netlink.Links;

/**
 * The inputs of one announcer iteration. They are read once, so that all steps see the same state. Immutable.
 *
 * @param now the start of the iteration, in monotonic nanoseconds
 * @param group the speakers, according to gossip
 * @param mayTakeOver whether this speaker may take over IPs; it keeps those that it has either way
 * @param links all interfaces of this node
 * @param usable the interfaces on which the speaker can reply
 * @param open the same, and those that have only just lost carrier
 * @param closedInterface an interface on which it must not reply even if it is up; empty if there is none
 * @param retryAt when to check again an interface that is not open
 */
record IterationInputs(
        long now,
        GroupSnapshot group,
        boolean mayTakeOver,
        Links links,
        OpenInterfaces usable,
        OpenInterfaces open,
        String closedInterface,
        long retryAt) {
    /** The value before the first iteration. */
    static final IterationInputs NOTHING = new IterationInputs(
            0, GroupSnapshot.OFF, false, Links.NONE, OpenInterfaces.NONE, OpenInterfaces.NONE, "", 0);
}
