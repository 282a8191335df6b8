package dev.metallbj.lab.cluster.product;

import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.cluster.ClusterNode;
import dev.metallbj.lab.cluster.LocalCluster;
import dev.metallbj.lab.demo.Check;
import dev.metallbj.lab.probe.HeldConnections;
import dev.metallbj.lab.probe.HeldReport;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Holds 100 open connections to the sample application, through one IP on each node. The Services that it creates
 * remain after it is closed. Not thread-safe.
 */
public final class LongLivedClients implements AutoCloseable {
    private static final int CONNECTIONS = 100;

    /** With hash-based placement, this many IPs almost certainly cover all three nodes. */
    private static final int MAX_SERVICES = 15;

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: {name: NAME}
            spec: {type: LoadBalancer, ports: [{port: 80, targetPort: 8080}], selector: {app: my-app}}
            """;

    private final LocalCluster cluster;
    private final Installation installation;

    /** The announcing node of each IP at the time when the connections were opened. */
    private final Map<String, ClusterNode> announcers;

    private final HeldConnections connections;

    private LongLivedClients(LocalCluster cluster, Installation installation, Map<String, ClusterNode> announcers) {
        this.cluster = cluster;
        this.installation = installation;
        this.announcers = announcers;
        this.connections = HeldConnections.open(
                cluster.client(), List.copyOf(announcers.keySet()), Installation.PORT, CONNECTIONS);
    }

    /** Opens the connections, and waits until each has received a response. */
    public static LongLivedClients connect(LocalCluster cluster, Installation installation) {
        Map<String, ClusterNode> announcers = new LinkedHashMap<>();
        for (int i = 1; announcers.size() < cluster.nodes().size(); i++) {
            Check.that(i <= MAX_SERVICES, "an IP on each node", announcers);
            String ip = createService(cluster, "stay-" + i);
            ClusterNode node = installation.awaitAnnouncer(ip);
            // A connection made before kube-proxy knows the IP stays in conntrack without a Pod for minutes.
            installation.get(ip);
            if (!announcers.containsValue(node)) {
                announcers.put(ip, node);
            }
        }
        LongLivedClients clients = new LongLivedClients(cluster, installation, announcers);
        List<String> broken = clients.broken();
        if (!broken.isEmpty()) {
            clients.close();
        }
        Check.equal("connections that failed to open", List.of(), broken);
        return clients;
    }

    private static String createService(LocalCluster cluster, String service) {
        cluster.apiServer().manifests().applyText(SERVICE, "default", Map.of("NAME", service));
        return Check.await(
                        TIMEOUT,
                        "an IP for the Service " + service,
                        () -> ServiceAddresses.of(cluster.kubernetes(), "default", service),
                        addresses -> !addresses.isEmpty())
                .getFirst();
    }

    /** Describes the connections that have broken so far, each with its path and cause. */
    public List<String> broken() {
        return broken(held -> true);
    }

    /** Describes the broken connections that neither entered through the node nor ended at a Pod on it. */
    public List<String> brokenOnOtherNodes(ClusterNode node) {
        return broken(held ->
                !node.equals(announcers.get(held.ip())) && !held.answeredBy().equals(node.name()));
    }

    private List<String> broken(Predicate<HeldReport.Held> counts) {
        return connections.settledReport().broken().stream()
                .filter(counts)
                .map(held -> held.ip() + " by " + announcers.get(held.ip()) + " to " + held.answeredBy() + ": "
                        + held.failure().orElse(""))
                .toList();
    }

    /** Returns the current announcing node of each IP. */
    public Map<String, ClusterNode> announcers() {
        Map<String, ClusterNode> now = new LinkedHashMap<>();
        announcers.keySet().forEach(ip -> now.put(ip, installation.awaitAnnouncer(ip)));
        return now;
    }

    /** Returns whether every IP is on the same node as when the connections were opened. */
    public boolean noIpMoved() {
        return announcers().equals(announcers);
    }

    @Override
    public String toString() {
        return connections.report() + " by " + cluster.nodes().size() + " nodes";
    }

    @Override
    public void close() {
        connections.close();
    }
}
