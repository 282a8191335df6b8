package dev.metallbj.controller.bootstrap.values;

import dev.metallbj.config.IpRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The changes that make the cluster match the chart values, in the order in which they are made. Pure.
 *
 * <p>The plan changes or deletes only managed objects. It adopts another object only if that matches its entry.
 *
 * <p>The objects of the values depend on each other: one can replace another, take over its addresses or refer to it.
 * So while any object is rejected, the plan has only additions. The plan validates the objects itself, because the API
 * server accepts invalid ones while the webhook is unreachable.
 *
 * @param additions the writes that can neither take an IP nor stop an announcement
 * @param displaced the pools to delete because other pools take over some of their addresses. That includes a pool that
 *     stays in the values, because Services keep the IPs of a deleted pool for a while, but not those of a shrunk one.
 * @param changes the other writes, including adoptions
 * @param obsolete the objects to delete because they are no longer in the values
 * @param released the objects that are no longer in the values, but stay because a manifest defines them too
 */
record ObjectsPlan(
        List<Rejection> rejections,
        List<DesiredObject> additions,
        List<StoredObject> displaced,
        List<Candidate> changes,
        List<StoredObject> obsolete,
        List<StoredObject> released) {

    private static final String NOT_MANAGED = "an object of this name exists with another spec or other labels, and was"
            + " not created from the values; remove the entry, or make it identical to that object";

    /**
     * An object from the values that has passed its dry run.
     *
     * @param content the result of applying it
     */
    record Candidate(DesiredObject object, ObjectContent content) {
        ValuesObjectName name() {
            return object.name();
        }
    }

    /**
     * Computes the plan. Each object from the values must be in one of the first two lists.
     *
     * @param candidates the objects that passed their dry runs, pools first
     * @param rejected the objects that failed theirs
     * @param stored all pools and advertisements in the namespace
     */
    static ObjectsPlan of(List<Candidate> candidates, List<Rejection> rejected, List<StoredObject> stored) {
        Map<ValuesObjectName, StoredObject> current = new HashMap<>();
        stored.forEach(object -> current.put(object.name(), object));
        Map<ValuesObjectName, StoredObject> notInValues = new HashMap<>(current);
        candidates.forEach(candidate -> notInValues.remove(candidate.name()));
        rejected.forEach(rejection -> notInValues.remove(rejection.name()));

        List<IpRange> newRanges = candidates.stream()
                .flatMap(candidate -> candidate.content().ranges().stream())
                .toList();
        List<StoredObject> obsolete = new ArrayList<>();
        List<StoredObject> released = new ArrayList<>();
        List<ObjectContent> staying = new ArrayList<>();
        for (StoredObject object : sortForDeletion(List.copyOf(notInValues.values()))) {
            // A manifest does not keep a pool that the values rename or split, because both cannot exist.
            if (object.isManaged()
                    && (!object.isInManifest() || object.content().isCoveredBy(newRanges))) {
                obsolete.add(object);
                continue;
            }
            staying.add(object.content());
            if (object.isManaged()) {
                released.add(object);
            }
        }

        List<Rejection> rejections = new ArrayList<>(rejected);
        List<DesiredObject> additions = new ArrayList<>();
        List<Candidate> changes = new ArrayList<>();
        for (Candidate candidate : validate(candidates, current, staying, rejections)) {
            StoredObject previous = current.get(candidate.name());
            if ((previous == null
                            || (previous.isManaged() && candidate.content().onlyExtends(previous.content())))
                    && stored.stream().map(StoredObject::content).noneMatch(candidate.content()::overlaps)) {
                additions.add(candidate.object());
            } else {
                changes.add(candidate);
            }
        }
        if (!rejections.isEmpty()) {
            return new ObjectsPlan(rejections, additions, List.of(), List.of(), List.of(), List.of());
        }

        List<StoredObject> displaced = stored.stream()
                .filter(object -> changes.stream().map(Candidate::content).anyMatch(object.content()::overlaps))
                .toList();
        obsolete.removeAll(displaced);
        // A displaced pool returns after the pools that take its addresses, so that it never appears to have shrunk.
        Set<ValuesObjectName> returning =
                displaced.stream().map(StoredObject::name).collect(Collectors.toSet());
        changes.sort(Comparator.comparing((Candidate change) -> change.name().kind())
                .thenComparing(change -> returning.contains(change.name())));
        return new ObjectsPlan(List.of(), additions, displaced, changes, obsolete, released);
    }

    /** Returns whether the plan creates or updates an object. */
    boolean hasWrites() {
        return !additions.isEmpty() || !changes.isEmpty();
    }

    /** Advertisements go first, because one that refers to a deleted pool would cause a warning. */
    private static List<StoredObject> sortForDeletion(List<StoredObject> objects) {
        Comparator<ValuesObjectName> order =
                Comparator.comparing(ValuesObjectName::kind).reversed().thenComparing(ValuesObjectName::name);
        return objects.stream()
                .sorted(Comparator.comparing(StoredObject::name, order))
                .toList();
    }

    /**
     * Returns the valid candidates that need a write, and adds the invalid ones to the rejections. An
     * overlap is attributed to a pool that changes, and not to one that already works.
     */
    private static List<Candidate> validate(
            List<Candidate> candidates,
            Map<ValuesObjectName, StoredObject> current,
            List<ObjectContent> staying,
            List<Rejection> rejections) {
        List<ObjectContent> accepted = new ArrayList<>(staying);
        List<Candidate> changed = new ArrayList<>();
        for (Candidate candidate : candidates) {
            ObjectContent content = candidate.content();
            StoredObject existing = current.get(content.name());
            if (!content.problems().isEmpty()) {
                String problem = content.problems().getFirst().toString();
                rejections.add(new Rejection(content.name(), problem.replace(content.name() + ": ", "")));
            } else if (existing != null && !existing.isManaged()) {
                if (content.matches(existing.content())) {
                    changed.addFirst(candidate);
                } else {
                    rejections.add(new Rejection(content.name(), NOT_MANAGED));
                }
            } else if (existing != null && content.equals(existing.content())) {
                accepted.add(content);
            } else {
                changed.add(candidate);
            }
        }
        List<Candidate> valid = new ArrayList<>();
        for (Candidate candidate : changed) {
            Optional<Rejection> overlap = findOverlap(candidate.content(), accepted);
            if (overlap.isPresent()) {
                rejections.add(overlap.get());
            } else {
                accepted.add(candidate.content());
                valid.add(candidate);
            }
        }
        return valid;
    }

    private static Optional<Rejection> findOverlap(ObjectContent pool, List<ObjectContent> others) {
        return others.stream()
                .flatMap(other -> pool.findOverlap(other).stream()
                        .map(range -> "spec.addresses \"" + range + "\" overlaps " + other.name()
                                + "; remove the common addresses from one of the pools"))
                .findFirst()
                .map(cause -> new Rejection(pool.name(), cause));
    }
}
