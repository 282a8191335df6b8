package dev.metallbj.speaker.status;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.crd.bgp.BGPSessionState;
import dev.metallbj.crd.bgp.ServiceBGPStatus;
import dev.metallbj.runtime.report.BoundedText;
import dev.metallbj.speaker.status.StatusDigest.BgpServiceStatus;
import dev.metallbj.speaker.status.StatusDigest.BgpSessionStatus;
import dev.metallbj.speaker.status.StatusSynchronizer.Content;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Writes this node's ServiceBGPStatus and BGPSessionState objects, which the speaker's Pod owns. Thread-safe; the
 * methods return immediately.
 */
public final class BgpStatuses {
    private static final int NAME_DIGITS = 12;

    /**
     * The state of one session.
     *
     * @param state its name in RFC 4271
     * @param since when it last came up or went down
     * @param reason why it is down, or empty if it is not
     */
    public record SessionSummary(Peer peer, String state, boolean bfdUp, int routes, Instant since, String reason) {}

    private final String node;
    private final String nodeLabel;
    private final StatusSynchronizer<BgpServiceStatus> services;
    private final StatusSynchronizer<BgpSessionStatus> sessions;

    BgpStatuses(StatusSynchronizer.Context context, Supplier<Owners> owners) {
        node = context.node();
        nodeLabel = label(node);
        Supplier<Owners> pod = () -> owners.get().podOnly();
        services = new StatusSynchronizer<>(context, BgpServiceStatus.class, pod);
        sessions = new StatusSynchronizer<>(context, BgpSessionStatus.class, pod);
    }

    /**
     * Starts to write and delete objects. Call it after every Service has been reported; further calls have no effect.
     */
    public void start() {
        services.start();
        sessions.start();
    }

    /** See {@link StatusSynchronizer#restart}. */
    void restart() {
        services.restart();
        sessions.restart();
    }

    /**
     * Sets the peers to which a Service, given by namespace/name, is advertised.
     *
     * @param peers sorted names; empty if this node does not announce the Service
     */
    public void putService(String service, List<String> peers) {
        String name = "bgp-" + BoundedText.hash(node + " " + service, NAME_DIGITS);
        if (peers.isEmpty()) {
            services.remove(name);
        } else {
            services.put(name, () -> StatusDigest.serviceContent(node, service, "peers", peers));
        }
    }

    public void putSession(SessionSummary facts) {
        sessions.put(sessionName(facts.peer().name()), () -> content(facts));
    }

    public void removeSession(String peer) {
        sessions.remove(sessionName(peer));
    }

    private String sessionName(String peer) {
        return nodeLabel + "-" + BoundedText.hash(node + " " + peer, NAME_DIGITS);
    }

    private Content content(SessionSummary facts) {
        Peer.Transport transport = facts.peer().transport();
        String peer = transport
                .address()
                .filter(ip -> !ip.isV4())
                .map(BgpStatuses::expanded)
                .orElse(transport.router());
        String bfd = facts.bfdUp() ? "Up" : "Down";
        return new Content(
                // The first label distinguishes these objects from those of frr-k8s.
                Map.of(
                        ServiceBGPStatus.NODE_LABEL,
                        nodeLabel,
                        BGPSessionState.NODE_LABEL,
                        nodeLabel,
                        BGPSessionState.PEER_LABEL,
                        label(peer),
                        BGPSessionState.VRF_LABEL,
                        label(transport.vrf())),
                Map.of(
                        BGPSessionState.PEER_ANNOTATION,
                        facts.peer().name(),
                        BGPSessionState.ROUTES_ANNOTATION,
                        Integer.toString(facts.routes()),
                        BGPSessionState.SINCE_ANNOTATION,
                        facts.since().toString(),
                        BGPSessionState.REASON_ANNOTATION,
                        BoundedText.message(facts.reason())),
                Map.of(
                        "node",
                        node,
                        "peer",
                        peer,
                        "vrf",
                        transport.vrf(),
                        "bgpStatus",
                        facts.state(),
                        "bfdStatus",
                        facts.peer().bfd().isPresent() ? bfd : "N/A"));
    }

    /**
     * Returns all eight groups of an IPv6 address joined by dashes, as frr-k8s does, because a label cannot contain
     * colons.
     */
    private static String expanded(IpAddress ip) {
        return HexFormat.of().formatHex(ip.toBytes()).replaceAll("(.{4})(?!$)", "$1-");
    }

    /** Replaces the characters that an interface name may contain but a label value may not. */
    private static String label(String text) {
        return BoundedText.name(text.replaceAll("[^\\w.-]|^[_.-]|[_.-]$", "x"), BoundedText.MAX_LABEL);
    }
}
