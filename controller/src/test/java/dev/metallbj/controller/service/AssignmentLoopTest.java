package dev.metallbj.controller.service;

import static dev.metallbj.controller.service.TestPools.onlyOnRequest;
import static dev.metallbj.controller.service.TestPools.pool;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.plan.DesiredStatus;
import dev.metallbj.controller.service.plan.ServicePlanner;
import dev.metallbj.controller.service.report.PendingServiceReporter;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.write.StatusChange;
import dev.metallbj.controller.service.write.StatusWriteQueue;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.metrics.Metrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Counts the writes and Events while thousands of Services are pending. */
class AssignmentLoopTest {

    private static final int MANY = 2000;
    private static final int SOME = 200;
    private static final String GREEN = "no available IPs: no IP left in the pool \"green\"";
    private static final String HELP =
            ". Add addresses of each needed IP family to the full pool, or release an assigned IP.";

    private final SimulatedCluster cluster = new SimulatedCluster(true);
    private final FakeServiceStore services = cluster.services;

    /** The first pools start it again, so that it finds the Services that a test has created. */
    @BeforeEach
    void stopController() {
        cluster.stop();
    }

    @Test
    void afterTheEndOfATermNothingIsDecidedOrSent() {
        createPending(SOME);
        services.takeWrites();
        cluster.loop().end();
        cluster.setPools(pool("green", "192.0.2.0/24"));

        cluster.pass(Duration.ofMinutes(1));
        assertEquals(Map.of(), services.takeWrites());
    }

    @Test
    void rewordingIsLimitedToABurstOfAHundredAndThenOnePerSecond() {
        List<ServiceKey> waiting = createPending(MANY);
        cluster.events.clear();

        cluster.changePools(pool("green", "192.0.2.1/32"), onlyOnRequest("blue", "192.0.2.8/32"));

        assertEquals(Set.copyOf(waiting.subList(0, 100)), services.takeWrites().keySet(), "the oldest first");
        assertEquals(
                GREEN + "; the pool \"blue\" has autoAssign false" + HELP,
                services.condition(waiting.getFirst()).message());
        assertEquals(100, cluster.events.size(), "an event with each");

        cluster.pass(Duration.ofMillis(2500));
        assertEquals(2, cluster.takeWrites());
        assertEquals(
                GREEN + HELP,
                services.condition(waiting.getLast()).message(),
                "the rate limit delays the last Service by half an hour");

        // A Service that is edited bypasses the rate limit.
        services.annotate(waiting.getLast(), Map.of("example.com/touched", "yes"));
        cluster.run();
        assertTrue(services.condition(waiting.getLast()).message().contains("blue"));
    }

    @Test
    void aRestartCausesNoWritesOrEvents() {
        createPending(MANY);
        cluster.events.clear();

        cluster.stop();
        cluster.setPools(pool("green", "192.0.2.1/32"));

        assertEquals(Map.of(), services.takeWrites());
        assertEquals(List.of(), cluster.takeEvents());
        assertEquals(Map.of("exhausted", MANY), cluster.loop().waiting().countByReason());
    }

    @Test
    void aWriteWithoutAResponseIsReportedOnceInTheNextTerm() {
        services.create("a", 1, Map.of());
        services.create("b", 2, Map.of());
        cluster.applyPool(pool("green", "192.0.2.1-192.0.2.2"));
        cluster.loseResponse(true);
        cluster.loseResponse(false);
        cluster.restart();
        cluster.hold(Delay.SERVICE_WATCH);
        cluster.run();
        assertEquals(1, cluster.takeWrites());

        cluster.regainLease();
        cluster.settle();
        assertEquals(
                List.of(
                        "a Normal IPAllocated: Assigned IP [\"192.0.2.1\"]",
                        "b Normal IPAllocated: Assigned IP [\"192.0.2.2\"]"),
                cluster.takeEvents().stream().sorted().toList());
    }

    @Test
    void storedIpsStayAtTheStartAndWhenTheirPoolGrows() {
        ServiceKey early = services.create("early", 1, Map.of());
        services.setIps(services.create("late", 2, Map.of()), List.of("192.0.2.8"));
        cluster.setPools(pool("green", "192.0.2.8/30"));
        assertEquals(List.of("192.0.2.9"), services.ips(early));

        cluster.takeWrites();
        cluster.setPools(pool("green", "192.0.2.0/24"));
        assertEquals(0, cluster.takeWrites());
    }

    @Test
    void aFreedAddressIsOneWrite() {
        List<ServiceKey> waiting = createPending(SOME);
        cluster.events.clear();

        ServiceKey holder = new ServiceKey("shop", "holder");
        cluster.delete(holder);

        assertEquals(Map.of(waiting.getFirst(), 1), services.takeWrites());
        assertEquals(List.of("192.0.2.1"), services.ips(waiting.getFirst()));
        assertEquals(List.of("w0 Normal IPAllocated: Assigned IP [\"192.0.2.1\"]"), cluster.takeEvents());
    }

