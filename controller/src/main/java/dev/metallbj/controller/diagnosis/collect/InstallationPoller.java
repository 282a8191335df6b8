package dev.metallbj.controller.diagnosis.collect;

import dev.metallbj.controller.bootstrap.conflict.ConflictGuard;
import dev.metallbj.controller.bootstrap.conflict.ControllerSearch;
import dev.metallbj.controller.bootstrap.migration.MigrationState;
import dev.metallbj.controller.diagnosis.snapshot.DataGap;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState.DaemonSetInfo;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState.Polled;
import dev.metallbj.controller.webhook.certificate.CaBundleCheck;
import dev.metallbj.runtime.kubernetes.Failure;
import dev.metallbj.runtime.thread.WorkThreads;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Polls the speaker DaemonSet, conflicting controllers, the webhook's CA bundle and what is left of MetalLB. A fact that cannot be read keeps
 * its last value, and is reported as a gap. Any thread.
 */
public final class InstallationPoller implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final KubernetesClient client;
    private final String namespace;
    private final String lbClass;
    private final ControllerSearch controllers;
    private final Optional<CaBundleCheck> webhookCa;
    private final CountDownLatch polled = new CountDownLatch(1);
    private final ScheduledExecutorService thread = WorkThreads.scheduledOnDemand("status-poller");
    private volatile Polled latest = new Polled(
            Optional.empty(),
            Map.of(),
            Optional.empty(),
            MigrationState.COMPLETE,
            List.of(new DataGap(DataGap.Topic.INSTALLATION, "")));

    /** Creates the poller. {@code webhookCa} is empty if this controller does not manage the webhook's certificate. */
    public InstallationPoller(
            KubernetesClient client, ConflictGuard.ControllerIdentity own, Optional<CaBundleCheck> webhookCa) {
        this.client = client;
        this.namespace = own.namespace();
        this.lbClass = own.lbClass();
        this.controllers = new ControllerSearch(client, own);
        this.webhookCa = webhookCa;
    }

    void start(Runnable onChange) {
        var _ = thread.scheduleWithFixedDelay(() -> poll(onChange), 0, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    Polled latest() {
        return latest;
    }

    void awaitFirstPoll(long timeoutNanos) throws InterruptedException {
        var _ = polled.await(timeoutNanos, TimeUnit.NANOSECONDS);
    }

    private void poll(Runnable onChange) {
        Polled previous = latest;
        List<DataGap> gaps = new ArrayList<>();
        latest = new Polled(
                read(this::daemonSet, previous.daemonSet(), "list daemonsets", gaps),
                read(this::otherControllers, previous.otherControllers(), "list pods and deployments", gaps),
                read(
                        () -> webhookCa.flatMap(check -> check.problem(Instant.now())),
                        previous.webhookError(),
                        "get validatingwebhookconfigurations",
                        gaps),
                read(() -> MigrationState.read(client, namespace, lbClass), previous.migration(), "list pods", gaps),
                gaps);
        polled.countDown();
        if (!latest.equals(previous)) {
            onChange.run();
        }
    }

    private <T> T read(Supplier<T> request, T previous, String permission, List<DataGap> gaps) {
        try {
            return request.get();
        } catch (KubernetesClientException e) {
            boolean isDenied = Failure.of(e) == Failure.FORBIDDEN;
            gaps.add(new DataGap(
                    DataGap.Topic.INSTALLATION,
                    isDenied ? permission + " in the namespace \"" + namespace + "\"" : ""));
            return previous;
        }
    }

    private Optional<DaemonSetInfo> daemonSet() {
        var daemonSets = client.resources(SlimDaemonSet.class).inNamespace(namespace);
        var speakers = daemonSets.withLabelSelector("app.kubernetes.io/component=speaker");
        return speakers.list().getItems().stream().findFirst().map(SlimDaemonSet::info);
    }

    private Map<String, String> otherControllers() {
        Map<String, String> found = new TreeMap<>();
        controllers.find().forEach(other -> found.put(other.name(), other.message()));
        return found;
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
