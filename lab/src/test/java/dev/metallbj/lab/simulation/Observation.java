package dev.metallbj.lab.simulation;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.simulation.cluster.ApiState;
import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Layout;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.cluster.SpeakerProcess;
import dev.metallbj.lab.simulation.network.Client;
import dev.metallbj.lab.simulation.network.Segment;
import dev.metallbj.lab.simulation.network.Traffic;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Which nodes announce one IP on the clients' segment at one moment, and which could. */
final class Observation {
    /** A node that replies for the IP, with its own MAC address or as a stand-in. */
    record Reply(Node node, MacAddress mac) {}

    private final Cluster cluster;
    private final Segment segment;
    private final String service;
    private final IpAddress ip;
    private final List<Reply> replies = new ArrayList<>(2);

    Observation(Cluster cluster, String service, IpAddress ip) {
        this.cluster = cluster;
        this.segment = cluster.serviceSegment();
        this.service = service;
        this.ip = ip;
        for (Node node : cluster.nodes()) {
            node.speaker()
                    .flatMap(speaker -> speaker.replyFor(ip, node.servicePort()))
                    .ifPresent(mac -> replies.add(new Reply(node, mac)));
        }
    }

    List<Reply> replies() {
        return replies;
    }

    /** Whether a request of this client would get a reply that leads to a node that serves. */
    boolean isAvailableTo(Client client) {
        for (Reply reply : replies) {
            boolean isDropped = cluster.layout().has(Layout.Option.ARP_INSPECTION)
                    && !reply.mac.equals(reply.node.servicePort().mac());
            if (!isDropped && reaches(reply.node, client) && serves(reply.mac, client)) {
                return true;
            }
        }
        return false;
    }

    /** A node that is obliged to make the IP available to this client. */
    Optional<Node> candidateFor(Client client, AudibleOwners audible) {
        return cluster.nodes().stream()
                .filter(node -> node.isForwarding()
                        && reaches(node, client)
                        && node.speaker()
                                .filter(speaker -> speaker.isActive()
                                        && speaker.view().isEligible(node.name(), service)
                                        && !mustTrustOwner(node, speaker, audible))
                                .isPresent())
                .findFirst();
    }

    /**
     * Silence counts only from an owner that has replied on that interface before, because ports may be isolated. The
     * node expects the owner to announce the IP, or another speaker that hears the owner and leaves the IP to it.
     */
    private boolean mustTrustOwner(Node node, SpeakerProcess speaker, AudibleOwners audible) {
        Predicate<Node> isTrusted = other -> !other.equals(node)
                && other.servicePort().hasCarrier()
                && !audible.couldKnow(speaker, other)
                && !canHear(node, other)
                && canGossip(node, other);
        return replies.stream()
                .map(Reply::node)
                .anyMatch(owner -> isTrusted.test(owner)
                        || !audible.couldKnow(speaker, owner)
                                && cluster.nodes().stream()
                                        .anyMatch(peer -> peer.hasActiveSpeaker()
                                                && isTrusted.test(peer)
                                                && canHear(peer, owner)));
    }

    /** Whether traffic that the client sends to this MAC address is served, as far as any speaker can know. */
    boolean serves(MacAddress mac, Client client) {
        for (Node node : cluster.nodes()) {
            if (node.servicePort().mac().equals(mac)) {
                return reaches(node, client) && hasEndpoint(node) && (node.isForwarding() || appearsReady(node));
            }
        }
        return false;
    }

    /** A node with an outdated view cannot know that its endpoint is gone, and neither can its stand-in. */
    private boolean hasEndpoint(Node node) {
        Predicate<ApiState> listsEndpoint = state ->
                state.services().containsKey(service) && state.service(service).canServeFrom(node.name());
        return listsEndpoint.test(cluster.api().state()) || anyAnnouncerSees(node, listsEndpoint);
    }

    /** Only the Ready condition reveals that a node whose kernel replies has stopped forwarding. */
    private boolean appearsReady(Node node) {
        return anyAnnouncerSees(node, state -> state.readyNodes().contains(node.name()));
    }

    private boolean anyAnnouncerSees(Node node, Predicate<ApiState> fact) {
        return replies.stream()
                .anyMatch(reply -> reply.mac.equals(node.servicePort().mac())
                        && fact.test(reply.node.speaker().orElseThrow().view()));
    }

    /** Whether the node's earlier claims no longer count. They outlast a pause in which no other node takes over. */
    boolean mustClaimAgain(Node node, List<Reply> before) {
        boolean isPaused = node.isPaused() && node.speaker().isPresent();
        return isPaused ? !before.containsAll(replies) : replies.stream().noneMatch(reply -> reply.node.equals(node));
    }

    /** Whether two nodes that can hear each other both reply. */
    boolean hasDuplicate() {
        for (int i = 1; i < replies.size(); i++) {
            for (int j = 0; j < i; j++) {
                if (canHear(replies.get(i).node, replies.get(j).node)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether the node has two or more live gossip peers, and hears none of them on the clients' segment. */
    boolean isCutOff(Node node) {
        List<Node> peers = cluster.nodes().stream()
                .filter(peer -> !peer.equals(node) && peer.speaker().isPresent() && canGossip(node, peer))
                .toList();
        return peers.size() >= 2 && peers.stream().noneMatch(peer -> peer.hasActiveSpeaker() && canHear(node, peer));
    }

    /** Whether the client's announcer has claimed the IP, but cannot notice that its claims were lost or overridden. */
    boolean isAnnouncedBlindlyTo(Client client, UnnoticedReconnections reconnections) {
        return replies.stream()
                .map(Reply::node)
                .filter(node -> reaches(node, client))
                .allMatch(node ->
                        node.servicePort().hasClaimed(ip) && (isAlone(node) || reconnections.isRecent(node, client)));
    }

    private boolean isAlone(Node node) {
        return cluster.nodes().stream()
                .noneMatch(peer -> !peer.equals(node) && peer.hasActiveSpeaker() && canHear(node, peer));
    }

    private boolean reaches(Node node, Client client) {
        return segment.connects(node.servicePort(), client.port(), Traffic.CLIENT);
    }

    private boolean canHear(Node one, Node other) {
        return segment.connects(one.servicePort(), other.servicePort(), Traffic.CLIENT);
    }

    private static boolean canGossip(Node one, Node other) {
        return one.managementPort().segment().connects(one.managementPort(), other.managementPort(), Traffic.GOSSIP);
    }

    /** For example {@code n1}, {@code n1+n2}, or {@code n2(for n1)} for a stand-in. */
    @Override
    public String toString() {
        return replies.isEmpty()
                ? "none"
                : replies.stream()
                        .map(reply -> reply.node
                                + (reply.mac.equals(reply.node.servicePort().mac())
                                        ? ""
                                        : "(for " + segment.hostOf(reply.mac) + ")"))
                        .collect(Collectors.joining("+"));
    }
}
