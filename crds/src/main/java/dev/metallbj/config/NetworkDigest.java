package dev.metallbj.config;

import java.nio.ByteBuffer;
import java.util.zip.CRC32;

/**
 * A five-byte summary of a network, which is enough to test whether it contains an address.
 *
 * <p>The digest of an IPv4 network is its lowest address. The digest of an IPv6 network is the CRC-32 (IEEE) of its
 * lowest address. Two IPv6 networks collide with a probability of 2^-32, and never if they differ only within a span of
 * 32 bits.
 *
 * @param prefixLength 0 to 32 for IPv4, 0 to 128 for IPv6
 */
public record NetworkDigest(IpFamily family, int prefixLength, int digest) implements Comparable<NetworkDigest> {
    /** @throws IllegalArgumentException if the prefix length is out of range */
    public NetworkDigest {
        if (prefixLength < 0 || prefixLength > bits(family)) {
            throw new IllegalArgumentException(
                    "a prefix length of " + family + " is 0 to " + bits(family) + ", not " + prefixLength);
        }
    }

    /** Returns the network of this prefix length that contains the address. */
    public static NetworkDigest containing(IpAddress address, int prefixLength) {
        IpAddress lowest = Cidr.containing(address, prefixLength).base();
        return new NetworkDigest(
                address.family(), prefixLength, address.isV4() ? lowest.v4Bits() : digest(lowest.high(), lowest.low()));
    }

    /** Returns the network that contains only this address. */
    public static NetworkDigest of(IpAddress address) {
        return containing(address, bits(address.family()));
    }

    private static int digest(long high, long low) {
        CRC32 crc = new CRC32();
        crc.update(ByteBuffer.allocate(16).putLong(high).putLong(low).flip());
        return (int) crc.getValue();
    }

    private static int bits(IpFamily family) {
        return 8 * family.byteLength();
    }

    /** Compares by family, prefix length and digest. The order is arbitrary but stable. */
    @Override
    public int compareTo(NetworkDigest other) {
        int order = family.compareTo(other.family);
        order = order != 0 ? order : Integer.compare(prefixLength, other.prefixLength);
        return order != 0 ? order : Integer.compare(digest, other.digest);
    }
}
