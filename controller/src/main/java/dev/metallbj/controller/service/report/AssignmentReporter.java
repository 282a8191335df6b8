package dev.metallbj.controller.service.report;

import dev.metallbj.config.HomeNode;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.ServiceEvent;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.controller.service.request.ServiceViews;
import dev.metallbj.controller.service.write.RepeatedWriteLimiter;
import dev.metallbj.controller.service.write.StatusChange;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import dev.metallbj.runtime.kubernetes.events.ObjectRef;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.text.EventReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Emits Events and log lines about Services (behaviour 4.10 and 10). Each transition is reported once, when it is
 * written, so a condition in the status has already been reported by the controller that wrote it. Used on the
 * reconciler thread.
 */
public final class AssignmentReporter {

    private static final Logger LOG = LoggerFactory.getLogger(AssignmentReporter.class);

    private static final Duration CONFLICT_LOG_INTERVAL = Duration.ofMinutes(1);

    /** Receives Events without blocking. */
    public interface Events {
        /** See {@link EventRecorder#record}. */
        void record(ObjectRef about, EventRecorder.Type type, EventReason reason, String message);
    }

    private final Events recorder;
    // The Events already emitted for Services whose last plan had Events but no write, and that have no condition.
    // MetalLB leaves Services like this if it assigned only one of two families.
    private final Map<ServiceKey, List<ServiceEvent>> emitted = new HashMap<>();
    // The Events already emitted for the few Services with ineffective annotations.
    private final Map<ServiceKey, List<ServiceEvent>> annotationWarnings = new HashMap<>();
    private final Map<ServiceKey, String> rejectedWrites = new ConcurrentHashMap<>();
    private final Map<ServiceKey, StatusChange> unconfirmedWrites;
    private OptionalLong lastConflictLog = OptionalLong.empty();

    public AssignmentReporter(Events recorder) {
        this(recorder, new HashMap<>());
    }

    private AssignmentReporter(Events recorder, Map<ServiceKey, StatusChange> unconfirmedWrites) {
        this.recorder = recorder;
        this.unconfirmedWrites = unconfirmedWrites;
    }

    /** Returns a reporter that keeps only the unconfirmed writes, because the outage behind them can end a term. */
    public AssignmentReporter forNextTerm() {
        return new AssignmentReporter(recorder, unconfirmedWrites);
    }

    /** Remembers a write that got no response. */
    public void unconfirmed(StatusChange change) {
        unconfirmedWrites.put(change.service(), change);
    }

    /** Reports the Service's unconfirmed write if it was applied, and forgets it. */
    public void confirm(ServiceKey key, Service service) {
        StatusChange change = unconfirmedWrites.remove(key);
        if (change != null && change.isAppliedTo(service)) {
            written(change);
        }
    }

    /** Reports a change that was written. */
    public void written(StatusChange change) {
        rejectedWrites.remove(change.service());
        unconfirmedWrites.remove(change.service());
        String service = change.service().toString();
        if (change.changesOnlyState()) {
            logHomeChange(change);
            return;
        }
        if (!change.write().ingress().isEmpty() && !change.write().ingress().equals(change.before())) {
            LOG.atInfo()
                    .addKeyValue("event", LogEvent.IP_ALLOCATED)
                    .addKeyValue("service", service)
                    .addKeyValue("ips", change.write().ingress())
                    .addKeyValue("pool", change.write().pool().orElse(""))
                    .log("IP address assigned by controller");
        }
        if (change.movesAddresses()) {
            LOG.atInfo()
                    .addKeyValue("event", LogEvent.SERVICE_UPDATED)
                    .addKeyValue("service", service)
                    .addKeyValue("ips", change.write().ingress())
                    .log("updated service object");
        }
        emitted.remove(change.service());
        for (ServiceEvent event : change.events()) {
            emit(change.service(), change.uid(), change.resourceVersion(), event);
        }
    }

