package dev.metallbj.speaker.bgp.peering;

import dev.metallbj.config.bgp.Peer;
import dev.metallbj.speaker.bgp.state.SessionState;
import dev.metallbj.speaker.bgp.state.SessionWarning;
import java.util.List;

/**
 * A snapshot of a session.
 *
 * @param reason why the session is not established; empty if it is, or if the first attempt is still running
 * @param wanted the number of prefixes that the peer should get
 * @param announced the number of those prefixes that the session carries
 * @param warnings the current problems of the session and its BFD session
 */
public record PeerStatus(
        Peer peer,
        SessionState state,
        boolean bfdUp,
        String reason,
        int wanted,
        int announced,
        List<SessionWarning> warnings) {
    public boolean isUp() {
        return state == SessionState.ESTABLISHED;
    }
}
