package dev.metallbj.lab.probe;

import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.network.SegmentPort;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A packet capture that keeps every matching frame until it is closed. Has its own reader thread. Thread-safe. */
public final class PacketCapture implements AutoCloseable {
    private final FrameReader reader;
    private final KernelClock clock = new KernelClock();
    private final String what;
    private final List<CapturedFrame> frames = new ArrayList<>();
    private boolean ended;

    private PacketCapture(FrameReader reader, String what) {
        this.reader = reader;
        this.what = what;
    }

    /**
     * Captures each frame that the segment forwards, once.
     *
     * @param filter a pcap-filter(7) expression, such as {@code arp}
     */
    public static PacketCapture onBridge(NetworkSegment segment, String filter) {
        return open(segment.namespace(), NetworkSegment.BRIDGE, filter);
    }

    /** Captures what a host's interface sends and receives. */
    public static PacketCapture on(SegmentPort port, String filter) {
        return open(port.host(), port.interfaceName(), filter);
    }

    private static PacketCapture open(Namespace namespace, String interfaceName, String filter) {
        FrameReader reader = FrameReader.open(namespace, interfaceName, filter, "wire");
        PacketCapture wire = new PacketCapture(reader, filter + " on " + interfaceName + " in " + namespace);
        reader.start((frame, stamp) -> wire.add(new CapturedFrame(wire.arrival(stamp), frame)), wire::end);
        return wire;
    }

    /** Uses the kernel's timestamp, because on a busy machine this thread may wake up milliseconds later. */
    private long arrival(Timestamp stamp) {
        return Math.min(System.nanoTime(), clock.nanoTime(stamp));
    }

    private synchronized void add(CapturedFrame frame) {
        frames.add(frame);
        notifyAll();
    }

    private synchronized void end() {
        ended = true;
        notifyAll();
    }

    /** Returns the frames captured so far, in order. */
    public synchronized List<CapturedFrame> frames() {
        return List.copyOf(frames);
    }

    /** Returns the matching frames captured so far, in order. */
    public List<CapturedFrame> frames(Predicate<CapturedFrame> wanted) {
        return frames().stream().filter(wanted).toList();
    }

    /** Discards the frames captured so far. */
    public synchronized void clear() {
        frames.clear();
    }

    /**
     * Returns the first matching frame, and waits for it if necessary.
     *
     * @param limit how long to wait
     * @return empty if the time ran out, the interface was removed or the caller was interrupted; the interrupt flag
     *     stays set
     */
    public synchronized Optional<CapturedFrame> await(Predicate<CapturedFrame> wanted, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        int next = 0;
        while (true) {
            next = Math.min(next, frames.size()); // clear() may have run in between
            for (; next < frames.size(); next++) {
                if (wanted.test(frames.get(next))) {
                    return Optional.of(frames.get(next));
                }
            }
            long left = end - System.nanoTime();
            if (left <= 0 || ended) {
                return Optional.empty();
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Optional.empty();
            }
        }
    }

    /** Stops the capture. The captured frames remain available. */
    @Override
    public void close() {
        reader.close();
    }

    @Override
    public String toString() {
        return "capture of " + what;
    }
}
