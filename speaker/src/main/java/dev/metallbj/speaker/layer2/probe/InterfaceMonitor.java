package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects that one of this node's interfaces passes nothing although it has carrier (behaviour 7.6).
 *
 * <p>It sends ordinary requests from the interface's own address to the gateway and a few other nodes, in rotation. The
 * interface has failed if none of the hosts that replied before still does. That needs at least one other node.
 *
 * <p>Owned by the announcer's loop thread. Times are monotonic nanoseconds.
 */
public final class InterfaceMonitor {
    /** How long an interface has typically been silent when its failure is detected. */
    public static final long DETECTION_TIME = Duration.ofSeconds(2).toNanos();

    private static final long LONG_AGO = Long.MIN_VALUE / 2;
    private static final long CHECK_INTERVAL = Duration.ofMillis(600).toNanos();
    /** Where gossip would notice a failure first, the check only has to keep track of the hosts that reply. */
    private static final long SLOW_CHECK_INTERVAL = Duration.ofSeconds(5).toNanos();

    /** With 20% loss, about five rounds in a million are silent. */
    private static final ProbeRound.Pace PACE = new ProbeRound.Pace(12, 150);

    private static final ProbeRound.Pace PACE_AFTER_FAILURE = new ProbeRound.Pace(Integer.MAX_VALUE, 300);
    /** After a switch outage, all nodes notice the recovery within this time. */
    private static final long RECOVERY_PERIOD = Duration.ofSeconds(3).toNanos();

    private static final int UNICAST_PERIOD = 3;
    /** About ten seconds of requests. By then, each node has got both a unicast and a broadcast. */
    private static final int MAX_UNANSWERED_BY_NODES = 12;

    private static final int MAX_NODES = 3;
    private static final String GATEWAY = "the gateway";

    /** @param name a node's name, or {@link #GATEWAY} */
    private record Host(String name, IpAddress address, Optional<MacAddress> mac) {}

    private static final class Check {
        List<Host> hosts = List.of();
        /** The hosts that have replied, with their MAC addresses. */
        final Map<IpAddress, MacAddress> known;

        ProbeRound round;
        int position;
        /** The requests to known hosts since the last reply. */
        int unanswered;

        /** The requests to other nodes while no host has ever replied. */
        int unansweredByNodes;

        boolean hasOnePeer;
        boolean isMonitoredByGossip;
        boolean hasFailed;
        boolean isSound;
        long repliedAt = LONG_AGO;
        long gatewayRepliedAt = LONG_AGO;
        long recoveredAt = LONG_AGO;

        Check(Map<IpAddress, MacAddress> known, ProbeRound round) {
            this.known = known;
            this.round = round;
        }

        /** The gateway alone may simply be down. So may one node, but in a group of two there is no other. */
        boolean isConclusive() {
            List<Host> replied = knownHosts();
            return replied.size() > 1 || hasOnePeer && replied.stream().anyMatch(host -> !host.name.equals(GATEWAY));
        }

        /** A router with proxy ARP also replies for the nodes, but is only one witness. */
        boolean isProxiedByGateway(Host host, MacAddress replier) {
            Host first = hosts.getFirst();
            return first.name.equals(GATEWAY)
                    && replier.equals(known.get(first.address))
                    && !host.mac.orElse(replier).equals(replier);
        }

        /** Returns whether a reply that arrives now ends an outage. Only a conclusive check retries quickly. */
        boolean wasSilent() {
            if (known.isEmpty()) {
                return position > 1;
            }
            return isConclusive() ? round.probesSent() > PACE.probes() / 2 : unanswered >= UNICAST_PERIOD;
        }

        List<Host> knownHosts() {
            return hosts.stream()
                    .filter(host -> known.containsKey(host.address))
                    .toList();
        }
    }

    private final String self;
    private final Segments segments;
    private final BiConsumer<String, List<String>> listener;
    private final Map<String, Check> checks = new TreeMap<>();
    /** Outlasts a loss of carrier, because the cable may return to a port that passes nothing. */
    private final Map<String, Map<IpAddress, MacAddress>> knownBeforeClosing = new HashMap<>();

    private Set<String> failedNodes = Set.of();
    private long failureSeenAt = LONG_AGO;
    private long gatewayRepliedAt = LONG_AGO;
    private boolean recovered;
    private ProbeRound.Pace pace = PACE;

    /** @param listener receives a failed interface with the silent hosts, and the same with no hosts when it recovers */
    public InterfaceMonitor(String self, Segments segments, BiConsumer<String, List<String>> listener) {
        this.self = self;
        this.segments = segments;
        this.listener = listener;
    }

