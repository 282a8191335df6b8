package dev.metallbj.runtime.http.server;

/** How a port treats its clients. */
public enum PortKind {
    /**
     * Keeps connections open, because TLS handshakes are expensive, and runs handlers on their own threads. A TLS
     * connection takes about 30 KB of heap, and a bearer token with many groups can have 10,000 bytes.
     */
    GENERAL(100, 32 << 10),

    /**
     * Sends one short response per connection from the listener's thread, as soon as the request line has arrived. No
     * client can then occupy anything that a probe needs. Handlers must not block.
     */
    PROBES(256, 1 << 10);

    final int maxConnections;

    /** The limit for the request line and the headers together. */
    final int maxHeadBytes;

    PortKind(int maxConnections, int maxHeadBytes) {
        this.maxConnections = maxConnections;
        this.maxHeadBytes = maxHeadBytes;
    }
}
