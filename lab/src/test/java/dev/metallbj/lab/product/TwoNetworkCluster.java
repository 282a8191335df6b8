package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.node.ServiceHome;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.probe.ReachabilityChecker;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A cluster of four nodes on two networks, with a client on each network. Every node is the home of one dual-stack
 * Service per network. The assertions use only what the clients see. Use from one thread.
 */
final class TwoNetworkCluster implements AutoCloseable {
    static final int SERVICE_PORT = DualStackService.PORT;

    private static final int NODES = 4;
    private static final String NAMESPACE = "default";

    /** An expected state may be interrupted for this long, because a busy machine delays replies. */
    private static final Duration GLITCH_LIMIT = Duration.ofSeconds(1);

    /** Limits the checks that follow a period to distinguish a glitch at its end from a failure. */
    private static final int MAX_EXTRA_CHECKS = 50;

    private static final String POOL = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: NETWORK}
            spec: {addresses: [V4/26, "V6/120"]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: NETWORK}
            spec: {ipAddressPools: [NETWORK], interfaces: [NETWORK]}
            """;

    /** A network, with the nodes' interface on it and the prefixes of its pool. */
    enum Network {
        /** Also carries gossip and API requests. */
        INTERNAL("eth0", "192.0.2.", "2001:db8:100::1:"),
        PUBLIC("eth1", "203.0.113.", "2001:db8:100::2:");

        final String interfaceName;
        private final String v4Prefix;
        private final String v6Prefix;

        Network(String interfaceName, String v4Prefix, String v6Prefix) {
            this.interfaceName = interfaceName;
            this.v4Prefix = v4Prefix;
            this.v6Prefix = v6Prefix;
        }
    }

    /** One IP of a Service, and the node that announces it when a test starts. */
    record ServiceIp(String service, IpAddress address, Network network, LabNode home) {}

    /**
     * What a client saw of one IP.
     *
     * @param announcers the nodes whose MACs were in the ARP or NDP replies
     * @param server the node that served a datagram, which follows the client's neighbor cache
     */
    record Observation(ServiceIp ip, Set<LabNode> announcers, Optional<LabNode> server) {
        /** Whether exactly one node announces the IP, and the client's traffic reaches that node. */
        boolean isServed() {
            return server.isPresent() && announcers.equals(Set.of(server.get()));
        }

        boolean isServedBy(LabNode node) {
            return isServed() && announcers.contains(node);
        }

        boolean isAtHome() {
            return isServedBy(ip.home());
        }

        boolean hasMoved() {
            return isServed() && !isAtHome();
        }

        boolean isAnnouncedAwayFromHome() {
            return !Set.of(ip.home()).containsAll(announcers);
        }

        @Override
        public String toString() {
            return "%s (%s) is announced by %s and served by %s"
                    .formatted(
                            ip.address(),
                            ip.service(),
                            announcers,
                            server.map(LabNode::name).orElse("no node"));
        }
    }

    private final ProductFixture product;
    private final Lab lab;
    private final NetworkSegment publicSegment;
    private final ClientHost publicClient;
    private final Map<Network, ReachabilityChecker> surveys = new EnumMap<>(Network.class);
    private final List<ServiceIp> ips = new ArrayList<>();
    private final Map<ComponentProcess, Integer> logSizesAtReset = new HashMap<>();

    private TwoNetworkCluster(ProductFixture product) {
        this.product = product;
        this.lab = product.lab();
        this.publicSegment = NetworkSegment.createAdditional(lab.run(), "public");
        Host visitor = publicSegment.addClient("visitor", 1);
        for (int i = 0; i < NODES; i++) {
            connectToPublicNetwork(i, visitor);
        }
        this.publicClient = new ClientHost(visitor, lab.run());
        surveys.put(Network.INTERNAL, new ReachabilityChecker(lab.client(), SERVICE_PORT));
        surveys.put(Network.PUBLIC, new ReachabilityChecker(publicClient, SERVICE_PORT));
        surveys.values().forEach(lab.run()::onClose);
        for (Network network : Network.values()) {
            Map<String, String> values =
                    Map.of("NETWORK", network.interfaceName, "V4", network.v4Prefix + 0, "V6", network.v6Prefix + 0);
            lab.apiServer().manifests().applyText(POOL, lab.namespace(), values);
            for (int i = 0; i < NODES; i++) {
                LabNode home = lab.nodes().get(i);
                ips.addAll(createService(network.interfaceName + "-" + home.name(), network, i + 1, home));
            }
        }
    }

    /** The node gets an address in the pool's subnet, by which speakers know that they share the network. */
    private void connectToPublicNetwork(int index, Host visitor) {
        Host host = lab.nodes().get(index).host();
        publicSegment.addInterface(host, Network.PUBLIC.interfaceName, AddressPlan.node(index, 1));
        String device = " dev " + Network.PUBLIC.interfaceName;
        host.namespace()
                .ipBatch(List.of(
                        "addr add " + Network.PUBLIC.v4Prefix + (101 + index) + "/25" + device,
                        "addr add " + Network.PUBLIC.v6Prefix + (101 + index) + "/112" + device + " nodad",
                        "route add " + visitor.addresses().v4() + device,
                        "route add " + visitor.addresses().v6() + device));
    }

    static TwoNetworkCluster start() {
        ProductFixture product = ProductFixture.start(Lab.withSharedApiServer().nodes(NODES));
        try {
            return new TwoNetworkCluster(product);
        } catch (RuntimeException | Error e) {
            product.close();
            throw e;
        }
    }

    /**
     * Creates a Service with an endpoint on every node, and returns its two IPs.
     *
     * @param number the last part of both IPs, below 64
     */
    List<ServiceIp> createService(String name, Network network, int number, LabNode home) {
        var service = new DualStackService(
                NAMESPACE,
                name,
                IpAddress.parse(network.v4Prefix + number),
                IpAddress.parse(network.v6Prefix + number));
        service.create(lab, "Cluster");
        product.serveEverywhere(NAMESPACE, name);
        return service.ips().stream()
                .map(ip -> new ServiceIp(name, ip, network, home))
                .toList();
    }

    void deleteService(String name) {
        lab.kubernetes().services().inNamespace(NAMESPACE).withName(name).delete();
    }

    ProductFixture product() {
        return product;
    }

    NetworkSegment segment(Network network) {
        return network == Network.PUBLIC ? publicSegment : lab.segment();
    }

    MacAddress publicClientMac() {
        return publicClient.mac();
    }

    List<ServiceIp> ips() {
        return List.copyOf(ips);
    }

    List<ServiceIp> ips(Predicate<ServiceIp> filter) {
        return ips.stream().filter(filter).toList();
    }

    /** Ends all faults, restarts stopped speakers and moves every IP back to its home. */
    void reset() {
        heal();
        for (LabNode node : lab.nodes()) {
            node.host().plugIn();
            node.setUnschedulable(false);
            node.setCondition("Ready", "True");
            if (!product.speaker(node).process().isAlive()) {
                product.startSpeaker(node);
            }
        }
        product.awaitReady();
        product.awaitMembers(NODES);
        product.resetFailoverTimes();
        await("every IP is served after the previous faults", ips, TIMEOUT, Observation::isServed);
        moveHome(observe(ips).stream()
                .filter(seen -> !seen.isAtHome())
                .map(Observation::ip)
                .toList());
        await("every IP is back at its home", ips, TIMEOUT, Observation::isAtHome);
        product.speakers()
                .forEach(speaker -> logSizesAtReset.put(speaker, speaker.log().size()));
    }

    /** Lets both networks forward all frames again. */
    void heal() {
        publicSegment.heal();
        lab.segment().heal();
    }

    /** Requests, as a user would, that these IPs move to their home nodes. */
    void moveHome(Collection<ServiceIp> moved) {
        Map<String, LabNode> homes = new LinkedHashMap<>();
        moved.forEach(ip -> homes.put(ip.service(), ip.home()));
        homes.forEach((service, home) -> ServiceHome.set(lab.kubernetes(), NAMESPACE, service, home));
    }

    /** Checks each IP once, from the client on its network. */
    List<Observation> observe(List<ServiceIp> checked) {
        List<Observation> observations = new ArrayList<>();
        surveys.forEach((network, survey) -> {
            List<ServiceIp> onNetwork =
                    checked.stream().filter(ip -> ip.network() == network).toList();
            if (!onNetwork.isEmpty()) {
                var results =
                        survey.check(onNetwork.stream().map(ServiceIp::address).toList());
                onNetwork.forEach(ip -> observations.add(observation(ip, requireNonNull(results.get(ip.address())))));
            }
        });
        return observations;
    }

    private Observation observation(ServiceIp ip, ReachabilityChecker.Result result) {
        Set<LabNode> announcers = result.macs().stream()
                .map(mac -> lab.nodeWithMac(mac).orElseThrow())
                .collect(Collectors.toSet());
        return new Observation(ip, announcers, result.server().map(lab::node));
    }

    /** Asserts that all IPs meet the expectation in a check that starts within the limit. */
    void await(String expectation, List<ServiceIp> checked, Duration limit, Predicate<Observation> expected) {
        assertTrue(!checked.isEmpty(), "no IP to check");
        long start = System.nanoTime();
        List<Observation> wrong;
        do {
            wrong = observe(checked).stream().filter(expected.negate()).toList();
        } while (!wrong.isEmpty() && System.nanoTime() - start < limit.toNanos());
        if (!wrong.isEmpty()) {
            fail(failure(expectation + " within " + limit.toMillis() + " ms", wrong));
        }
        if (limit.compareTo(TIMEOUT) < 0) {
            System.out.println(expectation + ": after " + (System.nanoTime() - start) / 1_000_000 + " ms");
        }
    }

    /** Asserts that each IP meets the expectation throughout the period, apart from short glitches. */
    void assertHolds(String expectation, List<ServiceIp> checked, Duration period, Predicate<Observation> expected) {
        long end = System.nanoTime() + period.toNanos();
        assertHolds(expectation, checked, () -> System.nanoTime() - end >= 0, expected);
    }

    /** Asserts that each IP meets the expectation until a condition is true, apart from short glitches. */
    void assertHolds(
            String expectation, List<ServiceIp> checked, BooleanSupplier isOver, Predicate<Observation> expected) {
        assertTrue(!checked.isEmpty(), "no IP to check");
        Map<ServiceIp, Long> wrongSince = new HashMap<>();
        int extraChecks = 0;
        while (!isOver.getAsBoolean() || !wrongSince.isEmpty() && extraChecks++ < MAX_EXTRA_CHECKS) {
            long now = System.nanoTime();
            List<Observation> wrong = new ArrayList<>();
            for (Observation seen : observe(checked)) {
                if (expected.test(seen)) {
                    wrongSince.remove(seen.ip());
                } else if (now - wrongSince.computeIfAbsent(seen.ip(), _ -> now) > GLITCH_LIMIT.toNanos()) {
                    wrong.add(seen);
                }
            }
            if (!wrong.isEmpty()) {
                fail(failure(expectation, wrong));
            }
        }
        assertTrue(wrongSince.isEmpty(), () -> "expected that " + expectation + ", but IPs keep flapping");
    }

    /** Asserts that all IPs are served by their home nodes within the limit, and no other node ever replies for one. */
    void awaitHomeWithoutMoves(List<ServiceIp> checked, Duration limit) {
        await("every IP is served by its home node", checked, limit, seen -> {
            if (seen.isAnnouncedAwayFromHome()) {
                fail(failure("only the home node announces an IP", List.of(seen)));
            }
            return seen.isAtHome();
        });
    }

    private String failure(String expectation, List<Observation> wrong) {
        StringBuilder text = new StringBuilder("expected that " + expectation + ", but:");
        wrong.forEach(seen -> text.append("\n  ").append(seen));
        String service = wrong.getFirst().ip().service();
        for (ComponentProcess speaker : product.speakers()) {
            List<String> lines = speaker.log().stream()
                    .skip(logSizesAtReset.getOrDefault(speaker, 0))
                    .filter(line -> !line.event().equals("gratuitousBurst"))
                    .map(LogLine::text)
                    .filter(line -> line.contains(service) || !line.contains(NAMESPACE + "/eth"))
                    .toList();
            text.append("\nthe log of ")
                    .append(speaker)
                    .append(", without other Services than ")
                    .append(service)
                    .append(":");
            lines.stream()
                    .skip(Math.max(0, lines.size() - 20))
                    .forEach(line -> text.append("\n").append(line));
        }
        return text.toString();
    }

    @Override
    public void close() {
        product.close();
    }
}
