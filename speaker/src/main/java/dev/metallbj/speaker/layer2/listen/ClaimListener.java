package dev.metallbj.speaker.layer2.listen;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.members.SpeakerMacs;
import dev.metallbj.speaker.layer2.ownership.ClusterView;
import dev.metallbj.speaker.layer2.ownership.ForeignHosts;
import dev.metallbj.speaker.layer2.ownership.OwnershipTable;
import dev.metallbj.speaker.layer2.ownership.PlanningContext;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.packet.ProofFrame;
import dev.metallbj.speaker.layer2.packet.ReceivedFrame;
import dev.metallbj.speaker.layer2.packet.UnansweredRequest;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.layer2.sync.Knowledge;
import dev.metallbj.speaker.layer2.table.ServiceAnnouncements;
import dev.metallbj.speaker.layer2.telemetry.ClaimLog;
import dev.metallbj.speaker.membership.Gossip;
import dev.metallbj.speaker.membership.meta.SpoofCheckAck;
import dev.metallbj.speaker.membership.meta.SpoofCheckAck.Receiver;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Processes the frames of other hosts (behaviour 7.4). Apart from proof frames, they only confirm this node's own
 * probes and releases, or cause Events. Owned by the announcer's loop thread.
 */
public final class ClaimListener {
    /** After this time as the owner, the previous owner has stopped replying. */
    private static final long HANDOVER_WINDOW = Duration.ofSeconds(2).toNanos();

    private static final long MAX_FRAME_DELAY = Duration.ofMillis(500).toNanos();

    /** One IP is enough to reveal a node whose kernel replies. */
    private static final int MAX_UNEXPLAINED = 64;

    /** A reply that may have come from the node's kernel. */
    private record Suspect(Claim claim, String node) {}

    private final Gossip gossip;
    private final ClusterView cluster;
    private final SpeakerMacs macs;
    private final ForeignHosts foreign;
    private final PlanningContext context;
    private final OwnershipTable ownerships;
    private final ServiceAnnouncements services;
    private final Consumer<Notice> notices;
    private final ClaimLog log = new ClaimLog();
    private final DuplicateReplyTracker duplicates = new DuplicateReplyTracker();
    private final Map<Suspect, Long> suspects = new LinkedHashMap<>();

    /** The IPs for which a node replied while its speaker's holdings were unknown, by node. */
    private final Map<String, Set<Target>> unexplained = new LinkedHashMap<>();

    /**
     * @param gossip carries the acknowledgements of other speakers' anti-spoofing checks
     * @param notices receives what is worth a log line, an Event or a metric
     */
    public ClaimListener(
            Gossip gossip,
            ClusterView cluster,
            SpeakerMacs macs,
            ForeignHosts foreign,
            PlanningContext context,
            OwnershipTable ownerships,
            ServiceAnnouncements services,
            Consumer<Notice> notices) {
        this.gossip = gossip;
        this.cluster = cluster;
        this.macs = macs;
        this.foreign = foreign;
        this.context = context;
        this.ownerships = ownerships;
        this.services = services;
        this.notices = notices;
    }

    /**
     * Processes one frame.
     *
     * @param own this node's interfaces, two of which may be on the same segment
     */
    public void process(ReceivedFrame frame, Links own, long now) {
        switch (frame) {
            case ProofFrame.Received proof ->
                context.proofs().received(proof, cluster.revision(), cluster.readUpTo(), now);
            case UnansweredRequest request -> context.standIns().requested(request.ip(), request.interfaceName());
            case Claim claim
            when isOwn(claim.source(), own) -> context.segments().heardOwnFrame(claim.source(), claim.interfaceName());
            case Claim claim when claim.form() == Claim.Form.PASSAGE_TEST -> acknowledge(claim, own, now);
            case Claim claim -> {
                if (claim.form().isReply()) {
                    context.interfaces().replied(claim, now);
                    context.standIns().replied(claim, now);
                }
                // A stand-in, or a proxy such as an EVPN fabric, may reply with this node's MAC address.
                if (!isOwn(claim.mac(), own)) {
                    processClaim(claim, now);
                }
            }
        }
    }

    private void acknowledge(Claim check, Links own, long now) {
        own.byName(check.interfaceName())
                .map(link -> new SpoofCheckAck(check.source(), new Receiver(link.name(), link.mac())))
                .ifPresent(ack -> speaker(check.source(), now).ifPresent(speaker -> gossip.send(speaker, ack)));
    }

