package dev.metallbj.speaker.announce.decide;

import dev.metallbj.config.Config;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.ServiceView;
import dev.metallbj.speaker.gossip.SpeakerPod;
import java.util.Collection;
import java.util.function.Consumer;

/**
 * The cluster as last seen. The announcer asks by key whenever it was told of a change, so that there is no copy of everything; an answer
 * may be newer than the change it was told of, which does no harm.
 */
public interface ClusterView {
    /** Whether everything has been read once. Never becomes false again. */
    boolean isRead();

    /**
     * What is known of a Service.
     *
     * @param service namespace/name
     */
    Lookup service(String service);

    /** Calls {@code reader} with namespace/name of every Service that {@link #service} may know, in any order. */
    void forEachService(Consumer<String> reader);

    /** How far the Services have been read. */
    Revisions revisions();

    /**
     * Revisions of the API server's store; 0 where they are no numbers, or nothing was read.
     *
     * @param services of the newest Service
     * @param homes of the newest home
     */
    record Revisions(long services, long homes) {
        /** Nothing was read. */
        public static final Revisions NONE = new Revisions(0, 0);
    }

    /** Returns the highest resourceVersion that was read of any Service, Node or EndpointSlice. */
    long revision();

    /** Returns whether the Node exists and Kubernetes does not report it as NotReady. */
    boolean isReady(String node);

    /** All nodes. */
    Collection<NodeView> nodes();

    /**
     * Whether this speaker's Node has been Ready since the speaker started, so that its network plugin and kube-proxy are there. Never becomes false
     * again: a node that only loses the API server, or whose kubelet is started anew, goes on as before.
     */
    boolean hasBeenReady();

    /** Without gossip: the nodes whose speaker answers, by what the API says; {@link Members#EVERY_NODE} when that is not known. */
    Members members();

    /** The last good configuration. */
    Config config();

    /** Whether the pool is meant for BGP, so that nothing is amiss when no L2Advertisement covers it. */
    default boolean isAnnouncedOtherwise(String pool) {
        return false;
    }

    /** The speaker Pods that exist, as far as they were read; empty without gossip. */
    Collection<SpeakerPod> speakerPods();

    /** The answer to {@link #service}. */
    sealed interface Lookup {
        /** It has at least one address. */
        record Present(ServiceView view) implements Lookup {}

        /**
         * There is nothing to announce.
         *
         * @param reason one word in camel case, for logs
         */
        record Absent(String reason) implements Lookup {}
    }
}
