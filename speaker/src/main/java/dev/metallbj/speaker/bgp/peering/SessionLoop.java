package dev.metallbj.speaker.bgp.peering;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.runtime.thread.WorkThreads;
import dev.metallbj.speaker.bgp.routes.Route;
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
import java.util.function.Consumer;

/** Runs the sessions of this node, from the first {@link #apply} until none is left. Methods are for any thread and return at once. */
public final class SessionLoop {
    /**
     * What the sessions are to be from now on.
     *
     * @param changes routes that may differ from before; all of them if there is a new peer
     * @param depreferred whether routers should use other nodes first
     * @param nodeIdentifier as {@link Session} takes it
     */
    public record Plan(List<Peer> peers, Map<Cidr, Route> changes, boolean depreferred, int nodeIdentifier) {}

    private final Selector selector;
    private final Peering.Shared shared;
    private final Thread thread;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Map<String, Peering> peerings = new HashMap<>();
    private boolean ending;

    /** @param onFailure is told when the loop has ended by a fault of its own */
    public SessionLoop(PeerMetrics metrics, PeerListener listener, Consumer<Throwable> onFailure) throws IOException {
        selector = Selector.open();
        shared = new Peering.Shared(
                selector,
                this::execute,
                WorkThreads.onDemand("bgp-addresses", 1),
                new BfdPaths(selector, metrics),
                metrics,
                listener);
        thread = Thread.ofPlatform()
                .daemon()
                .name("bgp-sessions")
                .uncaughtExceptionHandler((_, fault) -> onFailure.accept(fault))
                .start(this::run);
    }

    /** A plan without peers ends the loop. */
    public void apply(Plan plan) {
        execute(() -> {
            if (!ending) {
                follow(plan, System.nanoTime());
            }
        });
    }

    /** Retries waiting sessions immediately and updates next hops, after an interface or address has changed. */
    public void linksChanged() {
        execute(() -> peerings.values().forEach(peering -> peering.linksChanged(System.nanoTime())));
    }

    /**
     * Ends all sessions without losing traffic, and then the loop.
     *
     * @param isReplaced whether another speaker follows on this node
     * @param drain for routers to move traffic to other nodes
     */
    public void leave(boolean isReplaced, Duration drain) {
        execute(() -> {
            ending = true;
            peerings.values().forEach(one -> one.leave(isReplaced, drain, System.nanoTime()));
        });
    }

    /** Waits until the loop has ended; returns whether it has. */
    public boolean awaitEnd(Duration limit) throws InterruptedException {
        return thread.join(limit);
    }

    private void execute(Runnable task) {
        tasks.add(task);
        selector.wakeup();
    }

    private void follow(Plan plan, long now) {
        ending = plan.peers().isEmpty();
        // Those that go are ended first: a new name may stand for the same router.
        Map<String, Peering> gone = new HashMap<>(peerings);
        plan.peers().forEach(peer -> gone.remove(peer.name()));
        gone.forEach((name, peering) -> {
            peering.session.remove();
            peering.turn(now);
            peerings.remove(name);
        });
        for (Peer peer : plan.peers()) {
            Peering peering = peerings.computeIfAbsent(
                    peer.name(), _ -> new Peering(new Session(peer, plan.nodeIdentifier(), Math::random, now), shared));
            peering.configure(peer, now);
            peering.session.deprefer(plan.depreferred());
            plan.changes()
                    .forEach((prefix, route) -> peering.session.route(
                            prefix, Optional.ofNullable(route.byPeer().get(peer.name()))));
        }
    }

    private void run() {
        try (selector) {
            while (!ending || !peerings.isEmpty()) {
                await();
                for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                    task.run();
                }
                // Timers are judged by a time before which all was read: our own pause is no router's silence.
                long now = System.nanoTime();
                selector.selectNow(key -> ((Runnable) key.attachment()).run());
                shared.bfd().tick(now);
                peerings.values().removeIf(one -> one.turn(now));
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void await() throws IOException {
        long due = shared.bfd().nextDue();
        for (Peering peering : peerings.values()) {
            due = Math.min(due, peering.nextDue());
        }
        long now = System.nanoTime();
        // selectNow may have taken the wake-up of a task.
        if (due > now && tasks.isEmpty()) {
            selector.select(_ -> {}, due == Long.MAX_VALUE ? 0 : Math.ceilDiv(due - now, 1_000_000));
        }
    }

    static void close(Closeable channel) {
        try {
            channel.close();
        } catch (IOException _) {
            // Linux releases the descriptor all the same.
        }
    }
}
