package dev.metallbj.election;

/**
 * How likely a node is to deliver a Service's traffic, from best to worst (behaviour 5.12). A running speaker does not
 * prove that, because kube-proxy and the network plugin forward the packets.
 */
public enum Forwarding {
    /** Nothing speaks against the node. */
    EXPECTED("is Ready"),

    /** The node has just booted, or has not been Ready yet, so its network plugin may not run. */
    STARTING("has just booted, or has not been Ready yet"),

    /** The Node is NotReady, so kube-proxy's rules may be outdated. */
    NOT_READY("is NotReady"),

    /** The network plugin has set the {@code NetworkUnavailable} condition. */
    NETWORK_UNAVAILABLE("has the condition NetworkUnavailable");

    private final String text;

    Forwarding(String text) {
        this.text = text;
    }

    /** Returns the phrase that follows the node's name in a message. */
    public String text() {
        return text;
    }
}
