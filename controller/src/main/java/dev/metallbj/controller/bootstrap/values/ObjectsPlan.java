package dev.metallbj.controller.bootstrap.values;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The changes that make the cluster match the chart values. Every desired object is applied, because the API server
 * skips writes that change nothing. Pure.
 *
 * @param apply the objects to apply, in order
 * @param prune the objects that are no longer in the values, in order. They are deleted last, so that addresses that
 *     move between pools stay in a pool where possible.
 */
record ObjectsPlan(List<DesiredObject> apply, List<ValuesObjectName> prune) {

    /**
     * Computes the plan.
     *
     * @param desired the objects in the ConfigMap
     * @param labelled the existing objects that were applied from the values
     */
    static ObjectsPlan of(List<DesiredObject> desired, Set<ValuesObjectName> labelled) {
        Set<ValuesObjectName> gone = new HashSet<>(labelled);
        desired.forEach(object -> gone.remove(object.name()));
        // Advertisements go first, because one that refers to a deleted pool would cause a warning.
        List<ValuesObjectName> prune = gone.stream()
                .sorted(Comparator.comparing(ValuesObjectName::kind).reversed().thenComparing(ValuesObjectName::name))
                .toList();
        return new ObjectsPlan(List.copyOf(desired), prune);
    }

    /** Returns the desired objects that do not exist. The content of the others is not compared. */
    static List<DesiredObject> missing(List<DesiredObject> desired, Set<ValuesObjectName> labelled) {
        return desired.stream()
                .filter(object -> !labelled.contains(object.name()))
                .toList();
    }
}
