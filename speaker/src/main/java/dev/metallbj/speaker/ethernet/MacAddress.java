package dev.metallbj.speaker.ethernet;

import java.util.HexFormat;
import java.util.Optional;

/**
 * An Ethernet hardware address: 48 bits in a long, the first byte on the wire being the most significant of the six.
 *
 * @param bits 0 to 2^48-1
 */
public record MacAddress(long bits) implements Comparable<MacAddress> {
    /** Length on the wire, in bytes. */
    public static final int LENGTH = 6;

    /** The broadcast address, {@code ff:ff:ff:ff:ff:ff}. */
    public static final MacAddress BROADCAST = new MacAddress(0xffff_ffff_ffffL);

    /** {@code 00:00:00:00:00:00}, which stands for an unknown address, such as the target of an ARP request. */
    public static final MacAddress ZERO = new MacAddress(0);

    private static final long GROUP_BIT = 1L << 40;
    private static final int TEXT_LENGTH = 17;
    private static final HexFormat FORMAT = HexFormat.ofDelimiter(":");

    /** @throws IllegalArgumentException if a bit above the 48th is set */
    public MacAddress {
        if (bits >>> 48 != 0) {
            throw new IllegalArgumentException("a MAC address has 48 bits, not 0x" + Long.toHexString(bits));
        }
    }

    /** Reads six bytes at {@code offset}. */
    public static MacAddress ofBytes(byte[] bytes, int offset) {
        long bits = 0;
        for (int i = 0; i < LENGTH; i++) {
            bits = bits << Byte.SIZE | Byte.toUnsignedInt(bytes[offset + i]);
        }
        return new MacAddress(bits);
    }

    /** Parses six colon-separated pairs of hexadecimal digits, ignoring case. Returns empty for any other input. */
    public static Optional<MacAddress> tryParse(String text) {
        try {
            return text.length() == TEXT_LENGTH ? Optional.of(ofBytes(FORMAT.parseHex(text), 0)) : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /**
     * Parses a MAC address.
     *
     * @throws IllegalArgumentException if the text is not six colon-separated pairs of hexadecimal digits; the message
     *     contains the text
     */
    public static MacAddress parse(String text) {
        return tryParse(text)
                .orElseThrow(() ->
                        new IllegalArgumentException("\"" + text + "\" is not a MAC address like 02:00:5e:10:00:01"));
    }

    public boolean isBroadcast() {
        return equals(BROADCAST);
    }

    /** Returns whether this is a multicast or broadcast address (IEEE 802: the lowest bit of the first byte). */
    public boolean isGroup() {
        return (bits & GROUP_BIT) != 0;
    }

    /** Writes six bytes at {@code offset}. */
    public void writeTo(byte[] target, int offset) {
        for (int i = 0; i < LENGTH; i++) {
            target[offset + i] = (byte) (bits >>> Byte.SIZE * (LENGTH - 1 - i));
        }
    }

    @Override
    public int compareTo(MacAddress other) {
        return Long.compare(bits, other.bits);
    }

    /** Returns six colon-separated pairs of lowercase hexadecimal digits. */
    @Override
    public String toString() {
        byte[] bytes = new byte[LENGTH];
        writeTo(bytes, 0);
        return FORMAT.formatHex(bytes);
    }
}
