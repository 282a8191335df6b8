package dev.metallbj.lab.bench.assignment;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.AddressWatch;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.MarkdownTable;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.process.ProcessUsage;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Measures the time from the request that creates a Service until a watch delivers its IP. */
public final class AssignmentLatencyBenchmark implements Measurement {
    private static final List<Integer> EXISTING_COUNTS = List.of(0, 1_000, 10_000);
    private static final double MEDIAN_LIMIT_MILLIS = 15;
    private static final double LIMIT_MILLIS = 100;
    /** Events are written after the IPs. Those of 9,000 Services keep the API server busy for at least 8 s. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(20);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration REQUEST_INTERVAL = Duration.ofMillis(100);
    private static final String NAMESPACE = "default";

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int samples = effort.of(30, 10);
        try (Lab lab = BenchLab.start(1, BenchLab.LARGE_POOL, progress)) {
            progress.step("starting the controller");
            ComponentProcess controller = lab.startController();
            controller.awaitReady(TIMEOUT);
            ManyServices services = ManyServices.empty(lab);
            try (AddressWatch watch = new AddressWatch(lab.kubernetes(), NAMESPACE)) {
                for (int present : EXISTING_COUNTS.subList(0, effort.of(EXISTING_COUNTS.size(), 2))) {
                    fill(lab, services, present, progress);
                    String subject = MarkdownTable.number(present) + " existing Services";
                    progress.step(samples + " samples, " + subject);
                    Duration cpu = cpu(controller);
                    Latencies latencies = create(lab, watch, samples);
                    rows.accept(latencies.row(subject, cpu(controller).minus(cpu)));
                }
            }
        }
    }

    private static void fill(Lab lab, ManyServices services, int present, Progress progress) {
        if (present == 0) {
            return;
        }
        progress.step("creating Services up to " + present);
        services.grow(present);
        AddressWatch.await(lab, ManyServices.NAMESPACE, present, TIMEOUT);
        Await.pause(SETTLE_TIME);
    }

    /** Creates Services one at a time, and deletes each before creating the next. */
    private static Latencies create(Lab lab, AddressWatch watch, int samples) {
        Latencies latencies = new Latencies(new ArrayList<>(), new ArrayList<>());
        for (int i = 0; i < samples; i++) {
            var service = lab.kubernetes().services().inNamespace(NAMESPACE).resource(service("probe-" + i));
            long begin = System.nanoTime();
            service.create();
            latencies.created.add(Duration.ofNanos(System.nanoTime() - begin));
            long end = watch.awaitAddress("probe-" + i, TIMEOUT).nanoTime();
            latencies.assigned.add(Duration.ofNanos(end - begin));
            service.delete();
            if (!watch.awaitCount(0, TIMEOUT)) {
                throw new IllegalStateException("Service probe-" + i + " still exists");
            }
            Await.pause(REQUEST_INTERVAL);
        }
        return latencies;
    }

    private static Duration cpu(ComponentProcess controller) {
        return ProcessUsage.cpu(controller.process().pid());
    }

    private static Service service(String name) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withType("LoadBalancer")
                .addNewPort()
                .withPort(80)
                .endPort()
                .endSpec()
                .build();
    }

    /**
     * The times for each Service, from the start of the create request.
     *
     * @param created until the API server responds
     * @param assigned until the watch delivers the IP
     */
    private record Latencies(List<Duration> created, List<Duration> assigned) {
        Row row(String subject, Duration cpu) {
            Samples samples = new Samples(assigned);
            return Row.of(
                    subject,
                    Measure.of("median", samples.median(), "ms").below(MEDIAN_LIMIT_MILLIS),
                    Measure.of("max", samples.max(), "ms").below(LIMIT_MILLIS),
                    Measure.of("create request, median", new Samples(created).median(), "ms"),
                    Measure.of("controller's CPU, each", cpu.toNanos() / 1e6 / samples.count(), "ms"),
                    Measure.of("samples", samples.count(), ""));
        }
    }
}
