package dev.metallbj.lab.bench.scale;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.apiserver.RequestKinds;
import dev.metallbj.lab.bench.fixture.AnnouncementCounter;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Counts the API requests per Service of one controller and three gossiping speakers, by verb and resource, when a
 * Service is created, when its node fails and when it is deleted.
 */
public final class ApiRequestsBenchmark implements Measurement {
    private static final int NODES = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    /** The components have finished once they send no request for this long. */
    private static final Duration QUIET_PERIOD = Duration.ofSeconds(3);

    /** The controller writes a status and an Event. The speaker creates a ServiceL2Status, its status and an Event. */
    private static final double CREATE_TARGET = 2 + 3;

    private static final double MOVE_TARGET = 4.2;
    private static final double DELETE_TARGET = 1;
    private static final String LEASES = " leases";
    /** The allowance for requests that do not depend on the number of Services. */
    private static final double FIXED_COST_ALLOWANCE = 0.1;

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int services = effort.of(1_000, 100);
        try (Lab lab = BenchLab.startGossiping(Lab.builder().nodes(NODES).audited(), progress)) {
            new Session(lab, services, progress, rows).run();
        }
    }

    /** The requests of both components so far. */
    private record Requests(RequestKinds controller, RequestKinds speakers) {}

    /** Runs all scenarios in one lab. Not thread-safe. */
    private static final class Session {
        private final Lab lab;
        private final int services;
        private final Progress progress;
        private final Consumer<Row> rows;
        private final Map<LabNode, ComponentProcess> speakers = new LinkedHashMap<>();
        private Requests before = new Requests(new RequestKinds(Map.of()), new RequestKinds(Map.of()));

        Session(Lab lab, int services, Progress progress, Consumer<Row> rows) {
            this.lab = lab;
            this.services = services;
            this.progress = progress;
            this.rows = rows;
        }

        void run() {
            ComponentProcess controller = lab.startController();
            lab.nodes().forEach(node -> speakers.put(node, lab.startSpeaker(node)));
            controller.awaitReady(TIMEOUT);
            speakers.values().forEach(speaker -> speaker.awaitReady(TIMEOUT));
            Await.require(
                    POLL_INTERVAL,
                    TIMEOUT,
                    () -> speakers.values().stream().allMatch(one -> one.members("alive") == NODES),
                    () -> "the speakers have not all joined the gossip group");
            before = awaitQuiet();

            progress.step(services + " new Services");
            ManyServices.create(lab, services);
            AnnouncementCounter.await(services, TIMEOUT, speakers.values());
            report("Service created", services, CREATE_TARGET);

            LabNode dying = lab.nodes().getFirst();
            int moved = AnnouncementCounter.count(speaker(dying));
            progress.step("unplugging a node; Services to move: " + moved);
            dying.host().unplug();
            ComponentProcess dead = speaker(dying);
            speakers.remove(dying);
            AnnouncementCounter.await(services, TIMEOUT, speakers.values());
            report("announcing node failed", moved, MOVE_TARGET);
            // Otherwise the speaker would send its queued writes if it reconnected.
            dead.kill();

            progress.step("deleting all Services");
            lab.kubernetes().services().inNamespace(ManyServices.NAMESPACE).delete();
            AnnouncementCounter.await(0, TIMEOUT, speakers.values());
            report("Service deleted", services, DELETE_TARGET);
        }

        private ComponentProcess speaker(LabNode node) {
            return Optional.ofNullable(speakers.get(node)).orElseThrow();
        }

        /** Waits until the components are idle, and reports the requests since the previous report. */
        private void report(String subject, int count, double limit) {
            Requests now = awaitQuiet();
            RequestKinds controller = now.controller.since(before.controller);
            RequestKinds speaker = now.speakers.since(before.speakers);
            before = now;
            double all = (controller.total() + speaker.total()) / (double) count;
            List<Measure> measures = new ArrayList<>();
            measures.add(Measure.of("API requests", all, "").below(limit + FIXED_COST_ALLOWANCE));
            measures.addAll(measures("controller", controller, count));
            measures.addAll(measures("speaker", speaker, count));
            rows.accept(new Row(subject, measures));
        }

        private static List<Measure> measures(String component, RequestKinds kinds, int count) {
            return kinds.counts().entrySet().stream()
                    .map(kind -> Measure.of(component + ": " + kind.getKey(), kind.getValue() / (double) count, ""))
                    .toList();
        }

        private Requests awaitQuiet() {
            return Await.settled(
                    QUIET_PERIOD,
                    TIMEOUT,
                    () -> new Requests(
                            requests(ComponentProcess.Kind.CONTROLLER), requests(ComponentProcess.Kind.SPEAKER)));
        }

        /** Returns a component's requests, except the periodic ones for the Lease. */
        private RequestKinds requests(ComponentProcess.Kind kind) {
            Map<String, Integer> counts =
                    new TreeMap<>(lab.apiServer().requestsOf(lab.user(kind)).counts());
            counts.keySet().removeIf(one -> one.endsWith(LEASES));
            return new RequestKinds(counts);
        }
    }
}
