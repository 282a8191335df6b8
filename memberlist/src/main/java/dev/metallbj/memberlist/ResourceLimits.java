package dev.metallbj.memberlist;

import dev.metallbj.memberlist.wire.Limits;
import java.time.Duration;

/** Limits the resources that peers can consume. The application may have only 24 MiB of heap in total. */
final class ResourceLimits {
    /** Enough for 3,000 nodes with the maximum metadata, or 10,000 typical nodes. */
    static final Limits STREAM_LIMITS = new Limits(1 << 20, 2 << 20, 16_384, 1);

    /** Concurrent inbound streams. Another one closes the oldest, because a legitimate stream takes milliseconds. */
    static final int MAX_INBOUND_STREAMS = 32;

    /** Concurrent outbound push/pull syncs. */
    static final int MAX_SYNCS = 64;

    /** Concurrent outbound push/pull syncs that are already connected. */
    static final int MAX_CONNECTED_SYNCS = 8;

    /** Concurrent TCP pings. */
    static final int MAX_TCP_PINGS = 256;

    /** The bytes that all streams may buffer together, in both directions. Above this, the largest stream is closed. */
    static final long MAX_STREAM_BYTES = 2 << 20;

    /**
     * The connections that the kernel completes while this process is paused. With a short backlog, a paused process
     * would look like a dead node.
     */
    static final int BACKLOG = 4096;

    /** Connections accepted in one loop iteration. */
    static final int MAX_ACCEPTS_PER_ITERATION = 256;

    /** The time spent accepting connections and handling their requests in one loop iteration. */
    static final long MAX_ACCEPT_TIME = Duration.ofMillis(5).toNanos();

    /** The time spent reading packets before timers are checked. */
    static final long MAX_READ_TIME = Duration.ofMillis(50).toNanos();

    /** The time spent reading packets between two streams. */
    static final long MAX_READ_TIME_BETWEEN_STREAMS = Duration.ofMillis(2).toNanos();

    private ResourceLimits() {}
}
