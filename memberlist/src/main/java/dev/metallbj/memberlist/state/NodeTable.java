package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.Versions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Holds all known nodes by name. Dead nodes stay until the group has had time to learn of their death.
 *
 * <p>Without a key, any host can forge members, so the memory for unlisted names is limited. Once the node names are
 * known, unlisted members are kept separately, so that they delay no probe, broadcast or failure detection.
 */
final class NodeTable {
    /**
     * The byte limit for admitting unlisted members while the node names are not known: 1,300 typical members, or 300
     * with the maximum metadata.
     */
    static final int MAX_UNLISTED_BYTES = 256 << 10;

    /** The byte limit for unknown members: 160 typical members, or 40 with the maximum metadata. */
    static final int MAX_UNKNOWN_BYTES = 32 << 10;

    private final String selfName;
    private final NodeDirectory listing;
    private final Map<String, Node> nodes = new HashMap<>();
    private final ProbeGroup members;
    private final ProbeGroup unknownMembers;
    private final Set<Node> suspects = new LinkedHashSet<>();
    private long revision;

    NodeTable(String selfName, NodeDirectory listing, RandomGenerator random) {
        this.selfName = selfName;
        this.listing = listing;
        this.members = new ProbeGroup(random, MAX_UNLISTED_BYTES);
        this.unknownMembers = new ProbeGroup(random, MAX_UNKNOWN_BYTES);
    }

    @Nullable
    Node find(String name) {
        return nodes.get(name);
    }

    /** Returns whether the limits allow adding this node or changing its metadata. Always true for a listed node. */
    boolean hasRoomFor(String name, Bytes meta) {
        if (listing.includes(name) || name.equals(selfName)) {
            return true;
        }
        Node node = nodes.get(name);
        int more = node == null
                ? ProbeGroup.bytes(name, meta)
                : meta.length() - node.meta().length();
        return more <= 0 || (isUnknown(name) ? unknownMembers : members).hasRoomFor(more);
    }

    void add(Node node) {
        nodes.put(node.name(), node);
        place(node, !isSelf(node) && listing.excludes(node.name()));
    }

    private void place(Node node, boolean unknown) {
        node.setUnknown(unknown);
        groupOf(node).add(node);
        changed();
    }

    private ProbeGroup groupOf(Node node) {
        return node.isUnknown() ? unknownMembers : members;
    }

    /**
     * Promotes the unknown members that are now listed. A member that is no longer listed is not demoted, because it
     * may still be running.
     *
     * @return the promoted members
     */
    List<Node> promoteListed() {
        List<Node> found = unknownMembers.remove(node -> listing.includes(node.name()));
        found.forEach(node -> place(node, false));
        return found;
    }

    /**
     * Separates the unknown members when the node names first become known.
     *
     * @param versions this node's versions; incompatible members are forgotten even if they are listed
     */
    void separateUnknown(Versions versions) {
        Predicate<Node> fits = node -> VersionCheck.areCompatible(node.versions(), versions);
        for (Node node : members.remove(node -> !isSelf(node) && (listing.excludes(node.name()) || !fits.test(node)))) {
            boolean hasRoom = unknownMembers.hasRoomFor(ProbeGroup.bytes(node.name(), node.meta()));
            if (hasRoom && !node.isGone() && fits.test(node)) {
                place(node, true);
            } else {
                forget(node);
            }
        }
    }

    /** Returns whether the node names are known. */
    boolean areListed() {
        return listing.knowsNodes();
    }

    /**
     * Returns the group size for the protocol's formulas. It includes this node and the dead nodes that are not yet
     * forgotten, but no unknown members.
     */
    int known() {
        return members.size();
    }

    /** Returns the members in insertion order, including this node and excluding unknown members. */
    List<Node> members() {
        return members.all();
    }

    /** Returns the members, followed by the unknown members. */
    List<Node> all() {
        if (unknownMembers.size() == 0) {
            return members.all();
        }
        List<Node> all = new ArrayList<>(members.all());
        all.addAll(unknownMembers.all());
        return all;
    }

    boolean hasUnknown() {
        return unknownMembers.size() > 0;
    }

    /** Returns a number that changes when a node is added or removed, or its status, metadata or address changes. */
    long revision() {
        return revision;
    }

    void changed() {
        revision++;
    }

    /** Accounts for a node's new metadata. Call it before the change. */
    void accountForMetadata(Node node, Bytes meta) {
        if (nodes.containsKey(node.name())) {
            groupOf(node).grow(meta.length() - node.meta().length());
        }
        changed();
    }

    /** Returns the live set of suspects, oldest first. It saves each step a scan of all nodes. */
    Set<Node> suspects() {
        return suspects;
    }

    boolean isSelf(Node node) {
        return node.name().equals(selfName);
    }

    /** Returns whether the name belongs, or would belong, to an unknown member. */
    boolean isUnknown(String name) {
        Node node = nodes.get(name);
        return node == null ? listing.excludes(name) : node.isUnknown();
    }

    /** Returns whether a member has this endpoint. Always true before the node names are known. */
    boolean mayBeMember(Endpoint endpoint) {
        if (!listing.knowsNodes()) {
            return true;
        }
        for (Node node : members.all()) {
            if (node.endpoint().equals(endpoint)) {
                return true;
            }
        }
        return false;
    }

    /** Returns up to {@code count} random other members that match the condition. */
    List<Node> choose(int count, Predicate<Node> condition) {
        return members.choose(count, node -> !isSelf(node) && condition.test(node));
    }

    /** Returns at most one random unknown member that matches the condition. */
    List<Node> chooseUnknown(Predicate<Node> condition) {
        return unknownMembers.size() == 0 ? List.of() : unknownMembers.choose(1, condition);
    }

    /**
     * Returns the next member in the probe ring that matches the condition, or null if none does.
     *
     * @param keepGone how long dead and departed nodes are kept, in nanoseconds; they are removed at the end of a round
     */
    @Nullable
    Node nextToProbe(long now, long keepGone, Predicate<Node> condition) {
        return next(members, now - keepGone, condition);
    }

    /** Like {@link #nextToProbe}, but for the unknown members. */
    @Nullable
    Node nextUnknownToProbe(long now, long keepGone, Predicate<Node> condition) {
        return next(unknownMembers, now - keepGone, condition);
    }

    private @Nullable Node next(ProbeGroup group, long forgetBefore, Predicate<Node> condition) {
        ProbeRing ring = group.ring();
        for (int visited = 0; visited <= group.size(); visited++) {
            if (ring.isAtEnd()) {
                forgetGone(group, forgetBefore);
                ring.startRound();
            }
            Node node = group.size() == 0 ? null : nodes.get(ring.next());
            if (node != null && !isSelf(node) && condition.test(node)) {
                return node;
            }
        }
        return null;
    }

    /** Removes the nodes that died or left before the given time. */
    void forgetGone(long before) {
        if (!hasGone()) {
            return;
        }
        forgetGone(members, before);
        forgetGone(unknownMembers, before);
    }

    private boolean hasGone() {
        for (Node node : nodes.values()) {
            if (node.isGone()) {
                return true;
            }
        }
        return false;
    }

    private void forgetGone(ProbeGroup group, long before) {
        group.remove(node -> node.isGone() && node.since() < before && !isSelf(node))
                .forEach(this::forget);
    }

    private void forget(Node node) {
        node.endSuspicion();
        nodes.remove(node.name());
        changed();
    }
}
