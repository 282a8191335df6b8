package dev.metallbj.lab.cluster.product;

import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.cluster.Cluster;
import dev.metallbj.lab.cluster.ClusterNode;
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
public final class StayingUsers implements AutoCloseable {
    private static final int CONNECTIONS = 100;

    /** With hash-based placement, this many IPs almost certainly cover all three nodes. */
    private static final int MOST_SERVICES = 15;

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: {name: NAME}
            spec: {type: LoadBalancer, ports: [{port: 80, targetPort: 8080}], selector: {app: my-app}}
            """;

    private final Cluster cluster;
    private final Installation installation;

    /** The announcing node of each IP at the time when the connections were opened. */
    private final Map<String, ClusterNode> entries;

    private final HeldConnections connections;

    private StayingUsers(Cluster cluster, Installation installation, Map<String, ClusterNode> entries) {
        this.cluster = cluster;
        this.installation = installation;
        this.entries = entries;
        this.connections =
                HeldConnections.open(cluster.client(), List.copyOf(entries.keySet()), Installation.PORT, CONNECTIONS);
    }

    /** Opens the connections, and waits until each has received a response. */
    public static StayingUsers connect(Cluster cluster, Installation installation) {
        Map<String, ClusterNode> entries = new LinkedHashMap<>();
        for (int i = 1; entries.size() < cluster.nodes().size(); i++) {
            Check.that(i <= MOST_SERVICES, "an address on each node", entries);
            String ip = address(cluster, "stay-" + i);
            ClusterNode node = installation.awaitAnnouncer(ip);
            // A connection made before kube-proxy knows the IP stays in conntrack without a Pod for minutes.
            installation.get(ip);
            if (!entries.containsValue(node)) {
                entries.put(ip, node);
            }
        }
        StayingUsers users = new StayingUsers(cluster, installation, entries);
        List<String> broken = users.broken();
        if (!broken.isEmpty()) {
            users.close();
        }
        Check.equal("connections that could not be made", List.of(), broken);
        return users;
    }

    private static String address(Cluster cluster, String service) {
        cluster.apiServer().manifests().applyText(SERVICE, "default", Map.of("NAME", service));
        return Check.await(
                        LIMIT,
                        "an address for the Service " + service,
                        () -> ServiceAddresses.of(cluster.kubernetes(), "default", service),
                        addresses -> !addresses.isEmpty())
                .getFirst();
    }

    /** Describes the connections that have broken so far, each with its path and cause. */
    public List<String> broken() {
        return broken(held -> true);
    }

    /** Describes the broken connections that neither entered through the node nor ended at a Pod on it. */
    public List<String> brokenElsewhere(ClusterNode node) {
        return broken(held ->
                !node.equals(entries.get(held.ip())) && !held.answeredBy().equals(node.name()));
    }

    private List<String> broken(Predicate<HeldReport.Held> counts) {
        return connections.settledReport().broken().stream()
                .filter(counts)
                .map(held -> held.ip() + " by " + entries.get(held.ip()) + " to " + held.answeredBy() + ": "
                        + held.failure().orElse(""))
                .toList();
    }

    /** Returns the current announcing node of each IP. */
    public Map<String, ClusterNode> entries() {
        Map<String, ClusterNode> now = new LinkedHashMap<>();
        entries.keySet().forEach(ip -> now.put(ip, installation.awaitAnnouncer(ip)));
        return now;
    }

    /** Returns whether every IP is on the same node as when the connections were opened. */
    public boolean nothingMoved() {
        return entries().equals(entries);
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
