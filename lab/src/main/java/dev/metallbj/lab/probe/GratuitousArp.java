package dev.metallbj.lab.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ArpView;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A gratuitous ARP packet, whose sender and target IP are the same (RFC 5227 sections 2.3 and 3).
 *
 * @param nanoTime the {@link System#nanoTime} at which the frame passed the interface
 * @param packet the decoded packet
 */
public record GratuitousArp(long nanoTime, ArpPacket packet) {
    /** The ARP operation. Some hosts accept only requests, and others only replies. */
    public enum Form {
        /** Operation 1. */
        REQUEST,
        /** Operation 2. */
        REPLY
    }

    /** Decodes a frame. Returns empty if it is not a gratuitous ARP packet. */
    public static Optional<GratuitousArp> of(CapturedFrame frame) {
        return frame.arp()
                .filter(arp -> arp.senderIp().equals(arp.targetIp()))
                .filter(arp -> arp.destination().isBroadcast())
                .filter(arp -> arp.operation() == ArpView.REQUEST || arp.operation() == ArpView.REPLY)
                .map(arp -> new GratuitousArp(frame.nanoTime(), arp));
    }

    /** Matches gratuitous ARP packets for this IP from any sender. */
    public static Predicate<CapturedFrame> about(String ip) {
        IpAddress address = IpAddress.parse(ip);
        return frame -> of(frame).filter(arp -> arp.ip().equals(address)).isPresent();
    }

    /** Returns whether this packet is a request or a reply. */
    public Form form() {
        return packet.operation() == ArpView.REQUEST ? Form.REQUEST : Form.REPLY;
    }

    /** Returns the claimed IP. */
    public IpAddress ip() {
        return packet.senderIp();
    }

    /** Returns the MAC of the claiming host. */
    public MacAddress mac() {
        return packet.senderMac();
    }

    /** Formats the packet as tcpdump(8) does. */
    @Override
    public String toString() {
        return switch (form()) {
            case REQUEST -> "who-has " + packet.targetIp() + " tell " + packet.senderIp();
            case REPLY -> packet.senderIp() + " is-at " + packet.senderMac();
        };
    }
}
