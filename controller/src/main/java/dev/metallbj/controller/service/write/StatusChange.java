package dev.metallbj.controller.service.write;

import dev.metallbj.config.HomeNode;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.plan.DesiredStatus;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceEvent;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.controller.service.request.ServiceViews;
import dev.metallbj.controller.service.request.StoredState;
import dev.metallbj.runtime.kubernetes.ResourceVersions;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.kubernetes.model.ServiceStatus;
import dev.metallbj.text.Truncation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A planned write to one Service.
 *
 * @param uid the planned Service's UID, which distinguishes it from a recreated one
 * @param resourceVersion the version that was planned
 * @param generation the generation that was planned; 0 if there is none
 * @param before the IPs in the status at that time
 * @param poolBefore the pool annotation at that time
 * @param conditionBefore the Assigned condition at that time
 * @param stateBefore the stored home node and address history at that time
 * @param state what they should be afterwards
 * @param write the desired status
 * @param events the Events to emit once it is written
 */
public record StatusChange(
        ServiceKey service,
        String uid,
        String resourceVersion,
        long generation,
        List<String> before,
        Optional<String> poolBefore,
        Optional<AssignedCondition> conditionBefore,
        StoredState stateBefore,
        StoredState state,
        DesiredStatus write,
        List<ServiceEvent> events) {

    /** Creates the change for a plan of this Service. */
    public static StatusChange of(Service service, DesiredStatus write, List<ServiceEvent> events) {
        return of(ServiceViews.key(service), service, write, events);
    }

    /** Creates a change of the stored state that leaves the IPs and the Assigned condition as they are. */
    public static StatusChange ofState(ServiceKey key, Service service, StoredState state) {
        DesiredStatus unchanged =
                new DesiredStatus(ServiceViews.entries(service), pool(service), ServiceViews.condition(service));
        return of(key, service, unchanged, List.of()).withState(state);
    }

    /**
     * Creates a change that only rewords the Assigned condition. The new message is unique, so the API server stores a
     * new revision, to which an earlier write that is still on its way no longer applies.
     */
    public static StatusChange ofConfirmation(ServiceKey key, Service service) {
        List<String> ips = ServiceViews.entries(service);
        AssignedCondition stored = ServiceViews.condition(service)
                .filter(condition -> !condition.isComplete())
                .orElseGet(() -> AssignedCondition.complete("Assigned IP " + Truncation.quoteAll(ips)));
        AssignedCondition reworded = stored.confirmedAt(service.resourceVersion());
        return of(key, service, new DesiredStatus(ips, pool(service), Optional.of(reworded)), List.of());
    }

    /** Like {@link #of(Service, DesiredStatus, List)}, but reuses an existing key object to save memory. */
    public static StatusChange of(ServiceKey key, Service service, DesiredStatus write, List<ServiceEvent> events) {
        StoredState state = StoredState.of(service);
        return new StatusChange(
                key,
                service.uid(),
                service.resourceVersion(),
                service.generation(),
                ServiceViews.entries(service),
                pool(service),
                ServiceViews.condition(service),
                state,
                state,
                write,
                events);
    }

    /** Returns the same change with this stored state. */
    public StatusChange withState(StoredState wanted) {
        return with(wanted, events);
    }

    /** Returns this change with the Events of an earlier, failed attempt at the same write. */
    public StatusChange after(StatusChange earlier) {
        if (!earlier.uid.equals(uid) || !earlier.write.equals(write)) {
            return this;
        }
        Set<ServiceEvent> all = new LinkedHashSet<>(earlier.events);
        all.addAll(events);
        return with(state, new ArrayList<>(all));
    }

    private StatusChange with(StoredState wantedState, List<ServiceEvent> wantedEvents) {
        return new StatusChange(
                service,
                uid,
                resourceVersion,
                generation,
                before,
                poolBefore,
                conditionBefore,
                stateBefore,
                wantedState,
                write,
                wantedEvents);
    }

    /** Returns whether the Service already has this change. Ignores {@code ipMode}, which the API server adds. */
    public boolean isAppliedTo(Service latest) {
        return latest.uid().equals(uid)
                && ServiceViews.entries(latest).equals(write.ingress())
                && pool(latest).equals(write.pool())
                && conditionMatches(ServiceViews.condition(latest))
                && (!changesOnlyState() || StoredState.of(latest).equals(state));
    }

    /** Returns whether the stored state changes and nothing else. */
    public boolean changesOnlyState() {
        return !state.equals(stateBefore)
                && !movesAddresses()
                && write.condition().equals(conditionBefore);
    }

    /** Returns whether the IPs or the pool annotation change. */
    public boolean movesAddresses() {
        return !before.equals(write.ingress()) || !poolBefore.equals(write.pool());
    }

    /** Returns whether this change was planned for exactly this revision of the Service. */
    boolean isBasedOn(ServiceView latest) {
        return uid.equals(latest.uid()) && ResourceVersions.number(resourceVersion) == latest.revision();
    }

    /** Returns whether both changes result in the same API request. Their Events may differ. */
    boolean isSameRequestAs(StatusChange other) {
        return equals(other.with(other.state, events));
    }

    /** Returns the conditions and annotations that change, for messages. */
    public List<String> changedFields() {
        List<String> fields = new ArrayList<>();
        addIf(fields, !conditionMatches(conditionBefore), "condition " + ServiceStatus.ASSIGNED);
        addIf(fields, !state.home().equals(stateBefore.home()), "condition " + ServiceStatus.HOME);
        addIf(fields, !state.history().equals(stateBefore.history()), "condition " + ServiceStatus.ADDRESS_HISTORY);
        addIf(fields, !write.pool().equals(poolBefore), "annotation " + ServiceAnnotations.ALLOCATED_FROM);
        addIf(
                fields,
                !state.homeAnnotation().equals(stateBefore.homeAnnotation()),
                "annotation " + HomeNode.ANNOTATION);
        addIf(
                fields,
                !state.historyAnnotation().equals(stateBefore.historyAnnotation()),
                "annotation " + Service.ADDRESS_HISTORY);
        return fields;
    }

    private static void addIf(List<String> fields, boolean changes, String field) {
        if (changes) {
            fields.add(field);
        }
    }

    /** Returns whether the {@code status} of the condition changes, and therefore its transition time. */
    boolean changesConditionStatus() {
        return !conditionBefore
                .map(AssignedCondition::assigned)
                .equals(write.condition().map(AssignedCondition::assigned));
    }

    private boolean conditionMatches(Optional<AssignedCondition> stored) {
        return write.condition()
                .map(condition -> condition.matchesStored(stored))
                .orElse(stored.isEmpty());
    }

    private static Optional<String> pool(Service service) {
        return Optional.ofNullable(service.annotations().get(ServiceAnnotations.ALLOCATED_FROM));
    }
}
