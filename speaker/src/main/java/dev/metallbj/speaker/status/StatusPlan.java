package dev.metallbj.speaker.status;

import dev.metallbj.speaker.status.StatusSynchronizer.Content;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The changes that leave exactly one object with the desired content, or none if no content is desired. Pure.
 *
 * @param kept the existing object to keep; if empty, any content needs a new object
 * @param surplus the objects to delete
 * @param writesMetadata whether the labels, annotations or owners of the kept object differ
 * @param writesStatus whether the status is missing or differs
 */
record StatusPlan<T extends StatusDigest>(
        Optional<Content> content, Optional<T> kept, List<T> surplus, boolean writesMetadata, boolean writesStatus) {
    /** Compares the content with the existing objects. It prefers to keep a correct one, then the first by name. */
    static <T extends StatusDigest> StatusPlan<T> of(Optional<Content> desired, List<T> existing, Owners owners) {
        if (desired.isEmpty() || existing.isEmpty()) {
            return new StatusPlan<>(desired, Optional.empty(), existing, false, desired.isPresent());
        }
        Content content = desired.get();
        List<T> ranked = new ArrayList<>(existing);
        ranked.sort(
                Comparator.comparing((T object) -> !object.hasMetadata(content, owners) || !object.hasStatus(content))
                        .thenComparing(StatusDigest::name));
        T kept = ranked.removeFirst();
        return new StatusPlan<>(
                desired, Optional.of(kept), ranked, !kept.hasMetadata(content, owners), !kept.hasStatus(content));
    }

    /** Returns whether no request is needed. */
    boolean isEmpty() {
        return surplus.isEmpty() && !writesMetadata && !writesStatus;
    }
}
