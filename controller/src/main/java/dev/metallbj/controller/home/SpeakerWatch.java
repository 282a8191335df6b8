package dev.metallbj.controller.home;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.home.choice.Announcers;
import dev.metallbj.controller.status.snapshot.SpeakerInfo;
import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.runtime.kubernetes.Change;
import dev.metallbj.runtime.kubernetes.ObjectCache;
import dev.metallbj.runtime.kubernetes.WatchRights;
import dev.metallbj.runtime.kubernetes.model.Node;
import dev.metallbj.runtime.report.BoundedText;
import dev.metallbj.runtime.report.ConfigurationReport.Component;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Who can announce, and which Services speakers announce away from their homes. What may not be watched is left out, and the log names it once. */
public final class SpeakerWatch implements AutoCloseable {
    /** Of the speakers' ConfigurationStates; the node's name follows. */
    private static final String PREFIX = Component.speaker("").name();

    private final AnnouncerWatch announcers;
    private final AwayReports reports;
    private final L2StatusReader statuses;
    private volatile Consumer<String> listener = _ -> {};

    /**
     * Watches nothing yet.
     *
     * @param client through which nobody else watches Pods
     * @param namespace the operator's
     */
    public SpeakerWatch(KubernetesClient client, String namespace) {
        this.announcers = new AnnouncerWatch(client, namespace, node -> listener.accept(node));
        this.statuses = new L2StatusReader(client, namespace);
        this.reports =
                new AwayReports(client, namespace, object -> node(object).ifPresent(node -> listener.accept(node)));
    }

    /**
     * Begins to watch; returns at once.
     *
     * @param told of each node for which {@link #awayFromHome} may have another answer now; on the client's thread, must not block
     */
    public void start(WatchRights rights, Consumer<String> told) {
        listener = told;
        announcers.start(rights);
        reports.start(rights);
    }

    /** Is to be told of every change of a Node: two watches of them would cost twice as much. On the client's thread. */
    public void nodeChanged(Change<Node> change) {
        announcers.nodeChanged(change);
    }

    /** As last seen; empty as long as something of it has not been read, or may not be. Any thread. */
    public Optional<Announcers> announcers() {
        return announcers.now();
    }

    /** Every speaker's Pod that is bound to a node, as last seen; several of a node while one takes the place of another. Any thread. */
    public void forEachPod(Consumer<SpeakerInfo> reader) {
        announcers.forEachPod(reader);
    }

    /** The same as long as no Pod of a speaker and no advertisement has come, changed or gone. Any thread. */
    public long changes() {
        return announcers.changes();
    }

    /** Returns the cache of the speakers' ConfigurationStates. Any thread. */
    public ObjectCache<ConfigurationState> states() {
        return reports.cache();
    }

    /** The nodes for which {@link #awayFromHome} names Services. Any thread. */
    public Set<String> nodesWithGuests() {
        Set<String> nodes = new HashSet<>();
        reports.objects().forEach(object -> node(object).ifPresent(nodes::add));
        return nodes;
    }

    /** The Services that the speaker of this node announces for some time already and that are not at home there. What one that is gone has said last does not count. Any thread. */
    public Set<ServiceKey> awayFromHome(String node) {
        return announcers.maySpeak(node) ? reports.of(Component.speaker(node).name()) : Set.of();
    }

    /** Returns whether the node is Ready and has a ready speaker, as far as is known. Any thread. */
    public boolean isLive(String node) {
        return announcers.maySpeak(node) && !announcers.isNotReady(node);
    }

    /**
     * Returns whether any speaker reads the home node only from the annotation. A Pod shows its version before the speaker
     * starts, and the speaker's own report covers images with other tags. Any thread.
     */
    public boolean hasOlderSpeakers() {
        return announcers.hasOlderPods()
                || reports.olderObjects().stream()
                        .flatMap(object -> node(object).stream())
                        .anyMatch(announcers::maySpeak);
    }

    /** Returns the reader of the speakers' ServiceL2Status objects. */
    public L2StatusReader statuses() {
        return statuses;
    }

    /** Whose state it is. One that is as long as a name may be can have been cut, and tells only those who know the nodes. */
    private Optional<String> node(String object) {
        if (object.startsWith(PREFIX) && object.length() < BoundedText.MAX_NAME) {
            return Optional.of(object.substring(PREFIX.length()));
        }
        for (String node : announcers.nodeNames()) {
            if (Component.speaker(node).name().equals(object)) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        announcers.close();
        reports.close();
    }
}
