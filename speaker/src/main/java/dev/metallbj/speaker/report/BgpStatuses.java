package dev.metallbj.speaker.report;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.crd.bgp.BGPSessionState;
import dev.metallbj.crd.bgp.ServiceBGPStatus;
import dev.metallbj.runtime.report.BatchedWrites;
import dev.metallbj.runtime.report.BoundedText;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** What this node's ServiceBGPStatus and BGPSessionState objects say. They belong to the speaker's Pod. One thread tells; methods return at once. */
public final class BgpStatuses {
    private static final int NAME_DIGITS = 12;

    /**
     * One session.
     *
     * @param state as RFC 4271 names it
     * @param since when it came up, or went down
     * @param reason why it is down; else empty
     */
    public record SessionFacts(Peer peer, String state, boolean bfdUp, int routes, Instant since, String reason) {}

    private final String node;
    private final String nodeLabel;
    private final OwnedObjects<DigestedObject.BgpServiceStatus> services;
    private final OwnedObjects<DigestedObject.BgpSessionStatus> sessions;
    private boolean begun;

    BgpStatuses(
            KubernetesClient client,
            ServiceStatuses.Scope scope,
            Supplier<Owners> owners,
            BatchedWrites.Machine machine) {
        node = scope.node();
        nodeLabel = label(node);
        Supplier<Owners> pod = () -> owners.get().podAlone();
        services = new OwnedObjects<>(
                client,
                DigestedObject.BgpServiceStatus.class,
                DigestedObject.BgpServiceStatus::new,
                scope,
                pod,
                machine);
        sessions = new OwnedObjects<>(
                client,
                DigestedObject.BgpSessionStatus.class,
                DigestedObject.BgpSessionStatus::new,
                scope,
                pod,
                machine);
    }

    /** Every Service has been told of once; before that nothing is written or deleted. May be repeated. */
    public void begin() {
        if (!begun) {
            begun = true;
            services.begin();
            sessions.begin();
        }
    }

    /**
     * The Service with this namespace/name is meant for these peers.
     *
     * @param peers sorted; none = it is not announced here
     */
    public void service(String service, List<String> peers) {
        String name = "bgp-" + BoundedText.hash(node + " " + service, NAME_DIGITS);
        if (peers.isEmpty()) {
            services.drop(name);
        } else {
            services.want(name, () -> content(service, peers));
        }
    }

    public void session(SessionFacts facts) {
        sessions.want(sessionName(facts.peer().name()), () -> content(facts));
    }

    public void noSession(String peer) {
        sessions.drop(sessionName(peer));
    }

    private String sessionName(String peer) {
        return nodeLabel + "-" + BoundedText.hash(node + " " + peer, NAME_DIGITS);
    }

    private OwnedObjects.Content content(String service, List<String> peers) {
        String[] parts = service.split("/", 2);
        return new OwnedObjects.Content(
                Map.of(
                        ServiceBGPStatus.NODE_LABEL,
                        nodeLabel,
                        ServiceBGPStatus.SERVICE_NAMESPACE_LABEL,
                        parts[0],
                        ServiceBGPStatus.SERVICE_NAME_LABEL,
                        parts[1]),
                Map.of(),
                Map.of("node", node, "serviceNamespace", parts[0], "serviceName", parts[1], "peers", peers));
    }

    private OwnedObjects.Content content(SessionFacts facts) {
        Peer.Transport transport = facts.peer().transport();
        String peer = transport
                .address()
                .filter(ip -> !ip.isV4())
                .map(BgpStatuses::writtenOut)
                .orElse(transport.router());
        String bfd = facts.bfdUp() ? "Up" : "Down";
        return new OwnedObjects.Content(
                // The first label tells ours from those that frr-k8s writes.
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
                        BoundedText.of(facts.reason())),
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

    /** All eight groups with dashes between them, as frr-k8s has it: a label may have no colon. */
    private static String writtenOut(IpAddress ip) {
        return HexFormat.of().formatHex(ip.toBytes()).replaceAll("(.{4})(?!$)", "$1-");
    }

    /** Names of interfaces may have characters that labels may not. */
    private static String label(String text) {
        return BoundedText.name(text.replaceAll("[^\\w.-]|^[_.-]|[_.-]$", "x"), BoundedText.MAX_LABEL);
    }
}
