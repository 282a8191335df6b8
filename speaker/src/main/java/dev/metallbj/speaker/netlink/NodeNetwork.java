package dev.metallbj.speaker.netlink;

import java.util.List;

/**
 * An immutable snapshot of the node's interfaces and addresses.
 *
 * @param links the interfaces that are not excluded, and the local addresses
 * @param addresses all local addresses with their interfaces, sorted by interface index
 */
public record NodeNetwork(Links links, List<LocalAddress> addresses) {
    /** The value before the first listing. */
    public static final NodeNetwork NONE = new NodeNetwork(Links.NONE, List.of());

    public NodeNetwork {
        addresses = List.copyOf(addresses);
    }
}
