package dev.metallbj.speaker.layer2.packet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.metallbj.config.IpAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class IpMapTest {
    /** Enough for absent keys to share buckets and halves with present ones. */
    private static final int ADDRESSES = 20_000;

    @Test
    void anEmptyMapHasNothing() {
        IpMap<String> map = IpMap.empty();
        assertEquals(0, map.size());
        assertFalse(map.contains(0, 0));
        assertEquals("none", map.getOrDefault(-1, -1, "none"));
    }

    @Test
    void theUnspecifiedAddressIsAKeyLikeAnyOther() {
        IpMap<String> map = IpMap.<String>empty().with(new IpAddress(0, 0), "zero");
        assertEquals("zero", map.getOrDefault(0, 0, "none"));
        assertFalse(map.contains(0, 1));
        assertFalse(map.contains(1, 0));
    }

    @Test
    void findsAllIpv4AddressesOfAPoolAndNoOthers() {
        IpMap<Integer> map = IpMap.empty();
        int first = IpAddress.parse("198.51.100.0").v4Bits();
        for (int i = 0; i < 256; i++) {
            map = map.with(IpAddress.ofV4(first + i), i);
        }

        for (int i = -256; i < 512; i++) {
            assertEquals(i >= 0 && i < 256 ? i : -1, map.getOrDefault(0, IpMap.lowOfIpv4(first + i), -1));
        }
        for (int extreme : new int[] {0, -1}) {
            assertFalse(map.contains(0, IpMap.lowOfIpv4(extreme)));
            assertEquals(IpAddress.ofV4(extreme), new IpAddress(0, IpMap.lowOfIpv4(extreme)));
        }
    }

    @Test
    void everyVersionAgreesWithAHashMapDespiteLaterChanges() {
        Random random = new Random(7);
        Map<IpAddress, Integer> current = new HashMap<>();
        IpMap<Integer> map = IpMap.empty();
        Map<IpMap<Integer>, Map<IpAddress, Integer>> versions = new HashMap<>();
        for (int step = 1; step <= 1 << 16; step++) {
            IpAddress ip = address(random.nextInt(ADDRESSES));
            if (random.nextInt(3) == 0) {
                current.remove(ip);
                map = map.without(ip);
            } else {
                current.put(ip, step);
                map = map.with(ip, step);
            }
            if (Integer.bitCount(step) == 1) {
                versions.put(map, new HashMap<>(current));
            }
        }

        versions.forEach((version, expected) -> {
            assertEquals(expected.size(), version.size());
            for (int i = 0; i < ADDRESSES; i++) {
                IpAddress ip = address(i);
                assertEquals(expected.containsKey(ip), version.contains(ip.high(), ip.low()));
                assertEquals(expected.getOrDefault(ip, -1), version.getOrDefault(ip.high(), ip.low(), -1));
            }
        });
    }

    private static IpAddress address(int index) {
        return new IpAddress(0x2001_0db8_0000_0000L + index % 4, index / 4);
    }
}
