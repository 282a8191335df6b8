package dev.metallbj.speaker.cluster;

import dev.metallbj.election.Members;
import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.informer.Informers;
import dev.metallbj.runtime.kubernetes.informer.ObjectCache;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import dev.metallbj.runtime.kubernetes.model.Pod;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.metrics.ClientMetrics;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the membership without gossip: the nodes with a healthy speaker Pod. It keeps the last state while the API
 * server is unreachable. If the Pods cannot be read or none matches the selector, it logs that and every node counts.
 */
public final class PodMembers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PodMembers.class);

    /** A failed list request is retried within 8 s. */
    private static final long SYNC_TIMEOUT = Duration.ofSeconds(10).toNanos();

    private static final int MAX_LOGGED_NODES = 20;

    private final String namespace;
    private final String labels;
    private final Runnable onChange;
    private final LongSupplier nanoTime;
    private final MemberTable table = new MemberTable(this::changed);
    private final Informers informers;
    private final ObjectCache<Pod> pods;
    private volatile Consumer<Change<Pod>> podListener = _ -> {};
    private boolean awaited;
    private long awaitedSince;
    private boolean timedOut;

    /**
     * Creates the watch, which {@link #start} starts.
     *
     * @param labels the label selector of the speaker Pods ({@code --ml-labels}); must not be empty
     * @param onChange runs on the client's callback thread when {@link #members} has changed; must not block
     * @param nanoTime monotonic nanoseconds
     */
    public PodMembers(
            KubernetesClient client,
            String namespace,
            String labels,
            Runnable onChange,
            ClientMetrics metrics,
            LongSupplier nanoTime) {
        this.namespace = namespace;
        this.labels = labels;
        this.onChange = onChange;
        this.nanoTime = nanoTime;
        // The other caches sync one after another, so a missing RBAC permission here would block them if they shared
        // this.
        this.informers = new Informers(client);
        this.pods = informers.add(Selection.in(namespace, Pod.class).with(labels), change -> {
            metrics.updated();
            table.accept(change);
            podListener.accept(change);
        });
    }

    /** Registers a listener for each change of a speaker Pod. Call it before {@link #start}. */
    void onPods(Consumer<Change<Pod>> listener) {
        podListener = listener;
    }

    /** Starts the watch. Returns immediately, even if the API server is unreachable. */
    void start() {
        informers.start(this::read);
    }

    /** Returns the current members. Thread-safe. */
    Members members() {
        return pods.synced() ? table.members() : Members.EVERY_NODE;
    }

    /**
     * Returns whether {@link #members} can be used, because the Pods have been read or the wait has timed out. One
     * thread should poll this after the other caches have synced.
     */
    boolean isSettled() {
        if (timedOut || pods.synced()) {
            return true;
        }
        long now = nanoTime.getAsLong();
        if (!awaited) {
            awaited = true;
            awaitedSince = now;
        }
        timedOut = now - awaitedSince >= SYNC_TIMEOUT;
        if (timedOut) {
            logUnknownMembers("cannot read the speaker Pods");
        }
        return timedOut;
    }

    @Override
    public void close() {
        informers.close();
    }

    private void read() {
        if (table.members() instanceof Members.Live(Set<String> nodes)) {
            logMembers(nodes, Set.of());
        } else {
            logUnknownMembers("no Pod matches --ml-labels");
        }
        onChange.run();
    }

    private void changed(Set<String> before, Set<String> after) {
        if (pods.synced()) {
            logMembers(after, before);
            onChange.run();
        }
    }

    private void logMembers(Set<String> present, Set<String> before) {
        LOG.atInfo()
                .addKeyValue("event", LogEvent.MEMBERS)
                .addKeyValue("count", present.size())
                .addKeyValue("joined", missing(present, before))
                .addKeyValue("left", missing(before, present))
                .log("nodes with a ready speaker Pod count as members");
    }

    private void logUnknownMembers(String reason) {
        LOG.atWarn()
                .addKeyValue("event", LogEvent.MEMBERS)
                .addKeyValue("namespace", namespace)
                .addKeyValue("labels", labels)
                .log(reason + ": until this is fixed, every node counts as a member, even if it has no speaker");
    }

    private static List<String> missing(Set<String> from, Set<String> in) {
        return from.stream()
                .filter(node -> !in.contains(node))
                .sorted()
                .limit(MAX_LOGGED_NODES)
                .toList();
    }
}
