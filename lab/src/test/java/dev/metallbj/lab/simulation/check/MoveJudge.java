package dev.metallbj.lab.simulation.check;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.simulation.cluster.ApiState;
import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Layout;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.fault.Fault;
import dev.metallbj.lab.simulation.fault.FaultInjector;
import dev.metallbj.lab.simulation.fault.FaultKind;
import dev.metallbj.lab.simulation.network.Client;
import dev.metallbj.lab.simulation.network.Network;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Decides from the injected faults whether an IP may move from one node to another now. */
final class MoveJudge {
    /** How long after its end a fault can still cause a move. */
    static final long AFTEREFFECT = 6 * Scheduler.SECOND;

    /** The classes of moves. */
    enum Verdict {
        /** The old node had a fault, or the API asked for the move. */
        JUSTIFIED,
        /** The old node is healthy, but the new one may be unable to know that. MetalLB sets the limit. */
        COUNTED,
        FORBIDDEN
    }

    private final Cluster cluster;
    private final FaultInjector faults;
    private final Network serviceNetwork;

    MoveJudge(Cluster cluster, FaultInjector faults) {
        this.cluster = cluster;
        this.faults = faults;
        this.serviceNetwork = cluster.layout().serviceNetwork();
    }

    Verdict judge(String service, Client client, Node from, Node to) {
        boolean lacksProof = lacksProof(from, to);
        if (isRequested(service, from, to)
                || !Connectivity.reaches(from, client)
                || (lacksProof && recently(to, MoveJudge::cutsOffGroup))
                || isDisabled(from)
                || hasLostClusterNetwork(service, from)
                || (lacksProof && isSilenced(from))) {
            return Verdict.JUSTIFIED;
        }
        Predicate<Fault> misleads = fault -> fault.impairsGossip() && fault.kind() != FaultKind.SWITCH_OFF;
        boolean isUncertain = isDisabled(to)
                || to.timeSinceFirstList() <= AFTEREFFECT
                || (lacksProof && (recently(from, misleads) || recently(to, misleads)))
                || (lacksProof && serviceNetwork != Network.ETH0 && recently(to, Fault::impairsGossip));
        return isUncertain ? Verdict.COUNTED : Verdict.FORBIDDEN;
    }

    /**
     * Whether a speaker that begins to announce the IP acts on an outdated Service, although gossip works and the old
     * node is healthy and has read the current one. Nothing excuses that, not even the new node's own recent fault.
     */
    boolean actsOnOutdatedView(IpAddress ip, Node from, Node to) {
        ApiState current = cluster.api().state();
        List<String> services = cluster.servicesOf(ip);
        Predicate<Node> isUpToDate = node -> services.stream()
                .allMatch(service -> node.speaker()
                        .map(speaker -> speaker.view().services().get(service))
                        .equals(Optional.ofNullable(current.services().get(service))));
        boolean shouldStay = services.stream().noneMatch(service -> current.isEligible(to.name(), service))
                || current.service(services.getFirst())
                        .home()
                        .filter(home -> home.name().equals(from.name()))
                        .isPresent();
        return shouldStay
                && isUpToDate.test(from)
                && !isUpToDate.test(to)
                && services.stream().allMatch(service -> current.isEligible(from.name(), service))
                && !cluster.controlPlane().wasNotReadyWithin(AFTEREFFECT, from.name())
                && !recently(from, fault -> disables(fault) || silences(fault) || fault.kind() == FaultKind.CORDON)
                && !faults.anyWithin(0, Fault::impairsGossip);
    }

    /** Whether a fault has recently stopped the node's speaker, or cut the node off from clients. */
    boolean isDisabled(Node node) {
        return recently(node, this::disables);
    }

    /** Whether the node had any fault that allows its IPs to stay elsewhere. */
    boolean mayHaveLost(String service, Node node) {
        return cluster.controlPlane().wasEverNotReady(node.name())
                || faults.any(fault -> splitsVpn(fault, service, node))
                || faults.any(fault -> fault.kind() == FaultKind.MOVE_HOME
                        ? faults.service(fault).equals(service)
                        : faults.hits(fault, node)
                                && (disables(fault)
                                        || silences(fault)
                                        || fault.kind().isApiChange()));
    }

