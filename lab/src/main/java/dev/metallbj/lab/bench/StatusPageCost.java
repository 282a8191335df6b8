package dev.metallbj.lab.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.page.PageCluster;
import dev.metallbj.lab.probe.Http;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.process.ProcessUsage;
import dev.metallbj.lab.program.Program;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * What it costs the controller that somebody looks at the status page, within 100m of CPU and 100 MiB: before, while a page asks twice a second as a browser does, and when nobody
 * has asked for a minute.
 */
final class StatusPageCost implements Measurement {
    private static final int NODES = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(20);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration AN_ANSWER = Duration.ofSeconds(60);

    /** After the last question everything is kept for a minute, and heap is given back a little later. */
    private static final Duration FORGOTTEN = Duration.ofSeconds(80);

    private static final double MIB = 1 << 20;

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int services = effort.of(10_000, 1_300);
        Duration watched = Duration.ofSeconds(effort.of(60, 20));
        try (Lab lab = BenchLab.start(NODES, BenchLab.LARGE_POOL, progress)) {
            progress.step("announcing " + services + " Services");
            announce(lab, services);
            progress.step("starting the controller within its limits");
            Cgroup limits = BenchLab.usersLimits(lab, "controller");
            Program controller = lab.startController(List.of(), Map.of(), Optional.of(limits));
            controller.awaitReady(PATIENCE);
            Await.pause(Duration.ofSeconds(effort.of(45, 10)));
            Page page = new Page(lab);
            progress.step("page closed");
            rows.accept(row("page closed", controller, limits, () -> Await.pause(watched)));
            progress.step("the page is opened");
            double first = page.open(services);
            List<Double> answers = new ArrayList<>();
            Row open = row("page open", controller, limits, () -> answers.addAll(page.follow(watched)));
            List<Measure> measures = new ArrayList<>(open.measures());
            measures.add(Measure.of("initial load", first, "s"));
            measures.add(Measure.of(
                    "poll, median", answers.stream().sorted().toList().get(answers.size() / 2), "ms"));
            measures.add(Measure.of("why", page.seconds("why?service=" + ManyServices.NAMESPACE + "/service-1"), "s"));
            measures.add(Measure.of("status", page.seconds("status"), "s"));
            rows.accept(new Row(open.subject(), measures));
            progress.step("the page is closed");
            Await.pause(FORGOTTEN);
            rows.accept(row("80 s after closing", controller, limits, () -> Await.pause(watched)));
        }
    }

    private static void announce(Lab lab, int count) {
        ManyServices.create(lab, count);
        Program controller = lab.startController();
        AddressWatch.await(lab, ManyServices.NAMESPACE, count, PATIENCE);
        lab.nodes().forEach(lab::startSpeaker);
        var statuses = lab.kubernetes()
                .genericKubernetesResources("metallb.io/v1beta1", "ServiceL2Status")
                .inNamespace(lab.namespace());
        LongSupplier reported = () -> {
            var first = statuses.list(new ListOptionsBuilder().withLimit(1L).build());
            return first.getItems().size()
                    + Objects.requireNonNullElse(first.getMetadata().getRemainingItemCount(), 0L);
        };
        Await.require(
                Duration.ofSeconds(5),
                PATIENCE,
                () -> reported.getAsLong() == count,
                () -> "the speakers report " + reported.getAsLong() + " Services");
        controller.stop();
    }

    private static Row row(String subject, Program controller, Cgroup limits, Runnable work) {
        long pid = controller.process().pid();
        Duration before = ProcessUsage.cpu(pid);
        long begin = System.nanoTime();
        work.run();
        ProcessUsage usage = ProcessUsage.of(pid);
        double minutes = (System.nanoTime() - begin) / 60e9;
        return Row.of(
                subject,
                Measure.of("CPU", usage.cpu().minus(before).toNanos() / 1e9 / minutes, "s/min"),
                Measure.of("anonymous", usage.anonymousBytes() / MIB, "MiB"),
                Measure.of("threads", usage.threads(), ""),
                Measure.of("OOM kills", (double) limits.oomKills(), "").below(1));
    }

    /** As the script of the page asks. */
    private static final class Page {
        private final Lab lab;
        private String revision = "";

        Page(Lab lab) {
            this.lab = lab;
        }

        /** Asks until it has been told who answers for every Service; returns the seconds that took. */
        double open(int services) {
            long begin = System.nanoTime();
            Set<String> answered = new HashSet<>();
            Await.require(
                    PAUSE,
                    PATIENCE,
                    () -> {
                        for (JsonNode service : ask().path("services")) {
                            if (!service.path("node").asText().isEmpty()) {
                                answered.add(service.path("name").asText());
                            }
                        }
                        return answered.size() == services;
                    },
                    () -> "of " + services + " Services " + answered.size() + " are told of");
            return (System.nanoTime() - begin) / 1e9;
        }

        /** Returns how long each answer took, in milliseconds. */
        List<Double> follow(Duration time) {
            List<Double> answers = new ArrayList<>();
            long end = System.nanoTime() + time.toNanos();
            while (System.nanoTime() - end < 0) {
                long begin = System.nanoTime();
                ask();
                answers.add((System.nanoTime() - begin) / 1e6);
                Await.pause(PAUSE);
            }
            return answers;
        }

        /** How long the answer to one of the plugin's questions takes. */
        double seconds(String question) {
            long begin = System.nanoTime();
            get(question + (question.contains("?") ? "&" : "?") + "format=json");
            return (System.nanoTime() - begin) / 1e9;
        }

        private JsonNode ask() {
            JsonNode answer = get("overview?after=" + revision);
            revision = answer.path("revision").asText();
            return answer;
        }

        private JsonNode get(String path) {
            try {
                return new ObjectMapper()
                        .readTree(Http.get(lab.segment().namespace(), PageCluster.URL + path, AN_ANSWER, Map.of())
                                .body());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
