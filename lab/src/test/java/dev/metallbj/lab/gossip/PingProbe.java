package dev.metallbj.lab.gossip;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.MessageEncoder;
import dev.metallbj.memberlist.wire.ReplyTo;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Sends UDP pings to a member, one at a time, and records their round-trip times. Thread-safe. */
final class PingProbe implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 3_000;

    private final InetSocketAddress port;
    private final String node;
    private final DatagramSocket socket = new DatagramSocket();
    private final List<Double> millis = new ArrayList<>();

    PingProbe(InetSocketAddress port, String node) throws IOException {
        this.port = port;
        this.node = node;
        Thread.ofPlatform().daemon().name("pings").start(this::run);
    }

    private void run() {
        try {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            for (int i = 1; !socket.isClosed(); i++) {
                add(ping(i));
                Thread.sleep(10);
            }
        } catch (IOException | InterruptedException e) {
            // The socket was closed.
        }
    }

    private double ping(int number) throws IOException {
        byte[] ping = MessageEncoder.encode(new Message.Ping(number, node, ReplyTo.SENDER));
        long start = System.nanoTime();
        socket.send(new DatagramPacket(ping, ping.length, port));
        try {
            socket.receive(new DatagramPacket(new byte[2_000], 2_000));
        } catch (SocketTimeoutException e) {
            // A lost ping is recorded with the timeout as its round-trip time.
        }
        return (System.nanoTime() - start) / 1e6;
    }

    private synchronized void add(double time) {
        millis.add(time);
    }

    /** Asserts that 90% of the pings took less than 100 ms. The rest may be late, because the machine is shared. */
    synchronized void assertAnswered() {
        Collections.sort(millis);
        double p90 = millis.get(millis.size() * 9 / 10);
        System.out.printf(
                Locale.ROOT,
                "%d pings: median %.1f ms, 90th percentile %.1f ms, maximum %.1f ms%n",
                millis.size(),
                millis.get(millis.size() / 2),
                p90,
                millis.getLast());
        assertTrue(p90 < 100, p90 + " ms");
    }

    @Override
    public void close() {
        socket.close();
    }
}
