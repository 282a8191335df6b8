package dev.metallbj.controller.leader;

import dev.metallbj.runtime.kubernetes.BoundedRequests;
import dev.metallbj.runtime.kubernetes.ResourceVersions;
import dev.metallbj.runtime.kubernetes.http.RequestDeadline;
import dev.metallbj.runtime.report.WritePermission;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * One uninterrupted period of leadership, and its write permit. Every write that only the leader may make goes through
 * {@link #write}. An ended term never resumes; a replica that leads again gets a new one. Thread-safe.
 */
public final class Term implements WritePermission {

    /** The API server itself ends a write after 34 s, so only a dead connection reaches this timeout. */
    public static final Duration WRITE_TIMEOUT = Duration.ofSeconds(35);

    /** Reads pass no admission webhook, and delay the start of a term. */
    private static final Duration READ_TIMEOUT = Duration.ofMillis(3500);

    private final BoundedRequests writes;
    private final BoundedRequests reads;
    private final long writeWindow;
    private final LongSupplier nanos;
    private final AtomicLong lastWrite = new AtomicLong();
    private volatile boolean followsUnreleasedLease;
    private volatile long renewed;
    private volatile boolean ended;

    /**
     * Starts a term.
     *
     * @param writeWindow how long after a renewal the permit expires (the renew deadline)
     * @param nanos {@link System#nanoTime}, except in tests that send no request
     * @param renewed when the request that acquired the Lease was sent, on that clock
     */
    public Term(KubernetesClient client, Duration writeWindow, LongSupplier nanos, long renewed) {
        this.writes = new BoundedRequests(client, WRITE_TIMEOUT);
        this.reads = new BoundedRequests(client, READ_TIMEOUT);
        this.writeWindow = writeWindow.toNanos();
        this.nanos = nanos;
        this.renewed = renewed;
    }

    /**
     * Sends one write on the calling thread, unless the permit has expired. The permit is checked immediately before
     * the request, because a process can be paused for minutes between a decision and its effect. The request is
     * cancelled when the permit expires, so each renewal gives slow admission webhooks more time.
     *
     * @param request sends exactly one request with the given client, which has a timeout and does not retry. The
     *     request must carry a resourceVersion, so that it cannot undo a later leader's write if the network delays it.
     * @return the request's result, or empty if it was not sent
     * @throws io.fabric8.kubernetes.client.KubernetesClientException if the request fails
     */
    @Override
    public <T> Optional<T> write(Function<KubernetesClient, T> request) {
        return allowsWrites()
                ? Optional.of(RequestDeadline.within(() -> renewed + writeWindow, () -> writes.send(request)))
                : Optional.empty();
    }

    /** Sends one read request, which needs no permit. */
    public <T> T read(Function<KubernetesClient, T> request) {
        return reads.send(request);
    }

    /** Returns whether the Lease was renewed recently enough for a write to start now. */
    public boolean allowsWrites() {
        return !ended && nanos.getAsLong() - renewed < writeWindow;
    }

    /** Returns whether the previous term ended without releasing the Lease, so that its writes may still be stored. */
    public boolean followsUnreleasedLease() {
        return followsUnreleasedLease;
    }

    /** Records that the Lease was not released before this term. */
    void tookUnreleasedLease() {
        followsUnreleasedLease = true;
    }

    /** Returns whether the term has ended permanently. */
    public boolean isOver() {
        return ended;
    }

    /** Records a write to a Service. The next leader waits until its cache contains the latest one. */
    public void wroteService(String resourceVersion) {
        // A resourceVersion that is not a number counts as 0, because the next leader could not wait for it.
        lastWrite.accumulateAndGet(ResourceVersions.number(resourceVersion), Math::max);
    }

    /** Returns the highest resourceVersion passed to {@link #wroteService}, if any. */
    Optional<String> lastWrite() {
        long highest = lastWrite.get();
        return highest == 0 ? Optional.empty() : Optional.of(Long.toString(highest));
    }

    /** Records a renewal by a request that was sent at {@code start}. */
    void renewed(long start) {
        renewed = start;
    }

    /** Rejects all further writes. */
    void end() {
        ended = true;
    }
}