    /**
     * Applies a change of the {@link Segments} or the gateways.
     *
     * @param interfaces those to check
     * @param gossipInterface the one that has the gossip address
     * @param gateways the gateway of each interface that has one
     */
    public void follow(Set<String> interfaces, String gossipInterface, Map<String, IpAddress> gateways, long now) {
        for (String name : List.copyOf(checks.keySet())) {
            if (!interfaces.contains(name)) {
                Check closed = Objects.requireNonNull(checks.remove(name));
                recover(name, closed, now);
                if (closed.isConclusive()) {
                    knownBeforeClosing.put(name, closed.known);
                }
            }
        }
        GroupSnapshot group = segments.group();
        // Each node checks those that follow it by name, which spreads the replies evenly.
        List<String> nodes = group.aliveAfter(self);
        for (String name : interfaces) {
            Check check = checks.computeIfAbsent(
                    name,
                    _ -> new Check(
                            Objects.requireNonNullElseGet(knownBeforeClosing.remove(name), HashMap::new),
                            pace.startAt(now)));
            Stream<Host> gateway = Optional.ofNullable(gateways.get(name)).stream()
                    .filter(address -> segments.canProbe(address, name))
                    .map(address -> new Host(GATEWAY, address, Optional.empty()));
            Stream<Host> others = nodes.stream()
                    .flatMap(node -> segments.address(node, name).stream()
                            .map(address -> new Host(node, address, segments.mac(node, name))))
                    .limit(MAX_NODES);
            check.hosts = Stream.concat(gateway, others).toList();
            check.hasOnePeer = group.peers().size() == 1;
            check.isMonitoredByGossip =
                    name.equals(gossipInterface) && segments.onSameSegment(name).size() == 1;
            if (!check.isConclusive()) {
                recover(name, check, now);
                check.round = pace.startAt(Math.max(now, check.round.nextDue()));
            }
        }
        Set<String> failed = nodes.stream()
                .filter(node ->
                        group.meta(node).filter(MemberMeta::hasFailedInterface).isPresent())
                .collect(Collectors.toSet());
        if (!failedNodes.containsAll(failed)) {
            failureSeenAt = now;
            checks.values().forEach(check -> expedite(check, now));
        }
        failedNodes = failed;
    }

    /** Forgets the interfaces that have been deleted. */
    public void retainInterfaces(Links existing) {
        knownBeforeClosing.keySet().removeIf(name -> existing.byName(name).isEmpty());
    }

    private void expedite(Check check, long now) {
        if (check.round.probesSent() == 0 && !check.hasFailed) {
            check.round = pace.startAt(now);
        }
    }

    /** Makes the next rounds last at least this long, so that a pause of that length is no failure. */
    public void tolerate(Duration silence) {
        pace = new ProbeRound.Pace(
                Math.max(PACE.probes(), (int) (silence.toMillis() / PACE.intervalMillis())), PACE.intervalMillis());
    }

    /** Checks the gateways now. Returns whether any of them has replied before, so that its silence has a meaning. */
    public boolean checkGateways(long now) {
        boolean hasAny = false;
        for (String name : checks.keySet()) {
            hasAny |= checkGateway(name, now);
        }
        return hasAny;
    }

    /** Like {@link #checkGateways}, for one interface. */
    boolean checkGateway(String interfaceName, long now) {
        Check check = checks.get(interfaceName);
        if (check == null || check.knownHosts().stream().noneMatch(host -> host.name.equals(GATEWAY))) {
            return false;
        }
        check.position = 0;
        expedite(check, now);
        return true;
    }

    /** Returns when the gateway last replied on the interface. */
    long gatewayRepliedAt(String interfaceName) {
        Check check = checks.get(interfaceName);
        return check == null ? LONG_AGO : check.gatewayRepliedAt;
    }

    /** Returns when a gateway last replied. */
    public long gatewayRepliedAt() {
        return gatewayRepliedAt;
    }

    /** Processes a reply. */
    public void replied(Claim reply, long now) {
        Check check = checks.get(reply.interfaceName());
        if (check == null) {
            return;
        }
        for (Host host : check.hosts) {
            if (host.address.equals(reply.ip()) && !check.isProxiedByGateway(host, reply.mac())) {
                // An outage that other nodes report is no failure here if it began before this speaker started, or is
                // shorter than its failover time.
                if (check.wasSilent()) {
                    check.recoveredAt = now;
                    // Too few hosts may remain to declare a failure, but a takeover's claims were still lost.
                    recovered |= !check.known.isEmpty() && segments.group().hasLost();
                }
                check.known.put(host.address, reply.mac());
                check.repliedAt = now;
                check.unanswered = 0;
                recover(reply.interfaceName(), check, now);
                boolean isSlow = check.isMonitoredByGossip && check.isConclusive();
                check.round = pace.startAt(now + (isSlow ? SLOW_CHECK_INTERVAL : CHECK_INTERVAL));
                if (host.name.equals(GATEWAY)) {
                    gatewayRepliedAt = now;
                    check.gatewayRepliedAt = now;
                } else {
                    segments.heardNode(reply.interfaceName());
                }
            }
        }
    }

