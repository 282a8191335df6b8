package dev.metallbj.speaker.bgp.state;

import dev.metallbj.config.bgp.BfdProfile;
import dev.metallbj.text.EventReason;

/**
 * A problem of an established session.
 *
 * @param reason the reason of its Event, and its kind in the speaker's ConfigurationState
 * @param text what is wrong
 * @param remedy the suggested fix
 */
public record SessionWarning(EventReason reason, String text, String remedy) {

    /** Returns the warning about a BFD session that stays down while the BGP session is established. */
    public static SessionWarning bfdDown(boolean multiHop, int port, BfdProfile profile) {
        String ttlRemedy = multiHop && profile.minimumTtl() > 1
                ? "remove minimumTtl from BFDProfile " + profile.name()
                        + " unless the router's packets arrive with a TTL of " + profile.minimumTtl() + " or more, "
                : "";
        return new SessionWarning(
                EventReason.BFD_DOWN,
                "BFD is down although BGP is established, so the router cannot use it to detect a failed node",
                ttlRemedy + "enable " + (multiHop ? "multi-hop" : "single-hop")
                        + " BFD for this neighbor on the router, allow UDP port " + port
                        + " in both directions, and set ebgpMultiHop if and only if the router uses eBGP multihop");
    }

    /** Returns a warning with the general reason {@code SessionDegraded}. */
    public static SessionWarning degraded(String text, String remedy) {
        return new SessionWarning(EventReason.SESSION_DEGRADED, text, remedy);
    }
}
