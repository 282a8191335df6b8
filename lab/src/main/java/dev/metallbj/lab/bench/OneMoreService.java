package dev.metallbj.lab.bench;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.process.ProcessUsage;
import dev.metallbj.lab.program.Program;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** How long a user waits for the address of a new Service: from the request that creates it to a watch that shows its status. */
final class OneMoreService implements Measurement {
    private static final List<Integer> PRESENT = List.of(0, 1_000, 10_000);
    private static final double MEDIAN_LIMIT_MILLIS = 15;
    private static final double LIMIT_MILLIS = 100;
    /** Events come after the addresses, those of 9,000 Services for eight seconds and more, and take the API server's time. */
    private static final Duration AFTER_MANY = Duration.ofSeconds(20);

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final String NAMESPACE = "default";

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int samples = effort.of(30, 10);
        try (Lab lab = BenchLab.start(1, BenchLab.LARGE_POOL, progress)) {
            progress.step("starting the controller");
            Program controller = lab.startController();
            controller.awaitReady(PATIENCE);
            ManyServices services = ManyServices.none(lab);
            try (AddressWatch watch = new AddressWatch(lab.kubernetes(), NAMESPACE)) {
                for (int present : PRESENT.subList(0, effort.of(PRESENT.size(), 2))) {
                    fill(lab, services, present, progress);
                    String subject = MarkdownTable.number(present) + " existing Services";
                    progress.step(samples + " samples, " + subject);
                    Duration cpu = cpu(controller);
                    Waits waits = create(lab, watch, samples);
                    rows.accept(waits.row(subject, cpu(controller).minus(cpu)));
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
        AddressWatch.await(lab, ManyServices.NAMESPACE, present, PATIENCE);
        Await.pause(AFTER_MANY);
    }

    /** One after the other, each gone again before the next comes. */
    private static Waits create(Lab lab, AddressWatch watch, int samples) {
        Waits waits = new Waits(new ArrayList<>(), new ArrayList<>());
        for (int i = 0; i < samples; i++) {
            var service = lab.kubernetes().services().inNamespace(NAMESPACE).resource(service("probe-" + i));
            long begin = System.nanoTime();
            service.create();
            waits.created.add(Duration.ofNanos(System.nanoTime() - begin));
            long end = watch.awaitAddress("probe-" + i, PATIENCE).nanoTime();
            waits.assigned.add(Duration.ofNanos(end - begin));
            service.delete();
            if (!watch.awaitCount(0, PATIENCE)) {
                throw new IllegalStateException("Service probe-" + i + " is still there");
            }
            Await.pause(PAUSE);
        }
        return waits;
    }

    private static Duration cpu(Program controller) {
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
     * For each Service, from the begin of the request that creates it.
     *
     * @param created until the API server has answered that request
     * @param assigned until the watch shows the address
     */
    private record Waits(List<Duration> created, List<Duration> assigned) {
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
