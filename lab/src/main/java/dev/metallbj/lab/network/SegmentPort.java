package dev.metallbj.lab.network;

/**
 * A cable between an interface in a host's namespace and a port of the segment's bridge. Thread-safe.
 *
 * @param segment the segment that owns the bridge
 * @param host the host's namespace
 * @param interfaceName the name inside the host, such as {@code eth0}; MetalLB excludes {@code veth*} by default
 * @param bridgePort the name of the bridge's end, in the segment's namespace
 * @param addresses the addresses of the interface
 */
public record SegmentPort(
        NetworkSegment segment,
        Namespace host,
        String interfaceName,
        String bridgePort,
        AddressPlan.Addresses addresses) {
    /** Pulls the cable: the interface inside the host stays up but loses its carrier. */
    public void unplug() {
        segment.namespace().ip("link", "set", bridgePort, "down");
    }

    /** Plugs the cable in again. */
    public void plugIn() {
        segment.namespace().ip("link", "set", bridgePort, "up");
    }

    /** Drops all frames in both directions while the carrier stays up, until {@link #passFrames} or a heal. */
    public void dropFrames() {
        segment.partitions().drop(this);
    }

    /** Undoes {@link #dropFrames}. Other faults stay in place. */
    public void passFrames() {
        segment.partitions().pass(this);
    }

    /** Sets the interface down from inside the host. */
    public void interfaceDown() {
        host.ip("link", "set", interfaceName, "down");
    }

    /** Sets the interface up again. Linux removed its IPv6 addresses and routes when it went down. */
    public void interfaceUp() {
        host.ip("link", "set", interfaceName, "up");
    }

    @Override
    public String toString() {
        return bridgePort;
    }
}
