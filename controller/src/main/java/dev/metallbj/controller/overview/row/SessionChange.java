package dev.metallbj.controller.overview.row;

import java.time.Instant;

/**
 * A BGP session came up, went down or was refused.
 *
 * @param peer name of the BGPPeer
 * @param reason of the Event, for example {@code SessionDown}
 * @param text of the Event, which names the node
 */
public record SessionChange(Instant time, String peer, String reason, String text) {}
