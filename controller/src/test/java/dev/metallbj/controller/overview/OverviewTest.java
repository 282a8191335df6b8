package dev.metallbj.controller.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.overview.row.NodeRow;
import dev.metallbj.controller.overview.row.ServiceRow;
import dev.metallbj.controller.overview.row.ServiceRow.State;
import dev.metallbj.controller.overview.seen.MissingRight;
import dev.metallbj.election.Endpoints;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class OverviewTest {
    private final MadeUpCluster cluster = new MadeUpCluster();
    private final Overview overview = new Overview("x");

    private Picture first() {
        overview.takeAll(cluster.seen(), List.of());
        return overview.since("");
    }

    private Picture change(Picture before, ServiceKey... changed) {
        overview.take(cluster.seen(), Set.of(changed), List.of());
        return overview.since(before.revision());
    }

    private static List<String> names(Picture picture) {
        return picture.services().stream().map(ServiceRow::name).toList();
    }

    @Test
    void onlyWhatHasChangedIsToldAgain() {
        ServiceKey web = cluster.service("web", "192.0.2.1", "a");
        ServiceKey mail = cluster.service("mail", "192.0.2.2", "b");
        cluster.announce(web, "a");
        cluster.announce(mail, "b");
        Picture all = first();
        assertTrue(all.isWhole());
        assertEquals(Set.of("shop/web", "shop/mail"), Set.copyOf(names(all)));
        assertEquals("All 2 addresses are answered.", all.health().headline());

        Picture nothing = overview.since(all.revision());
        assertFalse(nothing.isWhole());
        assertEquals(all.revision(), nothing.revision());
        assertEquals(List.of(), nothing.services());
        assertEquals(List.of(), nothing.nodes());

        cluster.announce(web, "b");
        Picture moved = change(nothing, web);
        assertEquals(List.of("shop/web"), names(moved));
        assertEquals("b", moved.services().getFirst().node());
        assertEquals(Set.of("a", "b"), moved.nodes().stream().map(NodeRow::name).collect(Collectors.toSet()));

        cluster.services.remove(mail);
        assertEquals(List.of("shop/mail"), change(moved, mail).gone().services());
        assertTrue(overview.since("other-1").isWhole());
        assertTrue(overview.since("x-999").isWhole());
    }

    @Test
    void whoWasAwayForTooLongIsToldEverything() {
        Picture all = first();
        for (int i = 0; i <= Revised.GONE; i++) {
            ServiceKey key = cluster.service("s" + i, "192.0.2.1", "");
            change(all, key);
            cluster.services.remove(key);
            change(all, key);
        }
        assertTrue(overview.since(all.revision()).isWhole());
    }

    @Test
    void manyServicesAreToldInParts() {
        int count = 6_000;
        for (int i = 0; i < count; i++) {
            cluster.announce(cluster.service("s" + i, "198.19." + i / 256 + "." + i % 256, "a"), "a");
        }
        ServiceKey first = new ServiceKey("shop", "s0");
        cluster.moved(first, "", "a", "new", 0);
        Picture part = first();
        Set<String> told = new HashSet<>(names(part));
        int moves = part.moves().size();
        for (int parts = 1; told.size() < count; parts++) {
            assertTrue(part.services().size() <= 2_500 && parts <= 3, () -> "told so far: " + told.size());
            part = overview.since(part.revision());
            assertFalse(part.isWhole());
            told.addAll(names(part));
            moves += part.moves().size();
        }
        assertEquals(1, moves);
        assertEquals(List.of(), overview.since(part.revision()).services());
        cluster.announce(first, "b");
        assertEquals(List.of("shop/s0"), names(change(part, first)));
    }

    @Test
    void aServiceIsSilentWhenNobodyTakesOverInThreeSeconds() {
        ServiceKey web = cluster.service("web", "192.0.2.1", "a");
        cluster.announce(web, "a");
        Picture all = first();
        cluster.announcements.remove(web);
        Picture between = change(all, web);
        assertEquals(State.UNKNOWN, between.services().getFirst().state());
        assertEquals(Level.OK, between.health().level());
        cluster.now = cluster.now.plusSeconds(3);
        assertEquals(Set.of(web), overview.overdue(cluster.now));
        Picture silent = change(between, web);
        assertEquals(State.SILENT, silent.services().getFirst().state());
        assertEquals("Nobody answers for 1 address.", silent.health().headline());
        assertEquals(Set.of(web), overview.silent());
        assertEquals(Set.of(), overview.overdue(cluster.now));
    }

    @Test
    void whoHasNothingToServeMayBeSilent() {
        ServiceKey web = cluster.service("web", "192.0.2.1", "a");
        ServiceKey mail = cluster.service("mail", "192.0.2.2", "a");
        cluster.announce(mail, "a");
        cluster.endpoints.put(web, Endpoints.NONE);
        Picture all = first();
        assertEquals(Level.WARNING, all.health().level());
        assertEquals(
                "1 address is answered, and behind 1 more nothing serves.",
                all.health().headline());
    }

    @Test
    void whatMayNotBeReadIsNoAlarm() {
        cluster.service("web", "192.0.2.1", "a");
        cluster.missing.add(new MissingRight(MissingRight.ANNOUNCEMENTS, "watch servicel2statuses"));
        Picture all = first();
        assertEquals(State.UNKNOWN, all.services().getFirst().state());
        assertEquals(
                "1 address is assigned, and who answers is not known.",
                all.health().headline());
    }

    @Test
    void whoWaitsSaysWhyAndWhatHelps() {
        cluster.waiting(
                "web",
                "no available IPs: no IP left in the pool \"home\". Add addresses to a pool, or release an assigned IP.",
                "Exhausted");
        ServiceRow row = first().services().getFirst();
        assertEquals("no available IPs: no IP left in the pool \"home\".", row.text());
        assertEquals("Add addresses to a pool, or release an assigned IP.", row.remedy());
        assertEquals("1 Service waits for an address.", first().health().headline());
    }

    /** Step by step it comes to the same as at once, for whoever has followed it. */
    @Test
    void followingChangesComesToTheSameAsLookingAnew() {
        long seed = Long.getLong("fuzz.seed", 4_711L);
        Random random = new Random(seed);
        Picture picture = first();
        TreeMap<String, ServiceRow> followed = new TreeMap<>();
        for (int step = 0; step < 3_000; step++) {
            Set<ServiceKey> changed = new HashSet<>();
            for (int i = random.nextInt(3); i >= 0; i--) {
                changed.add(changeOne(random));
            }
            overview.take(cluster.seen(), changed, List.of());
            if (random.nextInt(3) == 0) {
                continue; // who asks seldom is told the same
            }
            picture = overview.since(picture.revision());
            assertFalse(picture.isWhole());
            picture.services().forEach(row -> followed.put(row.name(), row));
            picture.gone().services().forEach(followed::remove);
            Picture anew = Overview.of(cluster.seen(), List.of());
            String where = "seed " + seed + " step " + step;
            assertEquals(byName(anew.services(), ServiceRow::name), followed, where);
            assertEquals(anew.health(), picture.health(), where);
            assertEquals(
                    byName(anew.nodes(), NodeRow::name),
                    byName(overview.since("").nodes(), NodeRow::name),
                    where);
        }
    }

    /** Without Services that become silent, which is a matter of time. */
    private ServiceKey changeOne(Random random) {
        String name = "s" + random.nextInt(20);
        ServiceKey key = new ServiceKey("shop", name);
        switch (random.nextInt(4)) {
            case 0 -> cluster.services.remove(key);
            case 1 -> cluster.waiting(name, "no available IPs", "Exhausted");
            default -> {
                cluster.service(name, "192.0.2." + random.nextInt(10), "a");
                cluster.announce(key, List.of("a", "b", "c").get(random.nextInt(3)));
                if (random.nextBoolean()) {
                    cluster.share(key);
                }
            }
        }
        return key;
    }

    private static <T> Map<String, T> byName(List<T> rows, Function<T, String> name) {
        Map<String, T> byName = new TreeMap<>();
        new ArrayList<>(rows).forEach(row -> byName.put(name.apply(row), row));
        return byName;
    }
}