    private static void logHomeChange(StatusChange change) {
        Optional<String> before = change.stateBefore().home().or(change.stateBefore()::homeAnnotation);
        if (!change.state().home().equals(before)
                && !change.state().home().equals(change.stateBefore().home())) {
            LOG.atInfo()
                    .addKeyValue("event", LogEvent.HOME_CHANGED)
                    .addKeyValue("service", change.service().toString())
                    .addKeyValue("from", before.orElse(""))
                    .addKeyValue("to", change.state().home().orElse(""))
                    .log("the home node of a Service changed");
        }
    }

    /** Reports a write that was rejected or timed out. */
    public void rejected(StatusChange change, String cause) {
        rejectedWrites.put(change.service(), cause);
        emit(
                change.service(),
                change.uid(),
                change.resourceVersion(),
                ServiceEvent.warning(
                        EventReason.STATUS_UPDATE_REJECTED,
                        "The status update of the Service " + change.service()
                                + " failed, and the controller will retry. Check that your admission webhooks respond, and"
                                + " that your admission policies and RBAC roles allow the controller to update"
                                + " services/status. The error was: " + cause));
    }

    /** Reports a write that the API server accepted only without the optional annotations. */
    public void annotationsRejected(StatusChange change, String cause) {
        emit(
                change.service(),
                change.uid(),
                change.resourceVersion(),
                ServiceEvent.warning(
                        EventReason.ANNOTATIONS_REJECTED,
                        "The controller updated the Service " + change.service() + " without the annotations "
                                + HomeNode.ANNOTATION + " and " + Service.ADDRESS_HISTORY
                                + ". Allow them in your admission"
                                + " policy, or set the chart value controller.annotationCopies=false. The API server rejected"
                                + " them with: " + cause));
    }

    /** Reports that another client keeps reverting this change. */
    public void writeConflict(StatusChange change) {
        if (!change.before().equals(change.write().ingress())) {
            anotherController(change);
            return;
        }
        emit(
                change.service(),
                change.uid(),
                change.resourceVersion(),
                ServiceEvent.warning(
                        EventReason.FIELDS_OVERWRITTEN,
                        "Another client keeps removing or overwriting these fields of the Service " + change.service()
                                + ": " + String.join(", ", change.changedFields())
                                + ". The IPs are not affected. Configure that client to change only its own conditions and"
                                + " annotations; kubectl get service --show-managed-fields -o yaml names it. Until then, the"
                                + " controller restores the fields only every "
                                + RepeatedWriteLimiter.RETRY_INTERVAL.toSeconds() + " s"));
    }

    /** Logs at most one line per minute, because all Services may be affected. */
    private void anotherController(StatusChange change) {
        String other = change.before().isEmpty()
                ? "none"
                : change.before()
                        + change.poolBefore()
                                .map(pool -> " of pool \"" + pool + "\"")
                                .orElse("");
        String message = "another controller assigned different IPs to this Service "
                + RepeatedWriteLimiter.MAX_REPETITIONS
                + " times in a row: "
                + other
                + " instead of "
                + change.write().ingress()
                + change.write().pool().map(pool -> " of pool \"" + pool + "\"").orElse("")
                + ". Two installations manage the same loadBalancerClass: give one of them a different"
                + " class (--lb-class, or the chart value loadBalancerClass), or remove one. To find them,"
                + " run kubectl get deployments -A. If the IPs are node addresses, k3s's ServiceLB assigns them: start every"
                + " k3s server with --disable servicelb. Until then, this controller retries every "
                + RepeatedWriteLimiter.RETRY_INTERVAL.toSeconds()
                + " s";
        recorder.record(
                ObjectRef.service(
                        change.service().namespace(), change.service().name(), change.uid(), change.resourceVersion()),
                EventRecorder.Type.WARNING,
                EventReason.ANOTHER_CONTROLLER,
                message);
        long now = System.nanoTime();
        if (lastConflictLog.isEmpty() || now - lastConflictLog.getAsLong() > CONFLICT_LOG_INTERVAL.toNanos()) {
            lastConflictLog = OptionalLong.of(now);
            LOG.atWarn()
                    .addKeyValue("event", LogEvent.ANOTHER_CONTROLLER)
                    .addKeyValue("service", change.service().toString())
                    .log(message);
        }
    }

