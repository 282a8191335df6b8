package dev.metallbj.speaker.bgp.peering;

import dev.metallbj.config.bgp.Peer;
import dev.metallbj.speaker.bgp.state.Effect;

/** Receives session changes on the session loop. Implementations must not block. */
public interface PeerListener {
    void changed(PeerStatus status);

    void report(Peer peer, Effect.Report report);

    /** Called after the session with the peer has ended permanently. */
    void removed(Peer peer);
}
