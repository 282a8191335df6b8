package dev.metallbj.controller.bootstrap.conflict;

import dev.metallbj.controller.bootstrap.migration.LeftoverPool;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import dev.metallbj.runtime.kubernetes.events.ObjectRef;
import dev.metallbj.runtime.kubernetes.model.Pod;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.text.EventReason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs conflicting controllers and emits an Event on their Deployment, or on their Pod if they have no Deployment of
 * their own. A running controller is reported periodically, and one that is only installed is reported once. Used
 * only by the polling task.
 */
final class ConflictReporter {

    private static final Logger LOG = LoggerFactory.getLogger(ConflictReporter.class);

    /** Also the interval at which Deployments are listed. */
    private static final Duration REPEAT_INTERVAL = Duration.ofMinutes(10);

    private final ConflictGuard.ControllerIdentity own;
    private final EventRecorder events;
    private final ControllerLister lister;
    private Set<ConflictingController> awaited = Set.of();
    private final Set<ConflictingController> installed = new HashSet<>();
    private Optional<Long> lastReportedAt = Optional.empty();
    private boolean listFailureLogged;

    ConflictReporter(ConflictGuard.ControllerIdentity own, EventRecorder events, ControllerLister lister) {
        this.own = own;
        this.events = events;
        this.lister = lister;
    }

    /** Reports the running controllers that block allocation, given with their Pods. */
    void podsListed(Map<ConflictingController, Pod> running) {
        long now = System.nanoTime();
        if (running.keySet().equals(awaited)
                && lastReportedAt
                        .filter(last -> now - last < REPEAT_INTERVAL.toNanos())
                        .isPresent()) {
            return;
        }
        lastReportedAt = Optional.of(now);
        if (running.isEmpty() && !awaited.isEmpty()) {
            LOG.atInfo()
                    .addKeyValue("event", LogEvent.ANOTHER_CONTROLLER)
                    .log("no conflicting controller is running any more; starting to assign IPs");
        }
        awaited = Set.copyOf(running.keySet());
        Map<ConflictingController, ControllerDeployment> deployments = deployments();
        Map<String, HasMetadata> owners = new HashMap<>();
        deployments.forEach((conflict, deployment) -> owners.put(conflict.deployment(), deployment));
        running.forEach((conflict, pod) -> {
            warn(
                    conflict,
                    owners.getOrDefault(conflict.deployment(), pod),
                    conflict.message(own.namespace(), own.deployment()));
            deployments.keySet().removeIf(one -> one.deployment().equals(conflict.deployment()));
        });
        warnOnce(deployments, conflict -> conflict.message(own.namespace(), own.deployment()));
    }

    /** Reports conflicts from Deployments alone, because Pods cannot be listed. */
    void podListFailed(KubernetesClientException cause) {
        logListFailure(cause);
        awaited = Set.of();
        warnOnce(deployments(), conflict -> conflict.warning(own.namespace()));
    }

    /** Logs an AddressPool and emits an Event on it. */
    void addressPoolFound(LeftoverPool leftover) {
        String message = leftover.message() + ". To fix this, " + LeftoverPool.FIX;
        LOG.atWarn().addKeyValue("event", LogEvent.CONFIG_WARNING).log(message);
        events.record(leftover.pool(), EventRecorder.Type.WARNING, EventReason.CONFIGURATION_WARNING, message);
    }

    private Map<ConflictingController, ControllerDeployment> deployments() {
        try {
            return lister.deployments();
        } catch (KubernetesClientException e) {
            logListFailure(e);
            return new HashMap<>();
        }
    }

    private void warnOnce(
            Map<ConflictingController, ControllerDeployment> deployments,
            Function<ConflictingController, String> message) {
        deployments.forEach((conflict, deployment) -> {
            if (installed.add(conflict)) {
                warn(conflict, deployment, message.apply(conflict));
            }
        });
        installed.retainAll(deployments.keySet());
    }

    private void warn(ConflictingController conflict, HasMetadata about, String message) {
        LOG.atWarn()
                .addKeyValue("event", LogEvent.ANOTHER_CONTROLLER)
                .addKeyValue("deployment", path(conflict.deployment()))
                .addKeyValue("pod", path(conflict.pod()))
                .log(message);
        events.record(ObjectRef.of(about), EventRecorder.Type.WARNING, EventReason.ANOTHER_CONTROLLER, message);
    }

    private String path(String name) {
        return name.isEmpty() ? "" : own.namespace() + "/" + name;
    }

    /** Logs only the first failure, because a missing RBAC permission would otherwise fill the log. */
    private void logListFailure(KubernetesClientException cause) {
        if (!listFailureLogged) {
            listFailureLogged = true;
            LOG.atWarn()
                    .addKeyValue("event", LogEvent.WAITING)
                    .addKeyValue("cause", Causes.line(cause))
                    .log("cannot check for conflicting controllers in this namespace; nothing else is affected");
        }
    }
}
