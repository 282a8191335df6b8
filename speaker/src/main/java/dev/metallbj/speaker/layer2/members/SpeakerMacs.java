package dev.metallbj.speaker.layer2.members;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.layer2.probe.ProbeRateLimiter;
import dev.metallbj.speaker.layer2.probe.ProbeRequest;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.SpeakerPod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Finds the speaker to which a MAC address belongs (behaviour 7.5). Owned by the announcer's loop thread. */
public final class SpeakerMacs {
    /** A claim from an unknown address causes a lookup, but not at the rate at which frames can arrive. */
    private static final long LOOKUP_INTERVAL = Duration.ofMillis(500).toNanos();

    private static final long IDENTIFY_TIMEOUT = Duration.ofSeconds(1).toNanos();
    private static final int MAX_IDENTIFY_PROBES = 8;
    private static final int MAX_UNKNOWN_SENDERS = 4;

    private final Supplier<Map<MacAddress, List<IpAddress>>> neighborTable;

    /** An address stays after its interface has left the metadata, because gossip may miss the interface's return. */
    private final Map<MacAddress, String> known = new HashMap<>();

    private final List<ProbeRequest> probes = new ArrayList<>();
    private GroupSnapshot group = GroupSnapshot.OFF;
    private Map<MacAddress, List<IpAddress>> table = Map.of();
    private long nextLookup = Long.MIN_VALUE;

    /** The unknown senders that are being probed, each with its timeout. */
    private final Map<MacAddress, Long> identifying = new HashMap<>();

    /** @param neighborTable reads the kernel's table, which has every speaker Pod that gossip tries to reach */
    public SpeakerMacs(Supplier<Map<MacAddress, List<IpAddress>>> neighborTable) {
        this.neighborTable = neighborTable;
    }

    /** Learns the addresses in the members' metadata. */
    public void follow(GroupSnapshot current) {
        Set<String> forgotten = new HashSet<>(group.peers().keySet());
        forgotten.removeAll(current.peers().keySet());
        known.values().removeAll(forgotten);
        group = current;
        group.peers()
                .forEach((node, peer) ->
                        peer.meta().ifPresent(meta -> meta.interfaces().forEach(each -> known.put(each.mac(), node))));
    }

    /** Returns the node whose speaker has the address, if it is known. Without gossip, none is. */
    public Optional<String> nodeOf(MacAddress mac, Supplier<Collection<SpeakerPod>> pods, long now) {
        if (group.phase() == GroupSnapshot.Phase.OFF) {
            return Optional.empty();
        }
        String node = known.get(mac);
        if (node != null) {
            return Optional.of(node);
        }
        if (now >= nextLookup) {
            nextLookup = now + LOOKUP_INTERVAL;
            table = neighborTable.get();
        }
        List<IpAddress> addresses = table.getOrDefault(mac, List.of());
        return addresses.isEmpty() ? Optional.empty() : nodeWith(addresses, pods.get());
    }

    private static Optional<String> nodeWith(List<IpAddress> addresses, Collection<SpeakerPod> pods) {
        return pods.stream()
                .filter(pod -> !Collections.disjoint(pod.addresses(), addresses))
                .map(SpeakerPod::node)
                .findFirst();
    }

    /**
     * Probes an unknown sender for the addresses of the speakers that gossip has not reached. On a second network, the
     * neighbor table does not list them, but by default Linux replies for its addresses on every interface.
     */
    public void identify(Claim claim, Collection<SpeakerPod> pods, String self, long now) {
        identifying.values().removeIf(timeout -> now >= timeout);
        if (identifying.size() >= MAX_UNKNOWN_SENDERS
                || identifying.putIfAbsent(claim.source(), now + IDENTIFY_TIMEOUT) != null) {
            return;
        }
        Set<String> live = group.live();
        pods.stream()
                .filter(pod -> !pod.node().equals(self) && !live.contains(pod.node()))
                .flatMap(pod -> pod.addresses().stream().filter(IpAddress::isV4))
                .limit(MAX_IDENTIFY_PROBES)
                .forEach(ip -> probes.add(new ProbeRequest(
                        new Target(ip, claim.interfaceName()),
                        List.of(claim.source()),
                        ProbeRateLimiter.Purpose.BACKGROUND)));
    }

    /** Processes a claim. Returns whether it is the reply to one of the probes of {@link #identify}. */
    public boolean identified(Claim claim, Supplier<Collection<SpeakerPod>> pods, long now) {
        if (claim.form() != Claim.Form.REPLY || now >= identifying.getOrDefault(claim.source(), now)) {
            return false;
        }
        Optional<String> node = nodeWith(List.of(claim.ip()), pods.get());
        node.ifPresent(name -> known.put(claim.source(), name));
        return node.isPresent();
    }

    /** Returns the probes to send now. */
    public List<ProbeRequest> takeProbes() {
        List<ProbeRequest> taken = List.copyOf(probes);
        probes.clear();
        return taken;
    }
}
