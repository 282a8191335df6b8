package dev.metallbj.controller.placement;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.crd.ServiceL2Status;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.Failure;
import dev.metallbj.runtime.log.LogEvent;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the ServiceL2Status objects of selected Services. The controller needs them only while a home node may move, so
 * it does not keep a cache of all of them. Blocks; used by one thread at a time.
 */
public final class L2StatusReader {
    private static final Logger LOG = LoggerFactory.getLogger(L2StatusReader.class);

    /** Keeps the URL of a request below 8 KiB, which is a common limit in proxies. */
    private static final int NAMES_PER_REQUEST = 100;

    private static final long PAGE_SIZE = 250;

    private final KubernetesClient client;
    private final String namespace;
    private boolean warned;

    /** @param namespace the namespace of the speakers */
    L2StatusReader(KubernetesClient client, String namespace) {
        this.client = client;
        this.namespace = namespace;
    }

    /**
     * Returns the nodes that have a status for each of these Services, or nothing if RBAC forbids the list.
     *
     * @throws KubernetesClientException if the request fails for another reason
     */
    public Optional<Map<ServiceKey, Set<String>>> announcers(Collection<ServiceKey> services) {
        List<String> names = services.stream().map(ServiceKey::name).distinct().toList();
        Map<ServiceKey, Set<String>> nodes = new HashMap<>();
        try {
            for (int from = 0; from < names.size(); from += NAMES_PER_REQUEST) {
                list(names.subList(from, Math.min(names.size(), from + NAMES_PER_REQUEST)), nodes);
            }
        } catch (KubernetesClientException e) {
            if (Failure.of(e) != Failure.FORBIDDEN && Failure.of(e) != Failure.GONE) {
                throw e;
            }
            if (!warned) {
                warned = true;
                LOG.atWarn()
                        .addKeyValue("event", LogEvent.NOT_ALLOWED)
                        .addKeyValue("cause", Causes.line(e))
                        .log("cannot list ServiceL2Status objects, so home nodes follow the speakers' reports alone");
            }
            return Optional.empty();
        }
        return Optional.of(nodes);
    }

    private void list(List<String> names, Map<ServiceKey, Set<String>> nodes) {
        // Many namespaces can use the same Service name, so the result can be long.
        String next = null;
        do {
            var page = client.resources(ServiceL2Status.class)
                    .inNamespace(namespace)
                    .withLabelIn(ServiceL2Status.SERVICE_NAME_LABEL, names.toArray(String[]::new))
                    .list(new ListOptionsBuilder()
                            .withLimit(PAGE_SIZE)
                            .withContinue(next)
                            .build());
            for (ServiceL2Status object : page.getItems()) {
                ServiceL2Status.Status status = object.getStatus();
                if (status != null) {
                    nodes.computeIfAbsent(
                                    new ServiceKey(status.serviceNamespace(), status.serviceName()),
                                    _ -> new HashSet<>())
                            .add(status.node());
                }
            }
            next = page.getMetadata().getContinue();
        } while (next != null && !next.isEmpty());
    }
}
