package dev.metallbj.speaker.bgp.state;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.bgp.Peer;
import java.util.List;

/**
 * Chooses the address families in the OPEN messages for one peer (RFC 4760 section 8).
 *
 * <p>A session normally offers only the families that it carries. With graceful restart it offers both: if a family
 * disappears across a graceful restart, BIRD 2.0.12 hangs the next time the session ends. Some routers accept only
 * exactly the families that they have enabled, so a rejected OPEN switches to the other offer. That never changes which
 * routes are sent.
 */
final class FamilyOffer {
    private final Peer peer;
    private boolean offersBoth;
    private boolean rejectedExplicitly;

    FamilyOffer(Peer peer) {
        this.peer = peer;
        this.offersBoth = peer.gracefulRestart();
    }

    /** Returns the families for the next OPEN. */
    List<IpFamily> families() {
        return offersBoth && !peer.disableMp() ? List.of(IpFamily.values()) : peer.families();
    }

    /** Records that the router replied with NOTIFICATION 2/7 (Unsupported Capability). */
    void rejected() {
        offersBoth = !offersBoth;
        rejectedExplicitly = true;
    }

    /**
     * Records that the router closed the connection during the handshake without a NOTIFICATION. A router that rejects
     * offers explicitly does this only while it backs off after an error, so the offer then stays the same.
     */
    void closedSilently() {
        if (!rejectedExplicitly) {
            offersBoth = !offersBoth;
        }
    }
}
