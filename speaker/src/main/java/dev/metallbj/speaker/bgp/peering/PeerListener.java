package dev.metallbj.speaker.bgp.peering;

import dev.metallbj.config.bgp.Peer;
import dev.metallbj.speaker.bgp.state.Effect;

/** Is told what happens to sessions, on their thread: must not block. */
public interface PeerListener {
    void changed(PeerStatus status);

    void report(Peer peer, Effect.Report report);

    /** There is no session with the peer any more. */
    void removed(Peer peer);
}
