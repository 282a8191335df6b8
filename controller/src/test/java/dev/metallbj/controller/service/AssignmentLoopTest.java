package dev.metallbj.controller.service;

import static dev.metallbj.controller.service.plan.PlanFixtures.onlyOnRequest;
import static dev.metallbj.controller.service.plan.PlanFixtures.pool;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Config;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.plan.DesiredStatus;
import dev.metallbj.controller.service.plan.ServicePlanner;
import dev.metallbj.controller.service.pool.PoolConfiguration;
import dev.metallbj.controller.service.report.AssignmentReporter;
import dev.metallbj.controller.service.report.PendingServiceReporter;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.state.HomePlanner;
import dev.metallbj.controller.service.thread.ReconcilerThread;
import dev.metallbj.controller.service.write.StatusChange;
import dev.metallbj.controller.service.write.StatusWriteQueue;
import dev.metallbj.controller.service.write.StatusWriter;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.metrics.Metrics;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Counts the writes and Events while thousands of Services are pending, with the real planner, queue and thread. */
class AssignmentLoopTest {

    private static final int MANY = 2000;
    private static final int SOME = 200;
    private static final String GREEN = "no available IPs: no IP left in the pool \"green\"";
    private static final String HELP = ". Add addresses to a pool, or release an assigned IP.";

    private final FakeServiceStore services = new FakeServiceStore();
    private final ConcurrentLinkedQueue<String> events = new ConcurrentLinkedQueue<>();
    private final ReconcilerThread thread = new ReconcilerThread();
    private final ExecutorService requests = Executors.newFixedThreadPool(StatusWriteQueue.MAX_IN_FLIGHT);
    private final AssignmentReporter reporter = new AssignmentReporter((about, type, reason, message) ->
            events.add(about.name() + " " + type.text() + " " + reason + ": " + message));
    private AssignmentLoop loop = loop();

    private AssignmentLoop loop() {
        return loop(services, requests);
    }

    private AssignmentLoop loop(StatusWriter writer, Executor requests) {
        return new AssignmentLoop(
                "",
                ServicePlanner.GRACE_PERIOD,
                true,
                services,
                new HomePlanner.ClusterInputs(Optional::empty, services::revision),
                then -> thread.execute(() -> then.accept(Optional.empty())),
                thread,
                requests,
                writer,
                reporter.forNextTerm(),
                () -> 0.5,
                () -> {});
    }

    @AfterEach
    void stop() {
        thread.close();
        requests.shutdownNow();
    }

    @Test
    void afterTheEndOfATermNothingIsDecidedOrSent() throws Exception {
        createPending(SOME);
        services.takeWrites();
        thread.execute(loop::end);
        configure(pool("green", "192.0.2.0/24"));
        settle(0);

        Thread.sleep(300);
        assertEquals(Map.of(), services.takeWrites());
    }

    @Test
    void rewordingIsLimitedToABurstOfAHundredAndThenOnePerSecond() throws Exception {
        List<ServiceKey> waiting = createPending(MANY);
        events.clear();

        long begin = System.nanoTime();
        configure(pool("green", "192.0.2.1/32"), onlyOnRequest("blue", "192.0.2.8/32"));
        settle(100);

        Map<ServiceKey, Integer> first = services.takeWrites();
        int written = first.size();
        long seconds = (System.nanoTime() - begin) / 1_000_000_000;
        assertTrue(written >= 100 && written <= 100 + seconds, written + " in " + seconds + " s");
        assertTrue(first.keySet().containsAll(waiting.subList(0, 100)), "the oldest first");
        assertEquals(
                GREEN + "; the pool \"blue\" has autoAssign false" + HELP,
                services.condition(waiting.getFirst()).message());
        assertTrue(Math.abs(written - events.size()) <= 1, "an event with each: " + written + ", " + events.size());

        Thread.sleep(2500);
        settle(2);
        int then = services.takeWrites().size();
        seconds = (System.nanoTime() - begin) / 1_000_000_000;
        assertTrue(then >= 2 && written + then <= 100 + seconds, written + " and " + then + " in " + seconds + " s");
        assertEquals(
                GREEN + HELP,
                services.condition(waiting.getLast()).message(),
                "the rate limit delays the last Service by half an hour");

        // A Service that is edited bypasses the rate limit.
        services.annotate(waiting.getLast(), Map.of("example.com/touched", "yes"));
        on(() -> loop.changed(waiting.getLast()));
        settle(1);
        assertTrue(services.condition(waiting.getLast()).message().contains("blue"));
    }

