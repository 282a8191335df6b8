package dev.metallbj.memberlist;

import dev.metallbj.memberlist.StreamEvents.Failure;
import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.wire.Message;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;

/** Tracks the open streams and their deadlines. A subclass moves the messages. For the gossip thread. */
abstract class StreamTable<S extends Stream> implements Closeable {
    /** An exchange in which nothing moves for so long. */
    private static final long STANDSTILL = 1_000_000_000;

    final Meter meter;
    final LoopClock clock;
    final StreamEvents events;

    /** The oldest first. */
    final Set<S> streams = new LinkedHashSet<>();

    int inbound;
    int pings;
    private int exchanges;

    StreamTable(Meter meter, LoopClock clock, StreamEvents events) {
        this.meter = meter;
        this.clock = clock;
        this.events = events;
    }

    /**
     * Connects, and tells {@link StreamEvents} what comes of it, maybe before this returns.
     *
     * @param connectBy the connection is given up then
     * @param answerBy all is given up then
     */
    abstract void dial(Endpoint to, Stream.Task task, long connectBy, long answerBy);

    /** Ends all streams and accepts no new ones; the port stays open. */
    abstract void silence();

    /**
     * Frees the resources of a closed stream.
     *
     * @param wasOpen whether the stream was in this table until now
     */
    abstract void release(S stream, boolean wasOpen);

    /**
     * How many exchanges may be begun: those that wait for a connection cost little, the others the whole state. One in which nothing moves
     * for a while costs nothing either, and must not keep the others waiting.
     */
    int roomForExchanges() {
        long moving = clock.now() - STANDSTILL / 4;
        int connected = 0;
        for (S stream : streams) {
            boolean costs = stream.connected && stream.activeAt >= moving;
            connected += costs && stream.task instanceof Stream.Task.Exchange ? 1 : 0;
        }
        return Math.min(Bounds.EXCHANGES - exchanges, Bounds.CONNECTED_EXCHANGES - connected);
    }

    /**
     * Whether an exchange with this endpoint is going on. One that stands still is ended, and nobody is told: after a partition the kernel
     * may wait for seconds before it sends again, and a new connection gets through at once.
     */
    boolean isExchangingWith(Endpoint endpoint) {
        long standstill = clock.now() - STANDSTILL;
        for (S stream : streams) {
            if (stream.task instanceof Stream.Task.Exchange && stream.peer.equals(endpoint)) {
                if (stream.activeAt >= standstill) {
                    return true;
                }
                close(stream);
                return false;
            }
        }
        return false;
    }

    /** When {@link #expire} has something to do. */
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

    /** This process was stopped: all streams get that time back. */
    void postpone(long nanos) {
        for (S stream : streams) {
            stream.deadline += nanos;
            stream.answerBy += nanos;
        }
    }

    /** Gives up the streams whose deadline has passed. */
    void expire(long now) {
        if (now < nextDeadline()) {
            return;
        }
        for (S stream : new ArrayList<>(streams)) {
            if (now >= stream.deadline && streams.contains(stream)) {
                expired(stream);
            }
        }
    }

    private void expired(S stream) {
        if (stream.isInbound()) {
            meter.dropped(Drop.STREAM_TIMEOUT, 1);
            close(stream);
        } else {
            fail(stream, stream.connected ? Failure.NO_ANSWER : Failure.NOT_CONNECTED);
        }
    }

    /** Ends all streams, and nobody is told. */
    void closeStreams() {
        Collection<S> all = new ArrayList<>(streams);
        all.forEach(this::close);
    }

    /** Ends exchanges with one endpoint, and nobody is told. */
    void closeExchange(Endpoint endpoint) {
        for (S stream : new ArrayList<>(streams)) {
            if (stream.task instanceof Stream.Task.Exchange && stream.peer.equals(endpoint)) {
                close(stream);
            }
        }
    }

    void fail(S stream, Failure failure) {
        close(stream);
        events.failed(stream, failure);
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
            case Stream.Task.AskAlive(Message.Ping ping) -> pings += change;
            case Stream.Task.Exchange(boolean join) -> exchanges += change;
        }
    }
}
