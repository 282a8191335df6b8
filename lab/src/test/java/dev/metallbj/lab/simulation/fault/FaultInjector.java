package dev.metallbj.lab.simulation.fault;

import dev.metallbj.election.NodeView;
import dev.metallbj.election.ServiceView;
import dev.metallbj.lab.simulation.cluster.ApiWatch;
import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.network.FrameRule;
import dev.metallbj.lab.simulation.network.Gateway;
import dev.metallbj.lab.simulation.network.Impairment;
import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.lab.simulation.network.Segment;
import dev.metallbj.lab.simulation.network.Traffic;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.memberlist.VirtualNetwork.Channel;
import dev.metallbj.speaker.membership.meta.WatchedKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/** Applies the faults of a plan to a cluster at their times, and reports which ones were active recently. */
public final class FaultInjector {
    private static final double LOSS_RATE = 0.2;

    /** A speaker waits up to 20 s for a watch's response, and then up to 8 s before it retries. */
    private static final long MAX_WATCH_BACKOFF = 28 * Scheduler.SECOND;

    private final Cluster cluster;
    private final Scheduler scheduler;
    private final Plan plan;
    private final Map<String, Integer> edits = new HashMap<>();
    private long lastChange;

    public FaultInjector(Cluster cluster, Plan plan) {
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
        this.plan = plan;
        plan.faults().forEach(fault -> scheduler.after(fault.start(), () -> begin(fault)));
    }

    private void begin(Fault fault) {
        note("BEGIN " + fault.describe());
        Runnable repair = apply(fault);
        scheduler.after(fault.end() - fault.start(), () -> {
            note("END " + fault.describe());
            repair.run();
        });
    }

    /** When a fault last began or ended. A reboot or replacement ends when the new speaker starts. */
    public long lastChange() {
        long last = lastChange;
        for (Node node : cluster.nodes()) {
            last = Math.max(last, node.speakerStartedAt());
        }
        return last;
    }

    /** Whether such a fault is active, or was within this many nanoseconds. */
    public boolean anyWithin(long time, Predicate<Fault> condition) {
        long now = scheduler.elapsed();
        for (Fault fault : plan.faults()) {
            if (fault.start() <= now && now - time < fault.recovery() && condition.test(fault)) {
                return true;
            }
        }
        return false;
    }

    /** Whether such a fault has begun. */
    public boolean any(Predicate<Fault> condition) {
        return anyWithin(scheduler.elapsed(), condition);
    }

    public boolean hits(Fault fault, Node node) {
        return fault.hits(node.number(), cluster.nodes().size());
    }

    /** The Service that a {@link FaultKind#MOVE_HOME} moves. */
    public String service(Fault fault) {
        return List.copyOf(cluster.api().state().services().keySet()).get(fault.value());
    }

    private void note(String text) {
        lastChange = scheduler.now();
        cluster.timeline().add(text);
    }

    /** Applies the fault now, whatever its times, until the returned action runs. */
    public Runnable apply(Fault fault) {
        Node node = cluster.node(Math.max(1, fault.node()));
        Segment segment = cluster.segment(fault.network());
        Port port = node.port(fault.network());
        long time = fault.value() * Scheduler.MILLISECOND;
        return switch (fault.kind()) {
            case KILL -> node.killSpeaker();
            case PAUSE -> node.pauseSpeaker();
            case REPLACE -> node.replaceSpeaker();
            case REBOOT -> node.powerOff(time);
            case LATE_PLUGIN -> node.powerOff(Fault.BOOT_TIME, time);
            case AGENTS_DOWN -> node.stopAgents();
            case KILL_ALL -> node.killAll();
            case FREEZE ->
                all(List.of(isolate(node), node.pauseSpeaker(), cluster.api().stopIfOn(node)));
            case CABLE -> port.disconnect();
            case DEAD_PORT -> block(port, Impairment.ALL_TRAFFIC);
            case ISOLATE -> isolate(node);
            case DEAF -> segment.impair(Impairment.dropAll((_, to) -> to.equals(port)));
            case MUTE -> segment.impair(Impairment.dropAll((from, _) -> from.equals(port)));
            case PAIR_BLOCKED -> {
                Port other = cluster.node(fault.value()).port(fault.network());
                yield segment.impair(Impairment.dropAll((from, to) -> from.equals(port) && to.equals(other)));
            }
            case SLOW -> segment.impair(new Impairment(through(port), Impairment.ALL_TRAFFIC, 0, time));
            case GOSSIP_BLOCKED -> block(node.managementPort(), Set.of(Traffic.GOSSIP_UDP, Traffic.GOSSIP_TCP));
            case UDP_BLOCKED -> blockUdp(fault, FaultInjector::through);
            case UDP_DEAF -> blockUdp(fault, blocked -> (_, to) -> to.equals(blocked));
            case UDP_MUTE -> blockUdp(fault, blocked -> (from, _) -> from.equals(blocked));
            case FIREWALL ->
                block(node.managementPort(), Set.of(Traffic.GOSSIP_UDP, Traffic.GOSSIP_TCP, Traffic.API, Traffic.POD));
            case API_BLOCKED -> block(node.managementPort(), Set.of(Traffic.API));
            case API_LAG -> node.delayWatches(time);
            case LATE_WRITES -> node.delayWrites(time);
            case CORDON, LABEL, PLUGIN_RESTART -> edit(fault.kind(), node);
            case NOT_READY -> node.markNotReady();
            case ENDPOINTS -> removePods(node);
            case MOVE_HOME -> {
                cluster.setHome(service(fault), node.name());
                yield () -> {};
            }
            case PARTITION -> partition(fault, segment);
            case LOSS -> segment.impair(new Impairment((_, _) -> true, Impairment.ALL_TRAFFIC, LOSS_RATE, 0));
            case DELAY -> segment.impair(new Impairment((_, _) -> true, Impairment.ALL_TRAFFIC, 0, time));
            case SWITCH_STALL -> segment.impair(Impairment.dropAll((_, _) -> true));
            case SWITCH_OFF -> each(segment.ports(), Port::disconnect);
            case POWER_CUT -> cutPower(time);
            case API_DOWN -> cluster.api().stop();
            case CONTROL_PLANE_OUTAGE -> cutOffControlPlane(time);
            case ROLLOUT -> {
                cluster.controlPlane().rollOut();
                yield () -> {};
            }
            case CONTROLLER_DOWN -> cluster.controller().stop();
            case GATEWAY_DOWN -> each(gateways(), gateway -> gateway.port().disconnect());
            case DROP, HIDE, PROXY, REWRITE -> addRule(fault, segment);
            case PROXY_ROUTER -> each(gateways(), Gateway::enableProxy);
            case KERNEL_REPLIES -> each(nodes(fault), one -> one.kernel().replyFor(cluster::isInPool));
            case LATE_BROADCASTS -> delayGossip(fault, Channel.BROADCASTS, time);
            case LATE_MESSAGES -> delayGossip(fault, Channel.MESSAGES, time);
        };
    }

