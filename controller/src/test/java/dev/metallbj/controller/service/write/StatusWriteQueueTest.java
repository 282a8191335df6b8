package dev.metallbj.controller.service.write;

import static dev.metallbj.controller.service.TestServices.service;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.plan.DesiredStatus;
import dev.metallbj.controller.service.thread.ReconcilerThread;
import dev.metallbj.controller.service.write.StatusWriter.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the order of writes and the handling of simulated failures. The lab's tests use a real API server. */
class StatusWriteQueueTest {

    private static final DesiredStatus GIVE =
            new DesiredStatus(List.of("192.0.2.1"), Optional.of("p"), Optional.empty());

    /** A request that waits for its response. */
    private record Request(StatusChange change, BlockingQueue<Outcome> response) {}

    private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> callbacks = new LinkedBlockingQueue<>();
    private final ReconcilerThread thread = new ReconcilerThread();
    private final ExecutorService pool = Executors.newCachedThreadPool();
    private final StatusWriteQueue writes = new StatusWriteQueue(thread, pool, this::send, new Owner(), () -> 0.5);

    private final List<String> rejections = new CopyOnWriteArrayList<>();

    private final class Owner implements StatusWriteQueue.Owner {
        @Override
        public void written(StatusChange change, Outcome.Written response) {
            callbacks.add("written " + change.service());
        }

        @Override
        public void unconfirmed(StatusChange change) {}

        @Override
        public void rejected(StatusChange change, String cause) {
            rejections.add(cause);
        }

        @Override
        public void reconcileAgain(ServiceKey service) {
            callbacks.add("again " + service);
        }
    }

    @AfterEach
    void stop() {
        thread.close();
        pool.shutdownNow();
    }

    @Test
    void limitsTheRequestsInFlight() throws Exception {
        for (int i = 0; i < StatusWriteQueue.MAX_IN_FLIGHT + 2; i++) {
            submit("s" + i);
        }
        for (int i = 0; i < StatusWriteQueue.MAX_IN_FLIGHT; i++) {
            requireNonNull(requests.poll(5, TimeUnit.SECONDS), "request " + i);
        }
        assertNull(requests.poll(100, TimeUnit.MILLISECONDS), "one more than allowed");
    }

    @Test
    void requestsThatHangInOneNamespaceDelayNoOther() throws Exception {
        for (int i = 0; i < 60; i++) {
            submit("s" + i);
        }
        for (int i = 0; i < StatusWriteQueue.MAX_IN_FLIGHT; i++) {
            next();
        }
        for (String name : List.of("web", "mail")) {
            StatusChange change =
                    StatusChange.of(new ServiceKey("other", name), service(name, "u1", 1), GIVE, List.of());
            thread.execute(() -> writes.submit(change));
            Request request = next();
            assertEquals(change, request.change());
            request.response().add(done(request));
        }
    }

    @Test
    void sendsTheNextRequestWhenOneFinishes() throws Exception {
        for (int i = 0; i < StatusWriteQueue.MAX_IN_FLIGHT + 1; i++) {
            submit("s" + i);
        }
        // Each request runs on its own thread, so they may arrive in any order.
        List<Request> inFlight = new ArrayList<>();
        for (int i = 0; i < StatusWriteQueue.MAX_IN_FLIGHT; i++) {
            inFlight.add(next());
        }
        Request first = inFlight.getFirst();
        first.response().add(done(first));
        assertEquals(
                "s" + StatusWriteQueue.MAX_IN_FLIGHT, next().change().service().name());
    }

    @Test
    void aServiceIsReconciledAfterItsRequestFinishes() throws Exception {
        submit("web");
        Request request = next();

        assertTrue(on(() -> writes.postponed(key("web"))));
        assertFalse(on(() -> writes.postponed(key("other"))));
        request.response().add(done(request));

        assertEquals("written shop/web", nextCallback());
        assertEquals("again shop/web", nextCallback());
    }

    @Test
    void aConflictWithoutAWatchEventIsRetriedAfterABackoff() throws Exception {
        submit("web");
        Request request = next();

        long begin = System.nanoTime();
        request.response().add(new Outcome.Outdated());

        assertEquals("again shop/web", nextCallback());
        long elapsed = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
        assertTrue(elapsed >= 150, "the retry waits 150 ms (200 ms less a quarter): " + elapsed);
        assertEquals(Optional.of(request.change()), on(() -> writes.withdraw(key("web"))));
    }

