package dev.metallbj.speaker.bgp.peering;

import dev.metallbj.config.bgp.Peer;
import dev.metallbj.speaker.bgp.state.SessionState;
import dev.metallbj.speaker.bgp.state.SessionWarning;
import java.util.List;

/**
 * A session at one moment.
 *
 * @param reason why it is not established; empty when it is, and before its first attempt has ended
 * @param wanted prefixes that are meant for the peer
 * @param announced those that the session carries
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
