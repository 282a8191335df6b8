package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.Versions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * All nodes known, by name. The dead stay until everybody had time to hear of it.
 *
 * <p>Without a key anybody can invent members. Those whose names are not listed are bounded, and once it is known which nodes there
 * are, the others are strangers: apart from the members, so that nobody is probed, told or judged later because of them.
 */
final class NodeTable {
    /**
     * Bytes that all take together while it is not known which nodes there are, if they are not listed: 1,300 ordinary members, or 300 that
     * say as much as they may.
     */
    static final int MAX_UNLISTED = 256 << 10;

    /** Bytes that strangers take together: 160 ordinary members, or 40 that say as much as they may. */
    static final int MAX_STRANGERS = 32 << 10;

    private final String selfName;
    private final Listing listing;
    private final Map<String, Node> nodes = new HashMap<>();
    private final ProbeGroup members;
    private final ProbeGroup strangers;
    private final Suspects suspects = new Suspects();
    private long revision;

    NodeTable(String selfName, Listing listing, RandomGenerator random) {
        this.selfName = selfName;
        this.listing = listing;
        this.members = new ProbeGroup(random, MAX_UNLISTED);
        this.strangers = new ProbeGroup(random, MAX_STRANGERS);
    }

    @Nullable
    Node find(String name) {
        return nodes.get(name);
    }

    /** Whether a node may be added, or say this about itself from now on. One that is listed always may. */
    boolean hasRoomFor(String name, Bytes meta) {
        if (listing.includes(name) || name.equals(selfName)) {
            return true;
        }
        Node node = nodes.get(name);
        int more = node == null
                ? ProbeGroup.bytes(name, meta)
                : meta.length() - node.meta().length();
        return more <= 0 || (isStranger(name) ? strangers : members).hasRoomFor(more);
    }

    void add(Node node) {
        nodes.put(node.name(), node);
        place(node, !isSelf(node) && listing.excludes(node.name()));
    }

    private void place(Node node, boolean stranger) {
        node.stranger(stranger);
        circle(node).add(node);
        changed();
    }

    private ProbeGroup circle(Node node) {
        return node.isStranger() ? strangers : members;
    }

    /**
     * Others are listed. A member stays one when its name is no longer listed: it may still run.
     *
     * @return those that are no strangers any more
     */
    List<Node> takeListed() {
        List<Node> found = strangers.remove(node -> listing.includes(node.name()));
        found.forEach(node -> place(node, false));
        return found;
    }

    /**
     * It has become known which nodes there are: the others are strangers from now on.
     *
     * @param versions of this node; who does not fit is forgotten, whatever the name
     */
    void partStrangers(Versions versions) {
        Predicate<Node> fits = node -> VersionCheck.fit(node.versions(), versions);
        for (Node node : members.remove(node -> !isSelf(node) && (listing.excludes(node.name()) || !fits.test(node)))) {
            boolean hasRoom = strangers.hasRoomFor(ProbeGroup.bytes(node.name(), node.meta()));
            if (hasRoom && !node.isGone() && fits.test(node)) {
                place(node, true);
            } else {
                forget(node);
            }
        }
    }

    /** Whether it is known which nodes there are. */
    boolean areListed() {
        return listing.knowsNodes();
    }

    /** The number that all formulas of the protocol mean: the dead ones not yet forgotten and this node included, no strangers. */
    int known() {
        return members.size();
    }

    /** This node included, and no strangers; in the order in which they became known. */
    List<Node> members() {
        return members.all();
    }

    /** The members, then the strangers. */
    List<Node> all() {
        if (strangers.size() == 0) {
            return members.all();
        }
        List<Node> all = new ArrayList<>(members.all());
        all.addAll(strangers.all());
        return all;
    }

    boolean hasStrangers() {
        return strangers.size() > 0;
    }

    /** Another number whenever a node came, was forgotten, or changed in its status, its metadata or its address. */
    long revision() {
        return revision;
    }

    void changed() {
        revision++;
    }

    /** A node is about to say something else about itself. */
    void metaChanges(Node node, Bytes meta) {
        if (nodes.containsKey(node.name())) {
            circle(node).grow(meta.length() - node.meta().length());
        }
        changed();
    }

    Suspects suspects() {
        return suspects;
    }

    boolean isSelf(Node node) {
        return node.name().equals(selfName);
    }

    /** Whether this is a stranger's name, or would be one's. */
    boolean isStranger(String name) {
        Node node = nodes.get(name);
        return node == null ? listing.excludes(name) : node.isStranger();
    }

    /** Whether a member may be there: anybody may be before it is known which nodes there are. */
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

    /** Up to {@code count} other members that fulfil the condition, at random. */
    List<Node> choose(int count, Predicate<Node> condition) {
        return members.choose(count, node -> !isSelf(node) && condition.test(node));
    }

    /** A stranger that fulfils the condition, at random; at most one. */
    List<Node> chooseStranger(Predicate<Node> condition) {
        return strangers.size() == 0 ? List.of() : strangers.choose(1, condition);
    }

    /**
     * The next member of the ring that fulfils the condition, or null after everybody was asked in vain.
     *
     * @param keepGone how long those gone are kept, in nanoseconds; at the end of a round they are forgotten
     */
    @Nullable
    Node nextToProbe(long now, long keepGone, Predicate<Node> condition) {
        return next(members, now - keepGone, condition);
    }

    /** As {@link #nextToProbe}, of the strangers. */
    @Nullable
    Node nextStranger(long now, long keepGone, Predicate<Node> condition) {
        return next(strangers, now - keepGone, condition);
    }

    private @Nullable Node next(ProbeGroup circle, long forgetBefore, Predicate<Node> condition) {
        ProbeRing ring = circle.ring();
        for (int asked = 0; asked <= circle.size(); asked++) {
            if (ring.isAtEnd()) {
                forgetGone(circle, forgetBefore);
                ring.startRound();
            }
            Node node = circle.size() == 0 ? null : nodes.get(ring.next());
            if (node != null && !isSelf(node) && condition.test(node)) {
                return node;
            }
        }
        return null;
    }

    /** @param before those that went earlier are forgotten */
    void forgetGone(long before) {
        if (!hasGone()) {
            return;
        }
        forgetGone(members, before);
        forgetGone(strangers, before);
    }

    private boolean hasGone() {
        for (Node node : nodes.values()) {
            if (node.isGone()) {
                return true;
            }
        }
        return false;
    }

    private void forgetGone(ProbeGroup circle, long before) {
        circle.remove(node -> node.isGone() && node.since() < before && !isSelf(node))
                .forEach(this::forget);
    }

    private void forget(Node node) {
        node.endSuspicion();
        nodes.remove(node.name());
        changed();
    }
}
