package dev.metallbj.controller;

import dev.metallbj.controller.operator.BackgroundScheduler;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.model.Namespace;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.log.LogEvent;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Listable;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why the caches are not synced yet. The informers retry silently, so this class sends its own occasional requests
 * to find the cause: an unreachable API server, a missing CRD (404) or a missing RBAC permission (403).
 */
final class StartupDiagnostics {

    private static final Logger LOG = LoggerFactory.getLogger(StartupDiagnostics.class);

    /** A normal startup takes less time than this. */
    private static final Duration INITIAL_DELAY = Duration.ofSeconds(5);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(60);

    private final KubernetesClient client;
    private final String operatorNamespace;
    private final BackgroundScheduler scheduler;
    private volatile boolean stopped;

    StartupDiagnostics(KubernetesClient client, String operatorNamespace, BackgroundScheduler scheduler) {
        this.client = client;
        this.operatorNamespace = operatorNamespace;
        this.scheduler = scheduler;
    }

    /** Checks in the background until {@link #stop} is called or the scheduler is closed. */
    void start() {
        scheduler.repeatAfter(INITIAL_DELAY, this::check);
    }

    void stop() {
        stopped = true;
    }

    private Optional<Duration> check() {
        if (stopped) {
            return Optional.empty();
        }
        find().filter(cause -> !stopped && !scheduler.isClosed())
                .ifPresent(cause -> LOG.atWarn()
                        .addKeyValue("event", LogEvent.WAITING)
                        .addKeyValue("cause", cause)
                        .log("cannot read from the API server yet, trying again"));
        return Optional.of(CHECK_INTERVAL);
    }

    private Optional<String> find() {
        return tryList("services", client.resources(Service.class).inAnyNamespace())
                .or(() -> tryList("namespaces", client.resources(Namespace.class)))
                .or(() -> tryList(
                        "ipaddresspools.metallb.io",
                        client.resources(IPAddressPool.class).inNamespace(operatorNamespace)));
    }

    private static <L> Optional<String> tryList(String resource, Listable<L> list) {
        try {
            list.list(new ListOptionsBuilder().withLimit(1L).build());
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return Optional.of("list " + resource + ": " + Causes.line(e));
        }
    }
}
