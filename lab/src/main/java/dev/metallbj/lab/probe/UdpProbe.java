package dev.metallbj.lab.probe;

import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.run.Notified;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Sends numbered datagrams to a Service at a fixed interval, using the client's neighbor cache, and records which node
 * replied to each. Replies are captured with kernel timestamps, so this JVM's scheduling does not make them late. One
 * thread sends and one reads until the probe is closed. Thread-safe.
 */
public final class UdpProbe implements AutoCloseable {
    /** A reply that takes longer counts as lost. */
    public static final Duration REPLY_TIMEOUT = Duration.ofSeconds(1);

    /** The interval that the published benchmarks use. */
    public static final Duration INTERVAL = Duration.ofMillis(5);

    private static final int ETHERNET = 14;
    private static final int IPV6 = 40;
    private static final int UDP = 8;

    private final DatagramChannel channel;
    private final FrameReader reader;
    private final KernelClock clock = new KernelClock();
    private final FixedRateTimer metronome;
    private final Thread sender;
    private final List<Sent> probes = new ArrayList<>();
    private long lastReplyTo = -1;
    private volatile boolean closed;

    private static final class Sent {
        private final long at;
        private @Nullable String answeredBy;

        Sent(long at) {
            this.at = at;
        }

        UdpReport.Probe toProbe() {
            return new UdpReport.Probe(at, Optional.ofNullable(answeredBy));
        }
    }

    private UdpProbe(DatagramChannel channel, FrameReader reader, Duration interval) {
        this.channel = channel;
        this.reader = reader;
        this.metronome = new FixedRateTimer(interval.toNanos());
        this.sender = Thread.ofPlatform().daemon().name("udp-probe").unstarted(this::send);
    }

    /** Starts a probe that sends a datagram every 5 ms. */
    public static UdpProbe start(ClientHost client, String ip, int port) {
        return start(client, ip, port, INTERVAL);
    }

    /**
     * Starts a probe.
     *
     * @param ip IPv4 or IPv6
     * @param port the UDP port of servers that reply with the node's name, a space and the request
     */
    public static UdpProbe start(ClientHost client, String ip, int port, Duration interval) {
        Host host = client.host();
        try {
            DatagramChannel channel = host.namespace().call(() -> open(new InetSocketAddress(ip, port)));
            String filter = "udp and src host " + ip + " and src port " + port + " and dst port " + localPort(channel);
            FrameReader reader =
                    FrameReader.open(host.namespace(), host.port().interfaceName(), filter, "udp-probe-replies");
            UdpProbe probe = new UdpProbe(channel, reader, interval);
            reader.start((frame, stamp) -> probe.record(frame, probe.clock.nanoTime(stamp)));
            probe.sender.start();
            return probe;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open a UDP socket on " + client, e);
        }
    }

    private static DatagramChannel open(InetSocketAddress target) throws IOException {
        DatagramChannel channel = DatagramChannel.open();
        // The sender must not block when the queue of an unresolved neighbor is full.
        channel.configureBlocking(false);
        channel.connect(target);
        return channel;
    }

    private static int localPort(DatagramChannel channel) throws IOException {
        return ((InetSocketAddress) channel.getLocalAddress()).getPort();
    }

    private void send() {
        ByteBuffer buffer = ByteBuffer.allocate(20);
        for (long number = 0; !closed; number++) {
            metronome.await();
            buffer.clear()
                    .put(Long.toString(number).getBytes(StandardCharsets.US_ASCII))
                    .flip();
            synchronized (this) {
                probes.add(new Sent(System.nanoTime()));
            }
            try {
                channel.write(buffer);
            } catch (IOException e) {
                // The IP is unreachable or unresolved, so the probe counts as lost.
            }
        }
    }

    /** Records a captured reply, whose payload is {@code NODE NUMBER}. */
    private void record(byte[] frame, long at) {
        int header = frame[ETHERNET - 2] == 0x08 ? (frame[ETHERNET] & 0xf) * 4 : IPV6;
        int udp = ETHERNET + header;
        int length = (frame[udp + 4] & 0xff) << 8 | frame[udp + 5] & 0xff;
        String text = new String(frame, udp + UDP, length - UDP, StandardCharsets.UTF_8);
        int space = text.lastIndexOf(' ');
        try {
            record(text.substring(0, Math.max(0, space)), Long.parseLong(text.substring(space + 1)), at);
        } catch (NumberFormatException e) {
            // Not a reply to this probe.
        }
    }

    private synchronized void record(String node, long number, long at) {
        if (number < 0 || number >= probes.size()) {
            return;
        }
        Sent probe = probes.get((int) number);
        if (probe.answeredBy == null && at - probe.at <= REPLY_TIMEOUT.toNanos()) {
            probe.answeredBy = node.intern();
            lastReplyTo = Math.max(lastReplyTo, number);
            notifyAll();
        }
    }

    /** Returns the results so far, except for the latest probes, which may still get a reply. */
    public synchronized UdpReport report() {
        int end = probes.size();
        long now = System.nanoTime();
        while (end > 0
                && probes.get(end - 1).answeredBy == null
                && now - probes.get(end - 1).at < REPLY_TIMEOUT.toNanos()) {
            end--;
        }
        return new UdpReport(probes.subList(0, end).stream().map(Sent::toProbe).toList());
    }

    /**
     * Waits up to {@link #REPLY_TIMEOUT} until every probe sent so far has a reply or is lost, then returns the
     * results.
     */
    public UdpReport settledReport() {
        long now = System.nanoTime();
        Notified.await(this, REPLY_TIMEOUT, () -> lastReplyTo >= 0 && probes.get((int) lastReplyTo).at - now >= 0);
        return report();
    }

    /**
     * Waits for consecutive replies from a node.
     *
     * @param node the node's name
     * @param since only probes sent after this {@link System#nanoTime} count
     * @param inARow the number of consecutive replies
     * @return false if that takes longer than {@code limit}
     */
    public boolean awaitResponses(String node, long since, int inARow, Duration limit) {
        return Notified.await(this, limit, () -> answersInARow(node, since) >= inARow);
    }

    /** Counts back from the last probe with a reply. The caller holds this object's monitor. */
    private int answersInARow(String node, long since) {
        int count = 0;
        for (long i = lastReplyTo; i >= 0; i--) {
            Sent probe = probes.get((int) i);
            if (probe.at - since < 0 || !node.equals(probe.answeredBy)) {
                break;
            }
            count++;
        }
        return count;
    }

    /** Stops the probe. Reports remain available. Idempotent. */
    @Override
    public void close() {
        closed = true;
        try {
            sender.join();
            reader.close();
            channel.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            // The channel is closed anyway.
        }
    }
}