    @Test
    void aConflictAfterAWatchEventIsReconciledImmediately() throws Exception {
        submit("web");
        Request request = next();
        assertTrue(on(() -> writes.postponed(key("web"))));

        request.response().add(new Outcome.Outdated());
        awaitCompletedRequests(1);

        assertEquals("again shop/web", on(() -> String.valueOf(callbacks.poll())));
    }

    @Test
    void aRejectedWriteIsRetriedWithoutDelayingOthers() throws Exception {
        submit("web");
        next().response().add(new Outcome.Rejected("403 not allowed by the test"));
        submit("other");
        Request other = next();
        other.response().add(done(other));

        assertEquals("written shop/other", nextCallback(), "others do not wait");
        assertEquals("again shop/web", nextCallback());

        submit("web");
        next().response().add(new Outcome.Rejected("403 not allowed by the test"));
        assertEquals("again shop/web", nextCallback());
        assertEquals(List.of("403 not allowed by the test"), rejections, "retries do not repeat the Event");
    }

    @Test
    void anUnreachableApiServerPausesAllWrites() throws Exception {
        submit("web");
        next().response().add(new Outcome.Unreachable("connection refused by the test"));
        assertEquals("again shop/web", nextCallback());
        submit("web");
        submit("other");

        assertNull(requests.poll(50, TimeUnit.MILLISECONDS), "sent although the API server is unreachable");
        String one = next().change().service().name();
        String another = next().change().service().name();
        assertEquals(Set.of("web", "other"), Set.of(one, another));
    }

    @Test
    void losingTheLeadershipStopsWritesAndRetries() throws Exception {
        submit("refused");
        Request refused = next();
        submit("web");
        Request web = next();
        submit("late");
        Request late = next();

        // Both outcomes are queued before either is processed, so the retry cannot become due between them.
        CompletableFuture<Void> queued = new CompletableFuture<>();
        thread.execute(queued::join);
        refused.response().add(new Outcome.Rejected("403 not allowed by the test"));
        awaitCompletedRequests(1);
        late.response().add(new Outcome.NotLeading());
        awaitCompletedRequests(2);
        queued.complete(null);
        while (!on(writes::isClosed)) {
            Thread.sleep(1);
        }
        submit("other");
        assertNull(requests.poll(400, TimeUnit.MILLISECONDS), "sent without leading");
        web.response().add(done(web));

        assertEquals("written shop/web", nextCallback(), "a write in flight is still reported");
        assertNull(callbacks.poll());
    }

    private void awaitCompletedRequests(int count) throws InterruptedException {
        while (((ThreadPoolExecutor) pool).getCompletedTaskCount() < count) {
            Thread.sleep(1);
        }
    }

    @Test
    void aServiceThatIsGoneIsNotTriedAgain() throws Exception {
        submit("web");
        next().response().add(new Outcome.Rejected("403 not allowed by the test"));
        on(() -> {
            writes.forget(key("web"));
            return "";
        });

        assertNull(callbacks.poll(400, TimeUnit.MILLISECONDS));
        assertEquals(Optional.empty(), on(() -> writes.withdraw(key("web"))));
    }

    private Outcome send(StatusChange change) {
        Request request = new Request(change, new LinkedBlockingQueue<>());
        requests.add(request);
        try {
            return request.response().take();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Outcome.Unreachable("stopped");
        }
    }

    private void submit(String name) throws Exception {
        on(() -> {
            writes.submit(StatusChange.of(service(name, "u1", 1), GIVE, List.of()));
            return "";
        });
    }

    private Request next() throws InterruptedException {
        return requireNonNull(requests.poll(5, TimeUnit.SECONDS), "no request");
    }

    private String nextCallback() throws InterruptedException {
        return requireNonNull(callbacks.poll(5, TimeUnit.SECONDS), "no callback");
    }

    private static Outcome done(Request request) {
        return new Outcome.Written(service(request.change().service().name(), "u1", 2, "192.0.2.1"));
    }

    private static ServiceKey key(String name) {
        return new ServiceKey("shop", name);
    }

    /** Runs the task on the reconciler thread, after all earlier tasks. */
    private <T extends @Nullable Object> T on(java.util.concurrent.Callable<T> task)
            throws InterruptedException, ExecutionException {
        FutureTask<T> future = new FutureTask<>(task);
        thread.execute(future);
        return future.get();
    }
}
