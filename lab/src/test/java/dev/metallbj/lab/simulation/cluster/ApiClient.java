package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.config.Config;
import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.LabelSelector.Operator;
import dev.metallbj.config.LabelSelector.Requirement;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.Layer2Advertisement.PreferredNodes;
import dev.metallbj.config.Pool;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.ServiceView;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import dev.metallbj.runtime.report.Move;
import dev.metallbj.runtime.report.NodeReport.Problem;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Edits single objects in a simulated cluster and reads what its speakers report, as a user does with kubectl. Services
 * are in the default namespace. Not thread-safe.
 */
public final class ApiClient {
    private static final String NAMESPACE = "default";

    private final Cluster cluster;

    public ApiClient(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Gives the pool another range. Call it before the speakers start. */
    public void setPool(IpRange range) {
        cluster.setConfig(new Config(
                List.of(new Pool("pool", Map.of(), List.of(range), true, false, Optional.empty())),
                cluster.config().advertisements()));
    }

    /** Names the node in the advertisement's {@code preferredNodeSelectors}. Call it before the speakers start. */
    public void prefer(String node) {
        cluster.editNode(
                cluster.node(node),
                view -> new NodeView(node, Map.of("preferred", "true"), false, false, view.addresses()));
        LabelSelector selector = new LabelSelector(List.of(new Requirement("preferred", Operator.IN, Set.of("true"))));
        cluster.setConfig(new Config(
                cluster.config().pools(),
                List.of(new Layer2Advertisement(
                        "all",
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(new PreferredNodes(1, selector))))));
    }

    /** Creates or replaces a Service without a home node, with ready Pods on these nodes. */
    public void apply(String name, IpAddress ip, TrafficPolicy policy, boolean sharesIp, Collection<String> nodes) {
        placePods(name, nodes, nodes);
        cluster.api()
                .update(state().withService(new ServiceView(
                        NAMESPACE,
                        name,
                        Map.of(),
                        policy,
                        sharesIp,
                        List.of(ip),
                        cluster.controlPlane().endpoints(key(name)))));
    }

    public void delete(String name) {
        cluster.api().update(state().withoutService(key(name)));
    }

    /** Changes the Service's endpoints at once. The Pods that serve but are not ready are terminating. */
    public void setPods(String name, Collection<String> serving, Collection<String> ready) {
        placePods(name, serving, ready);
        cluster.controlPlane().sync();
    }

    /** Annotates the Service with a home node. An empty name removes the home node. */
    public void setHome(String name, String node) {
        Optional<HomeNode> home = HomeNode.parse(node, state().revision() + 1);
        cluster.api().update(state().withService(state().service(key(name)).withHome(home)));
    }

    /** The Service's home node, or an empty string. */
    public String home(String name) {
        return state().service(key(name)).home().map(HomeNode::name).orElse("");
    }

    /** The nodes that have a ServiceL2Status for the Service. */
    public Set<String> statusNodes(String name) {
        return cluster.api().statuses().nodes(key(name));
    }

    /** The nodes that list the Service in {@code servicesAwayFromHome}. */
    public Set<String> awayFromHomeNodes(String name) {
        return cluster.api().awayFromHome().nodes(key(name));
    }

    /** The moves that the node's running speaker has described in Events. */
    public List<Move> moveEvents(Node node) {
        return process(node).reporter().moves();
    }

    /** The Warning Events of the running speakers on Services, as {@code NAMESPACE/NAME REASON: MESSAGE}. */
    public List<String> warningEvents() {
        return cluster.nodes().stream()
                .flatMap(node -> process(node).reporter().serviceWarnings().stream())
                .toList();
    }

    /** The kinds of the problems that the node's running speaker reports. */
    public List<String> problems(Node node) {
        return process(node).reporter().currentProblems().stream()
                .map(Problem::kind)
                .toList();
    }

    /** Whether gossip on any node suspects this node's speaker. */
    public boolean isSuspected(String name) {
        return cluster.nodes().stream().anyMatch(node -> process(node).group().status(name) == Status.SUSPECT);
    }

    private void placePods(String name, Collection<String> serving, Collection<String> ready) {
        List<String> pods = cluster.controlPlane().pods(key(name));
        pods.clear();
        pods.addAll(serving);
        List<String> terminating = cluster.controlPlane().terminatingPods(key(name));
        terminating.clear();
        serving.stream().filter(node -> !ready.contains(node)).forEach(terminating::add);
    }

    private static SpeakerProcess process(Node node) {
        return (SpeakerProcess) node.speaker().orElseThrow();
    }

    private ApiState state() {
        return cluster.api().state();
    }

    private static String key(String name) {
        return NAMESPACE + "/" + name;
    }
}
