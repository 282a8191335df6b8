package dev.metallbj.speaker.announce.members;

import dev.metallbj.election.Arrivals;
import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.speaker.gossip.Group;
import dev.metallbj.speaker.gossip.Group.Peer;
import dev.metallbj.speaker.gossip.Group.Reception;
import dev.metallbj.speaker.gossip.Group.Status;
import dev.metallbj.speaker.memberlist.meta.MemberMeta;
import dev.metallbj.speaker.memberlist.meta.MemberMeta.Homes;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Whether this speaker is in its place, or came back to a group that had given it up: then others have its addresses, and it takes none of them back by itself (behaviour 5.9).
 * Pure; owned by the announcer's loop thread.
 */
public final class Homecoming {
    /** After a power cut the nodes come back one by one. Whoever comes within this time of the last one is as good as the others. */
    static final long RESTART = Duration.ofMinutes(2).toNanos();

    /** Who was heard on the wire so lately was not cut off from it. */
    private static final long RECENT = Duration.ofSeconds(5).toNanos();

    /** Between two words about new homes, at least. */
    private static final long SAY_EVERY = Duration.ofSeconds(10).toNanos();

    /** In the mean one member says something within this time. */
    private static final long EACH = Duration.ofSeconds(1).toNanos();

    private final String node;

    /** Those who came after the same power cut. */
    private final Set<String> together = new HashSet<>();

    /** It lost its place when its cable was out, and is not back, or only just. */
    private boolean wasUnplugged;

    private long unpluggedAt;
    private Group seenGroup = Group.OFF;
    private long since = Homes.UNDECIDED;
    private boolean isOpen;
    private long closesAt;
    private long receivedAt;
    private boolean wasEverHeard;
    private long heardAt;
    private long seen;
    private long seenSaidAt;

    /** It has just started. */
    public Homecoming(String node) {
        this.node = node;
    }

    /**
     * To be called before {@link #follow} while the cable is out, and until it has joined again. Once it gives up somebody, the others give it up too. It does not wait for their
     * word: they may have forgotten it by then, or hear of its return before they are asked.
     */
    public void unplugged(Group group, long newest, long now) {
        boolean hasLostAny = !group.live().containsAll(seenGroup.live());
        if (since != Homes.UNDECIDED && hasLostAny) {
            come(newest, PeerArrivals.said(group), Set.of(), now);
            isOpen = false;
            wasUnplugged = true;
            unpluggedAt = now;
        }
    }

    /**
     * To be called at each turn, before anything is decided.
     *
     * @param newest revision of all Services that this speaker has read
     * @param isHeard whether a node that gossip misses has answered on the wire: then this one is not cut off, and nobody has taken over from it
     */
    public void follow(Group group, long newest, boolean isHeard, long now) {
        if (isHeard) {
            wasEverHeard = true;
            heardAt = now;
        }
        if (group.equals(seenGroup) && !isOpen) {
            return;
        }
        seenGroup = group;
        Map<String, Homes> others = PeerArrivals.said(group);
        Set<String> live = group.live();
        live.retainAll(others.keySet());
        switch (group.phase()) {
            case OFF, STARTING -> {
                return;
            }
            case ALONE -> {
                if (since == Homes.UNDECIDED) {
                    come(newest, others, live, now);
                }
            }
            case JOINED -> {
                wasUnplugged &= group.joinedAt() - unpluggedAt < 0 || now - group.joinedAt() < RECENT;
                if (since == Homes.UNDECIDED || group.reception().at() != receivedAt) {
                    receivedAt = group.reception().at();
                    received(group, newest, others, live, now);
                }
            }
        }
        if (!others.isEmpty() && areHomesUnknown(group)) {
            settle(PeerArrivals.first(others.values()).since());
        }
        followOpen(others, live, now);
    }

    /** Whether all others elect by rules without homes: then whoever comes has its addresses again, and has lost nothing. */
    private static boolean areHomesUnknown(Group group) {
        return group.hasLive()
                && group.peers().values().stream()
                        .filter(Peer::isLive)
                        .allMatch(peer -> peer.meta()
                                .filter(meta -> RuleNegotiation.asksForHomes(meta.rulesInUse()))
                                .isEmpty());
    }

    private void received(Group group, long newest, Map<String, Homes> others, Set<String> live, long now) {
        Reception reception = group.reception();
        boolean isStart = since == Homes.UNDECIDED;
        if (reception.wasLive() || PeerArrivals.isStoodInFor(group, node)) {
            if (isStart) {
                // The speaker before it on this node may have been a newcomer itself.
                Homes before = reception
                        .meta()
                        .map(MemberMeta::homes)
                        .filter(PeerArrivals::isDecided)
                        .orElse(PeerArrivals.first(others.values()));
                since = before.since();
                isOpen = before.isOpen();
                closesAt = now + RESTART;
            }
        } else if (isStart || wasReplaced(group, others) && !(wasEverHeard && now - heardAt < RECENT)) {
            come(newest, others, live, now);
            // Those who remember it were there meanwhile, whatever they came after.
            isOpen &= isStart || !wasUnplugged && reception.meta().isEmpty();
        }
    }

    /** Whether somebody is met who has been there as long as this speaker: who came later has taken nothing over from it. */
    private boolean wasReplaced(Group group, Map<String, Homes> others) {
        // Who lost its cable at the same moment, as when the switch restarts, has not either.
        long latest = wasUnplugged ? since - 1 : since;
        for (Map.Entry<String, Homes> other : others.entrySet()) {
            Peer peer = group.peers().get(other.getKey());
            boolean isMet = peer != null && peer.status() == Status.ALIVE;
            if (isMet && other.getValue().since() <= latest) {
                return true;
            }
        }
        return false;
    }

    /** After all that was written, and after everybody who is known: a reading that is late must not make it the first. */
    private void come(long newest, Map<String, Homes> others, Set<String> live, long now) {
        long last = newest;
        for (Homes homes : others.values()) {
            last = Math.max(last, homes.since());
        }
        since = Math.min(last, Arrivals.JUST_NOW - 2) + 1;
        isOpen = others.entrySet().stream()
                .allMatch(other ->
                        !live.contains(other.getKey()) || other.getValue().isOpen());
        closesAt = now + RESTART;
    }

    /** Those who came after a power cut agree on the time of the first, and wait for the next. */
    private void followOpen(Map<String, Homes> others, Set<String> live, long now) {
        if (!isOpen) {
            return;
        }
        others.forEach((name, homes) -> {
            if (live.contains(name) && homes.isOpen()) {
                since = Math.min(since, homes.since());
                closesAt = together.add(name) ? now + RESTART : closesAt;
            }
        });
        isOpen = now - closesAt < 0;
    }

    /** No election would end otherwise if this speaker had come then. */
    public void settle(long earlier) {
        since = isOpen ? since : Math.min(since, earlier);
    }

    /** This speaker begins to claim addresses: the others should know by which homes. */
    public void claims(long read) {
        seen = read;
    }

    /**
     * What the others are told.
     *
     * @param read revision of the newest home that this speaker has read
     */
    public Homes words(long read, Group group, long now) {
        if (seen == 0 || now - seenSaidAt >= sayEvery(group)) {
            seen = read;
            seenSaidAt = now;
        }
        return new Homes(since, isOpen, seen);
    }

    /** All read each change of a home. In a large group it would be too much gossip if each said so at once, or often. */
    static long sayEvery(Group group) {
        return Math.max(SAY_EVERY, (group.peers().size() + 1L) * EACH);
    }
}
