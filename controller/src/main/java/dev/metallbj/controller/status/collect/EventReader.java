package dev.metallbj.controller.status.collect;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.status.snapshot.EventInfo;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists the Events of one Service, from both components. Any thread. */
public final class EventReader {
    private static final Logger LOG = LoggerFactory.getLogger(EventReader.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final BoundedRequests requests;

    public EventReader(KubernetesClient client) {
        requests = new BoundedRequests(client, TIMEOUT);
    }

    /** Returns the Events, newest first, or none if the request fails. */
    public List<EventInfo> read(ServiceKey service) {
        try {
            return requests
                    .make(client -> client.resources(EventObject.class)
                            .inNamespace(service.namespace())
                            .withField("involvedObject.name", service.name())
                            .list()
                            .getItems())
                    .stream()
                    .filter(EventObject::isFromMetallb)
                    .map(EventObject::info)
                    .filter(event -> event.kind().equals("Service"))
                    .sorted(Comparator.comparing(EventInfo::time).reversed())
                    .toList();
        } catch (KubernetesClientException e) {
            LOG.atDebug().setCause(e).log("cannot list Events");
            return List.of();
        }
    }
}
