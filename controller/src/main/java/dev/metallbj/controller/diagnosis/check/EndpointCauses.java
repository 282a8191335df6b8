package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.controller.diagnosis.model.NodeHealth;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.problem.SuggestedCommand;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.diagnosis.snapshot.EndpointInfo;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.election.Exclusion;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Explains why a Service has no ready endpoints. Kubernetes marks every Pod of a NotReady node as unready, so such a
 * node is a more likely cause than its Pods.
 */
final class EndpointCauses {
    private EndpointCauses() {}

    static Cause explain(CheckContext context, ServiceInfo service, EndpointInfo endpoints) {
        List<NodeInfo> notReady = endpoints.unreadyNodes().stream()
                .flatMap(name -> Stream.ofNullable(context.snapshot.nodes().get(name)))
                .filter(node -> !node.isReady())
                .sorted(Comparator.comparing(NodeInfo::name))
                .toList();
        if (notReady.isEmpty()) {
            return withoutNode(endpoints);
        }
        List<String> names = notReady.stream().map(NodeInfo::name).toList();
        boolean hasOtherNodes = names.size() < endpoints.unreadyNodes().size();
        if (service.isLocal()
                && endpoints.hasPods()
                && !hasOtherNodes
                && notReady.stream().allMatch(node -> hasFailed(context, node))) {
            return onlyNodesFailed(names);
        }
        // The level stays: Pods that are terminating on a failed node may have been evicted, or scaled to zero.
        Cause cause = withoutNode(endpoints)
                .withRemark((names.size() == 1 ? "Node " : "Nodes ") + Phrases.and(names, "has", "have") + " a "
                        + (endpoints.hasPods() ? "" : "terminating ") + "Pod of the Service, but "
                        + (names.size() == 1 ? "is" : "are") + " NotReady");
        return cause.fix("restore the node or run a Pod on another one: "
                + SuggestedCommand.DESCRIBE_NODE.format(names.getFirst())
                + (hasOtherNodes || !endpoints.hasPods() ? ". Also, " + cause.remedy() : ""));
    }

    private static Cause withoutNode(EndpointInfo endpoints) {
        return endpoints.hasPods()
                ? Cause.warning(ProblemCode.NO_ENDPOINTS, ObjectName.CLUSTER, "no ready endpoints")
                        .fix("check why the Pods that match the selector are not ready: "
                                + SuggestedCommand.LIST_ALL_PODS.format())
                : Cause.note(ProblemCode.SCALED_TO_ZERO, ObjectName.CLUSTER, "no running Pod matches the selector")
                        .fix("unless the workload is scaled to zero, check the selector and the Pods: "
                                + SuggestedCommand.LIST_ENDPOINT_SLICES.format());
    }

    /** A node that was drained first is down for planned maintenance. */
    private static boolean hasFailed(CheckContext context, NodeInfo node) {
        return context.nodes.state(node.name()) == NodeHealth.State.DOWN
                && !node.view().unschedulable();
    }

    /** Continues the problem that {@link Layer2Causes} reported while the Pods still counted as ready. */
    private static Cause onlyNodesFailed(List<String> nodes) {
        String text = nodes.size() == 1
                ? "the only node with a Pod is " + nodes.getFirst() + ", which is down"
                : "the only nodes with a Pod are " + Phrases.and(nodes) + ", which are down";
        return Cause.error(
                        ProblemCode.NO_LOCAL_ENDPOINT,
                        ObjectName.nodes(nodes),
                        "externalTrafficPolicy is Local and " + text)
                .fix("run a Pod on an eligible node, or restore the node and its speaker")
                .withValue(String.join(",", nodes))
                .groupedBy(Exclusion.NO_LIVE_SPEAKER.name().toLowerCase(Locale.ROOT));
    }
}