    @Test
    void aRestartCausesNoWritesOrEvents() throws Exception {
        createPending(MANY);
        events.clear();

        on(() -> loop.writes().close());
        loop = loop();
        configure(pool("green", "192.0.2.1/32"));
        settle(0);

        assertEquals(Map.of(), services.takeWrites());
        assertEquals(List.of(), List.copyOf(events));
        assertEquals(Map.of("exhausted", MANY), loop.waiting().countByReason());
    }

    @Test
    void aWriteWithoutAResponseIsReportedOnceInTheNextTerm() throws Exception {
        ServiceKey applied = services.create("applied", 1, Map.of());
        services.create("lost", 2, Map.of());
        Set<StatusChange> sent = new HashSet<>();
        loop = loop(
                change -> {
                    sent.add(change);
                    return new StatusWriter.Outcome.Unreachable("connection reset");
                },
                Runnable::run);
        configure(pool("green", "192.0.2.1-192.0.2.2"));
        on(loop::end);
        sent.stream().filter(change -> change.service().equals(applied)).forEach(services::write);

        loop = loop();
        configure(pool("green", "192.0.2.1-192.0.2.2"));
        settle(2);

        assertEquals(
                List.of(
                        "applied Normal IPAllocated: Assigned IP [\"192.0.2.1\"]",
                        "lost Normal IPAllocated: Assigned IP [\"192.0.2.2\"]"),
                List.copyOf(events));
    }

    @Test
    void aFreedAddressIsOneWrite() throws Exception {
        List<ServiceKey> waiting = createPending(SOME);
        events.clear();

        ServiceKey holder = new ServiceKey("shop", "holder");
        services.delete(holder);
        on(() -> loop.changed(holder));
        settle(1);

        assertEquals(Map.of(waiting.getFirst(), 1), services.takeWrites());
        assertEquals(List.of("192.0.2.1"), services.ips(waiting.getFirst()));
        assertEquals(List.of("w0 Normal IPAllocated: Assigned IP [\"192.0.2.1\"]"), List.copyOf(events));
    }

    @Test
    void changesDuringARelistAreReconciledAfterIt() throws Exception {
        ServiceKey holder = services.create("holder", 0, Map.of());
        configure(pool("green", "192.0.2.1/32"));
        settle(1);
        services.takeWrites();

        on(() -> loop.suspend());
        ServiceKey successor = services.create("heir", 5, Map.of("metallb.io/loadBalancerIPs", "192.0.2.1"));
        on(() -> loop.changed(successor));
        configure(pool("green", "192.0.2.1/32"), pool("blue", "198.51.100.8/32"));
        ServiceKey other = services.create("other", 6, Map.of());
        on(() -> loop.changed(other));
        settle(0);
        assertEquals(Map.of(), services.takeWrites(), "nothing is decided yet");
        services.delete(holder);
        on(() -> loop.changed(holder));
        on(() -> loop.resume());
        settle(2);

        assertEquals(List.of("192.0.2.1"), services.ips(successor));
        assertEquals(List.of("198.51.100.8"), services.ips(other));
        assertTrue(events.stream().noneMatch(event -> event.contains("Failed")), events::toString);
    }

    @Test
    void aTermThatBeginsDuringARelistWaitsForItsEnd() throws Exception {
        ServiceKey old = services.create("old", 1, Map.of("metallb.io/loadBalancerIPs", "192.0.2.1"));
        configure(pool("green", "192.0.2.1/32"));
        settle(1);
        on(() -> loop.end());
        services.takeWrites();
        events.clear();

        loop = loop();
        on(() -> loop.suspend());
        ServiceKey successor = services.create("heir", 5, Map.of("metallb.io/loadBalancerIPs", "192.0.2.1"));
        configure(pool("green", "192.0.2.1/32"));
        services.delete(old);
        on(() -> loop.changed(old));
        settle(0);
        assertEquals(Map.of(), services.takeWrites());
        on(() -> loop.resume());
        settle(1);

        assertEquals(List.of("192.0.2.1"), services.ips(successor));
        assertEquals(List.of("heir Normal IPAllocated: Assigned IP [\"192.0.2.1\"]"), List.copyOf(events));
    }

