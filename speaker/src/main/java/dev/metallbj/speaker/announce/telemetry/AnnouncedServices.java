package dev.metallbj.speaker.announce.telemetry;

import dev.metallbj.election.Interfaces;
import dev.metallbj.runtime.report.NodeReport.Problem;
import dev.metallbj.speaker.link.Link;
import java.util.List;

/** Who is told which Services this node announces, on which interfaces it could, and what is wrong with that. Told at transitions, on the announcer's loop thread; must not block. */
public interface AnnouncedServices {
    /**
     * This node announces the Service from now on, or on other interfaces than before.
     *
     * @param service namespace/name
     * @param interfaces as its advertisements allow them; nobody has looked which of them exist
     * @param tookOver whether another node announced it before
     */
    void announced(String service, Interfaces interfaces, boolean tookOver);

    /** Another node announces the Service from now on, or nobody; no effect if this one did not. */
    void withdrawn(String service);

    /**
     * This node has announced the Service for a while although its home is another node, or none; or that is over.
     *
     * @param service namespace/name
     */
    void awayFromHome(String service, boolean isAway);

    /** The interfaces of this node are others than before. */
    void links(List<Link> links);

    /** All that the announcer knows to be wrong at present; told when that has changed. */
    void problems(List<Problem> present);

    /** Reports whether a node that is dead in gossip still replied to an ownership probe for one of its IPs. */
    default void deadPeerProbed(String peer, boolean replied) {}

    /** Every Service has been decided once: what was not told by now is not announced here. */
    void allDecided();

    /** Nobody is told. */
    AnnouncedServices UNTOLD = new AnnouncedServices() {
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
