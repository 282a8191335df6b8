package dev.metallbj.speaker.bgp.wire;

import dev.metallbj.config.IpFamily;
import java.util.Arrays;
import java.util.Optional;

/** The AFI and SAFI numbers of IPv4 and IPv6 unicast (RFC 4760). */
final class UnicastFamilies {
    static final byte SAFI = 1;

    private UnicastFamilies() {}

    static short afi(IpFamily family) {
        return (short) (family == IpFamily.IPV4 ? 1 : 2);
    }

    /** Returns the AFI, a zero byte and the SAFI, as capabilities and ROUTE-REFRESH messages encode them. */
    static int word(IpFamily family) {
        return afi(family) << 16 | SAFI;
    }

    static Optional<IpFamily> family(int word) {
        return Arrays.stream(IpFamily.values()).filter(one -> word(one) == word).findFirst();
    }
}
