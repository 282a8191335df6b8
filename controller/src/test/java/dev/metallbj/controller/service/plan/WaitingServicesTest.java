package dev.metallbj.controller.service.plan;

import static dev.metallbj.controller.service.plan.PlanFixtures.pool;
import static dev.metallbj.controller.service.plan.PlanFixtures.svc;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Assignment;
import dev.metallbj.controller.allocator.Families;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.allocator.SharingKey;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks which changes wake which pending Services, with the real planner. */
class WaitingServicesTest {
    private final Allocator allocator = new Allocator();
    private final ServicePlanner planner = new ServicePlanner(allocator, "");
    private final WaitingServices waiting = new WaitingServices();

    private void pools(Pool... pools) {
        allocator.setPools(List.of(pools), Map.of());
    }

    private List<ServiceKey> plan(PlanFixtures.TestService service) {
        Plan plan = planner.plan(service.view());
        List<ServiceKey> woken = waiting.after(service.view(), plan);
        service.carryOut(plan);
        return woken;
    }

    private List<ServiceKey> delete(PlanFixtures.TestService service) {
        return waiting.afterDeletion(planner.forget(service.key()));
    }

    @Test
    void aFreedAddressWakesTheOldestThatWaitsForItsPool() {
        pools(pool("p", "192.0.2.0/32"), pool("q", "2001:db8::/128"));
        PlanFixtures.TestService holder = svc("holder");
        plan(holder);
        PlanFixtures.TestService young = svc("a").created(30);
        PlanFixtures.TestService old = svc("b").created(20);
        plan(young);
        plan(old);
        assertEquals(Map.of("exhausted", 2), waiting.countByReason());
        assertEquals(List.of(old.key()), delete(holder));
        assertEquals(List.of(young.key()), plan(old), "another IP may have been released together with this one");
        assertEquals(List.of(), plan(young), "it stays in the queue");
        assertEquals(List.of("192.0.2.0"), old.view().ingress());
        assertEquals(List.of(young.key()), delete(old));
    }

    @Test
    void oneThatLeavesTheQueueWithoutTakingWakesTheNext() {
        pools(pool("p", "192.0.2.0/32"));
        PlanFixtures.TestService holder = svc("holder");
        plan(holder);
        PlanFixtures.TestService first = svc("a").created(1);
        PlanFixtures.TestService second = svc("b").created(2);
        plan(first);
        plan(second);
        assertEquals(List.of(first.key()), delete(holder));
        assertEquals(List.of(second.key()), delete(first));
        plan(second);
        assertEquals(List.of("192.0.2.0"), second.view().ingress());
    }

    @Test
    void servicesThatWaitForAnotherPoolAreNotWoken() {
        pools(pool("p", "192.0.2.0/32"), pool("q", "192.0.2.8/32"));
        PlanFixtures.TestService inP = svc("in-p").annotated(Map.of("metallb.io/address-pool", "p"));
        PlanFixtures.TestService inQ = svc("in-q").annotated(Map.of("metallb.io/address-pool", "q"));
        plan(inP);
        plan(inQ);
        PlanFixtures.TestService forQ = svc("for-q").annotated(Map.of("metallb.io/address-pool", "q"));
        PlanFixtures.TestService forAddress = svc("for-address").requests("192.0.2.8");
        PlanFixtures.TestService unreadable = svc("unreadable").requests("x");
        plan(forQ);
        plan(forAddress);
        plan(unreadable);
        assertEquals(List.of(), delete(inP));
        assertEquals(List.of(forAddress.key(), forQ.key()), delete(inQ));
    }

    @Test
    void aFreedPortWakesThoseThatShare() {
        pools(pool("p", "192.0.2.0/32"));
        Map<String, String> shared = Map.of("metallb.io/allow-shared-ip", "k");
        PlanFixtures.TestService holder = svc("holder").annotated(shared).port(80);
        plan(holder);
        plan(holder);
        PlanFixtures.TestService same = svc("same").annotated(shared).port(80);
        plan(same);
        assertEquals(List.of(same.key()), plan(holder.port(81)));
        plan(same);
        assertEquals(List.of("192.0.2.0"), same.view().ingress());
    }

    @Test
    void aMissingSecondFamilyIsWokenByItsPool() {
        pools(pool("p", "192.0.2.0/31", "2001:db8::/128"));
        PlanFixtures.TestService holder = svc("holder").preferDual();
        plan(holder);
        PlanFixtures.TestService half = svc("half").preferDual();
        plan(half);
        assertEquals(List.of("192.0.2.1"), half.view().ingress());
        assertTrue(waiting.waiting(half.key()).isPresent());
        assertEquals(List.of(half.key()), delete(holder));
        plan(half);
        assertEquals(List.of("192.0.2.1", "2001:db8::"), half.view().ingress());
        assertTrue(waiting.waiting(half.key()).isEmpty());
    }

    @Test
    void tenThousandWaitForAThousandFullPoolsInLittleMemory() {
        int pools = 1_000;
        int services = 10_000;
        long before = usedBytes();
        for (int i = 0; i < services; i++) {
            Set<String> full = new HashSet<>(); // Each plan has its own set.
            for (int j = 0; j < pools; j++) {
                full.add("pool-" + j);
            }
            Waiting place = new Waiting.ForPools(full, Families.IPV4, false, false);
            PlanFixtures.TestService service = svc("service-" + i).created(services - i);
            waiting.after(service.view(), plan(service, Optional.of(place), Optional.empty()));
        }
        assertTrue(usedBytes() - before < 50L << 20, (usedBytes() - before) + " bytes");

        Assignment freed = new Assignment(
                svc("holder").key(), "pool-7", List.of(IpAddress.parse("192.0.2.7")), List.of(), SharingKey.NONE);
        assertEquals(
                List.of(svc("service-" + (services - 1)).key()),
                waiting.after(svc("holder").view(), plan(svc("holder"), Optional.empty(), Optional.of(freed))));
    }

    private static Plan plan(PlanFixtures.TestService service, Optional<Waiting> waits, Optional<Assignment> gaveUp) {
        return new Plan(service.key(), Optional.empty(), List.of(), waits, gaveUp, Optional.empty());
    }

    private static long usedBytes() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
