package dev.metallbj.lab.controller;

import static org.junit.jupiter.api.Assertions.fail;

import dev.metallbj.controller.bootstrap.conflict.ConflictGuard;
import dev.metallbj.controller.leader.Leadership;
import dev.metallbj.controller.leader.Term;
import dev.metallbj.controller.operator.BackgroundScheduler;
import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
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
final class ConflictCheckFixture implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final KubernetesClient client;
    private final EventRecorder events;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private final BackgroundScheduler scheduler = new BackgroundScheduler((delay, task) -> {
        var _ = timer.schedule(task, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    });
    private final List<String> notifications = new CopyOnWriteArrayList<>();

    /** @param user the user to impersonate, or empty for the administrator */
    ConflictCheckFixture(LocalApiServer server, Optional<String> user) {
        Config config = Config.fromKubeconfig(server.kubeconfig().toFile());
        user.ifPresent(config::setImpersonateUsername);
        client = Clients.connect(config, "metallb-controller");
        events = new EventRecorder(client, "metallb-controller", "gate", new Metrics(), Clock.systemUTC());
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        Term term = new Term(client, Duration.ofHours(1), System::nanoTime, System.nanoTime());
        new ConflictGuard(
                        new ConflictGuard.ControllerIdentity(ControllerCluster.SYSTEM, "", "", ""),
                        events,
                        scheduler,
                        new Leadership.Listener() {
                            @Override
                            public void onTermStarted(Term begun, Optional<String> lastWrite) {
                                notifications.add("begun");
                            }

                            @Override
                            public void onTermEnded(Term ended) {
                                notifications.add("ended");
                            }
                        })
                .onTermStarted(term, Optional.empty());
    }

    /** Returns the notifications that the leadership listener has received so far. */
    List<String> notifications() {
        return List.copyOf(notifications);
    }

    void awaitNotifications(String... expected) {
        if (!Await.until(ControllerCluster.TIMEOUT, () -> notifications().equals(List.of(expected)))) {
            fail("not " + List.of(expected) + ", but " + notifications);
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
