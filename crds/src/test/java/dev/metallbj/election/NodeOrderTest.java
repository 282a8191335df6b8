package dev.metallbj.election;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class NodeOrderTest {
    private static final IpAddress IP = IpAddress.parse("192.0.2.10");

    @Test
    void ordersByTheHashOfNodeHashSignAndAddress() throws Exception {
        List<String> nodes = List.of("node-1", "node-2", "node-3", "node-4", "n\u00f6de");
        for (String text : List.of("192.0.2.10", "2001:db8::1")) {
            MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
            List<String> expected = new ArrayList<>(nodes);
            expected.sort((a, b) -> Arrays.compareUnsigned(
                    sha256.digest((a + "#" + text).getBytes(UTF_8)), sha256.digest((b + "#" + text).getBytes(UTF_8))));
            assertEquals(expected, NodeOrder.of(IpAddress.parse(text), nodes).nodes());
        }
    }

    @Test
    void aMappedAddressOrdersAsThePlainOne() {
        List<String> nodes = List.of("a", "b", "c", "d", "e");
        assertEquals(
                NodeOrder.of(IP, nodes).nodes(),
                NodeOrder.of(IpAddress.parse("::ffff:192.0.2.10"), nodes).nodes());
    }

    @Test
    void ignoresInputOrderAndDuplicates() {
        List<String> nodes = new ArrayList<>(List.of("a", "b", "c", "d", "e", "f", "g"));
        List<String> expected = NodeOrder.of(IP, nodes).nodes();
        Collections.shuffle(nodes, new Random(1));
        nodes.add("a");
        assertEquals(expected, NodeOrder.of(IP, nodes).nodes());
    }

    @Test
    void unchangedNodesReturnTheSameInstance() {
        NodeOrder order = NodeOrder.of(IP, List.of("a", "b", "c"));
        assertSame(order, order.withNodes(Set.of("c", "a", "b")));
    }

    @Test
    void staysCorrectWhenNodesAreAddedAndRemoved() {
        Random random = new Random(3);
        NodeOrder order = NodeOrder.of(IP, List.of());
        Set<String> nodes = new HashSet<>();
        for (int step = 0; step < 500; step++) {
            for (int change = random.nextInt(4); change >= 0; change--) {
                String node = "node-" + random.nextInt(60);
                if (!nodes.remove(node)) {
                    nodes.add(node);
                }
            }
            order = order.withNodes(nodes);
            assertEquals(NodeOrder.of(IP, nodes).nodes(), order.nodes());
            assertEquals(new TreeSet<>(nodes), new TreeSet<>(order.nodes()));
        }
    }

    @Test
    void storesOnlyThePrefixOfALargeCluster() {
        Random random = new Random(5);
        Set<String> nodes = new HashSet<>();
        for (int i = 0; i < 400; i++) {
            nodes.add("node-" + i);
        }
        NodeOrder order = NodeOrder.of(IP, nodes);
        int cut = 0;
        for (int step = 0; step < 600; step++) {
            // Many nodes, then few, then many again.
            int wanted = step / 200 == 1 ? 50 : 400;
            for (int change = random.nextInt(30); change >= 0; change--) {
                String node = "node-" + random.nextInt(1_000);
                if (nodes.size() < wanted) {
                    nodes.add(node);
                } else {
                    nodes.remove(node);
                }
            }
            order = order.withNodes(nodes);
            List<String> all = NodeOrder.of(IP, nodes).nodes();
            assertEquals(nodes.size(), all.size());
            assertEquals(all, order.nodes());
            assertEquals(all, order.complete().first());
            assertEquals(all.subList(0, order.first().size()), order.first());
            assertTrue(order.first().size() <= NodeOrder.MAX_STORED_NAMES);
            assertTrue(order.isComplete() || order.first().size() >= NodeOrder.MAX_STORED_NAMES / 2);
            cut += order.isComplete() ? 0 : 1;
        }
        assertTrue(cut > 100 && cut < 600, "cut " + cut + " times");
    }
}