    /** Emits the new Events of a plan that needs no write. */
    public void unchanged(Service service, List<ServiceEvent> events) {
        ServiceKey key = ServiceViews.key(service);
        List<ServiceEvent> candidates = ServiceViews.condition(service).isPresent() ? List.of() : events;
        List<ServiceEvent> before = emitted.getOrDefault(key, List.of());
        for (ServiceEvent event : candidates) {
            if (!before.contains(event)) {
                emit(key, service.uid(), service.resourceVersion(), event);
            }
        }
        remember(key, candidates);
    }

    /**
     * Like {@link #unchanged}, but for the first pass, which emits nothing: 10,000 Services would cause 10,000 Events.
     */
    public void unchangedInFirstPass(Service service, List<ServiceEvent> events) {
        remember(ServiceViews.key(service), ServiceViews.condition(service).isPresent() ? List.of() : events);
    }

    /**
     * Emits one Event for each annotation that has no effect.
     *
     * @param notices the Events about the home node and address history annotations
     * @param firstPass whether this is the first pass after a start, which skips Services that a controller has already
     *     handled
     */
    public void annotations(Service service, ServiceView view, List<ServiceEvent> notices, boolean firstPass) {
        List<ServiceEvent> now = new ArrayList<>();
        if (view.isLoadBalancer()) {
            now.addAll(view.annotations().warnings());
            now.addAll(notices);
        }
        List<ServiceEvent> before = annotationWarnings.getOrDefault(view.key(), List.of());
        boolean isNew =
                !firstPass || view.ingress().isEmpty() && view.condition().isEmpty();
        for (ServiceEvent warning : now) {
            if (isNew && !before.contains(warning)) {
                emit(view.key(), service.uid(), service.resourceVersion(), warning);
            }
        }
        if (now.isEmpty()) {
            annotationWarnings.remove(view.key());
        } else {
            annotationWarnings.put(view.key(), List.copyOf(now));
        }
    }

    /** Forgets a deleted Service. */
    public void forget(ServiceKey service) {
        emitted.remove(service);
        annotationWarnings.remove(service);
        unconfirmedWrites.remove(service);
        rejectedWrites.remove(service);
    }

    /** Forgets an earlier rejection, because the Service no longer needs a write. */
    public void upToDate(ServiceKey service) {
        rejectedWrites.remove(service);
    }

    /** Returns a live view of the API server's message for each Service whose write is being rejected. Any thread. */
    public Map<ServiceKey, String> rejectedWrites() {
        return Collections.unmodifiableMap(rejectedWrites);
    }

    private void emit(ServiceKey service, String uid, String resourceVersion, ServiceEvent event) {
        record(ObjectRef.service(service.namespace(), service.name(), uid, resourceVersion), event);
        logFailure(service, event);
    }

    private void remember(ServiceKey service, List<ServiceEvent> events) {
        if (events.isEmpty()) {
            emitted.remove(service);
        } else {
            emitted.put(service, List.copyOf(events));
        }
    }

    private void record(ObjectRef about, ServiceEvent event) {
        EventRecorder.Type type = switch (event.type()) {
            case NORMAL -> EventRecorder.Type.NORMAL;
            case WARNING -> EventRecorder.Type.WARNING;
        };
        recorder.record(about, type, event.reason(), event.message());
    }

    private static void logFailure(ServiceKey service, ServiceEvent event) {
        switch (event.reason()) {
            case ALLOCATION_FAILED, LOAD_BALANCER_FAILED, ADDITIONAL_ASSIGN_FAILED ->
                LOG.atWarn()
                        .addKeyValue("event", LogEvent.ALLOCATION_FAILED)
                        .addKeyValue("service", service.toString())
                        .addKeyValue("reason", event.message())
                        .log("cannot assign an IP");
            default -> {
                // The other reasons need no action from an operator, so they are not logged.
            }
        }
    }
}
