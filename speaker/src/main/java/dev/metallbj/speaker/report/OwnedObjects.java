package dev.metallbj.speaker.report;

import dev.metallbj.runtime.kubernetes.Failure;
import dev.metallbj.runtime.kubernetes.Informers;
import dev.metallbj.runtime.kubernetes.ObjectCache;
import dev.metallbj.runtime.kubernetes.Selection;
import dev.metallbj.runtime.report.BatchedWrites;
import dev.metallbj.runtime.report.Licence;
import dev.metallbj.runtime.report.StatusPatch;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the objects of one kind that have this node's label just as they are wanted, and deletes the others. Only names that were touched, here or in the
 * watch, are compared. On the thread that owns the writes, but for what is said to be for any.
 */
final class OwnedObjects<T extends DigestedObject> {
    /** What an object is to say. Of labels and annotations only keys of MetalLB's domain; one that is empty is left out. */
    record Content(Map<String, String> labels, Map<String, String> annotations, Map<String, Object> status) {}

    private final KubernetesClient client;
    private final Class<T> type;
    private final Supplier<T> blank;
    private final ServiceStatuses.Scope scope;
    private final Supplier<Owners> owners;
    private final BatchedWrites.Machine machine;
    private final BatchedWrites writes;
    private final Informers informers;
    private final ObjectCache<T> objects;
    private final Map<String, Supplier<Content>> wanted = new ConcurrentHashMap<>();
    private final Set<String> touched = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean told = new AtomicBoolean();

    OwnedObjects(
            KubernetesClient client,
            Class<T> type,
            Supplier<T> blank,
            ServiceStatuses.Scope scope,
            Supplier<Owners> owners,
            BatchedWrites.Machine machine) {
        this.client = client;
        this.type = type;
        this.blank = blank;
        this.scope = scope;
        this.owners = owners;
        this.machine = machine;
        writes = new BatchedWrites(HasMetadata.getKind(type), machine, this::due);
        informers = new Informers(client);
        objects = informers.add(
                Selection.in(scope.namespace(), type).with(StatusRequests.ofNode(scope.node())),
                change -> touch(change.object().name()));
    }

    /** All that is wanted was said: from now on what differs is put right. Once, on any thread. */
    void begin() {
        informers.start(() -> machine.owner().execute(() -> writes.begin(Licence.always(client))));
    }

    /** Any thread. The content is made when it is needed: there may be thousands. */
    void want(String name, Supplier<Content> content) {
        wanted.put(name, content);
        touch(name);
    }

    /** Any thread. */
    void drop(String name) {
        wanted.remove(name);
        touch(name);
    }

    private void touch(String name) {
        touched.add(name);
        if (told.compareAndSet(false, true)) {
            machine.owner().execute(() -> {
                told.set(false);
                writes.changed();
            });
        }
    }

    private List<ObjectWrite> due() {
        Owners present = owners.get();
        List<ObjectWrite> round = new ArrayList<>();
        for (Iterator<String> names = touched.iterator(); names.hasNext() && round.size() < ServiceStatuses.ROUND; ) {
            String name = names.next();
            names.remove(); // before looking: what comes meanwhile is looked at again
            ObjectWrite write = new ObjectWrite(name, present);
            if (write.isNeeded()) {
                round.add(write);
            }
        }
        // Until the watch shows them right, which also brings the next round.
        round.forEach(write -> touched.add(write.name));
        return round;
    }

    private final class ObjectWrite implements BatchedWrites.Write {
        private final String name;
        private final Owners owners;
        private final Optional<Content> content;
        private final Optional<T> stored;

        ObjectWrite(String name, Owners owners) {
            this.name = name;
            this.owners = owners;
            content = Optional.ofNullable(wanted.get(name)).map(Supplier::get);
            stored = objects.get(scope.namespace() + "/" + name);
        }

        boolean isNeeded() {
            if (content.isEmpty() || stored.isEmpty()) {
                return content.isPresent() || stored.isPresent();
            }
            return !stored.get().hasMetadata(content.get(), owners)
                    || !stored.get().hasStatus(content.get());
        }

        @Override
        public String object() {
            return HasMetadata.getKind(type) + " " + scope.namespace() + "/" + name;
        }

        @Override
        public boolean send(Licence licence) {
            return licence.write(allowed -> content.isPresent()
                            ? write(allowed, content.get())
                            : resource(allowed).delete())
                    .isPresent();
        }

        private T write(KubernetesClient allowed, Content says) {
            T object =
                    stored.filter(one -> one.hasMetadata(says, owners)).orElseGet(() -> writeMetadata(allowed, says));
            return object.hasStatus(says) ? object : StatusPatch.write(allowed, type, object, says.status());
        }

        private T writeMetadata(KubernetesClient allowed, Content says) {
            if (stored.isEmpty()) {
                try {
                    return create(allowed, says);
                } catch (KubernetesClientException failed) {
                    // A conflict: the watch is behind, or somebody has taken the label away.
                    if (Failure.of(failed) != Failure.CONFLICT) {
                        throw failed;
                    }
                }
            }
            return resource(allowed)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            allowed.getKubernetesSerialization().asJson(Map.of("metadata", metadata(says, true))));
        }

        private T create(KubernetesClient allowed, Content says) {
            String version = HasMetadata.getApiVersion(type);
            String path = "/apis/" + version + "/namespaces/" + scope.namespace() + "/" + HasMetadata.getPlural(type);
            Object object =
                    Map.of("apiVersion", version, "kind", HasMetadata.getKind(type), "metadata", metadata(says, false));
            return allowed.getKubernetesSerialization().unmarshal(allowed.raw(path, "POST", object), type);
        }

        private Map<String, Object> metadata(Content says, boolean isPatch) {
            return Map.of(
                    "name",
                    name,
                    "labels",
                    members(says.labels(), isPatch),
                    "annotations",
                    members(says.annotations(), isPatch),
                    "ownerReferences",
                    owners.references());
        }

        private static Map<String, @Nullable String> members(Map<String, String> all, boolean isPatch) {
            Map<String, @Nullable String> members = new HashMap<>();
            all.forEach((key, value) -> {
                if (isPatch || !value.isEmpty()) {
                    members.put(key, value.isEmpty() ? null : value);
                }
            });
            return members;
        }

        /** By an object, because of a name the client would read it first. */
        private Resource<T> resource(KubernetesClient allowed) {
            T object = blank.get();
            object.setMetadata(new ObjectMetaBuilder()
                    .withNamespace(scope.namespace())
                    .withName(name)
                    .build());
            return allowed.resources(type).inNamespace(scope.namespace()).resource(object);
        }
    }
}
