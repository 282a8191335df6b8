package dev.metallbj.speaker.layer2.listen;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.members.SpeakerMacs;
import dev.metallbj.speaker.layer2.ownership.AnnouncementPlanner;
import dev.metallbj.speaker.layer2.ownership.ClusterView;
import dev.metallbj.speaker.layer2.ownership.ForeignHosts;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.table.ServiceAnnouncements;
import dev.metallbj.speaker.layer2.telemetry.ClaimLog;
import dev.metallbj.speaker.membership.Gossip;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Attributes each received claim or reply to a speaker or to a foreign host, and passes it on (behaviour 7). Owned by
 * the announcer's loop thread.
 */
public final class ClaimListener {
    /** After this time as the owner, the previous owner has stopped replying. */
    private static final long HANDOVER_WINDOW = Duration.ofSeconds(2).toNanos();

    private final String node;
    private final Gossip gossip;
    private final ClusterView cluster;
    private final SpeakerMacs macs;
    private final ForeignHosts foreign;
    private final AnnouncementPlanner planner;
    private final ServiceAnnouncements services;
    private final Consumer<Notice> notices;
    private final ClaimLog log = new ClaimLog();
    private final DuplicateReplyTracker duplicates = new DuplicateReplyTracker();

    /**
     * @param gossip carries the acknowledgements of other speakers' anti-spoofing checks
     * @param notices receives what is worth a log line, an Event or a metric
     */
    public ClaimListener(
            String node,
            Gossip gossip,
            ClusterView cluster,
            SpeakerMacs macs,
            ForeignHosts foreign,
            AnnouncementPlanner planner,
            ServiceAnnouncements services,
            Consumer<Notice> notices) {
        this.node = node;
        this.gossip = gossip;
        this.cluster = cluster;
        this.macs = macs;
        this.foreign = foreign;
        this.planner = planner;
        this.services = services;
        this.notices = notices;
    }

    /**
     * Processes one claim.
     *
     * @param own this node's interfaces
     */
    public void process(Claim claim, Links own, long now) {
        // Two interfaces of this node may be on the same segment.
        if (isOwn(claim.source(), own)
                || planner.standIns().replied(claim, now)
                || macs.identified(claim, cluster::speakerPods, now)) {
            return;
        }
        Optional<String> sender = speaker(claim.source(), now);
        if (claim.form() == Claim.Form.PASSAGE_TEST) {
            sender.ifPresent(speaker -> gossip.acknowledgeSpoofCheck(speaker, claim.source()));
            return;
        }
        // A proxy that is not a speaker, such as an EVPN fabric, may reply with a speaker's MAC address.
        Optional<String> named = isOwn(claim.mac(), own) ? Optional.of(node) : speaker(claim.mac(), now);
        if (sender.isEmpty() && named.isEmpty()) {
            processForeignClaim(claim, now);
        } else if (sender.isPresent() && !sender.get().equals(node) && isAnnouncement(claim.form())) {
            reportIfDuplicate(claim, sender.get(), now);
            planner.ownerships().heard(sender.get(), named.orElse(sender.get()), claim, now);
        }
    }

    private Optional<String> speaker(MacAddress mac, long now) {
        return macs.nodeOf(mac, cluster::speakerPods, now);
    }

    private void processForeignClaim(Claim claim, long now) {
        Set<String> holders = services.holders(claim.ip());
        if (!holders.isEmpty() || foreign.isWatching(claim.ip())) {
            log.claimed(claim, now);
        }
        if (planner.ownerships().isServiceIp(claim.ip())
                && isAnnouncement(claim.form())
                && planner.rules().keepsTakenOverIps()) {
            macs.identify(claim, cluster.speakerPods(), node, now);
        }
        if (claim.form() != Claim.Form.DUPLICATE_ADDRESS_DETECTION) {
            foreign.claimed(claim, holders, now);
            if (foreign.refuses()) {
                planner.ownerships().occupied(claim.ip());
            }
        }
    }

    /** A live speaker stops replying after a handover, so a later reply from its node comes from the kernel. */
    private void reportIfDuplicate(Claim claim, String other, long now) {
        GroupSnapshot.Peer peer = gossip.group().peers().get(other);
        if (planner.rules().wireCheck()
                && peer != null
                && peer.isLive()
                && !claim.form().isGratuitous()
                && !claim.isProxied()) {
            services.ownedFor(claim.ip(), HANDOVER_WINDOW, now).ifPresent(service -> {
                if (duplicates.heard(claim, other, now)) {
                    notices.accept(new Notice.DuplicateAnswer(service, claim, other));
                }
            });
        }
    }

    /** Processes timeouts, after all waiting claims. Returns the Services that have to be evaluated again. */
    public Set<String> conclude(long now) {
        Set<String> due = new LinkedHashSet<>(planner.ownerships().conclude(now));
        planner.standIns().takeChanges().forEach(change -> notices.accept(new Notice.StandIn(change)));
        planner.standIns()
                .takeSpoofCheckResults()
                .forEach((name, isOpen) -> notices.accept(new Notice.SpoofCheckResult(name, isOpen)));
        if (!duplicates.isEmpty()) {
            duplicates.conclude(
                    now,
                    ip -> services.ownedFor(ip, 0, now).isPresent(),
                    target -> foreign.scheduleProbe(target, now),
                    ip -> notices.accept(new Notice.DuplicateEnded(ip)));
        }
        foreign.conclude(now);
        due.addAll(foreign.takeAffected());
        return due;
    }

    /** Returns the addresses that this node does not announce, but whose claims must be processed at once. */
    public Set<IpAddress> watched() {
        Set<IpAddress> watched = new HashSet<>();
        foreign.watched(watched);
        planner.standIns().watched(watched);
        return watched.isEmpty() ? Set.of() : watched;
    }

    /** A host that only sends from an address, or is about to use it, does not reply for it. */
    private static boolean isAnnouncement(Claim.Form form) {
        return form != Claim.Form.REQUEST && form != Claim.Form.DUPLICATE_ADDRESS_DETECTION;
    }

    private static boolean isOwn(MacAddress mac, Links own) {
        return own.all().stream().anyMatch(link -> link.mac().equals(mac));
    }
}
