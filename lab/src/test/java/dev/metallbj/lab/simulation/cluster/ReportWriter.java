package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Keeps a node's entry in a {@link ReportTable} up to date, one request at a time. A request that cannot be delivered
 * is retransmitted unchanged, so an outdated report can arrive after the network has recovered.
 */
final class ReportWriter {
    private static final long CHECK_INTERVAL = 200 * Scheduler.MILLISECOND;
    private static final long MAX_RETRY_INTERVAL = 2 * Scheduler.SECOND;

    private final Scheduler scheduler;
    private final ReportTable table;
    private final Node node;
    private final Consumer<Runnable> process;
    private final SplittableRandom random;
    private final Set<String> services = new TreeSet<>();
    private final Set<String> takenOver = new TreeSet<>();

    /** @param process runs an action in the speaker's process */
    ReportWriter(
            Scheduler scheduler, ReportTable table, Node node, Consumer<Runnable> process, SplittableRandom random) {
        this.scheduler = scheduler;
        this.table = table;
        this.node = node;
        this.process = process;
        this.random = random;
    }

    void add(String service, boolean tookOver) {
        if (services.add(service) && tookOver) {
            takenOver.add(service);
        }
    }

    boolean contains(String service) {
        return services.contains(service);
    }

    void remove(String service) {
        services.remove(service);
        takenOver.remove(service);
    }

    /** Begins to write. */
    void start() {
        scheduler.after(CHECK_INTERVAL, () -> process.accept(this::check));
    }

    private void check() {
        if (services.equals(table.services(node.name()))) {
            start();
        } else {
            write(Set.copyOf(services), Set.copyOf(takenOver));
            takenOver.clear();
        }
    }

    private void write(Set<String> listed, Set<String> taken) {
        if (node.reachesApi()) {
            scheduler.after(node.writeLag(), () -> {
                table.write(node.name(), listed, taken);
                start();
            });
        } else {
            scheduler.after(random.nextLong(MAX_RETRY_INTERVAL), () -> process.accept(() -> write(listed, taken)));
        }
    }
}
