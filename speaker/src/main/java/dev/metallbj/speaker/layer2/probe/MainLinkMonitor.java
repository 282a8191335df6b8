package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ProofFrame;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Detects that the main link has failed while a second port is still on its switch (behaviour 7.10). The main link is
 * the gossip interface. The kernel usually continues to route through it, so the second port cannot serve its clients.
 *
 * <p>The evidence is a broadcast from another node's main link that arrives only on the second port. Owned by the
 * announcer's loop thread. Times are monotonic nanoseconds.
 */
public final class MainLinkMonitor {
    /** The two copies of a broadcast are captured by different threads. */
    private static final long MAX_COPY_DELAY = Duration.ofMillis(50).toNanos();

    /** A request shows that its sender has lost this speaker, before the own gossip notices anything. */
    private static final long REQUEST_VALIDITY = Duration.ofMillis(500).toNanos();

    /** Without another speaker, nothing would show that the main link has recovered. This outlasts a speaker's pause. */
    private static final long EVIDENCE_VALIDITY = Duration.ofSeconds(3).toNanos();

    private static final long GATEWAY_CHECK_INTERVAL = Duration.ofSeconds(1).toNanos();

    /** The other speakers take over within this time, even with the longest failover time. */
    private static final long TAKEOVER_LIMIT = Duration.ofSeconds(15).toNanos();

    /** A main link that has just received other frames counts as failed only some time after a takeover. */
    private static final long MAX_DETECTION_DELAY = Duration.ofSeconds(2).toNanos();

    /** What the frames show about the main link. */
    public enum State {
        WORKING,
        /** It does not reach a node, but may reach others, as when its switch has lost the uplink. */
        DOUBTFUL,
        /** It reaches no other node. */
        FAILED
    }

    /** Which of its node's interfaces a frame has come from. */
    enum Origin {
        MAIN_LINK,
        SECOND_PORT,
        UNKNOWN
    }

    /** The first and the last broadcast from a node's main link that arrived only on a second port. */
    private record Miss(long first, long last) {}

    private final String self;
    private final Segments segments;
    private final InterfaceMonitor interfaces;

    /** A network manager may remove the addresses when the link fails, so these outlast them. */
    private final Set<Cidr> subnets = new HashSet<>();

    /** When the main link last received a frame from each node. Only recent times are kept. */
    private final Map<String, Long> heardAt = new HashMap<>();

    private final Map<String, Miss> misses = new HashMap<>();

    private String name = "";
    private long askedAt = LostSpeaker.LONG_AGO;
    private long gatewayCheckedAt = LostSpeaker.LONG_AGO;
    private State state = State.WORKING;
    private long changedAt;
    private boolean awaitsTakeover;

    /** @param interfaces checks the gateway */
    public MainLinkMonitor(String self, Segments segments, InterfaceMonitor interfaces) {
        this.self = self;
        this.segments = segments;
        this.interfaces = interfaces;
    }

    /** Applies a change of the interfaces. */
    public void follow(String gossipInterface, Links links) {
        Optional<Link> link = links.byName(gossipInterface);
        boolean isConfigured = mainAddress(self)
                .filter(ip -> gossipInterface.equals(links.local().get(ip)))
                .isPresent();
        if (!gossipInterface.equals(name)
                || isConfigured && link.filter(Link::isUp).isPresent()) {
            subnets.clear();
        }
        name = gossipInterface;
        link.ifPresent(present -> subnets.addAll(present.networks()));
    }

    /** Processes a valid, recent frame of the node's speaker. */
    void received(ProofFrame.Received frame, String node, Origin origin, long now) {
        if (frame.interfaceName().equals(name)) {
            heardAt.put(node, now);
            misses.remove(node);
        } else if (origin == Origin.MAIN_LINK
                // The other speakers do not take over before the proofs have expired either.
                && (!isOpen() || now - heardAt.getOrDefault(node, LostSpeaker.LONG_AGO) >= LostSpeaker.VALIDITY)) {
            misses.merge(node, new Miss(now, now), (before, _) -> new Miss(before.first(), now));
        }
        if (frame.signed().content().addressee() == ProofFrame.addressee(self)) {
            askedAt = now;
        }
    }

    /** Returns where a frame of the node's speaker has come from. */
    Origin origin(ProofFrame.Received frame, String node) {
        List<IpAddress> addresses = segments.nodeAddresses(node).stream()
                .filter(ip -> contains(subnets, ip))
                .toList();
        List<MemberMeta.Interface> listed = segments.interfacesOf(node);
        Optional<MacAddress> main = addresses.stream()
                .flatMap(ip -> listed.stream().filter(each -> each.address().equals(Optional.of(ip))))
                .map(MemberMeta.Interface::mac)
                .findFirst();
        if (main.isEmpty() && !listed.isEmpty()) {
            // Its main link is down or excluded, or has a new address. Only a port in its subnet can be that link.
            boolean isInOtherSubnet = mainAddress(node).filter(addresses::contains).stream()
                    .anyMatch(ip -> Segments.lacksSubnetOf(ip, frame.source(), listed));
            return isInOtherSubnet ? Origin.SECOND_PORT : Origin.UNKNOWN;
        }
        // The MAC address comes first, because DHCP can change the node's IP address.
        boolean hasMainMac = main.equals(Optional.of(frame.source()));
        if (listed.stream().filter(each -> each.mac().equals(frame.source())).count() == 1) {
            return hasMainMac ? Origin.MAIN_LINK : Origin.SECOND_PORT;
        }
        // The IPv4 address needs no metadata, and also distinguishes VLANs that share a MAC address.
        if (addresses.contains(frame.senderIp())) {
            return Origin.MAIN_LINK;
        }
        return hasMainMac || addresses.stream().noneMatch(IpAddress::isV4) ? Origin.UNKNOWN : Origin.SECOND_PORT;
    }

