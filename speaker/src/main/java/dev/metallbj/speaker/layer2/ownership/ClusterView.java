package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.Config;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.ServiceView;
import dev.metallbj.speaker.layer2.standin.KubeletView;
import dev.metallbj.speaker.membership.SpeakerPod;
import dev.metallbj.speaker.membership.meta.WatchedKind;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The cached state of the cluster. The announcer looks up objects by key after each notification, so it needs no copy
 * of them. A result may be newer than the notification, which is harmless.
 */
public interface ClusterView extends KubeletView {
    /** Returns whether the caches have synced. Once true, it stays true. */
    boolean isSynced();

    /**
     * Looks up a Service.
     *
     * @param service namespace/name
     */
    Lookup service(String service);

    /** Calls {@code reader} with namespace/name of every Service that {@link #service} may know, in any order. */
    void forEachService(Consumer<String> reader);

    /** Returns the resourceVersion of the newest object or deletion of this kind that was read. */
    long revision(WatchedKind kind);

    /** Returns the highest resourceVersion that was read of any Service, Node or EndpointSlice. */
    default long revision() {
        return Math.max(
                revision(WatchedKind.NODES),
                Math.max(revision(WatchedKind.SERVICES), revision(WatchedKind.ENDPOINT_SLICES)));
    }

    /**
     * Returns the resourceVersion of the newest list. Unlike {@link #revision}, it includes deletions that happened
     * before this speaker started.
     */
    long listRevision();

    /** Returns the resourceVersion up to which every change of this kind has been read and notified. */
    long readUpTo(WatchedKind kind);

    /** Returns the resourceVersion up to which the foremost watch has read the API. Other watches may lag. */
    default long readUpTo() {
        return Math.max(revision(), listRevision());
    }

    /** Returns all nodes. */
    Collection<NodeView> nodes();

    /** Returns the names of the nodes that Kubernetes reports as NotReady. */
    default Set<String> notReadyNodes() {
        return nodes().stream()
                .map(NodeView::name)
                .filter(name -> !isReady(name))
                .collect(Collectors.toSet());
    }

    /** Returns a copy of the other nodes' names, each with the {@code lastTransitionTime} of its Ready condition. */
    Map<String, String> readySince();

    /** Returns whether this speaker's Node has been Ready since the speaker started. Once true, it stays true. */
    boolean hasBeenReady();

    /**
     * Returns the nodes with a running speaker according to the API, for use without gossip. Returns
     * {@link Members#EVERY_NODE} if they are not known.
     */
    Members members();

    /** Returns the usable pools and advertisements. */
    Config config();

    /** Returns whether the pool is advertised by BGP, in which case it needs no L2Advertisement. */
    default boolean isAnnouncedOtherwise(String pool) {
        return false;
    }

    /** Returns the speaker Pods that have been read; empty without gossip. */
    Collection<SpeakerPod> speakerPods();

    /** The result of {@link #service}. */
    sealed interface Lookup {
        /** The Service has at least one IP. */
        record Present(ServiceView view) implements Lookup {}

        /**
         * There is nothing to announce.
         *
         * @param reason one word in camel case, for logs
         */
        record Absent(String reason) implements Lookup {}
    }
}
