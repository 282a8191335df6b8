package dev.metallbj.controller.bootstrap.values;

import dev.metallbj.config.Pool;
import java.util.List;
import java.util.Optional;

/**
 * The objects that the controller keeps in sync with the chart values, whether or not they exist yet. Pure.
 *
 * @param objects their kinds and names, such as {@code IPAddressPool lan}
 * @param pools the pools among them that can be created, as the values define them
 */
record ValuesScope(List<String> objects, List<Pool> pools) {

    static final ValuesScope EMPTY = new ValuesScope(List.of(), List.of());

    /**
     * Omits the entries whose name belongs to an object that is not managed. A pool that overlaps such an object cannot
     * be created, so no Service may wait for it.
     */
    static ValuesScope of(List<DesiredObject> desired, List<StoredObject> stored) {
        List<StoredObject> foreign =
                stored.stream().filter(object -> !object.isManaged()).toList();
        List<DesiredObject> own = desired.stream()
                .filter(object -> foreign.stream().map(StoredObject::name).noneMatch(object.name()::equals))
                .toList();
        return new ValuesScope(
                own.stream().map(object -> object.name().toString()).toList(),
                own.stream()
                        .flatMap(object -> parsePool(object, foreign).stream())
                        .toList());
    }

    private static Optional<Pool> parsePool(DesiredObject object, List<StoredObject> foreign) {
        try {
            ObjectContent content = ObjectsApi.contentOf(object);
            return foreign.stream().map(StoredObject::content).anyMatch(content::overlaps)
                    ? Optional.empty()
                    : content.toPool();
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // A field has the wrong type, which the dry run reports.
        }
    }
}
