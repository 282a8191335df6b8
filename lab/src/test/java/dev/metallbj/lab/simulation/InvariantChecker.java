package dev.metallbj.lab.simulation;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.network.Client;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Samples the published announcements and the clients' caches, and reports violations of each {@link Invariant}. */
final class InvariantChecker {
    private static final long SAMPLE_INTERVAL = 100 * Scheduler.MILLISECOND;

    private record Subject(Invariant invariant, IpAddress ip, Optional<Client> client) {}

    private final Cluster cluster;
    private final FaultInjector faults;
    private final Limits limits;
    private final BiConsumer<Invariant, String> onViolation;
    private final UnnoticedReconnections reconnections;
    private final AudibleOwners audibleOwners = new AudibleOwners();
    private final SortedMap<IpAddress, String> services = new TreeMap<>();
    private final Map<IpAddress, Node> originalOwners = new HashMap<>();
    private final Map<IpAddress, List<Observation.Reply>> lastReplies = new HashMap<>();
    private long lastSeenChange = -1;
    private Map<Subject, Long> violatedSince = new HashMap<>();
    private Map<Subject, Long> stillViolated = new HashMap<>();

    InvariantChecker(Cluster cluster, FaultInjector faults, Limits limits, BiConsumer<Invariant, String> onViolation) {
        this.cluster = cluster;
        this.faults = faults;
        this.limits = limits;
        this.reconnections = new UnnoticedReconnections(cluster);
        this.onViolation = onViolation;
    }

    /** Checks that the cluster has settled, records the owners, and begins to sample. */
    void start() {
        cluster.api()
                .state()
                .services()
                .forEach((key, service) -> service.view().ips().forEach(ip -> services.put(ip, key)));
        services.keySet().forEach(ip -> settledOwner(ip).ifPresent(owner -> originalOwners.put(ip, owner)));
        sample();
        cluster.scheduler().every(SAMPLE_INTERVAL, this::sample);
        // The owners have been announcing since the Services were created.
        for (int second = 0; second < AudibleOwners.DISCOVERY_SECONDS; second++) {
            countAudibleOwners();
        }
        cluster.scheduler().every(Scheduler.SECOND, this::countAudibleOwners);
        cluster.scheduler().every(Scheduler.SECOND, reconnections::update);
    }

    /** Checks the state after all faults have ended and the cluster has had time to settle. */
    void finish() {
        services.forEach((ip, service) -> settledOwner(ip).ifPresent(owner -> {
            Node original = originalOwners.get(ip);
            if (original != null && !owner.equals(original) && !faults.allowsMove(service, original) && !isExempt()) {
                onViolation.accept(
                        Invariant.STABLE, ip + " moved from " + original + ", which had no fault, to " + owner);
            }
        }));
    }

    /** The IPs that are announced by other nodes than at the start, or by none. */
    List<IpAddress> movedIps() {
        return services.keySet().stream()
                .filter(ip -> !observe(ip).replies().stream()
                        .map(Observation.Reply::node)
                        .toList()
                        .equals(Collections.singletonList(originalOwners.get(ip))))
                .toList();
    }

    /** The IPs that the node announced at the start. */
    List<IpAddress> originalIps(Node node) {
        return services.keySet().stream()
                .filter(ip -> node.equals(originalOwners.get(ip)))
                .toList();
    }

    Observation observe(IpAddress ip) {
        return new Observation(cluster, Objects.requireNonNull(services.get(ip)), ip);
    }

    private Optional<Node> settledOwner(IpAddress ip) {
        Observation seen = observe(ip);
        if (seen.replies().size() != 1 || !cluster.clients().stream().allMatch(seen::isAvailableTo)) {
            onViolation.accept(
                    seen.replies().size() > 1 ? Invariant.UNIQUE : Invariant.AVAILABLE,
                    "without any fault, " + ip + " is announced by " + seen);
            return Optional.empty();
        }
        return Optional.of(seen.replies().getFirst().node());
    }

    /** A group with older speakers only has to do as well as the older version. */
    private boolean isExempt() {
        return cluster.layout().olderSpeakers() > 0 && faults.exceedsOlderSpeakers();
    }

    private void countAudibleOwners() {
        Set<Node> owners = new HashSet<>();
        lastReplies.values().forEach(replies -> replies.forEach(reply -> owners.add(reply.node())));
        audibleOwners.countSecond(cluster.nodes(), owners);
    }

    private void sample() {
        boolean faultsChanged = lastSeenChange != faults.lastChange();
        if (faultsChanged) {
            lastSeenChange = faults.lastChange();
            reconnections.update();
        }
        Map<String, List<IpAddress>> changes = new TreeMap<>();
        for (IpAddress ip : services.keySet()) {
            Observation seen = observe(ip);
            List<Observation.Reply> before = Objects.requireNonNullElse(lastReplies.put(ip, seen.replies()), List.of());
            boolean repliesChanged = !seen.replies().equals(before);
            if (repliesChanged || faultsChanged) {
                cluster.nodes().stream()
                        .filter(node -> seen.mustClaimAgain(node, before))
                        .forEach(node -> node.servicePort().forgetClaim(ip));
            }
            if (repliesChanged) {
                changes.computeIfAbsent(seen.toString(), _ -> new ArrayList<>()).add(ip);
            }
            if (!isExempt()) {
                check(ip, seen);
            }
        }
        if (!changes.isEmpty()) {
            cluster.timeline().add("  announced by " + changes);
        }
        violatedSince = stillViolated;
        stillViolated = new HashMap<>();
    }

    private void check(IpAddress ip, Observation seen) {
        if (seen.hasDuplicate()) {
            track(
                    new Subject(Invariant.UNIQUE, ip, Optional.empty()),
                    limits.unique(),
                    () -> ip + " is announced by " + seen);
        }
        for (Client client : cluster.clients()) {
            String host = client.port().host();
            if (!seen.isAvailableTo(client)) {
                seen.candidateFor(client, audibleOwners)
                        .ifPresent(candidate -> track(
                                new Subject(Invariant.AVAILABLE, ip, Optional.of(client)),
                                seen.isCutOff(candidate) ? Limits.AVAILABLE_WHEN_CUT_OFF : limits.available(),
                                () -> candidate + " could serve " + ip + " to " + host + ", but it is announced by "
                                        + seen));
            } else if (!hasCorrectCache(client, ip, seen)) {
                track(
                        new Subject(Invariant.CORRECT_CACHES, ip, Optional.of(client)),
                        seen.isAnnouncedBlindlyTo(client, reconnections) ? Client.EXPIRY_TIME : limits.correctCaches(),
                        () -> host + " has " + ip + " at "
                                + client.cached(ip)
                                        .map(cluster.serviceSegment()::hostOf)
                                        .orElse("no MAC address") + ", but it is announced by " + seen);
            }
        }
    }

    /** A client without an entry asks every second. If random loss defeats that, no speaker is at fault. */
    private boolean hasCorrectCache(Client client, IpAddress ip, Observation seen) {
        return client.cached(ip).map(mac -> seen.serves(mac, client)).orElseGet(() -> faults.isActive(FaultKind.LOSS));
    }

    private void track(Subject subject, long limit, Supplier<String> message) {
        long now = cluster.scheduler().now();
        long since = violatedSince.getOrDefault(subject, now);
        stillViolated.put(subject, since);
        if (now - Math.max(since, faults.lastChange()) > limit) {
            onViolation.accept(subject.invariant, "for " + Scheduler.seconds(now - since) + ", " + message.get());
        }
    }
}
