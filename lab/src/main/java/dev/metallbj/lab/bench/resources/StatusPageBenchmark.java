package dev.metallbj.lab.bench.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.page.PageCluster;
import dev.metallbj.lab.probe.Http;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.process.ProcessUsage;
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
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Measures what the status page costs a controller that is limited to 100m and 100Mi: before the page is opened, while
 * a browser polls twice a second, and after the page has been closed for over a minute. The metrics are
 * scraped throughout.
 */
public final class StatusPageBenchmark implements Measurement {
    private static final int NODES = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(20);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);

    /** The page's data is kept for a minute after the last request, and the heap shrinks shortly afterwards. */
    private static final Duration EXPIRY_TIME = Duration.ofSeconds(80);

    /** The default of the Prometheus Operator. */
    private static final Duration SCRAPE_INTERVAL = Duration.ofSeconds(30);

    private static final double MIB = 1 << 20;

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int services = effort.of(10_000, 1_300);
        Duration period = Duration.ofSeconds(effort.of(60, 20));
        try (Lab lab = BenchLab.start(NODES, BenchLab.LARGE_POOL, progress)) {
            progress.step("announcing " + services + " Services");
            announce(lab, services, progress);
            progress.step("starting the controller with resource limits");
            Cgroup limits = BenchLab.typicalLimits(lab, "controller");
            ComponentProcess controller = lab.startController(List.of(), Map.of(), Optional.of(limits));
            controller.awaitReady(TIMEOUT);
            try (Scraper scraper = new Scraper(lab)) {
                scraper.awaitSeries(services);
                Await.pause(Duration.ofSeconds(effort.of(45, 10)));
                Page page = new Page(lab);
                progress.step("page closed");
                rows.accept(row("page closed", controller, limits, scraper, () -> Await.pause(period)));
                progress.step("opening the page");
                double first = page.open(services);
                List<Double> latencies = new ArrayList<>();
                Row open = row("page open", controller, limits, scraper, () -> latencies.addAll(page.follow(period)));
                List<Measure> measures = new ArrayList<>(open.measures());
                measures.add(Measure.of("initial load", first, "s"));
                measures.add(Measure.of(
                        "poll, median", latencies.stream().sorted().toList().get(latencies.size() / 2), "ms"));
                measures.add(
                        Measure.of("why", page.seconds("why?service=" + ManyServices.NAMESPACE + "/service-1"), "s"));
                measures.add(Measure.of("status", page.seconds("status"), "s"));
                rows.accept(new Row(open.subject(), measures));
                progress.step("closing the page");
                Await.pause(EXPIRY_TIME);
                rows.accept(row("80 s after closing", controller, limits, scraper, () -> Await.pause(period)));
            }
        }
    }

    /**
     * Creates the Services while all components run. Each Service then gets its home node together with its IP, and the
     * speakers' rate-limited status writes overlap with the creation.
     */
    private static void announce(Lab lab, int count, Progress progress) {
        ComponentProcess controller = lab.startController();
        List<ComponentProcess> speakers =
                lab.nodes().stream().map(lab::startSpeaker).toList();
        controller.awaitReady(TIMEOUT);
        speakers.forEach(speaker -> speaker.awaitReady(TIMEOUT));
        ManyServices.create(lab, count);
        progress.step("waiting for the speakers' statuses");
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
                TIMEOUT,
                () -> reported.getAsLong() == count,
                () -> "the speakers report " + reported.getAsLong() + " Services");
        controller.stop();
    }

    private static Row row(String subject, ComponentProcess controller, Cgroup limits, Scraper scraper, Runnable work) {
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
                Measure.of("working set", limits.workingSet() / MIB, "MiB"),
                Measure.of("slowest scrape", scraper.takeSlowest(), "s").below(10),
                Measure.of("failed scrapes", (double) scraper.failures.getAndSet(0), "")
                        .below(1),
                Measure.of("threads", usage.threads(), ""),
                Measure.of("OOM kills", (double) limits.oomKills(), "").below(1));
    }

    /** Scrapes the controller on a thread of its own, as Prometheus does. */
    private static final class Scraper implements AutoCloseable {
        private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        private final AtomicLong slowestNanos = new AtomicLong();
        private final AtomicLong failures = new AtomicLong();
        private final Future<?> scrapes;
        private volatile long series;

        Scraper(Lab lab) {
            scrapes = thread.scheduleAtFixedRate(() -> scrape(lab), 0, SCRAPE_INTERVAL.toSeconds(), TimeUnit.SECONDS);
        }

        private void scrape(Lab lab) {
            String url = "http://" + AddressPlan.CONTROL_PLANE.v4() + ":" + ComponentProcess.METRICS_PORT + "/metrics";
            long begin = System.nanoTime();
            try {
                series = Http.get(lab.segment().namespace(), url, REQUEST_TIMEOUT, Map.of())
                        .body()
                        .lines()
                        .filter(line -> line.startsWith("metallb_controller_ip_has_endpoints{"))
                        .count();
            } catch (IOException e) {
                // The controller ends a response that takes too long, and the next scrape may succeed.
                failures.incrementAndGet();
            }
            slowestNanos.accumulateAndGet(System.nanoTime() - begin, Math::max);
        }

        /** Waits until a scrape has a series for each Service. */
        void awaitSeries(int services) {
            Await.require(
                    POLL_INTERVAL,
                    TIMEOUT,
                    () -> series == services || scrapes.isDone(),
                    () -> "the last scrape had " + series + " of " + services + " IPs");
        }

        /** Returns the longest scrape since the last call, in seconds. Throws if the scrapes have stopped. */
        double takeSlowest() {
            if (scrapes.isDone()) {
                throw new IllegalStateException("the scrapes have stopped", scrapes.exceptionNow());
            }
            return slowestNanos.getAndSet(0) / 1e9;
        }

        @Override
        public void close() {
            thread.shutdownNow();
        }
    }

    /** Sends the same requests as the page's script. */
    private static final class Page {
        private final Lab lab;
        private String revision = "";

        Page(Lab lab) {
            this.lab = lab;
        }

        /** Polls until the page has the announcing node of every Service, and returns the elapsed seconds. */
        double open(int services) {
            long begin = System.nanoTime();
            Set<String> announced = new HashSet<>();
            Await.require(
                    POLL_INTERVAL,
                    TIMEOUT,
                    () -> {
                        for (JsonNode service : poll().path("services")) {
                            if (!service.path("node").asText().isEmpty()) {
                                announced.add(service.path("name").asText());
                            }
                        }
                        return announced.size() == services;
                    },
                    () -> "of " + services + " Services " + announced.size() + " have a node on the page");
            return (System.nanoTime() - begin) / 1e9;
        }

        /** Polls for the given time, and returns the latency of each request in milliseconds. */
        List<Double> follow(Duration time) {
            List<Double> latencies = new ArrayList<>();
            long end = System.nanoTime() + time.toNanos();
            while (System.nanoTime() - end < 0) {
                long begin = System.nanoTime();
                poll();
                latencies.add((System.nanoTime() - begin) / 1e6);
                Await.pause(POLL_INTERVAL);
            }
            return latencies;
        }

        /** Returns the latency of one of the plugin's requests, in seconds. */
        double seconds(String path) {
            long begin = System.nanoTime();
            get(path + (path.contains("?") ? "&" : "?") + "format=json");
            return (System.nanoTime() - begin) / 1e9;
        }

        private JsonNode poll() {
            JsonNode response = get("overview?after=" + revision);
            revision = response.path("revision").asText();
            return response;
        }

        private JsonNode get(String path) {
            try {
                return new ObjectMapper()
                        .readTree(Http.get(lab.segment().namespace(), PageCluster.URL + path, REQUEST_TIMEOUT, Map.of())
                                .body());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