    @Test
    void changesDuringARelistAreReconciledAfterIt() {
        ServiceKey holder = services.create("holder", 0, Map.of());
        cluster.setPools(pool("green", "192.0.2.1/32"));
        services.takeWrites();

        cluster.loop().suspend();
        ServiceKey successor = services.create("heir", 5, Map.of("metallb.io/loadBalancerIPs", "192.0.2.1"));
        cluster.run();
        cluster.setPools(pool("green", "192.0.2.1/32"), pool("blue", "198.51.100.8/32"));
        ServiceKey other = services.create("other", 6, Map.of());
        cluster.run();
        assertEquals(Map.of(), services.takeWrites(), "nothing is decided yet");
        cluster.delete(holder);
        cluster.loop().resume();
        cluster.run();

        assertEquals(List.of("192.0.2.1"), services.ips(successor));
        assertEquals(List.of("198.51.100.8"), services.ips(other));
        assertTrue(
                cluster.events.stream().noneMatch(event -> event.toString().contains("Failed")),
                cluster.events::toString);
    }

    @Test
    void aTermThatBeginsDuringARelistWaitsForItsEnd() {
        ServiceKey old = services.create("old", 1, Map.of("metallb.io/loadBalancerIPs", "192.0.2.1"));
        cluster.setPools(pool("green", "192.0.2.1/32"));

        services.takeWrites();
        cluster.events.clear();

        ServiceKey successor = services.create("heir", 5, Map.of("metallb.io/loadBalancerIPs", "192.0.2.1"));
        cluster.restart();
        cluster.hold(Delay.SERVICE_WATCH);
        cluster.relist();
        cluster.run();
        assertTrue(cluster.isLeading());
        cluster.delete(old);
        assertEquals(Map.of(), services.takeWrites());
        cluster.relist();
        cluster.endFaults();

        assertEquals(List.of("192.0.2.1"), services.ips(successor));
        assertEquals(List.of("heir Normal IPAllocated: Assigned IP [\"192.0.2.1\"]"), cluster.takeEvents());
    }

    @Test
    void aLargeNewPoolCausesOneWritePerService() {
        createPending(SOME);
        cluster.events.clear();

        cluster.setPools(pool("green", "192.0.2.1/32"), pool("large", "198.51.100.0/21"));

        Map<ServiceKey, Integer> written = services.takeWrites();
        assertEquals(SOME, written.size());
        assertTrue(written.values().stream().allMatch(times -> times == 1));
        assertEquals(SOME, cluster.events.size());
        assertEquals(Map.of(), cluster.loop().waiting().countByReason());
    }

    @Test
    void aPoolThatIsReplacedCostsNoWriteAndAMoveCostsOneAfterItsReport() {
        List<ServiceKey> keys = new ArrayList<>();
        for (int i = 0; i < SOME; i++) {
            keys.add(services.create("w" + i, i, Map.of()));
        }
        cluster.setPools(pool("green", "192.0.2.0/24"));
        assertEquals(SOME, services.takeWrites().size());
        ServiceKey first = keys.getFirst();
        cluster.delete(first);

        cluster.setPools();
        cluster.stop();
        cluster.setPools();
        cluster.setPools(pool("green", "192.0.2.0/24"));
        assertEquals(Map.of(), services.takeWrites());
        assertEquals(List.of("192.0.2.1"), services.ips(keys.get(1)));

        cluster.setPools(pool("green", "198.51.100.0/24"));
        cluster.pass(ServicePlanner.RANGE_GRACE_PERIOD.minusMillis(1));
        assertTrue(cluster.takeWrites() < 120, "the reports of the wait are rate-limited");
        cluster.pass(Duration.ofMillis(1));
        Map<ServiceKey, Integer> moved = services.takeWrites();
        assertEquals(SOME - 1, moved.size());
        assertTrue(moved.values().stream().allMatch(times -> times == 1), moved::toString);
        assertEquals(
                "198.51.100.0,192.0.2.1",
                services.get(keys.get(1)).orElseThrow().annotations().get(Service.ADDRESS_HISTORY));
    }

    @Test
    void aChangedReasonIsWrittenImmediately() {
        List<ServiceKey> waiting = createPending(SOME);

        // No Service may use the pool now, so the reason changes and not only the message.
        cluster.setPools(onlyOnRequest("green", "192.0.2.1/32"));

        assertEquals(SOME + 1, services.takeWrites().size(), "and the holder's history annotation now names it");
        assertEquals("NotAllowed", services.condition(waiting.getLast()).reason());
    }

    @Test
    void noPoolsConditionsAreRateLimited() {
        List<ServiceKey> keys = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            keys.add(services.create("w" + i, i, Map.of()));
        }

        cluster.changePools();

