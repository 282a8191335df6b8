package dev.metallbj.lab.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ArpView;
import java.sql.Timestamp;
import java.time.Duration;

/**
 * Resolves an IP at a fixed interval, by broadcast ARP or multicast NDP, and records every reply with its kernel
 * timestamp. One thread sends and one reads until the probe is closed. Thread-safe.
 *
 * <p>The client's kernel ignores these replies (see {@link RequestTracker}), so its neighbor cache still depends only
 * on gratuitous announcements and its own requests.
 */
public final class ResolutionProbe implements AutoCloseable {
    /** A reply that takes longer counts as lost. */
    public static final Duration REPLY_TIMEOUT = Duration.ofSeconds(1);

    /** The interval that the published benchmarks use. */
    public static final Duration INTERVAL = Duration.ofMillis(5);

    private final ClientHost client;
    private final IpAddress ip;
    private final RequestTracker requests;
    private final FrameReader reader;
    private final KernelClock clock = new KernelClock();
    private final FixedRateTimer metronome;
    private final Thread sender;
    private volatile boolean closed;

    private ResolutionProbe(
            ClientHost client, IpAddress ip, RequestTracker requests, FrameReader reader, Duration interval) {
        this.client = client;
        this.ip = ip;
        this.requests = requests;
        this.reader = reader;
        this.metronome = new FixedRateTimer(interval.toNanos());
        this.sender = Thread.ofPlatform().daemon().name("answer-probe").unstarted(this::send);
    }

    /** Starts a probe that sends a request every 5 ms. */
    public static ResolutionProbe start(ClientHost client, String ip) {
        return start(client, ip, INTERVAL);
    }

    /**
     * Starts a probe.
     *
     * @param interval at least 0.5 ms, so that a source MAC is reused only after its last request has timed out
     */
    public static ResolutionProbe start(ClientHost client, String ip, Duration interval) {
        RequestTracker requests = new RequestTracker(REPLY_TIMEOUT);
        var port = client.host().port();
        IpAddress address = IpAddress.parse(ip);
        String filter = (address.isV4() ? "arp and " : "icmp6 and ") + requests.filter();
        FrameReader reader =
                FrameReader.open(client.host().namespace(), port.interfaceName(), filter, "answer-probe-answers");
        ResolutionProbe probe = new ResolutionProbe(client, address, requests, reader, interval);
        reader.start(probe::read);
        probe.sender.start();
        return probe;
    }

    private void send() {
        while (!closed) {
            metronome.await();
            byte[] request = request(requests.next());
            try {
                client.inject(request);
            } catch (IllegalStateException e) {
                // The interface is down, so the request counts as unanswered.
            }
        }
    }

    private byte[] request(MacAddress mac) {
        if (ip.isV4()) {
            IpAddress sender = IpAddress.parse(AddressPlan.PROBE_SENDER);
            return new ArpPacket(MacAddress.BROADCAST, mac, ArpView.REQUEST, mac, sender, MacAddress.ZERO, ip).encode();
        }
        return Ndp.solicitation(mac, IpAddress.parse(AddressPlan.PROBE_SENDER_V6), ip)
                .encode();
    }

    private void read(byte[] frame, Timestamp stamp) {
        if (!ip.isV4()) {
            Ndp.of(frame)
                    .filter(message -> message.target().equals(ip))
                    .ifPresent(message -> record(message, clock.nanoTime(stamp)));
        } else {
            ArpPacket.of(frame).ifPresent(packet -> record(packet, clock.nanoTime(stamp)));
        }
    }

    private void record(ArpPacket packet, long at) {
        if (packet.operation() == ArpView.REQUEST) {
            requests.sent(packet.source(), at);
        } else if (packet.senderIp().equals(ip)) {
            requests.answered(packet.destination(), packet.senderMac(), at);
        }
    }

    private void record(Ndp message, long at) {
        if (message.type() == Ndp.SOLICITATION) {
            requests.sent(message.source(), at);
        } else if (message.solicited()) {
            requests.answered(message.destination(), message.linkLayerAddress().orElse(message.source()), at);
        }
    }

    /** Returns the results so far, except for the latest requests, which may still get a reply. */
    public ResolutionReport report() {
        return requests.report();
    }

    /** Stops the probe. Reports remain available. Idempotent. */
    @Override
    public void close() {
        closed = true;
        try {
            sender.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        reader.close();
    }
}