    private Runnable delayGossip(Fault fault, Channel channel, long maxDelay) {
        SplittableRandom random =
                new SplittableRandom(plan.seed() + fault.describe().hashCode());
        return each(
                nodes(fault),
                from -> each(cluster.nodes(), to -> from.delayGossip(channel, to, random.nextLong(maxDelay + 1))));
    }

    private List<Node> nodes(Fault fault) {
        return cluster.nodes().stream().filter(node -> hits(fault, node)).toList();
    }

    private List<Gateway> gateways() {
        return cluster.gateway().stream().toList();
    }

    private Runnable addRule(Fault fault, Segment segment) {
        List<Port> ports = new ArrayList<>();
        nodes(fault).forEach(node -> ports.addAll(node.ports()));
        if (fault.node() == Fault.ALL_NODES) {
            gateways().forEach(gateway -> ports.add(gateway.port()));
        }
        ports.removeIf(port -> !port.segment().equals(segment));
        FrameRule rule = new FrameRule(FrameRule.Action.valueOf(fault.kind().name()), fault.traits());
        return each(ports, port -> port.addRule(rule));
    }

    private static BiPredicate<Port, Port> through(Port port) {
        return (from, to) -> from.equals(port) || to.equals(port);
    }

    private static Runnable block(Port port, Set<Traffic> traffic) {
        return port.segment().impair(new Impairment(through(port), traffic, 1, 0));
    }

    private Runnable blockUdp(Fault fault, Function<Port, BiPredicate<Port, Port>> path) {
        return each(nodes(fault), node -> {
            Port port = node.managementPort();
            return port.segment().impair(new Impairment(path.apply(port), Set.of(Traffic.GOSSIP_UDP), 1, 0));
        });
    }

    private static Runnable isolate(Node node) {
        return each(node.ports(), port -> block(port, Impairment.ALL_TRAFFIC));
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
                        kind == FaultKind.PLUGIN_RESTART ? isSet : view.networkUnavailable(),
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

    private Runnable partition(Fault fault, Segment segment) {
        Set<Port> side = new HashSet<>(Set.of(cluster.clients().getLast().port()));
        nodes(fault).forEach(node -> side.addAll(node.ports()));
        return segment.impair(Impairment.dropAll((from, to) -> side.contains(from) != side.contains(to)));
    }

    private Runnable cutOffControlPlane(long returnTime) {
        SplittableRandom random = new SplittableRandom(plan.seed());
        List<Runnable> repairs = new ArrayList<>();
        for (Node node : cluster.nodes()) {
            repairs.add(block(node.managementPort(), Set.of(Traffic.API)));
            repairs.add(delayed(
                    returnTime
                            * (node.number() - 1)
                            / Math.max(1, cluster.nodes().size() - 1),
                    node.stopAgents()));
            for (WatchedKind kind : ApiWatch.KINDS) {
                repairs.add(
                        delayed(random.nextLong(Math.min(returnTime, MAX_WATCH_BACKOFF) + 1), node.closeWatch(kind)));
            }
        }
        return all(repairs);
    }

    private Runnable delayed(long delay, Runnable action) {
        return () -> scheduler.after(delay, action);
    }

    private Runnable cutPower(long maxBootTime) {
        SplittableRandom random = new SplittableRandom(plan.seed());
        Runnable bootNodes = each(cluster.nodes(), node -> node.powerOff(random.nextLong(maxBootTime + 1)));
        Runnable startApi = cluster.api().stop();
        return all(List.of(bootNodes, () -> scheduler.after(random.nextLong(maxBootTime + 1), startApi)));
    }

    private static <T> Runnable each(List<T> targets, Function<T, Runnable> fault) {
        return all(targets.stream().map(fault).toList());
    }

    private static Runnable all(List<Runnable> actions) {
        return () -> actions.forEach(Runnable::run);
    }
}
