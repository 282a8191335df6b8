package dev.metallbj.speaker.bgp.peering;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.runtime.thread.WorkThreads;
import dev.metallbj.speaker.bgp.routes.Route;
import dev.metallbj.speaker.bgp.socket.AddressSelector;
import dev.metallbj.speaker.bgp.state.Session;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs this node's sessions from the first {@link #apply} until none is left. The methods are thread-safe, and only
 * {@link #awaitEnd} and {@link #runPausing} block.
 */
public final class SessionLoop {
    /**
     * The desired state of the sessions.
     *
     * @param changes the routes that may have changed, or all routes if there is a new peer
     * @param depreferred whether routers should prefer other nodes
     * @param nodeIdentifier the default BGP identifier; see {@link Session}
     */
    public record Plan(List<Peer> peers, Map<Cidr, Route> changes, boolean depreferred, int nodeIdentifier) {}

    /** A full collection takes about 0.1 s of CPU time, which is a pause of a second with a 100m limit. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(3);

    private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(1);

    private final Selector selector;
    private final SessionDriver.Shared shared;
    private final Thread thread;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Map<String, SessionDriver> drivers = new HashMap<>();
    private boolean ending;

    /** Opens when the routers have confirmed the intervals for a pause. */
    private CountDownLatch bfdConfirmed = new CountDownLatch(0);

    /**
     * Starts the loop's thread.
     *
     * @param addresses returns the node's current addresses, on any thread
     * @param onFailure called if an unexpected exception ends the loop
     */
    public SessionLoop(
            Supplier<AddressSelector> addresses,
            PeerMetrics metrics,
            PeerListener listener,
            Consumer<Throwable> onFailure)
            throws IOException {
        selector = Selector.open();
        shared = new SessionDriver.Shared(
                selector,
                this::execute,
                WorkThreads.onDemand("bgp-addresses", 1),
                addresses,
                new BfdSessionManager(selector, metrics),
                new HashMap<>(),
                metrics,
                listener);
        thread = Thread.ofPlatform()
                .daemon()
                .name("bgp-sessions")
                .uncaughtExceptionHandler((_, e) -> onFailure.accept(e))
                .start(this::run);
    }

    /** Applies a plan. A plan without peers ends the loop. */
    public void apply(Plan plan) {
        execute(() -> {
            if (!ending) {
                applyPlan(plan, System.nanoTime());
            }
        });
    }

    /** Retries waiting sessions immediately and updates next hops, after an interface or address has changed. */
    public void linksChanged() {
        execute(() -> drivers.values().forEach(driver -> driver.linksChanged(System.nanoTime())));
    }

    /**
     * Runs an action that pauses the whole process, such as a full garbage collection, on the calling thread. Meanwhile,
     * the BFD sessions use intervals that tolerate the pause (RFC 5880 section 6.8.3).
     */
    public void runPausing(Runnable action) {
        CountDownLatch confirmed = new CountDownLatch(1);
        execute(() -> {
            slowDownBfd(MAX_PAUSE);
            bfdConfirmed = confirmed;
        });
        try {
            var _ = confirmed.await(CONFIRMATION_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            action.run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            execute(() -> slowDownBfd(Duration.ZERO));
        }
    }

    private void slowDownBfd(Duration silence) {
        // A graceful restart has its own intervals.
        if (!ending) {
            shared.bfd().slowDown(silence);
        }
    }

    /**
     * Closes all sessions without losing traffic, and then ends the loop.
     *
     * @param isReplaced whether another speaker will run on this node
     * @param drain the time that routers get to move traffic to other nodes
     */
    public void leave(boolean isReplaced, Duration drain) {
        execute(() -> {
            ending = true;
            drivers.values().forEach(driver -> driver.leave(isReplaced, drain, System.nanoTime()));
        });
    }

    /** Waits for the loop to end, and returns whether it has. */
    public boolean awaitEnd(Duration limit) throws InterruptedException {
        return thread.join(limit);
    }

    private void execute(Runnable task) {
        tasks.add(task);
        selector.wakeup();
    }

    private void applyPlan(Plan plan, long now) {
        ending = plan.peers().isEmpty();
        // Close removed peers first, because a new peer may be the same router under another name.
        Map<String, SessionDriver> removed = new HashMap<>(drivers);
        plan.peers().forEach(peer -> removed.remove(peer.name()));
        removed.forEach((name, driver) -> {
            driver.session.remove();
            driver.process(now);
            drivers.remove(name);
        });
        for (Peer peer : plan.peers()) {
            SessionDriver driver = drivers.computeIfAbsent(
                    peer.name(),
                    _ -> new SessionDriver(new Session(peer, plan.nodeIdentifier(), Math::random, now), shared));
            driver.configure(peer, now);
            driver.session.deprefer(plan.depreferred());
            plan.changes()
                    .forEach((prefix, route) -> driver.session.route(
                            prefix, Optional.ofNullable(route.byPeer().get(peer.name()))));
        }
    }

    private void run() {
        try (selector) {
            while (!ending || !drivers.isEmpty()) {
                await();
                for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                    task.run();
                }
                // Read the clock before the sockets, so that a pause of this process is not mistaken for a router
                // timeout.
                long now = System.nanoTime();
                selector.selectNow(key -> ((Runnable) key.attachment()).run());
                shared.bfd().tick(now);
                if (bfdConfirmed.getCount() > 0 && shared.bfd().haveConfirmedIntervals()) {
                    bfdConfirmed.countDown();
                }
                drivers.values().removeIf(driver -> driver.process(now));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void await() throws IOException {
        long due = shared.bfd().nextDue();
        for (SessionDriver driver : drivers.values()) {
            due = Math.min(due, driver.nextDue());
        }
        long now = System.nanoTime();
        // Check the queue, because selectNow may have consumed a task's wakeup.
        if (due > now && tasks.isEmpty()) {
            selector.select(_ -> {}, due == Long.MAX_VALUE ? 0 : Math.ceilDiv(due - now, 1_000_000));
        }
    }

    static void close(Closeable channel) {
        try {
            channel.close();
        } catch (IOException _) {
            // Linux releases the descriptor anyway.
        }
    }
}
