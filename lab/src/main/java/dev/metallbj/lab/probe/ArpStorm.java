package dev.metallbj.lab.probe;

import dev.metallbj.config.IpAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Floods the segment with ARP requests from one client, as a broken or hostile host would. It sends a batch every
 * millisecond, for announced and unannounced IPs. Runs its own thread until it is closed.
 */
public final class ArpStorm implements AutoCloseable {
    private static final long BATCH_INTERVAL_NANOS = 1_000_000;

    /**
     * One part of the traffic.
     *
     * @param addresses the IPs to request, in rotation
     * @param perMillisecond the number of requests; may be 0
     */
    public record Part(List<String> addresses, int perMillisecond) {}

    private final ClientHost client;
    private final List<Stream> streams;
    private final AtomicLong sent = new AtomicLong();
    private final Thread thread;
    private volatile boolean closed;

    private ArpStorm(ClientHost client, List<Part> parts) {
        this.client = client;
        this.streams = parts.stream().map(part -> new Stream(client, part)).toList();
        this.thread = Thread.ofPlatform().daemon().name("arp-storm").unstarted(this::run);
    }

    /** Prebuilt frames that are sent in rotation. Used by one thread. */
    private static final class Stream {
        private final byte[][] frames;
        private final int perMillisecond;
        private int next;

        Stream(ClientHost client, Part part) {
            this.frames = part.addresses.stream()
                    .map(ip -> client.arpRequest(IpAddress.parse(ip)))
                    .toArray(byte[][]::new);
            this.perMillisecond = part.perMillisecond;
        }

        byte[] next() {
            byte[] frame = frames[next];
            next = (next + 1) % frames.length;
            return frame;
        }
    }

    /** Starts a storm. Use a separate client, because the storm would disturb the measurements of a probing client. */
    public static ArpStorm start(ClientHost client, List<Part> parts) {
        ArpStorm storm = new ArpStorm(client, parts);
        storm.thread.start();
        return storm;
    }

    private void run() {
        FixedRateTimer metronome = new FixedRateTimer(BATCH_INTERVAL_NANOS);
        while (!closed) {
            metronome.await();
            for (Stream stream : streams) {
                for (int i = 0; i < stream.perMillisecond; i++) {
                    client.inject(stream.next());
                }
                sent.addAndGet(stream.perMillisecond);
            }
        }
    }

    /**
     * Returns the number of requests sent. Batches that a busy machine missed are skipped, so this shows the real rate.
     */
    public long sent() {
        return sent.get();
    }

    @Override
    public void close() {
        closed = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
