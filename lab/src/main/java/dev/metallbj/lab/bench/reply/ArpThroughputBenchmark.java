package dev.metallbj.lab.bench.reply;

import static java.util.Objects.requireNonNull;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.AddressWatch;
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
import dev.metallbj.lab.probe.ResolutionClient;
import dev.metallbj.lab.process.ProcessUsage;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Measures a speaker's ARP throughput and CPU time per reply, with concurrent requests and increasing numbers of IPs.
 */
public final class ArpThroughputBenchmark implements Measurement {
    private static final double MIN_REPLIES_PER_SECOND = 40_000;
    private static final int IN_FLIGHT = 32;
    private static final int BASELINE_IPS = 10;
    /** The factor by which two runs of the same measurement may differ. */
    private static final double MAX_COST_RATIO = 1.25;

    private static final int ROUNDS = 5;
    private static final Duration ROUND_TIME = Duration.ofSeconds(2);
    private static final Duration WARM_UP = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration BURST_TIME = Duration.ofSeconds(8);
    /** Enough for 10,000 Services and their endpoints. */
    private static final String HEAP_OPTION = "-Xmx64m";

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        List<Integer> counts =
                effort == Effort.FULL ? List.of(1, BASELINE_IPS, 1_000, 10_000) : List.of(1, BASELINE_IPS, 200);
        try (Lab lab = BenchLab.start(1, BenchLab.LARGE_POOL, progress)) {
            LabNode node = lab.nodes().getFirst();
            lab.startController();
            ComponentProcess speaker =
                    lab.startSpeaker(node, List.of(), Map.of("JAVA_OPTS", HEAP_OPTION), Optional.empty());
            ManyServices services = ManyServices.empty(lab);
            try (AddressWatch watch = new AddressWatch(lab.kubernetes(), ManyServices.NAMESPACE);
                    ResolutionClient requester = ResolutionClient.arp(lab.client())) {
                Map<Integer, Double> costs = new HashMap<>();
                for (int count : counts) {
                    progress.step(count + " addresses");
                    services.grow(count);
                    AnnouncementCounter.await(count, TIMEOUT, List.of(speaker));
                    Await.pause(BURST_TIME);
                    Result seen = Result.of(speaker, requester, addresses(watch));
                    costs.put(count, seen.micros);
                    rows.accept(seen.row(count));
                }
                rows.accept(ratio(costs, counts.getLast()));
            }
        }
    }

    private static List<IpAddress> addresses(AddressWatch watch) {
        List<IpAddress> addresses = new ArrayList<>();
        watch.addresses().values().forEach(seen -> addresses.add(IpAddress.parse(seen.ip())));
        return addresses;
    }

    /**
     * The result for one number of IPs.
     *
     * @param perSecond replies per second, the median of all rounds
     * @param micros CPU time per reply in the best round
     */
    private record Result(double perSecond, double micros) {
        static Result of(ComponentProcess speaker, ResolutionClient requester, List<IpAddress> addresses) {
            requester.repliesPerSecond(addresses, IN_FLIGHT, WARM_UP);
            double[] rates = new double[ROUNDS];
            double micros = Double.MAX_VALUE;
            for (int i = 0; i < ROUNDS; i++) {
                long before = ProcessUsage.cpu(speaker.process().pid()).toNanos();
                rates[i] = requester.repliesPerSecond(addresses, IN_FLIGHT, ROUND_TIME);
                long used = ProcessUsage.cpu(speaker.process().pid()).toNanos() - before;
                micros = Math.min(micros, used / 1e3 / (rates[i] * ROUND_TIME.toMillis() / 1e3));
            }
            Arrays.sort(rates);
            return new Result(rates[ROUNDS / 2], micros);
        }

        Row row(int count) {
            return Row.of(
                    count == 1 ? "1 address" : count + " addresses",
                    Measure.of("replies per second, median", perSecond, "").atLeast(MIN_REPLIES_PER_SECOND),
                    Measure.of("CPU per reply, lowest", micros, "µs"),
                    Measure.of("rounds", ROUNDS, ""));
        }
    }

    private static Row ratio(Map<Integer, Double> costs, int most) {
        double few = requireNonNull(costs.get(BASELINE_IPS));
        double many = requireNonNull(costs.get(most));
        return Row.of(
                most + " / " + BASELINE_IPS + " addresses, times",
                Measure.of("CPU per reply, lowest", many / few, "µs").below(MAX_COST_RATIO));
    }
}
