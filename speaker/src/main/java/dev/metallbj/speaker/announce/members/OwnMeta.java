package dev.metallbj.speaker.announce.members;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.speaker.announce.decide.OpenInterfaces;
import dev.metallbj.speaker.gossip.Gossip;
import dev.metallbj.speaker.gossip.Group;
import dev.metallbj.speaker.gossip.Group.Phase;
import dev.metallbj.speaker.link.Link;
import dev.metallbj.speaker.memberlist.meta.MemberMeta;
import dev.metallbj.speaker.memberlist.meta.MemberMeta.Absence;
import dev.metallbj.speaker.memberlist.meta.MemberMeta.Homes;
import dev.metallbj.speaker.memberlist.meta.MemberMeta.Reach;
import dev.metallbj.speaker.memberlist.meta.MemberMetaCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What this speaker tells the others about itself. Owned by the announcer's loop thread. */
public final class OwnMeta {
    /** Somebody we meet knows for so long that we announced alone, and claims his addresses anew. */
    private static final long ALONE_SHOWN = Duration.ofSeconds(30).toNanos();

    /** From this rule set on it counts for which addresses an interface can be used. */
    private static final int REACH_COUNTS = 2;

    /** From this one on homes count. */
    private static final int HOMES_COUNT = 3;

    /** From this rule set on, interface addresses and takeovers are gossiped. */
    private static final int TAKEOVERS_COUNT = 4;

    private static final long MIN_HOMES_INTERVAL = Duration.ofSeconds(10).toNanos();
    private static final long HOMES_INTERVAL_PER_MEMBER = Duration.ofSeconds(1).toNanos();

    private final Gossip gossip;
    private final int newestRules;
    private Optional<MemberMeta> described = Optional.empty();
    private OpenInterfaces known = OpenInterfaces.NONE;
    private List<MemberMeta.Interface> interfaces = List.of();
    private boolean starting = true;
    private Absence absence = Absence.NOTHING;
    private Homes homes = Homes.NOTHING;
    private long homesUpdatedAt;
    private MemberMeta.Takeovers takeovers = MemberMeta.Takeovers.NONE;
    private Map<IpAddress, String> local = Map.of();
    private MemberMeta shown;

    /** @param newestRules number of the newest rule set that this speaker knows */
    public OwnMeta(Gossip gossip, int newestRules) {
        this.gossip = gossip;
        this.newestRules = newestRules;
        // Before the first look nothing is known, and all counts as usable.
        this.shown = new MemberMeta(newestRules, 0, false, List.of(), true);
    }

    /**
     * How this node is from now on.
     *
     * @param open interfaces on which it can announce
     * @param addresses the node's own addresses, with their interfaces
     * @param isStarting whether its Node has not been Ready yet since this speaker started
     * @return whether others may be elected therefore
     */
    public boolean use(OpenInterfaces open, Map<IpAddress, String> addresses, boolean isStarting) {
        if (open.equals(known) && addresses.equals(local) && isStarting == starting) {
            return false;
        }
        known = open;
        local = addresses;
        starting = isStarting;
        // What is open for one family at least, by index.
        Map<Integer, Link> any = new TreeMap<>();
        for (IpFamily family : IpFamily.values()) {
            open.of(family).forEach(link -> any.put(link.index(), link));
        }
        List<MemberMeta.Interface> present = new ArrayList<>(any.size());
        any.values()
                .forEach(link ->
                        present.add(new MemberMeta.Interface(link.name(), link.mac(), reach(link), address(link))));
        interfaces = List.copyOf(present);
        return show();
    }

    /**
     * Updates what is gossiped about home nodes and takeovers.
     *
     * @param newestHome the newest home decision that this speaker has read
     * @param urgent whether other speakers may be about to compare their view with this one
     */
    public void use(Group group, long newestHome, MemberMeta.Takeovers current, boolean urgent, long now) {
        // Every speaker reads every home decision. In a large group, reporting each at once would flood gossip.
        long interval = Math.max(MIN_HOMES_INTERVAL, (group.peers().size() + 1L) * HOMES_INTERVAL_PER_MEMBER);
        boolean due = urgent || homes.seen() == 0 || now - homesUpdatedAt >= interval || !current.equals(takeovers);
        if (due) {
            homesUpdatedAt = now;
        }
        takeovers = current;
        homes = new Homes(seniority(group), false, due ? newestHome : homes.seen());
    }

