package dev.metallbj.speaker.status;

import dev.metallbj.crd.ServiceL2Status;
import dev.metallbj.runtime.kubernetes.DirectRequests;
import dev.metallbj.runtime.kubernetes.Failure;
import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.informer.Informers;
import dev.metallbj.runtime.kubernetes.informer.ObjectCache;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import dev.metallbj.runtime.report.BatchedWrites;
import dev.metallbj.runtime.report.BoundedText;
import dev.metallbj.runtime.report.StatusPatch;
import dev.metallbj.runtime.report.WritePermission;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this node's status objects of one kind equal to the desired content, and deletes the others. A watch shows what
 * exists, including objects that an earlier speaker left and objects that a user edited.
 *
 * <p>Each desired object has a deterministic name, so a repeated request creates no duplicate. Only the names that
 * changed, here or in the watch, are compared. {@link #start}, {@link #put} and {@link #remove} are thread-safe and
 * return immediately; the comparison runs on the reporting thread, and the requests on a request thread.
 *
 * @param <T> the kind of object
 */
class StatusSynchronizer<T extends StatusDigest> {
    /**
     * The number of objects written per batch, of which there is one a second. A takeover of a thousand Services must
     * neither overload the API server nor use up the CPU quota that replies need.
     */
    private static final int BATCH_SIZE = 25;

    /**
     * The dependencies that all synchronizers share.
     *
     * @param namespace the operator's namespace
     * @param node this speaker's node name
     * @param machine the reporting thread and the request threads
     */
    record Context(KubernetesClient client, String namespace, String node, BatchedWrites.Scheduling machine) {}

    /**
     * The desired content of an object. Labels and annotations must use the keys that {@link StatusDigest} manages, and
     * are omitted if their value is empty.
     */
    record Content(Map<String, String> labels, Map<String, String> annotations, Map<String, Object> status) {}

    private final Context context;
    private final Class<T> type;
    private final String path;
    private final Supplier<Owners> owners;
    private final BatchedWrites writes;
    private final Map<String, Supplier<Content>> desired = new ConcurrentHashMap<>();
    private final Set<String> dirty = ConcurrentHashMap.newKeySet();

    /** The names of the objects that differ from their {@link #canonicalName}, by canonical name. */
    private final Map<String, Set<String>> aliases = new ConcurrentHashMap<>();

    private final AtomicBoolean started = new AtomicBoolean();
    private final AtomicBoolean notified = new AtomicBoolean();
    private Optional<Informers> watch = Optional.empty();
    private Optional<ObjectCache<T>> cache = Optional.empty();
    private String lastOwners = "";

    StatusSynchronizer(Context context, Class<T> type, Supplier<Owners> owners) {
        this.context = context;
        this.type = type;
        this.path = DirectRequests.path(type, context.namespace());
        this.owners = owners;
        this.writes = new BatchedWrites(HasMetadata.getKind(type), context.machine(), this::nextBatch);
    }

    /** Returns the value of the node label. A node's name may be longer than a label value. */
    static String nodeLabel(String node) {
        return BoundedText.name(node, BoundedText.MAX_LABEL);
    }

    /** Starts to watch and write. Call it once the desired state is complete; further calls have no effect. */
    final void start() {
        if (started.compareAndSet(false, true)) {
            context.machine().owner().execute(() -> {
                // Otherwise each watch event would be read into maps first, and then converted.
                context.client().getKubernetesSerialization().registerKubernetesResource(type);
                listAndWatch();
            });
        }
    }

    /** Abandons the watch and the current batch, and compares all objects with a new list. Runs on the reporting thread. */
    final void restart() {
        if (watch.isPresent()) {
            writes.end();
            watch.get().close();
            aliases.clear();
            dirty.addAll(desired.keySet());
            listAndWatch();
        }
    }

    private void listAndWatch() {
        Informers informers = new Informers(context.client());
        String selector = ServiceL2Status.NODE_LABEL + "=" + nodeLabel(context.node());
        watch = Optional.of(informers);
        cache = Optional.of(
                informers.add(Selection.in(context.namespace(), type).with(selector), this::observe));
        informers.start(() -> context.machine().owner().execute(() -> {
            if (watch.equals(Optional.of(informers))) {
                writes.begin(WritePermission.always(context.client()));
            }
        }));
    }

    /** Sets the desired content of an object. It is built on demand, because there may be thousands. */
    final void put(String name, Supplier<Content> content) {
        desired.put(name, content);
        markDirty(name);
    }

    final void remove(String name) {
        desired.remove(name);
        markDirty(name);
    }

    /**
     * Returns the name of the desired object that an existing object can serve as, or empty to ignore the object. Runs
     * on any thread.
     */
    Optional<String> canonicalName(T object) {
        return Optional.of(object.name());
    }

    /** Returns an action that runs before each creation of one batch, given the contents that the batch creates. */
    BiConsumer<KubernetesClient, Content> beforeCreate(List<Content> batch) {
        return (_, _) -> {};
    }

    /** Returns {@code metadata.generateName} for new objects, or an empty string for none. */
    String generateName() {
        return "";
    }

    /** Called for each write that fails. */
    void writeFailed() {}

    /** Deletes an object. It is not an error if the object does not exist. */
    final void delete(KubernetesClient client, String name) {
        try {
            client.raw("/" + path + "/" + name, "DELETE", null);
        } catch (KubernetesClientException e) {
            if (Failure.of(e) != Failure.GONE) {
                throw e;
            }
        }
    }

    private void observe(Change<T> change) {
        String actual = change.object().name();
        Optional<String> name = canonicalName(change.object());
        name.ifPresent(canonical -> index(canonical, actual, change.kind() != Change.Kind.DELETED));
        change.before()
                .flatMap(this::canonicalName)
                .filter(before -> !name.equals(Optional.of(before)))
                .ifPresent(before -> index(before, actual, false));
    }

    private void index(String canonical, String actual, boolean exists) {
        if (!canonical.equals(actual)) {
            Set<String> names = new HashSet<>(aliases.getOrDefault(canonical, Set.of()));
            if (exists) {
                names.add(actual);
            } else {
                names.remove(actual);
            }
            aliases.compute(canonical, (_, _) -> names.isEmpty() ? null : Set.copyOf(names));
        }
        markDirty(canonical);
    }

    private void markDirty(String name) {
        dirty.add(name);
        if (notified.compareAndSet(false, true)) {
            context.machine().owner().execute(() -> {
                notified.set(false);
                writes.changed();
            });
        }
    }

    private List<ObjectWrite> nextBatch() {
        Owners current = owners.get();
        if (!current.uids().equals(lastOwners)) {
            lastOwners = current.uids();
            dirty.addAll(desired.keySet());
        }
        Map<String, StatusPlan<T>> plans = new LinkedHashMap<>();
        for (Iterator<String> names = dirty.iterator(); names.hasNext() && plans.size() < BATCH_SIZE; ) {
            String name = names.next();
            names.remove(); // Clear this first, so that a concurrent change is compared again.
            StatusPlan<T> plan =
                    StatusPlan.of(Optional.ofNullable(desired.get(name)).map(Supplier::get), existing(name), current);
            if (!plan.isEmpty()) {
                plans.put(name, plan);
            }
        }
        // The names stay dirty until the watch shows the result, which also triggers the next batch.
        dirty.addAll(plans.keySet());
        BiConsumer<KubernetesClient, Content> beforeCreate = beforeCreate(plans.values().stream()
                .filter(plan -> plan.kept().isEmpty())
                .flatMap(plan -> plan.content().stream())
                .toList());
        List<ObjectWrite> batch = new ArrayList<>();
        plans.forEach((name, plan) -> batch.add(new ObjectWrite(name, plan, current, beforeCreate)));
        return batch;
    }

    private List<T> existing(String name) {
        return Stream.concat(Stream.of(name), aliases.getOrDefault(name, Set.of()).stream())
                .flatMap(actual -> cache.orElseThrow().get(context.namespace() + "/" + actual).stream())
                .filter(object -> canonicalName(object).equals(Optional.of(name)))
                .toList();
    }

    /** Sends the requests of one plan. */
    private final class ObjectWrite implements BatchedWrites.Write {
        private final String name;
        private final StatusPlan<T> plan;
        private final Owners owners;
        private final BiConsumer<KubernetesClient, Content> beforeCreate;

        ObjectWrite(
                String name, StatusPlan<T> plan, Owners owners, BiConsumer<KubernetesClient, Content> beforeCreate) {
            this.name = name;
            this.plan = plan;
            this.owners = owners;
            this.beforeCreate = beforeCreate;
        }

        @Override
        public String object() {
            return HasMetadata.getKind(type) + " " + context.namespace() + "/" + name;
        }

        @Override
        public boolean send(WritePermission permit) {
            try {
                return permit.write(client -> {
                            plan.surplus().forEach(object -> delete(client, object.name()));
                            plan.content().ifPresent(content -> write(client, content));
                            return plan;
                        })
                        .isPresent();
            } catch (RuntimeException e) {
                writeFailed();
                throw e;
            }
        }

        private void write(KubernetesClient client, Content content) {
            T object = plan.kept()
                    .map(kept -> plan.writesMetadata() ? patchMetadata(client, kept.name(), content) : kept)
                    .orElseGet(() -> create(client, content));
            if (!object.hasStatus(content)) {
                StatusPatch.write(client, object, content.status());
            }
        }

        private T create(KubernetesClient client, Content content) {
            beforeCreate.accept(client, content);
            Map<String, Object> metadata = metadata(name, content, false);
            metadata.put("generateName", generateName());
            Object object = Map.of(
                    "apiVersion",
                    HasMetadata.getApiVersion(type),
                    "kind",
                    HasMetadata.getKind(type),
                    "metadata",
                    metadata);
            try {
                return client.getKubernetesSerialization().unmarshal(client.raw("/" + path, "POST", object), type);
            } catch (KubernetesClientException e) {
                if (Failure.of(e) != Failure.CONFLICT) {
                    throw e;
                }
                // The object exists, so the watch is behind or a user has removed the node label.
                return patchMetadata(client, name, content);
            }
        }

        private T patchMetadata(KubernetesClient client, String actual, Content content) {
            Object patch = Map.of("metadata", metadata(actual, content, true));
            return client.getKubernetesSerialization()
                    .unmarshal(DirectRequests.mergePatch(client, path + "/" + actual, patch), type);
        }

        private Map<String, Object> metadata(String actual, Content content, boolean isPatch) {
            Map<String, Object> metadata = new HashMap<>();
            metadata.put("name", actual);
            metadata.put("labels", entries(StatusDigest.LABEL_KEYS, content.labels(), isPatch));
            metadata.put("annotations", entries(StatusDigest.ANNOTATION_KEYS, content.annotations(), isPatch));
            if (!owners.uids().isEmpty()) {
                metadata.put("ownerReferences", owners.references());
            }
            return metadata;
        }

        /** In a merge patch, null removes a key. */
        private static Map<String, @Nullable String> entries(
                Set<String> keys, Map<String, String> values, boolean isPatch) {
            Map<String, @Nullable String> entries = new HashMap<>();
            for (String key : keys) {
                String value = values.getOrDefault(key, "");
                if (isPatch || !value.isEmpty()) {
                    entries.put(key, value.isEmpty() ? null : value);
                }
            }
            return entries;
        }
    }
}
