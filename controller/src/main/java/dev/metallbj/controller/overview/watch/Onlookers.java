package dev.metallbj.controller.overview.watch;

import dev.metallbj.controller.overview.Picture;
import dev.metallbj.runtime.thread.WorkThreads;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Answers those who look at the cluster. Nothing is watched, kept or run for it before the first question, and nothing any more a minute after the last. Any thread.
 */
public final class Onlookers implements LiveCluster, AutoCloseable {
    /** A page asks again soon, and shows meanwhile what is known. */
    private static final Duration FOR_A_PICTURE = Duration.ofSeconds(2);

    /** Who asks once wants the whole truth: within a tenth of a CPU and with 10,000 Services it takes some time. */
    private static final Duration FOR_AN_ANSWER = Duration.ofSeconds(15);

    private final Sources sources;
    private final EndpointReader endpointReader;
    private final EventReader eventReader;
    private final Function<Runnable, Inspector> doctor;
    private final Duration linger;
    private final ScheduledThreadPoolExecutor thread = WorkThreads.scheduledOnDemand("onlookers");
    // From here on: guarded by this.
    private Optional<Look> look = Optional.empty();
    private long lastQuestion;
    private boolean isClosed;

    /**
     * Starts no watch yet.
     *
     * @param doctor begins to look for what is wrong, and calls what it is given whenever that may be something else
     * @param linger how long the watches stay open after the last request
     */
    public Onlookers(Sources sources, Function<Runnable, Inspector> doctor, Duration linger) {
        this.sources = sources;
        this.endpointReader = new EndpointReader(sources.client());
        this.eventReader = new EventReader(sources.client());
        this.doctor = doctor;
        this.linger = linger;
    }

    @Override
    public Picture since(String revision) throws InterruptedException {
        Look present = look();
        present.await(FOR_A_PICTURE);
        return present.since(revision);
    }

    @Override
    public Moment now(Wanted wanted) throws InterruptedException {
        Look present = look();
        present.await(FOR_AN_ANSWER);
        return present.now(wanted);
    }

    private synchronized Look look() {
        if (isClosed) {
            throw new IllegalStateException("the controller stops");
        }
        lastQuestion = System.nanoTime();
        if (look.isEmpty()) {
            String name = Integer.toString(ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE), 36);
            look = Optional.of(new Look(sources, endpointReader, eventReader, doctor, Clock.systemUTC(), name));
            endAfter(linger);
        }
        return look.get();
    }

    private void endAfter(Duration time) {
        var _ = thread.schedule(this::endWhenAlone, time.toNanos(), TimeUnit.NANOSECONDS);
    }

    private synchronized void endWhenAlone() {
        Duration left = linger.minusNanos(System.nanoTime() - lastQuestion);
        if (left.isPositive()) {
            endAfter(left);
        } else {
            end();
        }
    }

    private void end() {
        look.ifPresent(Look::close);
        look = Optional.empty();
    }

    /** Whether anything is watched for somebody now. */
    public synchronized boolean isWatching() {
        return look.isPresent();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        thread.shutdownNow();
        end();
    }
}
