package dev.metallbj.lab.bench.assignment;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.MarkdownTable;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import java.util.function.Consumer;

/**
 * Measures the effect of pool edits with 10,000 Services. Services that must move do so quickly, an edit that moves
 * none causes no writes, and an edit that helps no pending Service causes almost none.
 */
public final class PoolEditBenchmark implements Measurement {
    private static final double LIMIT_SECONDS = 5;
    private static final double WRITES_PER_SERVICE = 1.05;
    /** The controller may update the messages of pending Services, but only a few at a time. */
    private static final double MAX_MESSAGE_UPDATES = 150;

    private static final String LARGE = "198.19.128.0/17";
    private static final String ONE = "203.0.113.1/32";
    private static final String MORE = "203.0.113.128/25";
    private static final String IPV6 = "'2001:db8::/64'";

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int services = effort.of(10_000, 1_000);
        IpRange before = block("198.19.0.0", services / 10);
        try (Lab lab = BenchLab.start(0, before + ", " + LARGE, progress)) {
            progress.step("creating " + services + " Services");
            ManyServices.create(lab, services);
            try (PoolEditObserver edits = new PoolEditObserver(lab)) {
                progress.step("starting the controller");
                lab.startController();
                edits.settle(() -> edits.count() == services);
                progress.step("editing while all Services have IPs");
                served(edits, services, rows);
                progress.step("editing while the pool is exhausted");
                waiting(edits, services, rows);
            }
        }
    }

    private static void served(PoolEditObserver edits, int services, Consumer<Row> rows) {
        int moving = services / 10;
        IpRange after = block("198.19.64.0", moving);
        String addresses = after + ", " + LARGE;
        PoolEditObserver.Outcome moved = edits.edit("bench", true, addresses, () -> edits.count(after) == moving);
        rows.accept(Row.of(
                subject(services, "another range: " + MarkdownTable.number(moving) + " move"),
                Measure.of("last status", moved.seconds(), "s").below(LIMIT_SECONDS),
                writes(moved).below(moving * WRITES_PER_SERVICE),
                events(moved)));
        rows.accept(none(services, "a range more: none moves", edits.edit("bench", true, addresses + ", " + MORE)));
        rows.accept(none(services, "no automatic assignment: none moves", edits.edit("bench", false, addresses)));
    }

    private static void waiting(PoolEditObserver edits, int services, Consumer<Row> rows) {
        PoolEditObserver.Outcome taken = edits.edit("bench", true, ONE, () -> edits.count() == 1);
        rows.accept(all(services, "one address left: all but one lose theirs", taken));
        rows.accept(few(
                services,
                "all but one wait: addresses of another family",
                edits.edit("bench", true, ONE + ", " + IPV6)));
        rows.accept(few(services, "all but one wait: a pool on request only", edits.edit("other", false, MORE)));
        PoolEditObserver.Outcome given = edits.edit("bench", true, ONE + ", " + LARGE, () -> edits.count() == services);
        rows.accept(all(services, "all but one wait: room for all", given));
    }

    private static Row none(int services, String what, PoolEditObserver.Outcome outcome) {
        return Row.of(
                subject(services, what),
                writes(outcome).below(1),
                events(outcome).below(1));
    }

    private static Row few(int services, String what, PoolEditObserver.Outcome outcome) {
        return Row.of(
                subject(services, what),
                writes(outcome).below(MAX_MESSAGE_UPDATES),
                events(outcome).below(MAX_MESSAGE_UPDATES));
    }

    private static Row all(int services, String what, PoolEditObserver.Outcome outcome) {
        return Row.of(
                subject(services, what),
                Measure.of("last status", outcome.seconds(), "s"),
                writes(outcome).below(services * WRITES_PER_SERVICE),
                events(outcome));
    }

    private static String subject(int services, String what) {
        return MarkdownTable.number(services) + " Services, " + what;
    }

    private static Measure writes(PoolEditObserver.Outcome outcome) {
        return Measure.of("status writes", (double) outcome.statusWrites(), "");
    }

    private static Measure events(PoolEditObserver.Outcome outcome) {
        return Measure.of("Events", (double) outcome.events(), "");
    }

    /** Returns the range of {@code count} addresses that starts at {@code first}. */
    private static IpRange block(String first, int count) {
        IpAddress last = IpAddress.parse(first);
        for (int i = 1; i < count; i++) {
            last = last.next();
        }
        return new IpRange(IpAddress.parse(first), last);
    }
}
