package dev.metallbj.memberlist.state;

/**
 * This node's own evidence about an unresponsive member. TCP distinguishes cases that UDP cannot, because the kernel
 * completes a connection even if the process is paused. A refused connection means that the process is gone.
 */
enum FailureEvidence {
    /** Only another node suspects the member, which is not enough to declare it dead quickly. */
    SECOND_HAND,
    /**
     * A connection succeeded but got no response. The process is paused and its node is up, so no client is harmed yet.
     */
    PAUSED,
    /** No packet came back from the node at all. */
    NO_RESPONSE
}
