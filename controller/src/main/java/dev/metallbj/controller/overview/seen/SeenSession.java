package dev.metallbj.controller.overview.seen;

import java.time.Instant;

/**
 * A BGP session, as the speaker of its node reports it in a BGPSessionState.
 *
 * @param peer name of the BGPPeer
 * @param router its address, or the interface of an unnumbered session
 * @param state as RFC 4271 names it, for example {@code Established}
 * @param bfd {@code Up} or {@code Down}; empty without BFD
 * @param routes how many were sent
 * @param since when it last came up or went down
 * @param reason why it is down and what to change; empty while it is up, and during the first attempt
 */
public record SeenSession(
        String node, String peer, String router, String state, String bfd, long routes, Instant since, String reason) {
    /** Whether routes can be sent. */
    public boolean isUp() {
        return state.equals("Established");
    }
}
