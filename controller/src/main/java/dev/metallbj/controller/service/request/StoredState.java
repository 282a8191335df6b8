package dev.metallbj.controller.service.request;

import dev.metallbj.runtime.kubernetes.model.Service;
import java.util.Optional;

/**
 * The controller's own state on a Service (behaviour 3.5 to 3.7). The conditions are authoritative. The annotations are
 * copies, which the Service's owner may remove or overwrite. Immutable; an empty value means that it is absent.
 *
 * @param home the message of the {@code metallb.io/Home} condition
 * @param history the message of the {@code metallb.io/AddressHistory} condition
 * @param homeAnnotation the value of {@code metallb.io/home}
 * @param historyAnnotation the value of {@code metallb.io/address-history}
 */
public record StoredState(
        Optional<String> home,
        Optional<String> history,
        Optional<String> homeAnnotation,
        Optional<String> historyAnnotation) {
    private static final StoredState NONE =
            new StoredState(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    public StoredState {
        // The copies are usually equal, and a pass over all Services holds 10,000 of these records.
        homeAnnotation = homeAnnotation.equals(home) ? home : homeAnnotation;
        historyAnnotation = historyAnnotation.equals(history) ? history : historyAnnotation;
    }

    /** Returns what the API server stores. */
    public static StoredState of(Service service) {
        return of(service.homeCondition(), service.historyCondition(), service);
    }

    /** Like {@link #of(Service)}, but includes the conditions that another client removed. */
    static StoredState lastKnown(Service service) {
        return of(service.lastHomeCondition(), service.lastHistoryCondition(), service);
    }

    private static StoredState of(Optional<String> home, Optional<String> history, Service service) {
        StoredState state = new StoredState(home, history, service.homeAnnotation(), service.historyAnnotation());
        return state.equals(NONE) ? NONE : state;
    }

    /** Returns the same conditions with the annotations of {@code other}. */
    public StoredState withAnnotationsOf(StoredState other) {
        return new StoredState(home, history, other.homeAnnotation, other.historyAnnotation);
    }

    public StoredState withoutAnnotations() {
        return withAnnotationsOf(NONE);
    }
}
