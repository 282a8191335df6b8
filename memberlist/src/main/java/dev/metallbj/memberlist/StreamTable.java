package dev.metallbj.memberlist;

import dev.metallbj.memberlist.StreamListener.Failure;
import dev.metallbj.memberlist.state.Endpoint;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;

/** Tracks the open streams and their deadlines. A subclass transports the messages. Used by the gossip thread. */
abstract class StreamTable<S extends Stream> implements Closeable {
    /** A push/pull sync without progress for this long counts as stalled. */
    private static final long STALL_TIMEOUT = 1_000_000_000;

    final Meter meter;
    final LoopClock clock;
    final StreamListener events;

    /** Ordered from oldest to newest. */
    final Set<S> streams = new LinkedHashSet<>();

    int inbound;
    int pings;
    private int exchanges;

    StreamTable(Meter meter, LoopClock clock, StreamListener events) {
        this.meter = meter;
        this.clock = clock;
        this.events = events;
    }

    /**
     * Connects, and reports the result to {@link StreamListener}, possibly before it returns.
     *
     * @param connectBy the deadline for connecting
     * @param answerBy the deadline for the response
     */
    abstract void dial(Endpoint to, Stream.Task task, long connectBy, long answerBy);

    /** Closes all streams and accepts no new ones, but keeps the port open. */
    abstract void stopAccepting();

    /**
     * Frees the resources of a closed stream.
     *
     * @param wasOpen whether the stream was in this table until now
     */
    abstract void release(S stream, boolean wasOpen);

    /**
     * Returns how many more push/pull syncs may start. Connected ones have a lower limit because each holds the full
     * state. An idle one does not count as connected, so that it cannot block the rest.
     */
    int availableSyncSlots() {
        long activeSince = clock.now() - STALL_TIMEOUT / 4;
        int connected = 0;
        for (S stream : streams) {
            boolean active = stream.connected && stream.activeAt >= activeSince;
            connected += active && stream.task instanceof Stream.Task.PushPullSync ? 1 : 0;
        }
        return Math.min(ResourceLimits.MAX_SYNCS - exchanges, ResourceLimits.MAX_CONNECTED_SYNCS - connected);
    }

    /**
     * Returns whether a push/pull sync with this endpoint is in progress. A stalled one is closed without an event:
     * after a partition the kernel may wait seconds to retransmit, while a new connection succeeds immediately.
     */
    boolean isSyncingWith(Endpoint endpoint) {
        long activeSince = clock.now() - STALL_TIMEOUT;
        for (S stream : streams) {
            if (stream.task instanceof Stream.Task.PushPullSync && stream.peer.equals(endpoint)) {
                if (stream.activeAt >= activeSince) {
                    return true;
                }
                close(stream);
                return false;
            }
        }
        return false;
    }

    /** Returns when {@link #expire} must next be called. */
    long nextDeadline() {
        long next = Long.MAX_VALUE;
        if (streams.isEmpty()) {
            return next;
        }
        for (S stream : streams) {
            next = Math.min(next, stream.deadline);
        }
        return next;
    }

    /** Extends all deadlines by the length of a process pause. */
    void postpone(long nanos) {
        for (S stream : streams) {
            stream.deadline += nanos;
            stream.answerBy += nanos;
        }
    }

    /** Closes the streams whose deadline has passed. */
    void expire(long now) {
        if (now < nextDeadline()) {
            return;
        }
        for (S stream : new ArrayList<>(streams)) {
            if (now >= stream.deadline && streams.contains(stream)) {
                handleTimeout(stream);
            }
        }
    }

    private void handleTimeout(S stream) {
        if (stream.isInbound()) {
            meter.dropped(Drop.STREAM_TIMEOUT, 1);
            close(stream);
        } else {
            fail(stream, stream.connected ? Failure.NO_ANSWER : Failure.NOT_CONNECTED);
        }
    }

    /** Closes all streams without an event. */
    void closeStreams() {
        Collection<S> all = new ArrayList<>(streams);
        all.forEach(this::close);
    }

    /** Closes the push/pull syncs with one endpoint without an event. */
    void closeSyncs(Endpoint endpoint) {
        for (S stream : new ArrayList<>(streams)) {
            if (stream.task instanceof Stream.Task.PushPullSync && stream.peer.equals(endpoint)) {
                close(stream);
            }
        }
    }

    void fail(S stream, Failure failure) {
        close(stream);
        events.onFailure(stream, failure);
    }

    void add(S stream) {
        streams.add(stream);
        count(stream, 1);
    }

    void close(S stream) {
        boolean wasOpen = streams.remove(stream);
        if (wasOpen) {
            count(stream, -1);
        }
        release(stream, wasOpen);
    }

    private void count(S stream, int change) {
        switch (stream.task) {
            case Stream.Task.Serve() -> inbound += change;
            case Stream.Task.TcpPing _, Stream.Task.KernelCheck _ -> pings += change;
            case Stream.Task.PushPullSync(boolean join) -> exchanges += change;
        }
    }
}
