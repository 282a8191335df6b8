package dev.metallbj.lab.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.run.Notified;
import dev.metallbj.speaker.layer2.packet.ArpView;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Measures ARP latency on the wire, from the request leaving the client's interface to the reply reaching it. It
 * subtracts the two kernel timestamps directly, unlike {@link PacketCapture}, so the result is accurate to a
 * microsecond and independent of this JVM's scheduling. Send one request at a time, from one thread.
 */
public final class ArpTimer implements AutoCloseable {
    private final ClientHost client;
    private final FrameReader reader;
    private @Nullable IpAddress target;
    private long sentNanos;
    private long answeredNanos;

    private ArpTimer(ClientHost client, FrameReader reader) {
        this.client = client;
        this.reader = reader;
    }

    /** Starts to capture on the client's first interface. */
    public static ArpTimer on(ClientHost client) {
        var port = client.host().port();
        FrameReader reader = FrameReader.open(client.host().namespace(), port.interfaceName(), "arp", "arp-timer");
        ArpTimer timer = new ArpTimer(client, reader);
        reader.start(timer::read);
        return timer;
    }

    /**
     * Sends a request for an IPv4 address and waits for the first reply.
     *
     * @param limit how long to wait
     * @return the latency, or empty if no reply arrived
     */
    public synchronized Optional<Duration> measureLatency(IpAddress ip, Duration limit) {
        target = ip;
        sentNanos = 0;
        answeredNanos = 0;
        client.inject(client.arpRequest(ip));
        Notified.await(this, limit, () -> answeredNanos != 0);
        return answeredNanos == 0 || sentNanos == 0
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(answeredNanos - sentNanos));
    }

    private void read(byte[] frame, Timestamp stamp) {
        ArpPacket.of(frame).ifPresent(packet -> record(packet, KernelClock.epochNanos(stamp)));
    }

    private synchronized void record(ArpPacket packet, long nanos) {
        if (packet.operation() == ArpView.REQUEST) {
            if (packet.targetIp().equals(target) && packet.senderMac().equals(client.mac())) {
                sentNanos = nanos;
            }
        } else if (packet.senderIp().equals(target) && packet.targetMac().equals(client.mac()) && answeredNanos == 0) {
            answeredNanos = nanos;
            notifyAll();
        }
    }

    @Override
    public void close() {
        reader.close();
    }
}