    private void processClaim(Claim claim, long now) {
        foreign.observe(
                claim,
                () -> speaker(claim.source(), now)
                        .or(() -> speaker(claim.mac(), now))
                        .isPresent());
        Set<String> holders = services.holders(claim.ip());
        if (holders.isEmpty() && !foreign.isWatching(claim.ip())) {
            return;
        }
        Optional<String> speaker = speaker(claim.source(), now);
        // A lost speaker's reply counts too, because it may have taken the IP long ago.
        if (claim.form().isGratuitous()
                || claim.form().isReply()
                        && speaker.filter(node -> !context.segments().group().isLive(node))
                                .isPresent()) {
            // A reply may come from the node's kernel.
            ownerships.claimed(claim.ip(), speaker.filter(_ -> claim.form().isGratuitous()), now);
        }
        // The network may have rewritten the source address, so an unknown sender can be any speaker.
        if (claim.form().isGratuitous()
                && context.proofs().isAnyDeaf(node -> speaker.orElse(node).equals(node), now)) {
            // Its claim misleads the clients, and it cannot hear the correction, so the two do not continue.
            ownerships.defend(claim.ip());
        }
        if (speaker.isPresent()) {
            processClaimOfNode(claim, speaker.get(), now);
        } else if (speaker(claim.mac(), now).isEmpty()
                && (context.sync().holders(claim.ip()).isEmpty()
                        || holders.isEmpty() && foreign.isGateway(claim.ip()))) {
            // While another speaker holds the IP, this could be its frame with a rewritten source address.
            // However, a speaker also holds a gateway's address, for which it does not reply.
            log.claimed(claim, now);
            if (claim.form() != Claim.Form.DUPLICATE_ADDRESS_DETECTION
                    && (foreign.isKnown(claim) || foreign.confirms(claim, now))) {
                foreign.claimed(claim, holders, now);
            }
        }
    }

    private void processClaimOfNode(Claim claim, String node, long now) {
        if (claim.isProxied() || claim.form() == Claim.Form.DUPLICATE_ADDRESS_DETECTION) {
            return;
        }
        if (context.sync().knowledge(node) != Knowledge.CURRENT) {
            Set<Target> targets = unexplained.computeIfAbsent(node, _ -> new LinkedHashSet<>());
            if (targets.size() < MAX_UNEXPLAINED) {
                targets.add(new Target(claim.ip(), claim.interfaceName()));
            }
        } else if (mayBeKernel(claim, node, now).isPresent() && foreign.confirms(claim, now)) {
            suspects.putIfAbsent(new Suspect(claim, node), now);
            context.sync().poll(node);
        }
    }

    /** Returns this node's Service, if the other node's speaker reports that it does not reply for the IP. */
    private Optional<String> mayBeKernel(Claim claim, String node, long now) {
        return services.ownedFor(claim.ip(), HANDOVER_WINDOW, now)
                // On an overloaded node, the replies of a successor can arrive seconds before its report.
                .filter(_ -> !ownerships.isReleasing(claim.ip())
                        && context.sync().knowledge(node) == Knowledge.CURRENT
                        && context.sync().holders(claim.ip()).stream()
                                .noneMatch(holder -> holder.speaker().equals(node)));
    }

    /** A speaker's frames can arrive before or after its reports, so only steady holdings show that a kernel replied. */
    private boolean decide(Suspect suspect, long heardAt, long now) {
        if (now - heardAt < MAX_FRAME_DELAY) {
            return false;
        }
        Optional<String> service = mayBeKernel(suspect.claim, suspect.node, now);
        if (service.isEmpty()) {
            return true;
        }
        if (context.sync().wasUnchanged(suspect.node, heardAt - MAX_FRAME_DELAY, heardAt)) {
            if (duplicates.heard(suspect.claim, suspect.node, now)) {
                notices.accept(new Notice.DuplicateAnswer(service.get(), suspect.claim, suspect.node));
            }
        } else {
            foreign.scheduleProbe(new Target(suspect.claim.ip(), suspect.claim.interfaceName()), now);
        }
        return true;
    }

    /** Probes the IPs again once the node's speaker has reported. Returns whether nothing is left to wait for. */
    private boolean probeAgain(String node, Set<Target> targets, long now) {
        targets.removeIf(target -> services.holders(target.ip()).isEmpty());
        boolean hasReported = context.sync().knowledge(node) == Knowledge.CURRENT;
        if (hasReported) {
            targets.forEach(target -> foreign.scheduleProbe(target, now));
        }
        return hasReported || targets.isEmpty();
    }

    private Optional<String> speaker(MacAddress mac, long now) {
        return context.proofs().sender(mac).or(() -> macs.nodeOf(mac, cluster::speakerPods, now));
    }

    /** Processes timeouts, after all waiting frames. The arguments are as in {@link OwnershipTable#conclude}. */
    public void conclude(long now, Consumer<String> urgent, Consumer<String> later) {
        ownerships.conclude(now, urgent, later);
        context.standIns().takeChanges().forEach(change -> notices.accept(new Notice.StandIn(change)));
        context.standIns()
                .takeSpoofCheckResults()
                .forEach((name, isOpen) -> notices.accept(new Notice.SpoofCheckResult(name, isOpen)));
        suspects.entrySet().removeIf(entry -> decide(entry.getKey(), entry.getValue(), now));
        unexplained.entrySet().removeIf(entry -> probeAgain(entry.getKey(), entry.getValue(), now));
        if (!duplicates.isEmpty()) {
            duplicates.conclude(
                    now,
                    ip -> services.ownedFor(ip, 0, now).isPresent(),
                    target -> foreign.scheduleProbe(target, now),
                    ip -> notices.accept(new Notice.DuplicateEnded(ip)));
        }
        foreign.conclude(now);
        foreign.takeAffected().forEach(urgent);
    }

    /** Returns the addresses that this node does not announce, but whose claims must be processed. */
    public Set<IpAddress> watched() {
        Set<IpAddress> watched = new HashSet<>();
        foreign.watched(watched);
        return watched.isEmpty() ? Set.of() : watched;
    }

    private static boolean isOwn(MacAddress mac, Links own) {
        return own.all().stream().anyMatch(link -> link.mac().equals(mac));
    }
}
