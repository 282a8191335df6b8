package dev.metallbj.lab.controller;

import static org.junit.jupiter.api.Assertions.fail;

import dev.metallbj.controller.lease.Leadership;
import dev.metallbj.controller.lease.Term;
import dev.metallbj.controller.operator.BackgroundScheduler;
import dev.metallbj.controller.rival.OtherControllers;
import dev.metallbj.lab.apiserver.ApiServer;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.kubernetes.EventRecorder;
import dev.metallbj.runtime.metrics.Metrics;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs only the check for conflicting controllers, in a long leadership term. It polls every 100 ms, so that tests need
 * not wait a minute.
 */
final class Gate implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final KubernetesClient client;
    private final EventRecorder events;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private final BackgroundScheduler scheduler = new BackgroundScheduler((delay, task) -> {
        var _ = timer.schedule(task, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    });
    private final List<String> told = new CopyOnWriteArrayList<>();

    /** @param user the user to impersonate, or empty for the administrator */
    Gate(ApiServer server, Optional<String> user) {
        Config config = Config.fromKubeconfig(server.kubeconfig().toFile());
        user.ifPresent(config::setImpersonateUsername);
        client = Clients.connect(config, "metallb-controller");
        events = new EventRecorder(client, "metallb-controller", "gate", new Metrics(), Clock.systemUTC());
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        Term term = new Term(
                new BoundedRequests(client, Duration.ofSeconds(5)),
                Duration.ofHours(1),
                System::nanoTime,
                System.nanoTime());
        new OtherControllers(
                        new OtherControllers.Own(ControllerCluster.SYSTEM, "", "", ""),
                        events,
                        scheduler,
                        new Leadership.Listener() {
                            @Override
                            public void begun(Term begun, Optional<String> lastWrite) {
                                told.add("begun");
                            }

                            @Override
                            public void ended(Term ended) {
                                told.add("ended");
                            }
                        })
                .begun(term, Optional.empty());
    }

    /** Returns the notifications that the leadership listener has received so far. */
    List<String> told() {
        return List.copyOf(told);
    }

    void awaitTold(String... expected) {
        if (!Await.until(ControllerCluster.LIMIT, () -> told().equals(List.of(expected)))) {
            fail("not " + List.of(expected) + ", but " + told);
        }
    }

    @Override
    public void close() {
        scheduler.close();
        timer.shutdownNow();
        events.close();
        client.close();
    }
}
