package dev.metallbj.lab.bench;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.apiserver.RequestKinds;
import dev.metallbj.lab.node.Node;
import dev.metallbj.lab.program.Program;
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
 * How many requests of each kind both programs send to the API server for a Service: when it comes, when its node dies, when it goes. Three speakers
 * that gossip, one controller.
 */
final class RequestsPerService implements Measurement {
    private static final int NODES = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration PACE = Duration.ofMillis(250);
    /** As long as nothing more is asked, all is said. */
    private static final Duration QUIET = Duration.ofSeconds(3);

    /** Address and condition in one status, and one Event; the speaker's object, its status, and one Event. */
    private static final double FOR_A_NEW_ONE = 2 + 3;

    private static final double FOR_A_MOVED_ONE = 4.2;
    private static final double FOR_A_DELETED_ONE = 1;
    private static final String LEASES = " leases";
    /** What is asked once, however many Services there are, must not count. */
    private static final double SHARE_OF_ALL = 0.1;

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int services = effort.of(1_000, 100);
        try (Lab lab = BenchLab.startGossiping(NODES, progress)) {
            new Session(lab, services, progress, rows).run();
        }
    }

    /** What both programs have asked for so far. */
    private record Asked(RequestKinds controller, RequestKinds speakers) {}

    /** One lab from its first Service to its last. One thread. */
    private static final class Session {
        private final Lab lab;
        private final int services;
        private final Progress progress;
        private final Consumer<Row> rows;
        private final Map<Node, Program> speakers = new LinkedHashMap<>();
        private Asked before = new Asked(new RequestKinds(Map.of()), new RequestKinds(Map.of()));

        Session(Lab lab, int services, Progress progress, Consumer<Row> rows) {
            this.lab = lab;
            this.services = services;
            this.progress = progress;
            this.rows = rows;
        }

        void run() {
            Program controller = lab.startController();
            lab.nodes().forEach(node -> speakers.put(node, lab.startSpeaker(node)));
            controller.awaitReady(PATIENCE);
            speakers.values().forEach(speaker -> speaker.awaitReady(PATIENCE));
            Await.require(
                    PACE,
                    PATIENCE,
                    () -> speakers.values().stream().allMatch(one -> one.members("alive") == NODES),
                    () -> "the speakers do not count each other");
            before = awaitQuiet();

            progress.step(services + " new Services");
            ManyServices.create(lab, services);
            Announced.await(services, PATIENCE, speakers.values());
            report("Service created", services, FOR_A_NEW_ONE);

            Node dying = lab.nodes().getFirst();
            int moved = Announced.count(speaker(dying));
            progress.step("a node dies that announces " + moved);
            dying.host().unplug();
            Program dead = speaker(dying);
            speakers.remove(dying);
            Announced.await(services, PATIENCE, speakers.values());
            report("announcing node failed", moved, FOR_A_MOVED_ONE);
            // What it could not say would be said, were it to come back.
            dead.kill();

            progress.step("all Services are deleted");
            lab.kubernetes().services().inNamespace(ManyServices.NAMESPACE).delete();
            Announced.await(0, PATIENCE, speakers.values());
            report("Service deleted", services, FOR_A_DELETED_ONE);
        }

        private Program speaker(Node node) {
            return Optional.ofNullable(speakers.get(node)).orElseThrow();
        }

        /** Since the last time, when nothing more is asked. */
        private void report(String subject, int count, double limit) {
            Asked now = awaitQuiet();
            RequestKinds controller = now.controller.since(before.controller);
            RequestKinds speaker = now.speakers.since(before.speakers);
            before = now;
            double all = (controller.total() + speaker.total()) / (double) count;
            List<Measure> measures = new ArrayList<>();
            measures.add(Measure.of("API requests", all, "").below(limit + SHARE_OF_ALL));
            measures.addAll(measures("controller", controller, count));
            measures.addAll(measures("speaker", speaker, count));
            rows.accept(new Row(subject, measures));
        }

        private static List<Measure> measures(String who, RequestKinds kinds, int count) {
            return kinds.counts().entrySet().stream()
                    .map(kind -> Measure.of(who + ": " + kind.getKey(), kind.getValue() / (double) count, ""))
                    .toList();
        }

        private Asked awaitQuiet() {
            return Await.settled(
                    QUIET,
                    PATIENCE,
                    () -> new Asked(requests(Program.Kind.CONTROLLER), requests(Program.Kind.SPEAKER)));
        }

        /** Without those about the Lease, which come with time. */
        private RequestKinds requests(Program.Kind kind) {
            Map<String, Integer> counts =
                    new TreeMap<>(lab.apiServer().requestsOf(lab.user(kind)).counts());
            counts.keySet().removeIf(one -> one.endsWith(LEASES));
            return new RequestKinds(counts);
        }
    }
}
