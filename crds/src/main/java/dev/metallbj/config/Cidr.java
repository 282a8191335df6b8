package dev.metallbj.config;

/**
 * An address block in CIDR notation.
 *
 * @param base its lowest address
 * @param prefixLength 0 to 32 for IPv4, 0 to 128 for IPv6
 */
public record Cidr(IpAddress base, int prefixLength) {
    /** @throws IllegalArgumentException if the prefix length is out of range or {@code base} has bits beyond it */
    public Cidr {
        if (prefixLength < 0 || prefixLength > bits(base)) {
            throw new IllegalArgumentException(
                    "a prefix length of " + base.family() + " is 0 to " + bits(base) + ", not " + prefixLength);
        }
        if (!lowest(base, bits(base) - prefixLength).equals(base)) {
            throw new IllegalArgumentException(base + " is not the lowest address of its /" + prefixLength);
        }
    }

    /** Returns the block of this prefix length that contains the address. */
    public static Cidr containing(IpAddress address, int prefixLength) {
        return new Cidr(lowest(address, bits(address) - prefixLength), prefixLength);
    }

    /** Returns the largest block that starts at {@code start} and does not extend beyond {@code last}. */
    static Cidr largestAt(IpAddress start, IpAddress last) {
        int hostBits = 0;
        int bits = bits(start);
        while (hostBits < bits
                && lowest(start, hostBits + 1).equals(start)
                && highest(start, hostBits + 1).compareTo(last) <= 0) {
            hostBits++;
        }
        return new Cidr(start, bits - hostBits);
    }

    /** Returns the highest address. For an IPv6 block it may be IPv4-mapped, which {@link #range()} rejects. */
    public IpAddress last() {
        return highest(base, bits(base) - prefixLength);
    }

    /**
     * Returns all addresses of the block.
     *
     * @throws IllegalArgumentException for an IPv6 block that ends inside {@code ::ffff:0:0/96}, because those
     *     addresses are IPv4
     */
    public IpRange range() {
        return new IpRange(base, last());
    }

    @Override
    public String toString() {
        return base + "/" + prefixLength;
    }

    private static int bits(IpAddress address) {
        return 8 * address.family().byteLength();
    }

    private static IpAddress lowest(IpAddress address, int hostBits) {
        return new IpAddress(address.high() & ~mask(hostBits - 64), address.low() & ~mask(hostBits));
    }

    private static IpAddress highest(IpAddress address, int hostBits) {
        return new IpAddress(address.high() | mask(hostBits - 64), address.low() | mask(hostBits));
    }

    // Returns a long with the lowest `bits` bits set. The count is clamped to between 0 and 64.
    private static long mask(int bits) {
        if (bits <= 0) {
            return 0;
        }
        return bits >= 64 ? -1 : (1L << bits) - 1;
    }
}
