package dev.metallbj.speaker.status;

import dev.metallbj.crd.bgp.BGPSessionState;
import dev.metallbj.crd.bgp.ServiceBGPStatus;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import dev.metallbj.runtime.kubernetes.Listings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads from the other speakers' status objects whether they have a BGP route to a Service. Thread-safe. */
public final class OtherNodesRoutes {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    private final KubernetesClient client;
    private final String namespace;
    private final String otherNodes;
    private final Predicate<String> isNodeUp;

    /**
     * Creates the reader.
     *
     * @param node this speaker's node
     * @param isNodeUp tests a node's name, because the objects of a dead node remain
     */
    public OtherNodesRoutes(KubernetesClient client, String namespace, String node, Predicate<String> isNodeUp) {
        this.client = client;
        this.namespace = namespace;
        this.otherNodes = ServiceBGPStatus.NODE_LABEL + "!=" + StatusSynchronizer.nodeLabel(node);
        this.isNodeUp = isNodeUp;
    }

    /**
     * Returns those of the Services that no other node advertises over an established session. Blocks.
     *
     * @param services the namespace/name of each
     * @throws KubernetesClientException if the objects cannot be listed
     */
    public Set<String> findUnrouted(Collection<String> services) {
        Set<List<String>> established = new HashSet<>();
        listWhile(BGPSessionState.class, otherNodes, () -> true, object -> {
            BGPSessionState.Status status = object.getStatus();
            Map<String, String> annotations =
                    Objects.requireNonNullElse(object.getMetadata().getAnnotations(), Map.of());
            if (status != null && status.bgpStatus().equals("Established") && isNodeUp.test(status.node())) {
                established.add(List.of(status.node(), annotations.getOrDefault(BGPSessionState.PEER_ANNOTATION, "")));
            }
        });
        Set<String> unrouted = new HashSet<>(services);
        String names = services.stream()
                .map(service -> service.substring(service.indexOf('/') + 1))
                .distinct()
                .collect(Collectors.joining(","));
        String selector = otherNodes + "," + ServiceBGPStatus.SERVICE_NAME_LABEL + " in (" + names + ")";
        listWhile(ServiceBGPStatus.class, selector, () -> !established.isEmpty() && !unrouted.isEmpty(), object -> {
            ServiceBGPStatus.Status status = object.getStatus();
            if (status != null
                    && status.peers().stream().anyMatch(peer -> established.contains(List.of(status.node(), peer)))) {
                unrouted.remove(status.serviceNamespace() + "/" + status.serviceName());
            }
        });
        return unrouted;
    }

    /**
     * Returns the namespace/name of each Service that a node last reported as advertised. Blocks.
     *
     * @throws KubernetesClientException if the objects cannot be listed
     */
    public Set<String> findAdvertisedBy(String node) {
        Set<String> services = new HashSet<>();
        String selector = ServiceBGPStatus.NODE_LABEL + "=" + StatusSynchronizer.nodeLabel(node);
        listWhile(ServiceBGPStatus.class, selector, () -> true, object -> {
            ServiceBGPStatus.Status status = object.getStatus();
            if (status != null) {
                services.add(status.serviceNamespace() + "/" + status.serviceName());
            }
        });
        return services;
    }

    private <T extends HasMetadata> void listWhile(
            Class<T> type, String selector, BooleanSupplier needsMore, Consumer<T> action) {
        BoundedRequests requests = new BoundedRequests(client, REQUEST_TIMEOUT);
        ListOptions options = new ListOptionsBuilder()
                .withLabelSelector(selector)
                .withLimit(Listings.PAGE)
                .build();
        while (needsMore.getAsBoolean()) {
            KubernetesResourceList<T> page = requests.send(
                    bounded -> bounded.resources(type).inNamespace(namespace).list(options));
            page.getItems().forEach(action);
            String next = page.getMetadata().getContinue();
            if (next == null || next.isEmpty()) {
                return;
            }
            options.setContinue(next);
        }
    }
}
