package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.diagnosis.snapshot.EndpointInfo;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a split of the cluster network can explain why a Service seems to be unannounced. The side without
 * the API server cannot write a status, and Kubernetes marks its Pods as unready although they still run.
 */
final class SplitCheck {
    static final String REMARK =
            "Gossip has lost a speaker, and a node without access to the API server may be announcing the IP";

    /** The causes that a working Service has if a node beyond a split announces it. */
    private static final Set<ProblemCode> CODES =
            Set.of(ProblemCode.NOT_ANNOUNCED, ProblemCode.NO_ENDPOINTS, ProblemCode.NO_LOCAL_ENDPOINT);

    private final CheckContext context;

    /** The nodes that may be beyond a split, except those that the exclude label keeps from announcing. */
    private final List<NodeInfo> announcers;

    /** The nodes whose unready Pods may be working. They need no speaker to serve a {@code Cluster} Service. */
    private final Set<String> unreachable;

    SplitCheck(CheckContext context) {
        this.context = context;
        Set<String> cutOff = context.nodes.possiblyCutOff();
        boolean ignoresExcludeLabel = context.nodes.ignoresExcludeLabel();
        announcers = context.snapshot.nodes().values().stream()
                .filter(node -> cutOff.contains(node.name()))
                .filter(node -> ignoresExcludeLabel || !node.view().isExcludedByLabel())
                .toList();
        unreachable = context.snapshot.nodes().values().stream()
                .filter(node -> cutOff.contains(node.name()) || !(node.isReady() || node.isShutDown()))
                .map(NodeInfo::name)
                .collect(Collectors.toSet());
    }

    /** Returns whether the Service may work despite this cause, because a node beyond a split announces it. */
    boolean canExplain(ServiceInfo service, Cause cause) {
        if (announcers.isEmpty() || !CODES.contains(cause.code())) {
            return false;
        }
        List<List<LabelSelector>> selectors = Stream.concat(
                        context.election.advertisements(service).stream().map(Layer2Advertisement::nodeSelectors),
                        context.bgp.advertisements(service).stream().map(Advertisement::nodeSelectors))
                .toList();
        return announcers.stream().anyMatch(node -> node.matchesAny(selectors) && mayReachPod(service, node.name()));
    }

    static boolean hasRemark(Cause cause) {
        return cause.text().contains(REMARK);
    }

    private boolean mayReachPod(ServiceInfo service, String node) {
        EndpointInfo endpoints = context.snapshot.endpointInfo(service.key());
        if (endpoints == null) {
            return true;
        }
        return service.isLocal()
                ? endpoints.serving().servingNodes().contains(node)
                        || endpoints.unreadyNodes().contains(node)
                : endpoints.serving().anyServing()
                        || endpoints.unreadyNodes().stream().anyMatch(unreachable::contains);
    }
}
