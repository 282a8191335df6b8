package dev.metallbj.lab.simulation;

import dev.metallbj.election.NodeView;
import dev.metallbj.election.ServiceView;
import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.network.Impairment;
import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.lab.simulation.network.Segment;
import dev.metallbj.lab.simulation.network.Traffic;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/** Applies faults to a cluster, and records which nodes and Services they allow to move. */
final class FaultInjector {
    static final long MAX_BOOT_TIME = 8 * Scheduler.SECOND;
    private static final double LOSS_RATE = 0.2;

    private final Cluster cluster;
    private final SplittableRandom random;
    private final List<FaultKind> active = new ArrayList<>();
    private final Set<Node> faultyNodes = new HashSet<>();
    private final Set<String> movedServices = new HashSet<>();
    private final Map<String, Integer> edits = new HashMap<>();
    private long lastChange;
    private boolean exceedsOlderSpeakers;

    FaultInjector(Cluster cluster, SplittableRandom random) {
        this.cluster = cluster;
        this.random = random;
    }

    /**
     * Begins a fault and returns the action that ends it. Each kind uses the node and the segment only if it needs
     * them.
     */
    Runnable begin(FaultKind kind, Node node, Segment segment) {
        String name = kind
                + switch (kind) {
                    case CABLE, DEAD_PORT, DEAF, MUTE -> " " + node + "/" + segment.name();
                    case PARTITION, LOSS, DELAY, SWITCH_STALL, SWITCH_OFF -> " " + segment.name();
                    case POWER_CUT, API_DOWN, CONTROLLER_DOWN -> "";
                    default -> " " + node;
                };
        exceedsOlderSpeakers |= !active.isEmpty() || !kind.isHandledByOlderSpeakers();
        active.add(kind);
        note("BEGIN " + name);
        if (kind.scope() == FaultKind.Scope.NODE) {
            faultyNodes.add(node);
        }
        Runnable repair = apply(kind, node, segment);
        return () -> {
            active.remove(kind);
            note("END " + name);
            repair.run();
        };
    }

    /** When a fault last began or ended. A reboot or replacement ends when the new speaker starts. */
    long lastChange() {
        long last = lastChange;
        for (Node node : cluster.nodes()) {
            last = Math.max(last, node.speakerStartedAt());
        }
        return last;
    }

    boolean isActive(FaultKind kind) {
        return active.contains(kind);
    }

    /** Whether the history has contained a fault or an overlap that older speakers are not known to handle. */
    boolean exceedsOlderSpeakers() {
        return exceedsOlderSpeakers;
    }

    /** Whether the node had a fault, or the API asked for the Service to move. */
    boolean allowsMove(String service, Node from) {
        return faultyNodes.contains(from)
                || movedServices.contains(service)
                || cluster.controlPlane().wasEverNotReady(from.name());
    }

    private void note(String text) {
        lastChange = cluster.scheduler().now();
        cluster.timeline().add(text);
    }

    private Runnable apply(FaultKind kind, Node node, Segment segment) {
        Port port = node.ports().get(segment.index());
        return switch (kind) {
            case KILL -> node.killSpeaker();
            case PAUSE -> node.pauseSpeaker();
            case REPLACE -> node.replaceSpeaker();
            case REBOOT -> node.powerOff(bootTime());
            case KILL_ALL -> node.killAll();
            case FREEZE -> all(List.of(isolate(node), node.pauseSpeaker()));
            case CABLE -> port.disconnect();
            case DEAD_PORT -> block(port, Impairment.ALL_TRAFFIC);
            case ISOLATE -> isolate(node);
            case DEAF -> segment.impair(Impairment.dropAll((_, to) -> to.equals(port)));
            case MUTE -> segment.impair(Impairment.dropAll((from, _) -> from.equals(port)));
            case GOSSIP_BLOCKED -> block(node.managementPort(), Set.of(Traffic.GOSSIP));
            case API_BLOCKED -> block(node.managementPort(), Set.of(Traffic.API));
            case API_LAG -> node.delayWatches(random.nextLong(Scheduler.SECOND / 5, 5 * Scheduler.SECOND));
            case LATE_WRITES -> node.delayWrites(random.nextLong(Scheduler.SECOND / 5, 5 * Scheduler.SECOND));
            case CORDON, LABEL -> edit(kind, node);
            case NOT_READY -> node.markNotReady();
            case ENDPOINTS -> removePods(node);
            case MOVE_HOME -> moveHome(node);
            case PARTITION -> partition(segment);
            case LOSS -> segment.impair(new Impairment((_, _) -> true, Impairment.ALL_TRAFFIC, LOSS_RATE, 0));
            case DELAY ->
                segment.impair(new Impairment(
                        (_, _) -> true, Impairment.ALL_TRAFFIC, 0, random.nextLong(1, 21) * Scheduler.MILLISECOND));
            case SWITCH_STALL -> segment.impair(Impairment.dropAll((_, _) -> true));
            case SWITCH_OFF ->
                all(segment.ports().stream().map(Port::disconnect).toList());
            case POWER_CUT -> cutPower();
            case API_DOWN -> cluster.api().port().disconnect();
            case CONTROLLER_DOWN -> cluster.controller().stop();
        };
    }

