package dev.metallbj.speaker.layer2.telemetry;

import dev.metallbj.election.Interfaces;
import dev.metallbj.runtime.report.NodeReport.Problem;
import dev.metallbj.speaker.netlink.Link;
import java.util.List;

/**
 * A listener for the Services that this node announces, its interfaces and its problems. It is called on the
 * announcer's loop thread when they change, and must not block.
 */
public interface AnnouncedServices {
    /**
     * Called when this node starts to announce the Service, or its interfaces change.
     *
     * @param service namespace/name
     * @param interfaces the interfaces that its advertisements allow, whether or not they exist
     * @param tookOver whether another node announced it before
     */
    void announced(String service, Interfaces interfaces, boolean tookOver);

    /** Called when this node stops announcing the Service. Has no effect if it did not announce it. */
    void withdrawn(String service);

    /**
     * Called when this node has announced the Service for a while without being its home node, and when that ends.
     *
     * @param service namespace/name
     */
    void awayFromHome(String service, boolean isAway);

    /** Called when this node's interfaces change. */
    void links(List<Link> links);

    /** Called with all current problems whenever they change. */
    void problems(List<Problem> present);

    /** Reports whether a node that is dead in gossip has proven that its speaker runs. */
    default void deadPeerProbed(String peer, boolean isProven) {}

    /** Called when this speaker begins or ends standing in for a node. */
    default void standInChanged(String peer, boolean isActive) {}

    /** Called after every Service has been evaluated once. This node announces no Service that was not yet reported. */
    void allDecided();

    /** A listener that ignores all calls. */
    AnnouncedServices NONE = new AnnouncedServices() {
        @Override
        public void announced(String service, Interfaces interfaces, boolean tookOver) {}

        @Override
        public void withdrawn(String service) {}

        @Override
        public void awayFromHome(String service, boolean isAway) {}

        @Override
        public void links(List<Link> links) {}

        @Override
        public void problems(List<Problem> present) {}

        @Override
        public void allDecided() {}
    };
}
