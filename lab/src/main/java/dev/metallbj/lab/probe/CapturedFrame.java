package dev.metallbj.lab.probe;

import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.EthernetFrame;
import java.util.HexFormat;
import java.util.Optional;

/** A captured Ethernet frame. Immutable, provided that callers do not modify its bytes. */
public final class CapturedFrame {
    private final long nanoTime;
    private final byte[] bytes;

    CapturedFrame(long nanoTime, byte[] bytes) {
        this.nanoTime = nanoTime;
        this.bytes = bytes;
    }

    /** Returns the {@link System#nanoTime} at which the frame passed the interface. */
    public long nanoTime() {
        return nanoTime;
    }

    /** Returns the captured bytes, from the Ethernet header on and without the checksum. The array is not a copy. */
    public byte[] bytes() {
        return bytes;
    }

    /** Returns the source MAC. */
    public MacAddress source() {
        return MacAddress.ofBytes(bytes, MacAddress.LENGTH);
    }

    /** Returns the destination MAC. */
    public MacAddress destination() {
        return MacAddress.ofBytes(bytes, 0);
    }

    /** Returns the ARP packet, or empty if the frame is malformed or not ARP. */
    public Optional<ArpPacket> arp() {
        return ArpPacket.of(bytes);
    }

    @Override
    public String toString() {
        return arp().map(ArpPacket::toString)
                .orElseGet(() -> bytes.length < EthernetFrame.HEADER_LENGTH
                        ? "a frame of " + bytes.length + " bytes"
                        : source() + " > " + destination() + " "
                                + HexFormat.of().formatHex(bytes, EthernetFrame.HEADER_LENGTH, bytes.length));
    }
}
