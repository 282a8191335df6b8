package dev.metallbj.speaker.layer2.standin;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Describes where other nodes are attached, as seen from this node's interfaces. */
public interface SegmentLocator {
    /** Returns the node's MAC addresses, by the interface of this node that is on the same segment. */
    Map<String, MacAddress> macs(String node);

    /** Returns an address of the node itself for which its kernel replies on the segment of the interface. */
    Optional<IpAddress> address(String node, String interfaceName);

    /** Returns a few live speakers on the segment of the interface. They can confirm that a frame has arrived. */
    List<MacAddress> witnesses(String interfaceName);

    /** Returns a frame for the anti-spoofing check; empty if no other speaker announces an IP on the interface. */
    Optional<SpoofCheckFrame> sample(String interfaceName);

    /** Returns whether the Node exists and Kubernetes does not report it as NotReady. */
    boolean isReady(String node);
}
