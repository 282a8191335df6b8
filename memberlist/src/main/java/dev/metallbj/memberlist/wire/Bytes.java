package dev.metallbj.memberlist.wire;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/** An immutable byte string with value equality, for the binary fields of messages. */
public final class Bytes {
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private final byte[] content;
    /** Cached because metadata is looked up often; 0 until it is computed. Racing threads compute the same value. */
    private int hash;

    private Bytes(byte[] content) {
        this.content = content;
    }

    /** Copies the array. */
    public static Bytes of(byte[] source) {
        return of(source, 0, source.length);
    }

    /**
     * Copies a range of the array.
     *
     * @throws IndexOutOfBoundsException if the range is not inside it
     */
    public static Bytes of(byte[] source, int offset, int length) {
        return length == 0 ? EMPTY : new Bytes(Arrays.copyOfRange(source, offset, offset + length));
    }

    /** Wraps the array without copying it. The caller must not use it afterwards. */
    static Bytes owning(byte[] content) {
        return content.length == 0 ? EMPTY : new Bytes(content);
    }

    /** Returns the wire form of an address: 4 bytes for IPv4, 16 for IPv6. */
    public static Bytes of(InetAddress address) {
        return new Bytes(address.getAddress());
    }

    public int length() {
        return content.length;
    }

    public boolean isEmpty() {
        return content.length == 0;
    }

    /**
     * Returns one signed byte.
     *
     * @throws IndexOutOfBoundsException if the index is out of range
     */
    public byte at(int index) {
        return content[index];
    }

    /** Returns a copy of the bytes. */
    public byte[] toArray() {
        return content.clone();
    }

    public void writeTo(byte[] target, int offset) {
        System.arraycopy(content, 0, target, offset, content.length);
    }

    /** Returns the bytes as an address, or empty if the length is not 4 or 16. */
    public Optional<InetAddress> toAddress() {
        try {
            return Optional.of(InetAddress.getByAddress(content));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes that && Arrays.equals(content, that.content);
    }

    @Override
    public int hashCode() {
        if (hash == 0) {
            hash = Arrays.hashCode(content);
        }
        return hash;
    }

    /** Formats the bytes in hexadecimal. */
    @Override
    public String toString() {
        return HexFormat.of().formatHex(content);
    }
}
