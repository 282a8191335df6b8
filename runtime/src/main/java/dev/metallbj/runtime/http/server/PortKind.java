package dev.metallbj.runtime.http.server;

/** How a port treats its clients. */
public enum PortKind {
    /**
     * Keeps connections open, because TLS handshakes are expensive, and runs handlers on their own threads. A TLS
     * connection takes about 30 KB of heap once it is read, and a bearer token with many groups can have 10,000 bytes.
     * Three API servers can use their shares at once, and each keeps up to 25 idle connections for a webhook.
     */
    GENERAL(512, 100, 32, 32 << 10),

    /**
     * Sends one short response per connection from the listener's thread, as soon as the request line has arrived. No
     * client can then occupy anything that a probe needs. Handlers must not block.
     */
    PROBES(256, 256, 256, 1 << 10);

    final int maxConnections;

    /** The number of connections that are read from. The others have sent nothing yet, or are waiting. */
    final int maxServed;

    /** The part of {@link #maxServed} that one client address can use. */
    final int clientShare;

    /** The limit for the request line and the headers together. */
    final int maxHeadBytes;

    PortKind(int maxConnections, int maxServed, int clientShare, int maxHeadBytes) {
        this.maxConnections = maxConnections;
        this.maxServed = maxServed;
        this.clientShare = clientShare;
        this.maxHeadBytes = maxHeadBytes;
    }
}
