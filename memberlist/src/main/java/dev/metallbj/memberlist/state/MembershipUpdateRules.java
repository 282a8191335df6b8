package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.MemberStatus;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.Versions;
import java.net.InetAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies alive, suspect and dead messages (SWIM section 4.2, with hashicorp/memberlist's rules for names and
 * addresses). An alive message needs a newer incarnation, and the other two one that is not older. A message that
 * changes the state is gossiped further.
 */
final class MembershipUpdateRules {
    /** More than the longest host name, which has 253 characters. */
    private static final int MAX_NAME = 255;

    private final NodeTable nodes;
    private final OwnEntry self;
    private final Profiles profiles;
    private final Outbox outbox;
    private final Listing listing;

    MembershipUpdateRules(NodeTable nodes, OwnEntry self, Profiles profiles, Outbox outbox, Listing listing) {
        this.nodes = nodes;
        this.self = self;
        this.profiles = profiles;
        this.outbox = outbox;
        this.listing = listing;
    }

    /** Applies an alive message. */
    void alive(Message.Alive news, long now) {
        boolean aboutSelf = isAboutSelf(news);
        if (aboutSelf && self.isLeaving() || !areSane(news.versions())) {
            return;
        }
        Optional<InetAddress> address = news.address().toAddress();
        boolean isGood =
                address.isPresent() && isName(news.node()) && news.meta().length() <= Self.MAX_META;
        if (!isGood || !aboutSelf && isDivisive(news)) {
            outbox.note(Note.BAD_NEWS, self.node().name());
            return;
        }
        // A node that sends no port listens where this one does.
        int port = news.port() == 0 ? self.node().endpoint().port() : news.port();
        Endpoint endpoint = new Endpoint(address.get(), port);
        if (!nodes.hasRoomFor(news.node(), news.meta())) {
            outbox.refuse(news.node());
            return;
        }
        Node node = nodes.find(news.node());
        if (node == null) {
            node = new Node(news.node(), endpoint, news.meta(), news.versions(), nodes, now);
            nodes.add(node);
        }
        boolean moved = !node.endpoint().equals(endpoint);
        if (moved && !mayMove(node, endpoint)) {
            outbox.add(new Output.NameConflict(node.view(), endpoint.address()));
            return;
        }
        if (aboutSelf) {
            aliveAboutSelf(news);
        } else if (news.incarnation() > node.incarnation() || moved) {
            accept(node, news, endpoint, now);
        }
    }

    /**
     * One member with incompatible versions makes all members reject every push/pull sync; see {@link VersionCheck}.
     * Listed nodes are compatible. In other applications' groups, new members adopt the existing versions.
     */
    private boolean isDivisive(Message.Alive news) {
        // A known node that sends no versions keeps its previous ones.
        boolean keeps = news.versions().equals(Versions.NONE) && nodes.find(news.node()) != null;
        return listing.knowsNodes()
                && !keeps
                && !VersionCheck.fit(news.versions(), self.node().versions());
    }

    /** A message with a longer name might fit into no packet and stay queued forever. */
    private static boolean isName(String text) {
        return !text.isEmpty() && text.length() <= MAX_NAME;
    }

    /** {@code 0} is not announced at all; a lowest protocol of 0 with a highest one, or above it, is nonsense. */
    static boolean areSane(Versions versions) {
        return versions.equals(Versions.NONE)
                || versions.protocolMin() > 0 && versions.protocolMin() <= versions.protocolMax();
    }

    /**
     * The name of a node that left may be reused. A dead node's may be reused only if the peer list shows that it
     * moved, and a live node's only if the list shows that the current holder has the wrong address.
     */
    private boolean mayMove(Node node, Endpoint endpoint) {
        InetAddress listed = listing.address(node.name());
        return switch (node.status()) {
            case LEFT -> true;
            case DEAD -> endpoint.address().equals(listed);
            case ALIVE, SUSPECT -> isAt(endpoint, listed) && !isAt(node.endpoint(), listed);
        };
    }

    /** All listed peers use the same port. */
    private boolean isAt(Endpoint endpoint, @Nullable InetAddress address) {
        return endpoint.address().equals(address)
                && endpoint.port() == self.node().endpoint().port();
    }