    private void recover(String name, Check check, long now) {
        if (check.hasFailed) {
            check.hasFailed = false;
            check.recoveredAt = now;
            recovered = true;
            check.round = pace.startAt(now);
            listener.accept(name, List.of());
        }
    }

    /** Processes timeouts. Returns whether the result of {@link #isSound} has changed while another node has failed. */
    public boolean conclude(long now) {
        boolean changed = false;
        for (Map.Entry<String, Check> entry : checks.entrySet()) {
            Check check = entry.getValue();
            if (check.round.isOver(now) && check.isConclusive()) {
                check.hasFailed = true;
                check.round = PACE_AFTER_FAILURE.startAt(now);
                listener.accept(
                        entry.getKey(),
                        check.knownHosts().stream().map(Host::name).toList());
            }
            boolean isSound =
                    !check.hasFailed && check.repliedAt > failureSeenAt && now - check.recoveredAt >= RECOVERY_PERIOD;
            changed |= isSound != check.isSound;
            check.isSound = isSound;
        }
        return changed && !failedNodes.isEmpty();
    }

    /** Returns whether an interface has recovered since the last call. Clients may have missed claims meanwhile. */
    public boolean takeRecovered() {
        boolean taken = recovered;
        recovered = false;
        return taken;
    }

    /** Returns the interfaces that have failed. */
    public Set<String> failed() {
        return checks.entrySet().stream()
                .filter(entry -> entry.getValue().hasFailed)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the interfaces on which other nodes should reply, but no host ever has. This is no failure, because
     * isolated switch ports look the same and do reach the clients.
     */
    public Set<String> neverAnswered() {
        Set<String> names = new HashSet<>();
        checks.forEach((name, check) -> {
            if (check.known.isEmpty() && check.unansweredByNodes == MAX_UNANSWERED_BY_NODES) {
                names.add(name);
            }
        });
        return names;
    }

    /**
     * Returns whether the interface has worked since another node reported a failure, and was not affected itself. A
     * takeover would otherwise help no client.
     */
    public boolean isSound(String interfaceName) {
        Check check = checks.get(interfaceName);
        return check != null && check.isSound;
    }

    /** Passes on the requests to send now. */
    public void collect(FrameBudget budget, long now, Consumer<ProbeRequest> out) {
        checks.forEach((name, check) -> {
            boolean isRetry = check.round.probesSent() > 0;
            if (check.hosts.isEmpty()
                    || !check.round.takeProbe(now, () -> budget.take(name, FrameBudget.Purpose.FAILOVER, now))) {
                return;
            }
            List<Host> known = check.knownHosts();
            List<Host> hosts = isRetry && !known.isEmpty() ? known : check.hosts;
            int pass = check.position / hosts.size();
            Host host = hosts.get(Math.floorMod(check.position++, hosts.size()));
            if (check.known.isEmpty()
                    && !host.name.equals(GATEWAY)
                    && check.unansweredByNodes < MAX_UNANSWERED_BY_NODES) {
                check.unansweredByNodes++;
            }
            // The network may drop either form. Unicast comes first, because a proxy's reply to a broadcast can replace
            // the kernel's entry for the host. A host that has never replied gets broadcasts ever more rarely.
            boolean isBroadcast =
                    known.contains(host) ? check.unanswered++ % UNICAST_PERIOD != 0 : Integer.bitCount(pass) == 1;
            Optional<MacAddress> mac = host.mac.or(() -> Optional.ofNullable(check.known.get(host.address)));
            out.accept(new ProbeRequest(
                    new Target(host.address, name),
                    false,
                    mac.filter(_ -> !isBroadcast),
                    FrameBudget.Purpose.FAILOVER));
            if (!check.isConclusive()) {
                check.round = pace.startAt(now + CHECK_INTERVAL);
            }
        });
    }

    /** Returns when this class has work next. */
    public long nextDue() {
        return checks.values().stream()
                .filter(check -> !check.hosts.isEmpty())
                .mapToLong(check -> check.round.nextDue())
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
