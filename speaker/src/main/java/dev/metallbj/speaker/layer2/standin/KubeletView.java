package dev.metallbj.speaker.layer2.standin;

import java.util.Optional;

/** What the kubelets have reported to the API server. Called on the announcer's loop thread; no method blocks. */
public interface KubeletView {
    /** Returns whether the Node exists and Kubernetes does not report it as NotReady. */
    boolean isReady(String node);

    /**
     * Returns when this speaker last saw a new speaker Pod on the node, or a new container status in that Pod.
     *
     * @return monotonic nanoseconds, or {@link Long#MIN_VALUE} if it has seen none
     */
    long speakerChangedAt(String node);

    /** Starts to read the node's Lease, unless a request is in flight. {@link #lease} returns the response. */
    void requestLease(String node);

    /** Returns the latest result of {@link #requestLease}. */
    Optional<NodeLease> lease(String node);
}
