package dev.metallbj.lab.doctor;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;

/**
 * Runs scenarios one after another on a background thread, in a cluster of its own. Most of a scenario's time is spent
 * waiting, so runners side by side shorten the test's duration. Each scenario must start with a healthy cluster. If it
 * does not, the scenario fails and the cluster is replaced.
 */
final class FaultRunner implements AutoCloseable {
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(200);

    /** Longer than the five seconds by which a speaker may delay its report. */
    private static final Duration LATE_REPORT_PERIOD = Duration.ofSeconds(6);

    private final int serviceCount;
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final Set<StatusViews.ExitCodes> checkedWithScript = new HashSet<>();
    private Optional<FaultCluster> cluster = Optional.empty();

    FaultRunner(int serviceCount) {
        this.serviceCount = serviceCount;
    }

    /** Schedules faults that are caused together, and returns a test that waits for the result. */
    DynamicTest diagnose(List<Fault> faults) {
        String name = String.join(", ", faults.stream().map(fault -> fault.name).toList());
        return schedule(name, (cluster, views) -> {
            List<Long> deadlines = new ArrayList<>();
            for (Fault fault : faults) {
                fault.cause.accept(cluster);
                deadlines.add(System.nanoTime() + Fault.DEFAULT_TIMEOUT.toNanos());
            }
            List<Executable> steps = new ArrayList<>();
            for (int i = 0; i < faults.size(); i++) {
                Fault fault = faults.get(i);
                long deadline = deadlines.get(i);
                steps.add(() -> StatusViews.await(
                        Duration.ofNanos(deadline - System.nanoTime()), () -> views.assertReports(fault, faults)));
            }
            steps.add(() -> assertScriptOnce(views, StatusViews.ExitCodes.of(faults)));
            Duration recoveryTimeout = Collections.max(
                    faults.stream().map(fault -> fault.recoveryTimeout).toList());
            steps.add(() -> faults.forEach(fault -> fault.fix.accept(cluster)));
            steps.add(() -> StatusViews.await(recoveryTimeout, views::assertHealthy));
            steps.add(() -> assertScriptOnce(views, StatusViews.ExitCodes.of(List.of())));
            steps.add(() -> faults.forEach(fault -> fault.cleanup.accept(cluster)));
            assertAll(steps); // Continues after a failure, so that the next scenario can use the cluster.
        });
    }

    /** The script is slow and knows nothing about faults, so it runs once for each combination of exit codes. */
    private void assertScriptOnce(StatusViews views, StatusViews.ExitCodes expected) {
        if (checkedWithScript.add(expected)) {
            StatusViews.await(Fault.DEFAULT_TIMEOUT, () -> views.assertScriptExits(expected));
        }
    }

    /**
     * Schedules maintenance during which no view may report a problem, and returns a test that waits for the result.
     */
    DynamicTest maintain(String name, BiConsumer<FaultCluster, StatusViews> maintenance) {
        return schedule(name, (cluster, views) -> {
            Set<String> problems = new LinkedHashSet<>();
            CompletableFuture<Void> work = CompletableFuture.runAsync(
                    () -> {
                        maintenance.accept(cluster, views);
                        Await.pause(LATE_REPORT_PERIOD);
                    },
                    Thread.ofPlatform()::start);
            while (!work.isDone()) {
                problems.addAll(views.problems());
                Await.pause(SAMPLE_INTERVAL);
            }
            work.join();
            assertEquals(Set.of(), problems);
            StatusViews.await(Fault.DEFAULT_TIMEOUT, views::assertHealthy);
        });
    }

    private DynamicTest schedule(String name, BiConsumer<FaultCluster, StatusViews> scenario) {
        Future<?> result = thread.submit(() -> runAndLog(name, scenario));
        return DynamicTest.dynamicTest(name, () -> {
            try {
                result.get();
            } catch (ExecutionException e) {
                throw new AssertionError(name + ": " + e.getCause(), e.getCause());
            }
        });
    }

    /** Prints each result immediately, because JUnit reaches the second runner's tests only after the first one's. */
    private void runAndLog(String name, BiConsumer<FaultCluster, StatusViews> scenario) {
        long start = System.nanoTime();
        try {
            run(scenario);
            System.out.printf(
                    "%s passed in %d ms%n",
                    name, Duration.ofNanos(System.nanoTime() - start).toMillis());
        } catch (RuntimeException | AssertionError e) {
            System.out.printf("%s FAILED: %s%n", name, e);
            throw e;
        }
    }

    private void run(BiConsumer<FaultCluster, StatusViews> scenario) {
        FaultCluster current = cluster.orElseGet(() -> FaultCluster.start(serviceCount));
        cluster = Optional.of(current);
        StatusViews views = new StatusViews(current);
        try {
            StatusViews.await(STARTUP_TIMEOUT, views::assertHealthy);
        } catch (RuntimeException | AssertionError e) {
            closeCluster();
            throw new AssertionError("the cluster was not healthy before the scenario: " + e, e);
        }
        scenario.accept(current, views);
    }

    private void closeCluster() {
        cluster.ifPresent(FaultCluster::close);
        cluster = Optional.empty();
    }

    @Override
    public void close() {
        if (!thread.isShutdown()) {
            thread.execute(this::closeCluster);
            thread.close();
        }
    }
}