    /** Returns the value with which speakers of rule set 3 rank this one equal to the most senior member. */
    private static long seniority(Group group) {
        long lowest = Long.MAX_VALUE;
        for (Group.Peer peer : group.peers().values()) {
            long since = peer.meta().map(meta -> meta.homes().since()).orElse(Homes.UNDECIDED);
            lowest = peer.isLive() && since >= 0 ? Math.min(lowest, since) : lowest;
        }
        return lowest == Long.MAX_VALUE ? 0 : lowest;
    }

    private boolean show() {
        MemberMeta before = shown;
        MemberMeta meta = meta(0, false, Set.of());
        shown = MemberMetaCodec.decode(MemberMetaCodec.encode(meta)).orElse(meta);
        return !SpeakerWords.meanTheSame(shown, before);
    }

    /** Prefers IPv4, because ARP is captured on every interface and NDP only with an IPv6 pool. */
    private Optional<IpAddress> address(Link link) {
        return local.entrySet().stream()
                .filter(entry -> entry.getValue().equals(link.name()))
                .map(Map.Entry::getKey)
                .min(Comparator.comparing(IpAddress::family).thenComparing(Comparator.naturalOrder()))
                .or(link::linkLocal)
                .filter(_ -> newestRules >= TAKEOVERS_COUNT);
    }

    // What the interface can do, not what is open there: without IPv6 pools nothing is open for IPv6.
    private Optional<Reach> reach(Link link) {
        if (newestRules < REACH_COUNTS) {
            return Optional.empty();
        }
        Set<IpFamily> families = EnumSet.noneOf(IpFamily.class);
        for (IpFamily family : IpFamily.values()) {
            if (link.carries(family)) {
                families.add(family);
            }
        }
        List<NetworkDigest> networks = new ArrayList<>();
        for (Cidr network : link.networks()) {
            networks.add(NetworkDigest.containing(network.base(), network.prefixLength()));
        }
        networks.sort(null);
        return Optional.of(new Reach(families, networks));
    }

    /** Another speaker follows this one on its node. */
    public void replaced() {
        absence = new Absence(true, absence.standsInFor());
    }

    /** What the others can know of this node: if not all fits into Meta, it has to elect as they do. */
    public MemberMeta shown() {
        return shown;
    }

    /**
     * Says about this node what the others need. Nothing happens when it is the same as before.
     *
     * @param rules number of the rule set in use
     * @param servicesFirst as in {@link MemberMeta}
     * @param standsInFor as in {@link Absence}
     */
    public void describe(
            Group group,
            int rules,
            boolean announces,
            Set<Integer> servicesFirst,
            Map<Integer, Integer> standsInFor,
            long now) {
        if (group.phase() == Phase.OFF) {
            return;
        }
        absence = new Absence(absence.isReplaced(), standsInFor);
        MemberMeta meta = meta(rules, isShownAlone(group, announces, now), servicesFirst);
        if (!described.equals(Optional.of(meta))) {
            described = Optional.of(meta);
            gossip.describe(meta);
        }
    }

    private MemberMeta meta(int rules, boolean announcedAlone, Set<Integer> servicesFirst) {
        return newestRules < REACH_COUNTS
                ? new MemberMeta(newestRules, rules, announcedAlone, interfaces, false)
                : new MemberMeta(
                        newestRules,
                        rules,
                        announcedAlone,
                        interfaces,
                        false,
                        starting,
                        servicesFirst,
                        newestRules < HOMES_COUNT ? Homes.NOTHING : homes,
                        absence,
                        newestRules < TAKEOVERS_COUNT ? MemberMeta.Takeovers.NONE : takeovers);
    }

    private boolean isShownAlone(Group group, boolean announces, long now) {
        boolean was = described.map(MemberMeta::announcedAlone).orElse(false);
        return switch (group.phase()) {
            case ALONE -> was || announces;
            case JOINED -> was && now - group.joinedAt() < ALONE_SHOWN;
            case OFF, STARTING -> was;
        };
    }
}
