package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.TestCluster.TestService;
import dev.metallbj.controller.diagnosis.render.Overview;
import dev.metallbj.controller.diagnosis.row.NodeRow;
import dev.metallbj.controller.diagnosis.row.ServiceRow;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The page's incremental updates. */
class OverviewTest {
    private final TestCluster cluster = new TestCluster();

    private static List<String> names(Overview overview) {
        return overview.services().stream().map(ServiceRow::name).toList();
    }

    @Test
    void onlyChangesAreSentAgain() {
        TestService web = cluster.service("web").on("a");
        cluster.service("mail").on("b");
        Overview all = cluster.overview("");
        assertTrue(all.whole());
        assertEquals(List.of("shop/mail", "shop/web"), names(all));

        Overview nothing = cluster.overview(all.revision());
        assertFalse(nothing.whole());
        assertEquals(all.revision(), nothing.revision());
        assertEquals(List.of(), nothing.services());
        assertEquals(List.of(), nothing.nodes());

        web.on("b");
        Overview moved = cluster.overview(nothing.revision());
        assertEquals(List.of("shop/web"), names(moved));
        assertEquals(
                List.of("a", "b"), moved.nodes().stream().map(NodeRow::name).toList());

        cluster.services.remove(new ServiceKey("shop", "mail"));
        assertEquals(
                List.of("shop/mail"), cluster.overview(moved.revision()).gone().services());
        assertTrue(cluster.overview("other-1").whole());
        assertTrue(cluster.overview("x-999-999").whole());
    }

    @Test
    void aClientThatMissedTooManyRemovalsReloadsEverything() {
        IntStream.range(0, 1_001).forEach(i -> cluster.service("s" + i).on("a"));
        String revision = cluster.overview("").revision();
        cluster.services.clear();
        assertTrue(cluster.overview(revision).whole());
    }

    @Test
    void manyServicesAreSentInParts() {
        IntStream.range(0, 6_000).forEach(i -> cluster.service("s" + i).on("a"));
        cluster.moved("s0", "", "a", "new", 0);
        List<Integer> sizes = new ArrayList<>();
        Set<String> received = new HashSet<>();
        int moves = 0;
        String revision = "";
        for (int i = 0; i < 4; i++) {
            Overview part = cluster.overview(revision);
            assertEquals(i == 0, part.whole());
            sizes.add(part.services().size());
            received.addAll(names(part));
            moves += part.moves().size();
            revision = part.revision();
        }
        assertEquals(List.of(2_500, 2_500, 1_000, 0), sizes);
        assertEquals(6_000, received.size());
        assertEquals(1, moves);
    }

    @Test
    void partsConvergeAfterManyRemovalsInTheSameSession() {
        IntStream.range(0, 4_000).forEach(i -> cluster.service("s" + i).on("a"));
        var _ = cluster.overview("");
        IntStream.range(0, 1_200).forEach(i -> cluster.services.remove(new ServiceKey("shop", "s" + i)));
        Overview first = cluster.overview("");
        Overview second = cluster.overview(first.revision());
        assertFalse(second.whole());
        assertEquals(2_800, first.services().size() + second.services().size());
    }

    @Test
    void followingTheChangesEqualsLoadingEverything() {
        long seed = Long.getLong("fuzz.seed", 4_711L);
        Random random = new Random(seed);
        Map<String, ServiceRow> followed = new TreeMap<>();
        String revision = "";
        for (int step = 0; step < 1_000; step++) {
            String name = "s" + random.nextInt(20);
            switch (random.nextInt(4)) {
                case 0 -> cluster.services.remove(new ServiceKey("shop", name));
                case 1 -> cluster.pending(name, "Exhausted", "no available IPs");
                default ->
                    cluster.service(name).on(List.of("a", "b", "c").get(random.nextInt(3))).sharesIp =
                            random.nextBoolean();
            }
            Overview all = cluster.overview("");
            if (random.nextBoolean()) {
                Overview changes = cluster.overview(revision);
                revision = changes.revision();
                changes.gone().services().forEach(followed::remove);
                changes.services().forEach(row -> followed.put(row.name(), row));
                assertEquals(
                        Set.copyOf(all.services()), Set.copyOf(followed.values()), "seed " + seed + ", step " + step);
            }
        }
    }
}
