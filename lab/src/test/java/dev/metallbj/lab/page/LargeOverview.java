package dev.metallbj.lab.page;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.StatusSource;
import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.check.ServiceStatus.State;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Problem;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.render.Overview;
import dev.metallbj.controller.diagnosis.row.NodeRow;
import dev.metallbj.controller.diagnosis.row.ServiceRow;
import dev.metallbj.controller.diagnosis.row.Summary;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.DataGap.Topic;
import dev.metallbj.controller.diagnosis.snapshot.EventInfo;
import dev.metallbj.controller.diagnosis.snapshot.UnmanagedService;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Generates the page's data for a cluster that would take minutes to create. Supports no commands. Any thread. */
final class LargeOverview implements StatusSource {
    private static final Instant TIME = Instant.parse("2026-01-01T10:00:00Z");
    private static final String PROBLEM_ID = "pool-exhausted/home";

    private final int nodes;
    private final int pending;
    private final List<ServiceRow> services = new ArrayList<>();
    private final List<ServiceRow> changes = new ArrayList<>();

    /** Generates the rows. The first {@code pending} Services have no IP, because of one exhausted pool. */
    LargeOverview(int nodes, int services, int pending) {
        this.nodes = nodes;
        this.pending = pending;
        for (int i = 0; i < services; i++) {
            this.services.add(service(i, i < pending ? "" : "node-" + i % nodes));
        }
    }

    /** Returns the namespace and name of the Service with this index. */
    static String name(int index) {
        return "team-" + index % 50 + "/service-" + index;
    }

    /** Moves the Service with this index to a node. */
    synchronized void move(int index, String node) {
        services.set(index, service(index, node));
        changes.add(services.get(index));
    }

    private static ServiceRow service(int index, String node) {
        boolean isPending = node.isEmpty();
        State state = isPending ? State.WAITING : State.ANNOUNCED;
        return new ServiceRow(
                name(index),
                isPending ? Level.ERROR : Level.OK,
                state,
                isPending ? List.of() : List.of("2001:db8::" + Integer.toHexString(index)),
                isPending ? "" : "home",
                node,
                List.of(),
                Optional.of(TIME),
                node,
                List.of(),
                "",
                "",
                state.label(),
                TIME,
                List.of(),
                List.of("80/TCP"),
                isPending ? List.of(PROBLEM_ID) : List.of(),
                List.of(),
                List.of());
    }

    private static NodeRow node(int index) {
        return new NodeRow(
                "node-" + index,
                Level.OK,
                "announces",
                "",
                1,
                List.of(),
                Optional.empty(),
                List.of(),
                "Announcing",
                List.of(),
                List.of());
    }

    private Problem problem() {
        return new Problem(
                PROBLEM_ID,
                Level.ERROR,
                ObjectName.pool("home"),
                "Pool exhausted",
                "",
                "",
                ProblemCode.POOL_EXHAUSTED,
                "",
                pending,
                IntStream.range(0, 100).mapToObj(LargeOverview::name).toList(),
                "");
    }

    @Override
    public synchronized Overview overview(String revision) {
        boolean isWhole = revision.isEmpty();
        return new Overview(
                Integer.toString(changes.size()),
                isWhole,
                TIME,
                "1.0.0",
                "kubectl port-forward",
                new Summary(Level.ERROR, "Services are pending"),
                isWhole
                        ? IntStream.range(0, nodes)
                                .mapToObj(LargeOverview::node)
                                .toList()
                        : List.of(),
                List.of(),
                List.of(),
                List.copyOf(isWhole ? services : changes.subList(Integer.parseInt(revision), changes.size())),
                isWhole ? List.of(problem()) : List.of(),
                List.of(),
                List.of(),
                new Overview.Removed(List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of()),
                new Summary.InstallationRow("metallb-system", "", "1.0.0"),
                List.of(),
                List.of());
    }

    @Override
    public Diagnosis diagnose() {
        throw new UnsupportedOperationException();
    }

    @Override
    public ClusterSnapshot cached() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Set<Topic> unloaded() {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<EventInfo> events(ServiceKey service) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<UnmanagedService> unmanaged(ServiceKey service) {
        throw new UnsupportedOperationException();
    }
}
