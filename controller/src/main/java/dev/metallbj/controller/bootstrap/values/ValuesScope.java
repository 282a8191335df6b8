package dev.metallbj.controller.bootstrap.values;

import dev.metallbj.config.Pool;
import java.util.List;
import java.util.Optional;

/**
 * The objects that the controller keeps in sync with the chart values, whether or not they exist yet. Pure.
 *
 * @param objects their kinds and names, such as {@code IPAddressPool lan}
 * @param pools the valid pools among them, as the values define them
 */
record ValuesScope(List<String> objects, List<Pool> pools) {

    static final ValuesScope EMPTY = new ValuesScope(List.of(), List.of());

    /** Omits the entries whose name belongs to an object that is not managed. */
    static ValuesScope of(List<DesiredObject> desired, List<StoredObject> stored) {
        List<ValuesObjectName> foreign = stored.stream()
                .filter(object -> !object.isManaged())
                .map(StoredObject::name)
                .toList();
        List<DesiredObject> own = desired.stream()
                .filter(object -> !foreign.contains(object.name()))
                .toList();
        return new ValuesScope(
                own.stream().map(object -> object.name().toString()).toList(),
                own.stream().flatMap(object -> parsePool(object).stream()).toList());
    }

    private static Optional<Pool> parsePool(DesiredObject object) {
        try {
            return ObjectsApi.contentOf(object).toPool();
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // A field has the wrong type, which the dry run reports.
        }
    }
}
