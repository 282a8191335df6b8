package dev.metallbj.speaker.address;

import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import dev.metallbj.runtime.kubernetes.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a Node's addresses from the API server. The cache would be late: when a node loses its address, the watches that
 * use it stay silent until their idle timeout. Thread-safe.
 */
public final class NodeAddressReader {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAddressReader.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private NodeAddressReader() {}

    /** Returns the Node's {@link Node#ownAddresses primary addresses}, or none if it cannot be read within 5 s. */
    public static List<IpAddress> read(KubernetesClient client, String node) {
        try {
            // The speaker may list Nodes, but not get them.
            return new BoundedRequests(client, TIMEOUT)
                            .send(bounded -> bounded.resources(Node.class)
                                    .withField("metadata.name", node)
                                    .list())
                            .getItems()
                            .stream()
                            .flatMap(found -> found.ownAddresses().stream())
                            .toList();
        } catch (RuntimeException e) {
            LOG.atDebug().setCause(e).log("cannot read the Node's addresses");
            return List.of();
        }
    }
}
