package dev.metallbj.controller.rival;

import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.EventRecorder;
import dev.metallbj.runtime.kubernetes.ObjectRef;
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
 * Tells of rivals, in the log and by an Event on the Deployment, or on the Pod where it has none of its own: of one that is waited for when it is seen
 * first and then now and then; of one that is only installed once. The thread of the look.
 */
final class RivalReport {

    private static final Logger LOG = LoggerFactory.getLogger(RivalReport.class);

    /** Also from one look at Deployments to the next. */
    private static final Duration SAY_AGAIN = Duration.ofMinutes(10);

    private final OtherControllers.Own own;
    private final EventRecorder events;
    private final ControllerObjects objects;
    private Set<Rival> awaited = Set.of();
    private final Set<Rival> installed = new HashSet<>();
    private Optional<Long> said = Optional.empty();
    private boolean complained;

    RivalReport(OtherControllers.Own own, EventRecorder events, ControllerObjects objects) {
        this.own = own;
        this.events = events;
        this.objects = objects;
    }

    /** @param running which are waited for, with their Pods */
    void seen(Map<Rival, SeenPod> running) {
        long now = System.nanoTime();
        if (running.keySet().equals(awaited)
                && said.filter(last -> now - last < SAY_AGAIN.toNanos()).isPresent()) {
            return;
        }
        said = Optional.of(now);
        if (running.isEmpty() && !awaited.isEmpty()) {
            LOG.atInfo()
                    .addKeyValue("event", "anotherController")
                    .log("no conflicting controller is running any more; starting to assign IPs");
        }
        awaited = Set.copyOf(running.keySet());
        Map<Rival, SeenDeployment> deployments = deployments();
        Map<String, HasMetadata> makers = new HashMap<>();
        deployments.forEach((rival, deployment) -> makers.put(rival.deployment(), deployment));
        running.forEach((rival, pod) -> {
            warn(rival, makers.getOrDefault(rival.deployment(), pod), rival.message(own.namespace(), own.deployment()));
            deployments.keySet().removeIf(one -> one.deployment().equals(rival.deployment()));
        });
        warnOnce(deployments, rival -> rival.message(own.namespace(), own.deployment()));
    }

    /**
     * Pods cannot be looked at, and nobody is waited for.
     *
     * @return whether there is a rival, by the Deployments
     */
    boolean unseen(KubernetesClientException why) {
        complain(why);
        awaited = Set.of();
        Map<Rival, SeenDeployment> deployments = deployments();
        warnOnce(deployments, rival -> rival.warning(own.namespace()));
        return !deployments.isEmpty();
    }

    private Map<Rival, SeenDeployment> deployments() {
        try {
            return objects.deployments();
        } catch (KubernetesClientException failed) {
            complain(failed);
            return new HashMap<>();
        }
    }

    private void warnOnce(Map<Rival, SeenDeployment> deployments, Function<Rival, String> message) {
        deployments.forEach((rival, deployment) -> {
            if (installed.add(rival)) {
                warn(rival, deployment, message.apply(rival));
            }
        });
        installed.retainAll(deployments.keySet());
    }

    private void warn(Rival rival, HasMetadata about, String message) {
        LOG.atWarn()
                .addKeyValue("event", "anotherController")
                .addKeyValue("deployment", path(rival.deployment()))
                .addKeyValue("pod", path(rival.pod()))
                .log(message);
        events.record(ObjectRef.of(about), EventRecorder.Type.WARNING, "AnotherController", message);
    }

    private String path(String name) {
        return name.isEmpty() ? "" : own.namespace() + "/" + name;
    }

    /** A role that does not allow it costs one line, no more. */
    private void complain(KubernetesClientException why) {
        if (!complained) {
            complained = true;
            LOG.atWarn()
                    .addKeyValue("event", "waiting")
                    .addKeyValue("cause", Causes.line(why))
                    .log("cannot check for conflicting controllers in this namespace; nothing else is" + " affected");
        }
    }
}