    /** With two nodes, a fault that affects only gossip silences both. */
    private boolean isSilenced(Node node) {
        return faults.anyWithin(
                AFTEREFFECT,
                fault -> silences(fault)
                        && (faults.hits(fault, node)
                                || (!disables(fault) && cluster.nodes().size() == 2)));
    }

    /** Such a node may give its IPs away. */
    boolean hasLostClusterNetwork(String service, Node node) {
        return recently(node, fault -> isLocal(fault) && fault.impairs(Network.ETH0) && fault.kind() != FaultKind.SLOW)
                || faults.anyWithin(AFTEREFFECT, fault -> splitsVpn(fault, service, node));
    }

    /** Without ARP, blocked gossip looks like a split. That concerns an IP if it cuts off its node, or all its Pods. */
    private boolean splitsVpn(Fault fault, String service, Node node) {
        return cluster.layout().has(Layout.Option.VPN)
                && fault.impairsGossip()
                && (faults.hits(fault, node)
                        || cluster.controlPlane().pods(service).stream()
                                .allMatch(pod -> faults.hits(fault, cluster.node(pod))));
    }

    /** A speaker with an outdated view acts on API changes late. */
    boolean isRequested(String service, Node from, Node to) {
        boolean lags = faults.anyWithin(
                AFTEREFFECT,
                fault -> fault.kind() == FaultKind.API_LAG
                        || fault.kind() == FaultKind.API_DOWN
                        || fault.blocksApi()
                        || fault.impairs(Network.ETH0));
        Predicate<Fault> requests = fault -> fault.kind() == FaultKind.MOVE_HOME
                ? faults.service(fault).equals(service)
                : fault.kind().isApiChange() && (faults.hits(fault, from) || faults.hits(fault, to));
        // A new home takes effect only when the API server and that node's speaker are available.
        boolean isNewHome = faults.any(
                fault -> fault.kind() == FaultKind.MOVE_HOME && requests.test(fault) && faults.hits(fault, to));
        return isNewHome
                || (lags ? faults.any(requests) : faults.anyWithin(AFTEREFFECT, requests))
                || cluster.controlPlane().wasNotReadyWithin(AFTEREFFECT, from.name());
    }

    /** Whether the fault stops the speaker of a node that it hits, or cuts that node off from clients. */
    private boolean disables(Fault fault) {
        return switch (fault.kind()) {
            case KILL, PAUSE, REPLACE, KILL_ALL, POWER_CUT -> true;
            default -> isLocal(fault) && fault.impairs(serviceNetwork);
        };
    }

    /** Whether the fault makes gossip lose a node that it hits, but not all nodes. */
    private boolean silences(Fault fault) {
        return isLocal(fault) && fault.impairsGossip();
    }

    /** To nodes that are cut off together and still hear each other, all other nodes have paused. */
    private static boolean cutsOffGroup(Fault fault) {
        return fault.kind() == FaultKind.PARTITION && fault.value() > 1 && fault.impairsGossip();
    }

    private boolean isLocal(Fault fault) {
        return switch (fault.kind()) {
            case PAIR_BLOCKED -> !hasRelay(fault);
            case LOSS, SWITCH_STALL, SWITCH_OFF -> false;
            default -> true;
        };
    }

    /** Whether a third speaker has been able to relay the gossip between the nodes of a blocked pair. */
    private boolean hasRelay(Fault blocked) {
        Predicate<Fault> stopsRelay =
                fault -> fault.kind() != FaultKind.PAIR_BLOCKED && (disables(fault) || silences(fault));
        return cluster.nodes().stream().anyMatch(node -> !faults.hits(blocked, node) && !recently(node, stopsRelay));
    }

    /** Whether frames between the nodes may have failed to prove that the old owner is alive. */
    private boolean lacksProof(Node from, Node to) {
        Predicate<Fault> interferes = fault -> fault.impairs(serviceNetwork)
                || switch (fault.kind()) {
                    case DROP, HIDE, PROXY, REWRITE -> fault.network() == serviceNetwork;
                    default -> false;
                };
        return cluster.layout().has(Layout.Option.ISOLATED_PORTS)
                || recently(from, interferes)
                || recently(to, interferes);
    }

    private boolean recently(Node node, Predicate<Fault> condition) {
        return faults.anyWithin(AFTEREFFECT, fault -> faults.hits(fault, node) && condition.test(fault));
    }
}
