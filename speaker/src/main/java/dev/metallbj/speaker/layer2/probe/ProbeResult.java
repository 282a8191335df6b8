package dev.metallbj.speaker.layer2.probe;

import java.util.List;

/** A conclusion of the {@link Prober}. */
public sealed interface ProbeResult {
    /**
     * There was no reply for one IP.
     *
     * @param node the speaker that was probed, or {@link Neighbors#EVERYONE}
     */
    record IpSilent(String node, Target target) implements ProbeResult {}

    /** A speaker has stopped replying on an interface, for all IPs. */
    record NodeSilent(String node, String interfaceName) implements ProbeResult {}

    /** A speaker that was out of reach is heard again. Both nodes may have taken over each other's IPs. */
    record Reconnected(String node, String interfaceName) implements ProbeResult {}

    /**
     * This node has lost or regained contact with all other speakers on an interface, while gossip works.
     *
     * @param silentNodes the live speakers that no longer reply, in order; empty when contact is restored
     */
    record PathChanged(String interfaceName, List<String> silentNodes) implements ProbeResult {}
}