    @Test
    void aLargeNewPoolCausesOneWritePerService() throws Exception {
        createPending(SOME);
        events.clear();

        configure(pool("green", "192.0.2.1/32"), pool("large", "198.51.100.0/21"));
        settle(SOME);

        Map<ServiceKey, Integer> written = services.takeWrites();
        assertEquals(SOME, written.size());
        assertTrue(written.values().stream().allMatch(times -> times == 1));
        assertEquals(SOME, events.size());
        assertEquals(Map.of(), loop.waiting().countByReason());
    }

    @Test
    void aPoolThatIsReplacedCostsNoWriteAndAMoveCostsOne() throws Exception {
        List<ServiceKey> keys = new ArrayList<>();
        for (int i = 0; i < SOME; i++) {
            keys.add(services.create("w" + i, i, Map.of()));
        }
        configure(pool("green", "192.0.2.0/24"));
        settle(SOME);
        assertEquals(SOME, services.takeWrites().size());
        ServiceKey first = keys.getFirst();
        services.delete(first);
        on(() -> loop.changed(first));

        configure();
        on(() -> loop.writes().close());
        loop = loop();
        configure();
        configure(pool("green", "192.0.2.0/24"));
        settle(0);
        assertEquals(Map.of(), services.takeWrites());
        assertEquals(List.of("192.0.2.1"), services.ips(keys.get(1)));

        configure(pool("green", "198.51.100.0/24"));
        settle(SOME - 1);
        Map<ServiceKey, Integer> moved = services.takeWrites();
        assertEquals(SOME - 1, moved.size());
        assertTrue(moved.values().stream().allMatch(times -> times == 1), moved::toString);
        assertEquals(
                "198.51.100.0,192.0.2.1",
                services.get(keys.get(1)).orElseThrow().annotations().get(Service.ADDRESS_HISTORY));
    }

    @Test
    void aChangedReasonIsWrittenImmediately() throws Exception {
        List<ServiceKey> waiting = createPending(SOME);

        // No Service may use the pool now, so the reason changes and not only the message.
        configure(onlyOnRequest("green", "192.0.2.1/32"));
        settle(SOME);

        assertEquals(SOME + 1, services.takeWrites().size(), "and the holder's history annotation now names it");
        assertEquals("NotAllowed", services.condition(waiting.getLast()).reason());
    }

    @Test
    void noPoolsConditionsAreRateLimited() throws Exception {
        List<ServiceKey> keys = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            keys.add(services.create("w" + i, i, Map.of()));
        }

        configure();
        settle(100);

        int written = services.takeWrites().size();
        assertTrue(written >= 100 && written < 150, "written: " + written);
        assertEquals("NoPools", services.condition(keys.getFirst()).reason());
        assertEquals(Map.of("noPools", 300), loop.waiting().countByReason());

