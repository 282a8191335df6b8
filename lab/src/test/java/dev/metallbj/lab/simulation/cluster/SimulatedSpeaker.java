package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.simulation.network.Frame;
import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.memberlist.VirtualAgent;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.Optional;

/** One run of a speaker on a {@link Node}: the production code, or the model of MetalLB. */
public interface SimulatedSpeaker {
    /** The API objects as this speaker has read them. */
    ApiState view();

    /** Whether the speaker has read the API and so uses the network, and is neither paused nor shutting down. */
    boolean isActive();

    /** The MAC address with which the speaker would reply to a request for the IP now. */
    Optional<MacAddress> replyFor(IpAddress ip, Port port);

    /** Whether the speaker wants a ServiceL2Status that names its node. */
    boolean reportsAnnouncing(String service);

    VirtualAgent agent();

    /** Whether the speaker has joined this multicast group on the interface. */
    boolean hasJoined(Port port, MacAddress group);

    void receive(Port port, Frame frame);

    /** Called when an interface gains or loses its carrier. */
    void linksChanged();

    /** Continues after a pause. */
    void resume();

    /** Handles the SIGTERM that follows the deletion of the Pod. */
    void terminate();

    void kill();
}
