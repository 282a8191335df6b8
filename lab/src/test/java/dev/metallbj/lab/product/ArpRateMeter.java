package dev.metallbj.lab.product;

import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.SegmentPort;
import dev.metallbj.lab.probe.CapturedFrame;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.speaker.layer2.packet.EthernetFrame;
import java.time.Duration;
import java.util.List;

/**
 * Records the ARP frames that a node sends on a port, apart from claims and replies to the client. Thread-safe.
 */
final class ArpRateMeter implements AutoCloseable {
    private static final long WINDOW = Duration.ofSeconds(1).toNanos();

    private final PacketCapture capture;

    ArpRateMeter(SegmentPort port, ClientHost client) {
        String replyToClient = "arp[6:2] = 2 and (arp dst host %s or arp dst host %s)"
                .formatted(client.host().addresses().v4(), AddressPlan.PROBE_SENDER);
        String claim = "arp[14:4] = arp[24:4] and ether broadcast";
        capture = PacketCapture.on(
                port,
                "arp and ether src %s and not (%s) and not (%s)"
                        .formatted(port.addresses().mac(), claim, replyToClient));
    }

    /** Returns the frames of the second in which the node sent most. */
    List<CapturedFrame> busiestSecond() {
        return busiestSecond(capture.frames());
    }

    /** Like {@link #busiestSecond()}, without the kernel's frames, which are not padded on a virtual interface. */
    List<CapturedFrame> speakersBusiestSecond() {
        return busiestSecond(capture.frames(frame -> frame.bytes().length >= EthernetFrame.MIN_LENGTH));
    }

    private static List<CapturedFrame> busiestSecond(List<CapturedFrame> frames) {
        List<CapturedFrame> busiest = List.of();
        int first = 0;
        for (int last = 0; last < frames.size(); last++) {
            while (frames.get(last).nanoTime() - frames.get(first).nanoTime() >= WINDOW) {
                first++;
            }
            busiest = last + 1 - first > busiest.size() ? frames.subList(first, last + 1) : busiest;
        }
        return busiest;
    }

    @Override
    public void close() {
        capture.close();
    }
}
