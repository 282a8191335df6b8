package dev.metallbj.speaker.layer2.members;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.speaker.layer2.probe.OpenInterfaces;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.membership.Gossip;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.meta.InterfaceSelection;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.membership.meta.MemberMeta.GatewayDigests;
import dev.metallbj.speaker.membership.meta.MemberMeta.Reach;
import dev.metallbj.speaker.membership.meta.MemberMetaCodec;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.OwnAddresses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maintains the metadata that this speaker gossips about itself. Owned by the announcer's loop thread. */
public final class OwnMetadataPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(OwnMetadataPublisher.class);

    /** How long the metadata shows that this speaker announced alone, so that members claim their IPs again. */
    private static final long ALONE_FLAG_DURATION = Duration.ofSeconds(30).toNanos();

    /** Every metadata update makes MetalLB's speakers reprocess all Services, and their rules use no interfaces. */
    private static final long INTERFACES_INTERVAL_WITH_METALLB =
            Duration.ofMinutes(1).toNanos();

    private final Gossip gossip;
    private final FailoverTime failoverTime;
    private Optional<MemberMeta> published = Optional.empty();
    private long publishedAt;
    private OpenInterfaces known = OpenInterfaces.NONE;
    private InterfaceSelection interfaces = InterfaceSelection.NONE;
    private Config knownConfig = Config.EMPTY;
    private String knownGossipInterface = "";
    private List<String> omitted = List.of();
    private Set<String> failed = Set.of();
    private boolean starting = true;
    private boolean booting;
    private boolean isReplaced;
    private boolean isLeaving;
    private GatewayDigests gateways = GatewayDigests.NONE;
    private OwnAddresses local = OwnAddresses.NONE;
    private MemberMeta visible;

    public OwnMetadataPublisher(Gossip gossip, FailoverTime failoverTime) {
        this.failoverTime = failoverTime;
        this.gossip = gossip;
        // Until the interfaces have been read, all of them count as usable.
        this.visible = new MemberMeta(RuleNegotiation.NEWEST, 0, false, List.of(), true);
    }

    /**
     * Updates this node's interfaces and readiness.
     *
     * @param open the interfaces on which it can announce
     * @param addresses the node's own addresses
     * @param failedInterfaces those on which no host replies any more
     * @param gossipInterface the name of the interface that has the gossip address; empty if it is not known
     * @param config the pools and advertisements, which decide the interfaces to list if not all fit
     * @param isStarting whether its Node has not been Ready since this speaker started
     * @param isBooting whether the node has just booted
     * @return whether election results may change
     */
    public boolean update(
            OpenInterfaces open,
            OwnAddresses addresses,
            Set<String> failedInterfaces,
            String gossipInterface,
            Config config,
            boolean isStarting,
            boolean isBooting) {
        if (open.equals(known)
                && failedInterfaces.equals(failed)
                && addresses.equals(local)
                && gossipInterface.equals(knownGossipInterface)
                && config.equals(knownConfig)
                && isStarting == starting
                && isBooting == booting) {
            return false;
        }
        known = open;
        failed = failedInterfaces;
        local = addresses;
        knownGossipInterface = gossipInterface;
        knownConfig = config;
        starting = isStarting;
        booting = isBooting;
        // The interfaces that are open for at least one family, by index.
        Map<Integer, Link> any = new TreeMap<>();
        for (IpFamily family : IpFamily.values()) {
            open.of(family).forEach(link -> any.put(link.index(), link));
        }
        List<MemberMeta.Interface> all = any.values().stream()
                .map(link -> new MemberMeta.Interface(
                        link.name(), link.mac(), reach(link), local.probeTarget(link), failed.contains(link.name())))
                .toList();
        List<String> preferred = PreferredInterfaces.of(any.values(), gossipInterface, config);
        interfaces = InterfaceSelection.of(all, preferred);
        logOmitted(preferred);
        return updateVisible();
    }

    private void logOmitted(List<String> preferred) {
        List<String> missing = new ArrayList<>(preferred);
        interfaces.interfaces().forEach(listed -> missing.remove(listed.name()));
        if (!omitted.containsAll(missing)) {
            LOG.atWarn()
                    .addKeyValue("interfaces", missing)
                    .log("the gossip metadata has no room for these interfaces, so no speaker can stand in on them:"
                            + " their IPs move when this speaker restarts");
        }
        omitted = missing;
    }

    private boolean updateVisible() {
        MemberMeta before = visible;
        MemberMeta meta = meta(0, false, interfaces, Set.of());
        visible = MemberMetaCodec.decode(MemberMetaCodec.encode(meta)).orElse(meta);
        return !MetadataConverter.areEquivalent(visible, before);
    }

    // Returns what the interface supports, rather than what is open: without IPv6 pools, nothing is open for IPv6.
    private Optional<Reach> reach(Link link) {
        Set<IpFamily> families =
                Stream.of(IpFamily.values()).filter(link::carries).collect(Collectors.toSet());
        List<NetworkDigest> networks = link.networks().stream()
                .map(network -> NetworkDigest.containing(network.base(), network.prefixLength()))
                .sorted()
                .toList();
        return Optional.of(new Reach(families, networks));
    }

    /** Records that this speaker is exiting, and that none will follow on its node. */
    public void leaving() {
        isLeaving = true;
    }

    /** Records that another speaker will follow this one on its node. */
    public void replaced() {
        isReplaced = true;
    }

    /**
     * Returns the metadata as other speakers see it. If it was truncated, this speaker must elect with the same data.
     */
    public MemberMeta visible() {
        return visible;
    }

    /**
     * Gossips this node's metadata if it has changed.
     *
     * @param rules the rule set in use
     * @param servicesFirst as in {@link MemberMeta}
     * @param gatewaysInPools see {@link MemberMeta#gateways}
     */
    public void publish(
            GroupSnapshot group,
            boolean hasMainLinkFailed,
            int rules,
            boolean announces,
            Set<Integer> servicesFirst,
            GatewayDigests gatewaysInPools,
            long now) {
        // An update could leave through a second port, refute this node's death, and so delay the failover.
        if (group.phase() == Phase.OFF || hasMainLinkFailed) {
            return;
        }
        gateways = gatewaysInPools;
        boolean isAlone = hasAloneFlag(group, announces, now);
        boolean interfacesMayWait = rules == 0
                && now - publishedAt < INTERFACES_INTERVAL_WITH_METALLB
                && group.peers().values().stream().anyMatch(peer -> peer.isLive() && peer.isMetalLb());
        boolean isCurrent = published
                .filter(last -> last.equals(meta(
                        rules,
                        isAlone,
                        interfacesMayWait ? new InterfaceSelection(last.interfaces(), last.truncated()) : interfaces,
                        servicesFirst)))
                .isPresent();
        if (!isCurrent) {
            published = Optional.of(meta(rules, isAlone, interfaces, servicesFirst));
            publishedAt = now;
            gossip.setMetadata(published.get());
        }
    }

    private MemberMeta meta(int rules, boolean announcedAlone, InterfaceSelection listed, Set<Integer> servicesFirst) {
        return new MemberMeta(
                RuleNegotiation.NEWEST,
                rules,
                announcedAlone,
                listed.interfaces(),
                listed.truncated(),
                starting,
                servicesFirst,
                isReplaced,
                new MemberMeta.Takeovers(isLeaving, failoverTime.gossiped(), failoverTime.isStarting(), booting),
                gateways);
    }

    private boolean hasAloneFlag(GroupSnapshot group, boolean announces, long now) {
        boolean was = published.map(MemberMeta::announcedAlone).orElse(false);
        return switch (group.phase()) {
            case ALONE -> was || announces;
            case JOINED -> was && now - group.joinedAt() < ALONE_FLAG_DURATION;
            case OFF, STARTING -> was;
        };
    }
}
