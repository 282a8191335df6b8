package dev.metallbj.controller.webhook.admission;

import dev.metallbj.controller.webhook.TruncatedSpec;
import java.util.Map;
import java.util.Optional;

/**
 * A well-formed request to create, update or delete an object.
 *
 * @param uid the non-empty ID that the response must repeat
 * @param namespace the object's namespace
 * @param object the new object, which is present except in a DELETE
 * @param before the stored object, which is present in an UPDATE and nearly always in a DELETE
 * @param <S> the type of the object's spec
 */
record AdmissionRequest<S>(
        String uid, String namespace, Operation operation, Optional<Item<S>> object, Optional<Item<S>> before) {

    enum Operation {
        CREATE,
        UPDATE,
        DELETE
    }

    /**
     * The object under review.
     *
     * @param name its name, or its {@code generateName} prefix
     * @param deleted whether it is only waiting for finalizers
     * @param truncated present if {@code spec} is only the beginning of an oversized spec
     */
    record Item<S>(
            String name,
            Map<String, String> labels,
            boolean deleted,
            Optional<S> spec,
            Optional<TruncatedSpec> truncated) {
        Item {
            labels = Map.copyOf(labels);
        }
    }

    /**
     * Returns whether this is an update that leaves the spec unchanged, or one of an object that is being deleted. It
     * must be allowed even if the stored object is invalid, or the object could never be cleaned up.
     */
    boolean isSpecUnchanged() {
        return operation == Operation.UPDATE
                && (object.map(Item::deleted).orElse(false)
                        || (object.flatMap(Item::spec).equals(before.flatMap(Item::spec))
                                && object.flatMap(Item::truncated).equals(before.flatMap(Item::truncated))));
    }
}
