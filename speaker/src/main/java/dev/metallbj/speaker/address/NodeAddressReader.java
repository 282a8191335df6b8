package dev.metallbj.speaker.address;

import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import dev.metallbj.runtime.kubernetes.model.Node;
import dev.metallbj.runtime.kubernetes.model.Pod;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a node's addresses from the API server. The caches would be late: when a node loses its address, the watches that
 * use it stay silent until their idle timeout. Thread-safe.
 */
public final class NodeAddressReader {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAddressReader.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private NodeAddressReader() {}

    /** Returns the Node's {@link Node#ownAddresses primary addresses}, or none if it cannot be read within 5 s. */
    public static List<IpAddress> readFromNode(KubernetesClient client, String node) {
        return read(client, node, bounded -> bounded.resources(Node.class))
                .flatMap(found -> found.ownAddresses().stream())
                .toList();
    }

    /** Returns the addresses that the kubelet has reported in a Pod, or none if it cannot be read within 5 s. */
    public static List<IpAddress> readFromPod(KubernetesClient client, String namespace, String pod) {
        return read(client, pod, bounded -> bounded.resources(Pod.class).inNamespace(namespace))
                .flatMap(found -> found.getStatus().hostIPs().stream())
                .flatMap(host -> IpAddress.tryParse(host.ip()).stream())
                .toList();
    }

    private static <T extends HasMetadata> Stream<T> read(
            KubernetesClient client,
            String name,
            Function<KubernetesClient, NonNamespaceOperation<T, KubernetesResourceList<T>, Resource<T>>> kind) {
        try {
            // The speaker may list Nodes, but not get them.
            return new BoundedRequests(client, TIMEOUT)
                            .send(bounded -> kind.apply(bounded)
                                    .withField("metadata.name", name)
                                    .list())
                            .getItems()
                            .stream();
        } catch (RuntimeException e) {
            LOG.atDebug().setCause(e).log("cannot read the node's addresses");
            return Stream.empty();
        }
    }
}
