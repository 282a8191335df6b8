package dev.metallbj.speaker.layer2;

import dev.metallbj.runtime.http.Health;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that runs the {@link Announcer} whenever the {@link Inbox} has updates or a timer expires. */
public final class AnnouncerLoop {
    private static final Logger LOG = LoggerFactory.getLogger(AnnouncerLoop.class);

    private final Announcer announcer;
    private final Inbox inbox;
    private final Health.Loop alive;
    private final Health.Condition ready;
    private final Thread thread = new Thread(this::run, "announcer");
    private final CountDownLatch ended = new CountDownLatch(1);
    private final CountDownLatch started = new CountDownLatch(1);
    private volatile long handOverUntil;
    private volatile boolean replaced;
    private volatile boolean stopping;

    /**
     * Creates the loop without starting it.
     *
     * @param alive is notified of each iteration
     * @param ready is satisfied while the announcer is ready
     */
    public AnnouncerLoop(Announcer announcer, Inbox inbox, Health.Loop alive, Health.Condition ready) {
        this.announcer = announcer;
        this.inbox = inbox;
        this.alive = alive;
        this.ready = ready;
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    /**
     * Hands over as many IPs as possible, withdraws the rest and ends the loop.
     *
     * @param isReplaced whether another speaker will follow on this node
     * @param handOverMillis how long to wait for other speakers to take over
     * @param millis how long the caller waits
     * @return whether the loop ended in time
     */
    public boolean stop(boolean isReplaced, long handOverMillis, long millis) throws InterruptedException {
        replaced = isReplaced;
        handOverUntil = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(handOverMillis);
        stopping = true;
        inbox.wake();
        return ended.await(millis, TimeUnit.MILLISECONDS);
    }

    /** Waits until the announcer is ready for the first time, and notifies it of CPU throttling meanwhile. */
    public void awaitReady() throws InterruptedException {
        ThrottlingDetector throttling = new ThrottlingDetector(System.nanoTime());
        while (!started.await(ThrottlingDetector.INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
            announcer.setThrottled(throttling.sample(System.nanoTime()));
        }
    }

    private void run() {
        inbox.attach();
        try {
            while (!stopping) {
                long due = iterate();
                alive.heartbeat();
                if (!inbox.hasUpdates() && !stopping) {
                    LockSupport.parkNanos(this, due - System.nanoTime());
                }
            }
            handOver();
            announcer.stop(System.nanoTime());
        } finally {
            ended.countDown();
        }
    }

    private void handOver() {
        announcer.leave(replaced);
        for (long due = iterate(); !announcer.isDone() && System.nanoTime() - handOverUntil < 0; due = iterate()) {
            if (!inbox.hasUpdates()) {
                LockSupport.parkNanos(this, due - System.nanoTime());
            }
        }
    }

    private long iterate() {
        try {
            long due = announcer.iterate(System.nanoTime());
            report(announcer.unreadyReason());
            return due;
        } catch (RuntimeException e) {
            // One failure must not end the loop. The pause keeps a persistent failure from using all the CPU.
            LOG.atError().setCause(e).log("unexpected failure in the announcer loop");
            return System.nanoTime() + 1_000_000_000L;
        }
    }

    private void report(String missing) {
        if (missing.isEmpty()) {
            ready.holds();
            started.countDown();
        } else {
            ready.fails(missing);
        }
    }
}