        configure(pool("green", "192.0.2.0/23"));
        settle(300);
        assertEquals(300, services.takeWrites().size(), "the assignment replaces the deferred condition");
    }

    @Test
    void anUnknownAnnotationIsReportedOnce() throws Exception {
        ServiceKey old = services.create("old", 1, Map.of());
        configure(pool("green", "192.0.2.0/29"));
        settle(1);
        ServiceKey web = services.create("web", 2, Map.of("metallb.io/loadBalancerIP", "192.0.2.5"));
        on(() -> loop.changed(web));
        settle(2);
        String named =
                "web Warning UnknownAnnotation: The annotation metallb.io/loadBalancerIP is unknown and has no effect; did"
                        + " you mean metallb.io/loadBalancerIPs?";
        assertEquals(1, events.stream().filter(named::equals).count(), events::toString);

        // Add one to a Service that has an IP, which needs no write.
        events.clear();
        Map<String, String> annotations = services.annotations(old);
        annotations.put("metallb.universe.tf/ip-pool", "green");
        services.annotate(old, annotations);
        on(() -> loop.changed(old));
        on(() -> loop.changed(old));
        configure(pool("green", "192.0.2.0/28"));
        assertEquals(1, events.size(), events::toString);
        assertTrue(events.element()
                .startsWith("old Warning UnknownAnnotation: The annotation metallb.universe.tf/ip-pool"));

        events.clear();
        on(() -> loop.writes().close());
        loop = loop();
        configure(pool("green", "192.0.2.0/28"));
        on(() -> loop.changed(old));
        settle(0);
        assertEquals(List.of(), List.copyOf(events), "a restart repeats no Event");
    }

    @Test
    void theOldestIsServedFirstEvenWhileItsConditionIsBeingWritten() throws Exception {
        List<ServiceKey> keys = new ArrayList<>();
        for (int i = 0; i < StatusWriteQueue.MAX_IN_FLIGHT + 4; i++) {
            keys.add(services.create("w" + (char) ('z' - i), i, Map.of()));
        }
        services.stall();
        configure(); // The NoPools conditions of the first Services are now in flight.

        configure(pool("green", "192.0.2.1-192.0.2.2"));
        services.resume();
        settle(keys.size());

        for (int i = 0; i < keys.size(); i++) {
            assertEquals(
                    i == 0 ? List.of("192.0.2.1") : i == 1 ? List.of("192.0.2.2") : List.of(),
                    services.ips(keys.get(i)),
                    keys.get(i).toString());
        }
        assertEquals("Assigned", services.condition(keys.getFirst()).reason());
        assertEquals(
                1,
                events.stream()
                        .filter(event -> event.contains("Assigned IP [\"192.0.2.1\"]"))
                        .count());
        assertEquals(Map.of("exhausted", keys.size() - 2), loop.waiting().countByReason());
    }

    @Test
    void whatMetalLbLeftWithoutAConditionIsNotWritten() throws Exception {
        ServiceKey key = services.create("old", 1, Map.of());
        DesiredStatus bare = new DesiredStatus(List.of("192.0.2.1"), Optional.of("green"), Optional.empty());
        services.write(StatusChange.of(services.get(key).orElseThrow(), bare, List.of()));
        services.takeWrites();

        configure(pool("green", "192.0.2.1/32"));
        on(() -> loop.changed(key));
        settle(0);

        assertEquals(Map.of(), services.takeWrites());
        assertEquals(List.of(), List.copyOf(events));
    }

    @Test
    void theLogListsTheOldestPendingServicesWithTheirMessages() throws Exception {
        createPending(SOME);

        List<String> longest = on(() -> PendingServiceReporter.describeOldest(loop.waiting(), loop::conditionMessage));

        assertEquals(10, longest.size());
        assertEquals("shop/w0: exhausted: " + GREEN + HELP, longest.getFirst());
        on(() -> new PendingServiceReporter(new Metrics()).log(loop.waiting(), loop::conditionMessage));
    }

    /** Creates one Service that gets the only IP and this many pending ones, and waits until all are written. */
    private List<ServiceKey> createPending(int size) throws Exception {
        services.create("holder", 0, Map.of());
        List<ServiceKey> waiting = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            waiting.add(services.create("w" + i, i + 1, Map.of()));
        }
        configure(pool("green", "192.0.2.1/32"));
        settle(size + 1);
        assertEquals(size + 1, services.takeWrites().size());
        assertEquals(size + 1, events.size());
        assertEquals(new AssignedCondition(false, "Exhausted", GREEN + HELP), services.condition(waiting.getFirst()));
        return waiting;
    }

    private void configure(Pool... pools) throws Exception {
        on(() -> loop.configure(PoolConfiguration.of(new Config(List.of(pools), List.of()))));
    }

    /** Waits until at least that many writes were made and no more follow, and then delivers their watch events. */
    private void settle(int atLeast) throws Exception {
        long end = System.nanoTime() + 20_000_000_000L;
        int before;
        do {
            before = services.writesSoFar();
            Thread.sleep(100);
        } while ((services.writesSoFar() != before || before < atLeast) && System.nanoTime() < end);
        assertTrue(before >= atLeast, before + " writes, want " + atLeast);
        for (ServiceKey written : services.written()) {
            on(() -> loop.changed(written));
        }
    }

    private void on(Runnable task) throws Exception {
        FutureTask<String> future = new FutureTask<>(task, "");
        thread.execute(future);
        future.get();
    }

    private <T extends @Nullable Object> T on(Callable<T> task) throws Exception {
        FutureTask<T> future = new FutureTask<>(task);
        thread.execute(future);
        return future.get();
    }
}
