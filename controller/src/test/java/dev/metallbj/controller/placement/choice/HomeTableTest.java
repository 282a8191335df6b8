package dev.metallbj.controller.placement.choice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HomeTableTest {
    private static final int ADDRESSES = 1_000;
    private static final long SEED = Long.getLong("fuzz.seed", 31);
    private static final IpAddress WEB = IpAddress.parse("192.0.2.1");
    private static final IpAddress WEB_6 = IpAddress.parse("2001:db8::1");
    private static final IpAddress SHOP = IpAddress.parse("192.0.2.2");

    private final HomeTable table = new HomeTable();

    /** The hash distributes the IPs of a failed node, with and without home nodes. */
    @ParameterizedTest
    @CsvSource({"3, 345, 507, 525", "10, 109, 115, 122", "100, 22, 11, 22"})
    void ipsAreSpreadMoreEvenlyThanByTheHash(int count, int byHash, int afterFailure, int byHashAfterFailure)
            throws Exception {
        List<String> nodes = nodes(count);
        List<String> left = nodes.subList(1, count);
        List<String> homes = new ArrayList<>();
        List<String> newHomes = new ArrayList<>();
        List<String> hashed = new ArrayList<>();
        List<String> rehashed = new ArrayList<>();
        for (int i = 0; i < ADDRESSES; i++) {
            IpAddress address = IpAddress.ofV4(0xC0000200 + i);
            homes.add(give(table, nodes, address));
            hashed.add(first(nodes, address));
            rehashed.add(first(left, address));
            newHomes.add(left.contains(homes.getLast()) ? homes.getLast() : rehashed.getLast());
        }
        assertEquals(Math.ceilDiv(ADDRESSES, count), largest(homes));
        assertEquals(byHash, largest(hashed));
        assertEquals(afterFailure, largest(newHomes));
        assertEquals(byHashAfterFailure, largest(rehashed));
    }

    private static int largest(List<String> places) {
        return places.stream()
                .distinct()
                .mapToInt(node -> Collections.frequency(places, node))
                .max()
                .orElseThrow();
    }

    @Test
    void amongEqualsTheElectionsHashDecides() throws Exception {
        List<String> nodes = nodes(10);
        for (int i = 0; i < ADDRESSES; i++) {
            IpAddress address = IpAddress.ofV4(0xC0000200 + i);
            assertEquals(
                    Optional.of(first(nodes, address)), table.leastLoaded(nodes, List.of(address), Optional.empty()));
        }
    }

    @Test
    void theCurrentNodeOnlyBreaksTies() {
        table.put(List.of(WEB), "a");
        assertEquals(Optional.of("a"), table.leastLoaded(List.of("a", "b", "c"), List.of(WEB), Optional.of("a")));

        table.put(List.of(SHOP), "a");
        assertEquals(Optional.of("b"), table.leastLoaded(List.of("a", "b"), List.of(WEB), Optional.of("a")));
        assertEquals(Optional.empty(), table.leastLoaded(List.of(), List.of(WEB), Optional.of("a")));
    }

    /** Simulates one command that requests rebalancing for every Service in turn. */
    @Test
    void rebalancingMovesAsFewIpsAsPossible() {
        List<String> nodes = nodes(3);
        List<IpAddress> all = IntStream.range(0, 30)
                .mapToObj(i -> IpAddress.ofV4(0xC0000200 + i))
                .toList();
        all.forEach(address -> table.put(List.of(address), "node-0"));
        int moved = 0;
        for (IpAddress address : all) {
            String before = table.of(List.of(address)).orElseThrow();
            String after = table.leastLoaded(nodes, List.of(address), Optional.of(before))
                    .orElseThrow();
            table.put(List.of(address), after);
            moved += after.equals(before) ? 0 : 1;
        }
        assertEquals(20, moved);
        nodes.forEach(node -> assertEquals(10, table.count(node), node));
    }

    @Test
    void bothAddressesOfAServiceCountAndHaveOneHome() {
        table.put(List.of(WEB, WEB_6), "a");
        table.put(List.of(SHOP), "b");
        assertEquals(2, table.count("a"));
        assertEquals(Optional.of("a"), table.of(List.of(WEB_6, WEB)));
        assertEquals(Optional.of("b"), table.of(List.of(SHOP, WEB)));
        table.remove(WEB);
        table.remove(WEB);
        assertEquals(1, table.count("a"));
        assertEquals(Optional.empty(), table.of(List.of(WEB)));
    }

    @Test
    void countsAreExact() {
        Random random = new Random(SEED);
        List<String> nodes = nodes(5);
        Map<IpAddress, String> homes = new HashMap<>();
        for (int step = 0; step < 20_000; step++) {
            IpAddress one = IpAddress.ofV4(0xC0000200 + random.nextInt(60));
            List<IpAddress> some = random.nextBoolean() ? List.of(one) : List.of(one, one.next());
            if (random.nextInt(3) == 0) {
                some.forEach(table::remove);
                some.forEach(homes::remove);
            } else {
                String node = nodes.get(random.nextInt(nodes.size()));
                table.put(some, node);
                some.forEach(address -> homes.put(address, node));
            }
        }
        for (String node : nodes) {
            assertEquals(Collections.frequency(homes.values(), node), table.count(node), "seed " + SEED);
        }
        assertEquals(5, new HashSet<>(homes.values()).size());
    }

    private static String give(HomeTable table, List<String> nodes, IpAddress address) {
        String node =
                table.leastLoaded(nodes, List.of(address), Optional.empty()).orElseThrow();
        table.put(List.of(address), node);
        return node;
    }

    private static List<String> nodes(int count) {
        return IntStream.range(0, count).mapToObj(i -> "node-" + i).toList();
    }

    /** An independent implementation of the election hash (behaviour 5.5). */
    private static String first(List<String> nodes, IpAddress address) throws Exception {
        MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
        String best = "";
        byte[] lowest = {};
        for (String node : nodes) {
            byte[] hash = sha256.digest((node + "#" + address).getBytes(StandardCharsets.UTF_8));
            if (best.isEmpty() || Arrays.compareUnsigned(hash, lowest) < 0) {
                best = node;
                lowest = hash;
            }
        }
        return best;
    }
}