    /**
     * The same incarnation with the same content is an echo. With other content, it predates a restart of this node and
     * must be refuted.
     */
    private void aliveAboutSelf(Message.Alive news) {
        Node own = self.node();
        boolean older = news.incarnation() < own.incarnation();
        boolean echo = news.incarnation() == own.incarnation()
                && news.meta().equals(own.meta())
                && news.versions().equals(own.versions());
        if (!older && !echo) {
            self.refute(news.incarnation());
        }
    }

    private void accept(Node node, Message.Alive news, Endpoint endpoint, long now) {
        boolean wasGone = node.isGone();
        Bytes oldMeta = node.meta();
        node.alive(endpoint, news.meta(), news.versions(), news.incarnation(), now);
        Message.Alive passedOn = new Message.Alive(
                news.incarnation(), news.node(), news.address(), endpoint.port(), news.meta(), news.versions());
        outbox.broadcast(news.node(), passedOn);
        if (wasGone) {
            outbox.add(new Output.Joined(node.view()));
        } else if (!oldMeta.equals(node.meta())) {
            outbox.add(new Output.Updated(node.view()));
        }
    }

    /** Applies another node's suspicion. */
    void suspect(Message.Suspect news, long now) {
        suspect(news, Silence.HEARSAY, now);
    }

    /** This node suspects another, having seen its silence. */
    void suspect(Node node, Silence silence, long now) {
        suspect(new Message.Suspect(node.incarnation(), node.name(), self.node().name()), silence, now);
    }

    private void suspect(Message.Suspect news, Silence silence, long now) {
        Node node = nodes.find(news.node());
        if (node == null || news.incarnation() < node.incarnation() || !isName(news.from())) {
            return;
        }
        if (node.suspicion().isPresent()) {
            if (node.suspicion().get().confirm(news.from())) {
                outbox.broadcast(news.node(), news);
            }
            return;
        }
        if (!node.isAlive()) {
            return;
        }
        if (nodes.isSelf(node)) {
            self.refute(news.incarnation());
            return;
        }
        outbox.broadcast(news.node(), news);
        Suspicion suspicion =
                Suspicion.of(news.from(), profiles.of(node), profiles.isOurs(node), nodes.known(), now, silence);
        node.suspect(suspicion, news.incarnation(), now);
    }

    /** Applies a dead or leave message. */
    void dead(Message.Dead news, long now) {
        Node node = nodes.find(news.node());
        if (node != null && !news.isLeave() && answeredJustNow(node, now)) {
            outbox.note(Note.DOUBTED, node.name());
            suspect(new Message.Suspect(news.incarnation(), news.node(), news.from()), now);
            return;
        }
        bury(news, now);
    }

    /** This node itself declares another one dead. */
    void declareDead(Node node, long now) {
        bury(new Message.Dead(node.incarnation(), node.name(), self.node().name()), now);
    }

    /** This node leaves. */
    void leave(long now) {
        Node own = self.node();
        self.leave();
        bury(new Message.Dead(own.incarnation(), own.name(), own.name()), now);
    }

    private void bury(Message.Dead news, long now) {
        Node node = nodes.find(news.node());
        if (node == null || news.incarnation() < node.incarnation() || !isName(news.from())) {
            return;
        }
        node.endSuspicion();
        if (node.isGone()) {
            return;
        }
        if (nodes.isSelf(node) && !self.isLeaving()) {
            self.refute(news.incarnation());
            return;
        }
        outbox.broadcast(news.node(), news);
        node.gone(news.isLeave() ? MemberStatus.LEFT : MemberStatus.DEAD, news.incarnation(), now);
        outbox.add(new Output.Gone(node.view()));
    }

    /**
     * A member of this implementation that, or whose kernel, was heard within its shortest suspicion timeout cannot be
     * dead yet, so the accusers are cut off from it. If its process is gone, the next TCP probe is refused.
     */
    private boolean answeredJustNow(Node node, long now) {
        if (!profiles.isOurs(node) || node.isGone()) {
            return false;
        }
        Parameters parameters = profiles.of(node);
        long shortest =
                GroupSize.suspicionTimeout(parameters.suspicionMult(), nodes.known(), parameters.probeInterval());
        return now - Math.max(node.hasAskedAt(), Math.max(node.provenAt(), node.kernelSeenAt())) < shortest;
    }

    private boolean isAboutSelf(Message.News news) {
        return news.node().equals(self.node().name());
    }
}
