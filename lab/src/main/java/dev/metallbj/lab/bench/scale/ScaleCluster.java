package dev.metallbj.lab.bench.scale;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.apiserver.RequestKinds;
import dev.metallbj.lab.bench.fixture.AddressWatch;
import dev.metallbj.lab.bench.fixture.AnnouncementCounter;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.fixture.ParallelWrites;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.gossipnodes.GossipOnlyNodes;
import dev.metallbj.lab.gossipnodes.L2StatusWriter;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A large cluster with one real speaker; the other speakers only gossip. No Service has a home node, and the controller
 * is stopped once all have IPs.
 *
 * <p>Any node may announce most Services. Those of a second pool are restricted to the real node and one other, the
 * twin, so that the twin's failure moves many IPs to the real speaker. Not thread-safe.
 */
final class ScaleCluster implements AutoCloseable {
    private static final String PAIRS = "pairs";
    private static final String SHARED_POOL = "198.19.128.0/17";
    private static final String PAIRS_FIRST = "198.19.0.1";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final String NETWORK_UNAVAILABLE = "NetworkUnavailable";

    /** The speaker has finished once it sends no request for this long. */
    private static final Duration QUIET_PERIOD = Duration.ofSeconds(3);

    private static final String POOLS = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: shared}
            spec: {addresses: [SHARED_POOL], serviceAllocation: {priority: 1, namespaces: [many]}}
            ---
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: pairs}
            spec: {addresses: [PAIRS_POOL], serviceAllocation: {priority: 1, namespaces: [pairs]}}
            """;

    private static final String ADVERTISEMENTS = """
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: shared}
            spec: {ipAddressPools: [shared]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: pairs}
            spec:
              ipAddressPools: [pairs]
              nodeSelectors: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [REAL, TWIN]}]}]
            """;

    private final Lab lab;
    private final LabNode real;
    private final GossipOnlyNodes gossipOnlyNodes;
    private final LabNode twin;
    private final Map<String, String> sharedIps = new HashMap<>();
    private final Map<String, String> pairs = new HashMap<>();

    /** The candidate nodes of each IP, winner first. Precomputed, so that hashing does not disturb the measurement. */
    private final Map<String, List<String>> orders = new HashMap<>();

    private Optional<ComponentProcess> speaker = Optional.empty();

    private ScaleCluster(Lab lab, int nodes) {
        this.lab = lab;
        this.real = lab.nodes().getFirst();
        this.gossipOnlyNodes = new GossipOnlyNodes(lab, nodes - 1);
        this.twin = gossipOnlyNodes.nodes().getFirst();
    }

    /**
     * Starts the cluster, and returns once all Services have IPs and statuses and the real speaker announces its share.
     *
     * @param services the total in all namespaces
     * @param nodes the number of nodes, including the real one
     * @param moving the number of Services that move from the twin to the real speaker when the twin fails
     */
    static ScaleCluster start(int services, int nodes, int moving, Progress progress) {
        Lab lab = Lab.builder()
                .nodes(1)
                .withoutDataPath()
                .audited()
                .crds(ProjectFiles.get("crds/manifests"))
                .onProgress(progress::step)
                .start();
        try {
            progress.step("registering " + nodes + " nodes");
            ScaleCluster cluster = new ScaleCluster(lab, nodes);
            cluster.assign(services, moving, progress);
            progress.step("writing the statuses of the other speakers");
            cluster.writeStatuses(cluster.gossipOnlyNodes.nodes());
            progress.step("starting " + nodes + " speakers");
            cluster.gossipOnlyNodes.startAll();
            cluster.startSpeaker();
            cluster.gossipOnlyNodes.awaitConvergence(nodes - 1);
            return cluster;
        } catch (RuntimeException | Error e) {
            lab.close();
            throw e;
        }
    }

    private void assign(int services, int moving, Progress progress) {
        List<String> addresses = pairAddresses(moving);
        lab.apiServer()
                .manifests()
                .applyText(
                        POOLS,
                        lab.namespace(),
                        Map.of(
                                "SHARED_POOL",
                                SHARED_POOL,
                                "PAIRS_POOL",
                                addresses.getFirst() + "-" + addresses.getLast()));
        progress.step("creating " + services + " Services");
        ManyServices.empty(lab, PAIRS).grow(addresses.size());
        ManyServices.empty(lab).grow(services - addresses.size());
        ComponentProcess controller = lab.startController();
        awaitAddresses(PAIRS, addresses.size(), pairs);
        awaitAddresses(ManyServices.NAMESPACE, services - addresses.size(), sharedIps);
        sharedIps.values().forEach(ip -> orders.put(ip, order(ip, all())));
        pairs.values().forEach(ip -> orders.put(ip, order(ip, pair())));
        controller.stop();
        // Apply these last. The controller would pick gossip-only nodes as home nodes, which they do not implement.
        lab.apiServer()
                .manifests()
                .applyText(ADVERTISEMENTS, lab.namespace(), Map.of("REAL", real.name(), "TWIN", twin.name()));
    }

    /** Returns consecutive IPs, just enough for the twin to win {@code moving} of them. */
    private List<String> pairAddresses(int moving) {
        List<String> addresses = new ArrayList<>();
        IpAddress next = IpAddress.parse(PAIRS_FIRST);
        for (int twins = 0; twins < moving; next = next.next()) {
            addresses.add(next.toString());
            if (order(next.toString(), pair()).getFirst().equals(twin.name())) {
                twins++;
            }
        }
        return addresses;
    }

    private void awaitAddresses(String namespace, int count, Map<String, String> into) {
        AddressWatch.await(lab, namespace, count, TIMEOUT)
                .forEach((service, address) -> into.put(service, address.ip()));
    }

    /** Writes the statuses that the twin's speaker would have written after rejoining. */
    void writeStatusesOfTwin() {
        writeStatuses(List.of(twin));
    }

    /** Writes a status for each Service that one of these gossip-only nodes would announce. */
    private void writeStatuses(List<LabNode> nodes) {
        L2StatusWriter statuses = new L2StatusWriter(lab.kubernetes(), lab.namespace());
        List<Runnable> writes = new ArrayList<>();
        for (LabNode node : nodes) {
            sharedIps.forEach((service, ip) -> {
                if (winner(ip).equals(node.name())) {
                    writes.add(() -> statuses.write(node, ManyServices.NAMESPACE, service));
                }
            });
            pairs.forEach((service, ip) -> {
                if (winner(ip).equals(node.name())) {
                    writes.add(() -> statuses.write(node, PAIRS, service));
                }
            });
        }
        ParallelWrites.forEach(0, writes.size(), i -> writes.get(i).run());
    }

    private List<String> all() {
        List<String> names = new ArrayList<>(List.of(real.name()));
        gossipOnlyNodes.nodes().forEach(node -> names.add(node.name()));
        return names;
    }

    private List<String> pair() {
        return List.of(real.name(), twin.name());
    }

    private static List<String> order(String ip, List<String> nodes) {
        return NodeOrder.of(IpAddress.parse(ip), nodes).nodes();
    }

    private String winner(String ip) {
        return orders.getOrDefault(ip, List.of()).getFirst();
    }

    /** Returns the IPs that the real speaker announces while the given nodes have no speaker. */
    Set<String> share(Set<String> gone) {
        Set<String> share = new HashSet<>();
        orders.forEach((ip, nodes) -> {
            if (nodes.stream()
                    .filter(node -> !gone.contains(node))
                    .findFirst()
                    .filter(real.name()::equals)
                    .isPresent()) {
                share.add(ip);
            }
        });
        return share;
    }

    Lab lab() {
        return lab;
    }

    GossipOnlyNodes gossipOnlyNodes() {
        return gossipOnlyNodes;
    }

    /** Returns the other node that may announce the second pool. */
    LabNode twin() {
        return twin;
    }

    ComponentProcess speaker() {
        return speaker.orElseThrow();
    }

    /**
     * Starts the real speaker, and waits until it announces its share. A rejoining speaker regains its rank only when
     * that would move no IP, so the node is marked NetworkUnavailable until the speaker has joined.
     */
    void startSpeaker() {
        real.setCondition(NETWORK_UNAVAILABLE, "True");
        ComponentProcess starting = lab.startSpeaker(real);
        speaker = Optional.of(starting);
        int nodes = gossipOnlyNodes.nodes().size() + 1;
        Await.require(
                POLL_INTERVAL,
                TIMEOUT,
                () -> starting.members("alive") == nodes,
                () -> "the speaker sees " + starting.members("alive") + " members alive, not " + nodes);
        awaitQuiet();
        real.setCondition(NETWORK_UNAVAILABLE, "False");
        awaitShare(Set.of());
    }

    /** Waits until the real speaker announces its share for the case that the given nodes have no speaker. */
    void awaitShare(Set<String> gone) {
        AnnouncementCounter.await(share(gone).size(), TIMEOUT, List.of(speaker()));
    }

    /** Returns the real speaker's API requests so far. */
    RequestKinds requests() {
        return lab.apiServer().requestsOf(lab.user(ComponentProcess.Kind.SPEAKER));
    }

    /** Waits until the real speaker stops sending API requests, and returns its requests so far. */
    RequestKinds awaitQuiet() {
        return Await.settled(QUIET_PERIOD, TIMEOUT, this::requests);
    }

    @Override
    public void close() {
        lab.close();
    }
}
