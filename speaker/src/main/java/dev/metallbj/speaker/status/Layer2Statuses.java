package dev.metallbj.speaker.status;

import dev.metallbj.crd.ServiceL2Status;
import dev.metallbj.election.Interfaces;
import dev.metallbj.runtime.report.BoundedText;
import dev.metallbj.speaker.status.StatusDigest.Layer2ServiceStatus;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one ServiceL2Status for each Service that this node announces. It reuses an existing object with another name,
 * and after a takeover deletes the objects of the previous node, which may be dead. Thread-safe.
 */
final class Layer2Statuses extends StatusSynchronizer<Layer2ServiceStatus> {
    private static final String NAME_PREFIX = "l2-";
    private static final int NAME_DIGITS = 12;

    private final String namespace;
    private final String node;
    private final Runnable onFailure;

    /** Whether each announced Service was taken over from another node, by namespace/name. */
    private final Map<String, Boolean> takenOver = new ConcurrentHashMap<>();

    /** @param onFailure called for each write that fails */
    Layer2Statuses(Context context, Supplier<Owners> owners, Runnable onFailure) {
        super(context, Layer2ServiceStatus.class, owners);
        this.namespace = context.namespace();
        this.node = context.node();
        this.onFailure = onFailure;
    }

    static String name(String node, String service) {
        return NAME_PREFIX + BoundedText.hash(node + " " + service, NAME_DIGITS);
    }

    static Content content(String node, String service, Interfaces interfaces) {
        List<Map<String, String>> names = interfaces instanceof Interfaces.Named named
                ? named.names().stream()
                        .sorted()
                        .map(name -> Map.of("name", name))
                        .toList()
                : List.of();
        return StatusDigest.serviceContent(node, service, "interfaces", names);
    }

    /** Returns empty for another node's object that was given this node's label. Its own speaker corrects that. */
    static Optional<String> canonicalName(String node, Layer2ServiceStatus object) {
        return object.node().isEmpty() || object.node().equals(node)
                ? Optional.of(name(node, object.service()))
                : Optional.empty();
    }

    @Override
    Optional<String> canonicalName(Layer2ServiceStatus object) {
        return canonicalName(node, object);
    }

    void announced(String service, Interfaces interfaces, boolean tookOver) {
        takenOver.put(service, tookOver);
        put(name(node, service), () -> content(node, service, interfaces));
    }

    void withdrawn(String service) {
        takenOver.remove(service);
        remove(name(node, service));
    }

    /** Returns a live view of the namespace/name of each announced Service. */
    Set<String> services() {
        return Collections.unmodifiableSet(takenOver.keySet());
    }

    @Override
    String generateName() {
        return NAME_PREFIX;
    }

    @Override
    void writeFailed() {
        onFailure.run();
    }

    /** Lists once per batch, because each list makes the API server scan every ServiceL2Status. */
    @Override
    BiConsumer<KubernetesClient, Content> beforeCreate(List<Content> batch) {
        Set<String> services = batch.stream()
                .map(content -> StatusDigest.serviceOf(content.labels()))
                .filter(service -> takenOver.getOrDefault(service, false))
                .collect(Collectors.toSet());
        AtomicReference<@Nullable List<Layer2ServiceStatus>> listed = new AtomicReference<>();
        return (client, content) -> {
            String service = StatusDigest.serviceOf(content.labels());
            if (services.contains(service)) {
                List<Layer2ServiceStatus> others =
                        Objects.requireNonNullElseGet(listed.get(), () -> listOfOtherNodes(client, services));
                listed.set(others);
                others.stream()
                        .filter(object -> object.service().equals(service))
                        .forEach(object -> delete(client, object.name()));
            }
        };
    }

    /** The selector ignores the Services' namespaces, because few Services share a name. */
    private List<Layer2ServiceStatus> listOfOtherNodes(KubernetesClient client, Set<String> services) {
        String names = services.stream()
                .map(service -> service.substring(service.indexOf('/') + 1))
                .distinct()
                .collect(Collectors.joining(","));
        String selector = ServiceL2Status.SERVICE_NAME_LABEL + " in (" + names + ")," + ServiceL2Status.NODE_LABEL
                + "!=" + nodeLabel(node);
        return client.resources(Layer2ServiceStatus.class)
                .inNamespace(namespace)
                .list(new ListOptionsBuilder().withLabelSelector(selector).build())
                .getItems();
    }
}