    private long bootTime() {
        return random.nextLong(Scheduler.SECOND, MAX_BOOT_TIME);
    }

    private static Runnable block(Port port, Set<Traffic> traffic) {
        return port.segment().impair(new Impairment((from, to) -> from.equals(port) || to.equals(port), traffic, 1, 0));
    }

    private static Runnable isolate(Node node) {
        return all(node.ports().stream()
                .map(port -> block(port, Impairment.ALL_TRAFFIC))
                .toList());
    }

    private Runnable edit(FaultKind kind, Node node) {
        countEdit(kind, node, 1);
        return () -> countEdit(kind, node, -1);
    }

    private void countEdit(FaultKind kind, Node node, int step) {
        boolean isSet = edits.merge(kind + node.name(), step, Integer::sum) > 0;
        Map<String, String> labels = isSet ? Map.of(NodeView.EXCLUDE_LABEL, "") : Map.of();
        cluster.editNode(
                node,
                view -> new NodeView(
                        view.name(),
                        kind == FaultKind.LABEL ? labels : view.labels(),
                        false,
                        kind == FaultKind.CORDON ? isSet : view.unschedulable(),
                        view.addresses()));
    }

    private Runnable removePods(Node node) {
        List<Runnable> repairs = new ArrayList<>();
        cluster.api().state().services().forEach((key, service) -> {
            List<String> pods = cluster.controlPlane().pods(key);
            if (service.view().trafficPolicy() == ServiceView.TrafficPolicy.LOCAL && pods.remove(node.name())) {
                repairs.add(() -> pods.add(node.name()));
            }
        });
        return all(repairs);
    }

    private Runnable moveHome(Node node) {
        List<String> services = List.copyOf(cluster.api().state().services().keySet());
        String service = services.get(random.nextInt(services.size()));
        movedServices.add(service);
        cluster.setHome(service, node.name());
        return () -> {};
    }

    private Runnable partition(Segment segment) {
        List<Node> nodes = new ArrayList<>(cluster.nodes());
        Collections.shuffle(nodes, random);
        List<Node> cutOff = nodes.subList(0, random.nextInt(1, nodes.size() / 2 + 1));
        faultyNodes.addAll(cutOff);
        cluster.timeline().add("cut off: " + cutOff);
        Set<Port> side = new HashSet<>(Set.of(cluster.clients().getLast().port()));
        cutOff.forEach(node -> side.addAll(node.ports()));
        return segment.impair(Impairment.dropAll((from, to) -> side.contains(from) != side.contains(to)));
    }

    private Runnable cutPower() {
        faultyNodes.addAll(cluster.nodes());
        List<Runnable> repairs = new ArrayList<>();
        cluster.nodes().forEach(node -> repairs.add(node.powerOff(bootTime())));
        Runnable startApi = cluster.api().port().disconnect();
        long apiBootTime = bootTime();
        repairs.add(() -> cluster.scheduler().after(apiBootTime, startApi));
        return all(repairs);
    }

    private static Runnable all(List<Runnable> actions) {
        return () -> actions.forEach(Runnable::run);
    }
}
