package dev.metallbj.lab.probe;

import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends one host's broadcast and multicast frames back to the segment, once each. This simulates a cabling loop without
 * causing a storm. Runs its own thread until it is closed.
 */
public final class Reflector implements AutoCloseable {
    private final FrameReader reader;
    private final AtomicInteger reflected = new AtomicInteger();

    private Reflector(FrameReader reader) {
        this.reader = reader;
    }

    /**
     * Starts a reflector.
     *
     * @param of the source MAC of the frames to reflect
     * @param filter a pcap-filter(7) expression that selects frames, such as {@code arp}
     */
    public static Reflector start(ClientHost client, MacAddress of, String filter) {
        String received = "ether src " + of + " and ether multicast and (" + filter + ")";
        Reflector reflector = new Reflector(FrameReader.openReceived(
                client.host().namespace(), client.host().port().interfaceName(), received, "reflector"));
        reflector.reader.start((frame, stamp) -> {
            client.inject(frame);
            reflector.reflected.incrementAndGet();
        });
        return reflector;
    }

    /** Returns the number of frames reflected so far. */
    public int reflected() {
        return reflected.get();
    }

    @Override
    public void close() {
        reader.close();
    }
}