        assertEquals(100, cluster.takeWrites());
        assertEquals("NoPools", services.condition(keys.getFirst()).reason());
        assertEquals(Map.of("noPools", 300), cluster.loop().waiting().countByReason());

        cluster.setPools(pool("green", "192.0.2.0/23"));
        assertEquals(300, services.takeWrites().size(), "the assignment replaces the deferred condition");
    }

    @Test
    void anUnknownAnnotationIsReportedOnce() {
        ServiceKey old = services.create("old", 1, Map.of());
        cluster.setPools(pool("green", "192.0.2.0/29"));
        services.create("web", 2, Map.of("metallb.io/loadBalancerIP", "192.0.2.5"));
        cluster.run();
        String named =
                "web Warning UnknownAnnotation: The annotation metallb.io/loadBalancerIP is unknown and has no effect; did"
                        + " you mean metallb.io/loadBalancerIPs?";
        assertEquals(
                1,
                cluster.events.stream()
                        .map(Object::toString)
                        .filter(named::equals)
                        .count(),
                cluster.events::toString);

        // Add one to a Service that has an IP, which needs no write.
        cluster.events.clear();
        Map<String, String> annotations = services.annotations(old);
        annotations.put("metallb.universe.tf/ip-pool", "green");
        services.annotate(old, annotations);
        cluster.reconcileAll();
        cluster.reconcileAll();
        cluster.setPools(pool("green", "192.0.2.0/28"));
        assertEquals(1, cluster.events.size(), cluster.events::toString);
        assertTrue(cluster.events
                .getFirst()
                .toString()
                .startsWith("old Warning UnknownAnnotation: The annotation metallb.universe.tf/ip-pool"));

        cluster.events.clear();
        cluster.stop();
        cluster.setPools(pool("green", "192.0.2.0/28"));
        cluster.reconcileAll();
        assertEquals(List.of(), cluster.takeEvents(), "a restart repeats no Event");
    }

    @Test
    void theOldestIsServedFirstEvenWhileItsConditionIsBeingWritten() {
        List<ServiceKey> keys = new ArrayList<>();
        for (int i = 0; i < StatusWriteQueue.MAX_IN_FLIGHT + 4; i++) {
            keys.add(services.create("w" + (char) ('z' - i), i, Map.of()));
        }
        cluster.restart();
        while (!cluster.isLeading()) {
            cluster.run(1);
        }
        cluster.hold(Delay.REQUESTS);
        cluster.run(); // The NoPools conditions of the first Services are now in flight.

        cluster.setPools(pool("green", "192.0.2.1-192.0.2.2"));
        cluster.endFaults();

        for (int i = 0; i < keys.size(); i++) {
            assertEquals(
                    i == 0 ? List.of("192.0.2.1") : i == 1 ? List.of("192.0.2.2") : List.of(),
                    services.ips(keys.get(i)),
                    keys.get(i).toString());
        }
        assertEquals("Assigned", services.condition(keys.getFirst()).reason());
        assertEquals(
                1,
                cluster.events.stream()
                        .filter(event -> event.toString().contains("Assigned IP [\"192.0.2.1\"]"))
                        .count());
        assertEquals(
                Map.of("exhausted", keys.size() - 2), cluster.loop().waiting().countByReason());
    }

    @Test
    void whatMetalLbLeftWithoutAConditionIsNotWritten() {
        ServiceKey key = services.create("old", 1, Map.of());
        DesiredStatus bare = new DesiredStatus(List.of("192.0.2.1"), Optional.of("green"), Optional.empty());
        services.write(StatusChange.of(services.get(key).orElseThrow(), bare, List.of()));
        services.takeWrites();

        cluster.setPools(pool("green", "192.0.2.1/32"));
        cluster.reconcileAll();

        assertEquals(Map.of(), services.takeWrites());
        assertEquals(List.of(), cluster.takeEvents());
    }

    @Test
    void theLogListsTheOldestPendingServicesWithTheirMessages() {
        createPending(SOME);

        List<String> longest =
                PendingServiceReporter.describeOldest(cluster.loop().waiting(), cluster.loop()::conditionMessage);

        assertEquals(10, longest.size());
        assertEquals("shop/w0: exhausted: " + GREEN + HELP, longest.getFirst());
        new PendingServiceReporter(new Metrics()).log(cluster.loop().waiting(), cluster.loop()::conditionMessage);
    }

    /** Creates one Service that gets the only IP and this many pending ones, and waits until all are written. */
    private List<ServiceKey> createPending(int size) {
        services.create("holder", 0, Map.of());
        List<ServiceKey> waiting = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            waiting.add(services.create("w" + i, i + 1, Map.of()));
        }
        cluster.setPools(pool("green", "192.0.2.1/32"));
        assertEquals(size + 1, services.takeWrites().size());
        assertEquals(size + 1, cluster.events.size());
        assertEquals(new AssignedCondition(false, "Exhausted", GREEN + HELP), services.condition(waiting.getFirst()));
        return waiting;
    }
}
