package dev.metallbj.controller.service.write;

import dev.metallbj.config.HomeNode;
import dev.metallbj.controller.leader.Term;
import dev.metallbj.controller.service.plan.DesiredStatus;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.StoredState;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.Failure;
import dev.metallbj.runtime.kubernetes.ServiceStatusPatch;
import dev.metallbj.runtime.kubernetes.ServiceStatusPatch.ConditionEdit;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.kubernetes.model.ServiceStatus;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes IPs, annotations and conditions in one request, which fails if the Service has changed. Nothing is sent without the term's write
 * permit.
 */
public final class ApiStatusWriter implements StatusWriter {

    /** How {@link Causes#line} starts for a missing permission. */
    private static final String RBAC_ADVICE = "RBAC:";

    /** Part of the API server's message if a webhook with the failure policy {@code Fail} is unreachable. */
    private static final String WEBHOOK_FAILURE = "failed calling webhook";

    /** How the API server's message starts if a webhook denies a request. The webhook chooses the status code. */
    private static final String WEBHOOK_DENIAL = "admission webhook";

    private final Term term;
    private final Clock clock = Clock.systemUTC();

    public ApiStatusWriter(Term term) {
        this.term = term;
    }

    /**
     * If admission rejects the write, tries it without changing the optional annotations, and then with them removed: a
     * policy that forbids them rejects every write to a Service that still has them.
     */
    @Override
    public Outcome write(StatusChange change) {
        Outcome outcome = send(change);
        if (!(outcome instanceof Outcome.Rejected(String cause))
                || cause.startsWith(RBAC_ADVICE)
                || cause.contains(WEBHOOK_FAILURE)) {
            return outcome;
        }
        StoredState state = change.state();
        List<StoredState> fallbacks = Stream.of(
                        state, state.withAnnotationsOf(change.stateBefore()), state.withoutAnnotations())
                .distinct()
                .skip(1)
                .toList();
        for (StoredState fallback : fallbacks) {
            outcome = send(change.withState(fallback));
            if (outcome instanceof Outcome.Written written) {
                return new Outcome.Written(written.service(), Optional.of(cause));
            }
            if (!(outcome instanceof Outcome.Rejected)) {
                break;
            }
        }
        return outcome;
    }

    private Outcome send(StatusChange change) {
        try {
            Optional<Service> written = term.write(client -> patch(change).write(client, Term.WRITE_TIMEOUT));
            written.ifPresent(after -> term.wroteService(after.resourceVersion()));
            return written.<Outcome>map(Outcome.Written::new).orElseGet(Outcome.NotLeading::new);
        } catch (KubernetesClientException e) {
            return switch (Failure.of(e)) {
                case GONE, CONFLICT -> new Outcome.Outdated();
                case FORBIDDEN, BAD_REQUEST, SERVER -> classify(e);
            };
        }
    }

    /**
     * Omits the ingress list if it does not change, because replacing it would drop {@code ipMode} and any hostnames.
     */
    private ServiceStatusPatch patch(StatusChange change) {
        boolean moves = change.movesAddresses();
        DesiredStatus write = change.write();
        return new ServiceStatusPatch(
                change.service().namespace(),
                change.service().name(),
                change.resourceVersion(),
                moves ? Optional.of(write.ingress()) : Optional.empty(),
                annotations(change),
                conditions(change));
    }

    private static Map<String, Optional<String>> annotations(StatusChange change) {
        Map<String, Optional<String>> annotations = new HashMap<>();
        if (change.movesAddresses()) {
            annotations.put(ServiceAnnotations.ALLOCATED_FROM, change.write().pool());
        }
        StoredState before = change.stateBefore();
        StoredState after = change.state();
        if (!after.historyAnnotation().equals(before.historyAnnotation())) {
            annotations.put(Service.ADDRESS_HISTORY, after.historyAnnotation());
        }
        if (!after.homeAnnotation().equals(before.homeAnnotation())) {
            annotations.put(HomeNode.ANNOTATION, after.homeAnnotation());
        }
        return annotations;
    }

    private List<ConditionEdit> conditions(StatusChange change) {
        List<ConditionEdit> edits = new ArrayList<>(3);
        if (change.movesAddresses() || !change.write().condition().equals(change.conditionBefore())) {
            condition(change).ifPresent(edits::add);
        }
        StoredState before = change.stateBefore();
        StoredState after = change.state();
        if (!after.home().equals(before.home())) {
            edits.add(edit(ServiceStatus.HOME, "Selected", after.home()));
        }
        if (!after.history().equals(before.history())) {
            edits.add(edit(ServiceStatus.ADDRESS_HISTORY, "Recorded", after.history()));
        }
        return edits;
    }

    private ConditionEdit edit(String type, String reason, Optional<String> message) {
        return message.isPresent()
                ? new ConditionEdit.Put(type, "True", reason, message.get(), Optional.of(clock.instant()), 0)
                : new ConditionEdit.Remove(type);
    }

    private Optional<ConditionEdit> condition(StatusChange change) {
        if (change.write().condition().isEmpty()) {
            return change.conditionBefore().map(stored -> new ConditionEdit.Remove(ServiceStatus.ASSIGNED));
        }
        AssignedCondition condition = change.write().condition().get();
        return Optional.of(new ConditionEdit.Put(
                ServiceStatus.ASSIGNED,
                condition.assigned() ? "True" : "False",
                condition.reason(),
                condition.message(),
                change.changesConditionStatus() ? Optional.of(clock.instant()) : Optional.empty(),
                change.generation()));
    }

    /** A 403, a 500 or a timeout can concern this request alone, because admission control can select single Services. */
    private Outcome classify(KubernetesClientException e) {
        if (Causes.isTimeout(e) && term.allowsWrites()) {
            return new Outcome.TimedOut(Causes.ofWrite(e));
        }
        String cause = Causes.line(e);
        if (Failure.of(e) == Failure.SERVER && !cause.contains(WEBHOOK_FAILURE) && !cause.startsWith(WEBHOOK_DENIAL)) {
            return new Outcome.Unreachable(cause);
        }
        Optional<String> message = Optional.ofNullable(e.getStatus()).map(Status::getMessage);
        return new Outcome.Rejected(cause.startsWith(RBAC_ADVICE) ? cause : message.orElse(cause));
    }
}
