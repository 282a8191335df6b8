package dev.metallbj.speaker.layer2.packet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.metallbj.config.IpAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class IpMapTest {
    @Test
    void anEmptyMapHasNothing() {
        IpMap<String> map = new IpMap<>(Map.of());
        assertEquals(0, map.size());
        assertFalse(map.contains(0, 0));
        assertEquals("none", map.getOrDefault(-1, -1, "none"));
    }

    @Test
    void theUnspecifiedAddressIsAKeyLikeAnyOther() {
        IpMap<String> map = new IpMap<>(Map.of(new IpAddress(0, 0), "zero"));
        assertEquals("zero", map.getOrDefault(0, 0, "none"));
        assertFalse(map.contains(0, 1));
        assertFalse(map.contains(1, 0));
    }

    @Test
    void findsAllIpv4AddressesOfAPoolAndNoOthers() {
        Map<IpAddress, Integer> pool = new HashMap<>();
        int first = IpAddress.parse("198.51.100.0").v4Bits();
        for (int i = 0; i < 256; i++) {
            pool.put(IpAddress.ofV4(first + i), i);
        }
        IpMap<Integer> map = new IpMap<>(pool);

        for (int i = -256; i < 512; i++) {
            assertEquals(i >= 0 && i < 256 ? i : -1, map.getOrDefault(0, IpMap.lowOfIpv4(first + i), -1));
        }
        for (int extreme : new int[] {0, -1}) {
            assertFalse(map.contains(0, IpMap.lowOfIpv4(extreme)));
            assertEquals(IpAddress.ofV4(extreme), new IpAddress(0, IpMap.lowOfIpv4(extreme)));
        }
    }

    @Test
    void agreesWithAHashMapAtEverySize() {
        Random random = new Random(7);
        for (int size = 1; size < 200; size++) {
            Map<IpAddress, Integer> expected = new HashMap<>();
            while (expected.size() < size) {
                expected.put(address(random, size), expected.size());
            }
            IpMap<Integer> map = new IpMap<>(expected);
            assertEquals(size, map.size());
            expected.forEach((ip, value) -> assertEquals(value, map.getOrDefault(ip.high(), ip.low(), -1)));
            for (int i = 0; i < 200; i++) {
                IpAddress ip = address(random, size);
                assertEquals(expected.containsKey(ip), map.contains(ip.high(), ip.low()));
                assertEquals(expected.getOrDefault(ip, -1), map.getOrDefault(ip.high(), ip.low(), -1));
            }
        }
    }

    // Uses a small range, so that absent keys share slots and halves with present ones.
    private static IpAddress address(Random random, int size) {
        return new IpAddress(0x2001_0db8_0000_0000L + random.nextInt(4), random.nextInt(2 * size));
    }
}
