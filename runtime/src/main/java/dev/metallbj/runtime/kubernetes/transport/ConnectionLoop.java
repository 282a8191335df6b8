package dev.metallbj.runtime.kubernetes.transport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that serves all connections of one client, and runs tasks between its reads. The methods are for any thread. */
final class ConnectionLoop implements Executor {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLoop.class);

    private static final long LONGEST_WAIT = Duration.ofHours(1).toNanos();

    private final Selector selector;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("kubernetes-http").unstarted(this::run);
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final List<Connection> connections = new ArrayList<>();
    private final TlsChannel.Buffers buffers = new TlsChannel.Buffers();
    private final AtomicBoolean runsLastTasks = new AtomicBoolean();

    private volatile boolean closing;
    private volatile boolean ended;

    /** Starts the thread. */
    ConnectionLoop() {
        try {
            selector = Selector.open();
        } catch (IOException failed) {
            throw new UncheckedIOException("no selector", failed);
        }
        thread.start();
    }

    /** After the loop's end the caller runs the task, so that nobody waits for a response in vain. */
    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (ended) {
            runLastTasks();
        } else if (!thread.equals(Thread.currentThread())) {
            selector.wakeup();
        }
    }

    /** Makes the call on an idle connection, or on a new one. The origin is always the same. */
    void send(Origin origin, Call call) {
        execute(() -> {
            try {
                connection(origin).begin(call);
            } catch (IOException failed) {
                call.fail(failed);
            } catch (RuntimeException failed) {
                call.fail(new IOException(failed));
            }
        });
    }

    /** Fails all calls, also later ones. Does not wait. */
    void close() {
        closing = true;
        selector.wakeup();
    }

    private Connection connection(Origin origin) throws IOException {
        if (closing) {
            throw closed();
        }
        long now = System.nanoTime();
        // Always the first, so that the others end after a burst.
        for (Connection connection : connections) {
            if (connection.isIdle(now)) {
                return connection;
            }
        }
        Connection opened = new Connection(origin, selector, buffers, again -> send(origin, again));
        connections.add(opened);
        return opened;
    }

    private void run() {
        try (selector) {
            while (!closing) {
                turn();
            }
        } catch (IOException failed) {
            LOG.atError()
                    .setCause(failed)
                    .log("cannot send any more requests to the API server: the I/O selector failed");
        } finally {
            closing = true;
            connections.forEach(connection -> connection.fail(closed()));
            ended = true;
            runLastTasks();
        }
    }

    private void turn() throws IOException {
        try {
            runTasks();
            long wait = prepare();
            // An interrupt that a task has left would end every wait at once.
            Thread.interrupted();
            if (tasks.isEmpty()) {
                selector.select(ConnectionLoop::ready, TimeUnit.NANOSECONDS.toMillis(wait) + 1);
            } else {
                selector.selectNow(ConnectionLoop::ready);
            }
        } catch (RuntimeException | Error defect) {
            LOG.atError().setCause(defect).log("unexpected failure while handling a response from the API server");
        }
    }

    private long prepare() {
        long now = System.nanoTime();
        long wait = LONGEST_WAIT;
        for (Iterator<Connection> all = connections.iterator(); all.hasNext(); ) {
            Connection connection = all.next();
            wait = Math.min(wait, connection.prepare(now));
            if (!connection.isOpen()) {
                all.remove();
            }
        }
        return wait;
    }

    private static void ready(SelectionKey key) {
        ((Connection) key.attachment()).advance(key.isReadable());
    }

    private void runTasks() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    /** One thread at a time, and none waits: it may hold a lock that a task needs. */
    private void runLastTasks() {
        while (!tasks.isEmpty() && runsLastTasks.compareAndSet(false, true)) {
            try {
                runTasks();
            } finally {
                runsLastTasks.set(false);
            }
        }
    }

    private static IOException closed() {
        return new IOException("the client is closed");
    }
}
