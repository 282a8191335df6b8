package dev.metallbj.controller.service;

import dev.metallbj.config.Config;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.placement.choice.Announcers;
import dev.metallbj.controller.placement.choice.NodeFacts;
import dev.metallbj.controller.service.plan.ServicePlanner;
import dev.metallbj.controller.service.pool.PoolConfiguration;
import dev.metallbj.controller.service.report.AssignmentReporter;
import dev.metallbj.controller.service.state.HomePlanner;
import dev.metallbj.controller.service.write.StatusChange;
import dev.metallbj.controller.service.write.StatusWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs the real assignment loop on a {@link FakeServiceStore} with two nodes, in virtual time. */
final class SimulatedController {
    private static final Map<String, NodeFacts> NODES =
            Map.of("a", new NodeFacts("a", Map.of(), true), "b", new NodeFacts("b", Map.of(), true));

    static final Announcers ANNOUNCERS = new Announcers(
            NODES,
            NODES.keySet(),
            List.of(new Layer2Advertisement("all", List.of(), List.of(), List.of(), List.of(), List.of(), List.of())));

    private final FakeServiceStore services;
    private final boolean annotationCopies;
    private final ManualScheduler scheduler = new ManualScheduler();
    private final List<String> events = new ArrayList<>();
    private Consumer<StatusChange> writeListener = _ -> {};
    private List<Pool> pools = List.of();
    private Optional<String> legacyConfigMap = Optional.empty();
    private int legacyConfigChecks;
    private AssignmentLoop loop;

    SimulatedController(FakeServiceStore services, boolean annotationCopies) {
        this.services = services;
        this.annotationCopies = annotationCopies;
        this.loop = newLoop();
        setPools(pools);
    }

    private AssignmentLoop newLoop() {
        return new AssignmentLoop(
                "",
                ServicePlanner.GRACE_PERIOD,
                annotationCopies,
                services,
                new HomePlanner.ClusterInputs(() -> Optional.of(ANNOUNCERS), services::revision),
                this::checkLegacyConfigMap,
                scheduler,
                scheduler,
                this::write,
                new AssignmentReporter((_, _, reason, message) -> events.add(reason + ": " + message)),
                () -> 0.5,
                () -> {});
    }

    private StatusWriter.Outcome write(StatusChange change) {
        StatusWriter.Outcome outcome = services.write(change);
        if (outcome instanceof StatusWriter.Outcome.Written) {
            scheduler.execute(() -> writeListener.accept(change));
            scheduler.execute(() -> loop.changed(change.service()));
        }
        return outcome;
    }

    private void checkLegacyConfigMap(Consumer<Optional<String>> then) {
        legacyConfigChecks++;
        scheduler.execute(() -> then.accept(legacyConfigMap));
    }

    void setLegacyConfigMap(Optional<String> name) {
        legacyConfigMap = name;
    }

    int legacyConfigChecks() {
        return legacyConfigChecks;
    }

    /** Sets the listener for writes. It may edit the Service, and runs before the watch event of the write. */
    void afterEachWrite(Consumer<StatusChange> listener) {
        writeListener = listener;
    }

    void setPools(List<Pool> next) {
        pools = List.copyOf(next);
        loop.configure(PoolConfiguration.of(new Config(pools, List.of())));
        pass(Duration.ZERO);
    }

    /** Delivers the watch event for a Service, and runs until no more writes follow. */
    void changed(ServiceKey service) {
        loop.changed(service);
        pass(Duration.ZERO);
    }

    void delete(ServiceKey service) {
        services.delete(service);
        loop.changed(service);
        pass(Duration.ZERO);
    }

    /** Starts a new controller, which knows only what is stored. */
    void restart() {
        loop.end();
        services.forgetPreviousVersions();
        loop = newLoop();
        setPools(pools);
    }

    void pass(Duration time) {
        scheduler.run(time);
    }

    /** Returns the reason and message of each Event since the last call. */
    List<String> takeEvents() {
        List<String> taken = List.copyOf(events);
        events.clear();
        return taken;
    }
}
