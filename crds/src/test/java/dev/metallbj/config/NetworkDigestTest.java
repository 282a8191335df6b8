package dev.metallbj.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class NetworkDigestTest {
    /** Speakers of different versions compare these digests. */
    @Test
    void digestsAreStableAcrossVersions() {
        assertEquals(new NetworkDigest(IpFamily.IPV4, 24, 0xc633_6400), of("198.51.100.77", 24));
        assertEquals(new NetworkDigest(IpFamily.IPV4, 32, 0xc633_644d), NetworkDigest.of(ip("198.51.100.77")));
        // CRC-32 of the 16 bytes of 2001:db8:51::.
        assertEquals(new NetworkDigest(IpFamily.IPV6, 64, IPV6_DIGEST), of("2001:db8:51::77", 64));
    }

    private static final int IPV6_DIGEST = 0xb1a5822a;

    @Test
    void digestsAreEqualOnlyWithinANetwork() {
        assertEquals(of("198.51.100.1", 24), of("198.51.100.254", 24));
        assertNotEquals(of("198.51.100.1", 24), of("198.51.101.1", 24));
        assertNotEquals(of("198.51.100.1", 24), of("198.51.100.1", 25));
        assertEquals(of("2001:db8:51::1", 64), of("2001:db8:51::ffff:0:1", 64));
        Set<NetworkDigest> subnets = new HashSet<>();
        for (int i = 0; i < 1 << 16; i++) {
            subnets.add(NetworkDigest.containing(new IpAddress(0x2001_0db8_0051_0000L | i, 1), 64));
        }
        assertEquals(1 << 16, subnets.size());
    }

    @Test
    void rejectsAPrefixLengthOutOfRange() {
        assertThrows(IllegalArgumentException.class, () -> new NetworkDigest(IpFamily.IPV4, 33, 0));
        assertThrows(IllegalArgumentException.class, () -> new NetworkDigest(IpFamily.IPV6, -1, 0));
    }

    private static NetworkDigest of(String address, int prefixLength) {
        return NetworkDigest.containing(ip(address), prefixLength);
    }

    private static IpAddress ip(String text) {
        return IpAddress.parse(text);
    }
}
