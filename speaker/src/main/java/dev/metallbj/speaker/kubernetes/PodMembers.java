package dev.metallbj.speaker.kubernetes;

import dev.metallbj.election.Members;
import dev.metallbj.runtime.kubernetes.Informers;
import dev.metallbj.runtime.kubernetes.ObjectCache;
import dev.metallbj.runtime.kubernetes.Selection;
import dev.metallbj.runtime.metrics.ClientMetrics;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which nodes are members without gossip: those whose speaker's Pod is well. While the API server is away it keeps what it has. Every node is one as long as
 * the Pods cannot be read, or none has the labels; a line in the log says so.
 */
public final class PodMembers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PodMembers.class);

    /** A list that has failed is asked for again after at most 8 s. */
    private static final long PATIENCE = Duration.ofSeconds(10).toNanos();

    private static final int SHOWN = 20;

    private final String namespace;
    private final String labels;
    private final Runnable onChange;
    private final LongSupplier nanoTime;
    private final MemberTable table = new MemberTable(this::changed);
    private final Informers informers;
    private final ObjectCache<PodReadiness> pods;
    private boolean awaited;
    private long awaitedSince;
    private boolean givenUp;

    /**
     * Declares the watch; {@link #start} begins it.
     *
     * @param client through which nobody else watches Pods
     * @param labels label selector of the speakers' Pods ({@code --ml-labels}), not empty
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
        // What a watch tells is read as the class that the client knows for the kind.
        client.getKubernetesSerialization().registerKubernetesResource(PodReadiness.class);
        // Not with the other caches: those are read one after the other, and here a missing right must not keep them.
        this.informers = new Informers(client);
        this.pods = informers.add(Selection.in(namespace, PodReadiness.class).with(labels), change -> {
            metrics.updated();
            table.accept(change);
        });
    }

    /** Begins to read; returns at once, also when the API server is not there yet. */
    void start() {
        informers.start(this::read);
    }

    /** Any thread. */
    Members members() {
        return pods.synced() ? table.members() : Members.EVERY_NODE;
    }

    /**
     * Whether {@link #members} is to be used: the Pods have been read, or do not come. To be asked again and again from when all else has been read, by one
     * thread.
     */
    boolean isSettled() {
        if (givenUp || pods.synced()) {
            return true;
        }
        long now = nanoTime.getAsLong();
        if (!awaited) {
            awaited = true;
            awaitedSince = now;
        }
        givenUp = now - awaitedSince >= PATIENCE;
        if (givenUp) {
            sayUnknown("cannot read the speaker Pods");
        }
        return givenUp;
    }

    @Override
    public void close() {
        informers.close();
    }

    private void read() {
        if (table.members() instanceof Members.Live(Set<String> nodes)) {
            say(nodes, Set.of());
        } else {
            sayUnknown("no Pod matches --ml-labels");
        }
        onChange.run();
    }

    private void changed(Set<String> before, Set<String> after) {
        if (pods.synced()) {
            say(after, before);
            onChange.run();
        }
    }

    private void say(Set<String> present, Set<String> before) {
        LOG.atInfo()
                .addKeyValue("event", "members")
                .addKeyValue("count", present.size())
                .addKeyValue("joined", missing(present, before))
                .addKeyValue("left", missing(before, present))
                .log("nodes with a ready speaker Pod count as members");
    }

    private void sayUnknown(String reason) {
        LOG.atWarn()
                .addKeyValue("event", "members")
                .addKeyValue("namespace", namespace)
                .addKeyValue("labels", labels)
                .log(reason + ": until this is fixed, every node counts as a member, even if it has no speaker");
    }

    private static List<String> missing(Set<String> from, Set<String> in) {
        return from.stream()
                .filter(node -> !in.contains(node))
                .sorted()
                .limit(SHOWN)
                .toList();
    }
}