    /**
     * Returns whether {@link #state} or {@link #awaitsTakeover} has changed.
     *
     * @param mayBeCutOff tests whether nothing shows that gossip still reaches another speaker. Gossip continues if the
     *     kernels route it through the second port, and the node then needs no main link
     * @param isReady tests whether a Node is Ready
     */
    public boolean conclude(BooleanSupplier mayBeCutOff, Predicate<String> isReady, long now) {
        heardAt.values().removeIf(at -> now - at >= LostSpeaker.VALIDITY);
        misses.values().removeIf(miss -> now - miss.last() >= EVIDENCE_VALIDITY);
        boolean isCutOff = !misses.isEmpty() && (now - askedAt < REQUEST_VALIDITY || mayBeCutOff.getAsBoolean());
        if (!isCutOff) {
            misses.keySet().removeIf(node -> !isLost(node));
        }
        State current = misses.isEmpty() || reachesGateway(now) ? State.WORKING : judge(isCutOff, isReady, now);
        changedAt = current == state ? changedAt : now;
        boolean awaits = current == State.FAILED && now - changedAt < TAKEOVER_LIMIT;
        boolean hasChanged = current != state || awaits != awaitsTakeover;
        state = current;
        awaitsTakeover = awaits;
        return hasChanged;
    }

    private State judge(boolean isCutOff, Predicate<String> isReady, long now) {
        long lastHeard = isOpen() && !heardAt.isEmpty() ? Collections.max(heardAt.values()) : LostSpeaker.LONG_AGO;
        boolean hearsNoNode = misses.values().stream()
                .anyMatch(miss -> isConfirmed(miss, now) && miss.last() - lastHeard >= LostSpeaker.VALIDITY);
        if (hearsNoNode && isCutOff) {
            return State.FAILED;
        }
        return misses.keySet().stream().anyMatch(node -> isLost(node) && isReady.test(node))
                ? State.DOUBTFUL
                : State.WORKING;
    }

    /** The frames look the same if the other node shares a failed switch with the second port. The gateway decides. */
    private boolean reachesGateway(long now) {
        if (now - gatewayCheckedAt >= GATEWAY_CHECK_INTERVAL) {
            gatewayCheckedAt = now;
            interfaces.checkGateway(name, now);
        }
        long repliedAt = interfaces.gatewayRepliedAt(name);
        return now - repliedAt < EVIDENCE_VALIDITY
                && misses.values().stream().allMatch(miss -> miss.first() <= repliedAt);
    }

    private boolean isConfirmed(Miss miss, long now) {
        return !isOpen() || now - miss.first() >= MAX_COPY_DELAY;
    }

    private boolean isLost(String node) {
        return segments.group().status(node) != Status.ALIVE;
    }

    /** Returns when {@link #conclude} has work next. */
    long nextDue(long now) {
        long next = Long.MAX_VALUE;
        for (Miss miss : misses.values()) {
            next = Math.min(next, miss.last() + EVIDENCE_VALIDITY);
            next = isConfirmed(miss, now) ? next : Math.min(next, miss.first() + MAX_COPY_DELAY);
        }
        return next;
    }

    /** Returns the name of the main link, or the empty string if it is not known. */
    public String name() {
        return name;
    }

    public State state() {
        return state;
    }

    public boolean hasFailed() {
        return state == State.FAILED;
    }

    /** Returns whether the main link has failed so recently that the other speakers may not have taken over yet. */
    public boolean awaitsTakeover() {
        return awaitsTakeover;
    }

    /** Returns whether the main link has failed, and may already have been down at the given time. */
    public boolean hasFailedBy(long time) {
        return hasFailed() && time >= changedAt - MAX_DETECTION_DELAY;
    }

    /** Returns whether the frames from the node's main link arrive only on a second port. */
    boolean misses(String node) {
        return misses.containsKey(node);
    }

    /**
     * Returns whether this speaker must give no proof on the interface. The other speakers could take it for a proof from
     * the main link, and leave IPs to this node that it does not announce.
     */
    boolean withholdsProofs(String interfaceName) {
        Link port = segments.links().get(interfaceName);
        return state != State.WORKING && port != null && resemblesMainLink(port);
    }

    /** Returns whether the replies to the IPs' clients presumably leave through the main link. */
    public boolean carries(List<IpAddress> ips, Interfaces allowed) {
        List<Link> ports = secondPorts(allowed);
        return (allowed.contains(name)
                        || ports.stream().anyMatch(port -> !Collections.disjoint(port.networks(), subnets)))
                && (ips.stream().anyMatch(ip -> contains(subnets, ip))
                        || ips.stream().noneMatch(ip -> isInOwnSubnetOf(ports, ip)));
    }

    private boolean isInOwnSubnetOf(List<Link> ports, IpAddress ip) {
        return ports.stream().anyMatch(port -> Segments.isInSubnet(ip, port) && !resemblesMainLink(port));
    }

    private boolean resemblesMainLink(Link port) {
        return mainAddress(self).filter(ip -> Segments.isInSubnet(ip, port)).isPresent();
    }

    private Optional<IpAddress> mainAddress(String node) {
        return segments.nodeAddresses(node).stream().findFirst();
    }

    private boolean isOpen() {
        return segments.links().containsKey(name);
    }

    private List<Link> secondPorts(Interfaces allowed) {
        return segments.links().values().stream()
                .filter(port -> !port.name().equals(name) && allowed.contains(port.name()))
                .toList();
    }

    private static boolean contains(Collection<Cidr> networks, IpAddress ip) {
        return networks.stream().anyMatch(network -> network.range().contains(ip));
    }
}
