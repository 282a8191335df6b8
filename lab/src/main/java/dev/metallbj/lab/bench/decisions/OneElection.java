package dev.metallbj.lab.bench.decisions;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.config.Pool;
import dev.metallbj.election.Decision;
import dev.metallbj.election.Election;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.election.NodeReachability;
import dev.metallbj.election.NodeSnapshot;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.RuleSet;
import dev.metallbj.election.ServiceView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** A JMH benchmark of the election for a new IP, which includes ranking the nodes. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class OneElection {
    private static final IpAddress IP = IpAddress.parse("192.0.2.10");

    /** The number of nodes, all of which are gossip members. */
    @Param({"3", "100"})
    public int nodes = 3;

    private final List<NodeView> views = new ArrayList<>();
    private ServiceView service = service(Set.of("node-1"));
    private Config config = Config.EMPTY;
    private NodeSnapshot snapshot = new NodeSnapshot(List.of(), Members.EVERY_NODE, false, RuleSet.SET_2);
    private Set<String> names = Set.of();

    /** Creates the nodes, one pool and one advertisement. */
    @Setup
    public void populate() {
        for (int i = 1; i <= nodes; i++) {
            String name = "node-" + i;
            views.add(new NodeView(name, Map.of("kubernetes.io/hostname", name), false, false));
        }
        snapshot = new NodeSnapshot(views, Members.EVERY_NODE, false, RuleSet.SET_2);
        names = snapshot.nodeNames();
        NodeReachability reach = new NodeReachability(
                false,
                true,
                List.of(new NodeReachability.ReachableInterface(
                        "eth0", Set.of(IpFamily.values()), List.of(NetworkDigest.containing(IP, 24)))));
        snapshot = snapshot.withMembers(Members.of(names))
                .withReach(names.stream().collect(Collectors.toMap(name -> name, _ -> reach)));
        service = service(names);
        config = new Config(
                List.of(new Pool(
                        "bench", Map.of(), List.of(Cidr.containing(IP, 24).range()), true, false, Optional.empty())),
                List.of(new Layer2Advertisement(
                        "all", List.of(), List.of(), List.of(), List.of(), List.of(), List.of())));
        if (!(elect() instanceof Decision.Announce)) {
            throw new IllegalStateException("no node was elected: " + elect());
        }
    }

    /** Runs one election. The return value prevents dead code elimination. */
    @Benchmark
    public Decision elect() {
        return Election.decide(service, config, snapshot, NodeOrder.of(IP, names));
    }

    private static ServiceView service(Set<String> serving) {
        return new ServiceView(
                "bench",
                "web",
                Map.of("app.kubernetes.io/name", "web"),
                ServiceView.TrafficPolicy.CLUSTER,
                false,
                List.of(IP),
                new Endpoints(true, serving));
    }
}
