package dev.metallbj.lab.network;

/**
 * Drops the packets from the control plane's own IPv4 address to the API server until it is closed. That cuts off the
 * controller and the lab's own client, but no node.
 */
public final class ApiServerFirewall implements AutoCloseable {
    private final Namespace namespace;

    /** Starts to drop the packets. */
    public ApiServerFirewall(NetworkSegment segment) {
        namespace = segment.namespace();
        namespace.nft("""
                table inet api {
                  chain input { type filter hook input priority 0; ip saddr %s tcp dport 6443 drop; }
                }
                """.formatted(segment.controlPlane().v4()));
    }

    @Override
    public void close() {
        namespace.nft("delete table inet api\n");
    }
}
