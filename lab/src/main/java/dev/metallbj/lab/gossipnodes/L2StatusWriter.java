package dev.metallbj.lab.gossipnodes;

import dev.metallbj.crd.ServiceL2Status;
import dev.metallbj.lab.node.LabNode;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;

/** Writes the ServiceL2Status objects that gossip-only speakers would write. Thread-safe. */
public final class L2StatusWriter {
    private final KubernetesClient client;
    private final String namespace;

    /** Creates a writer for the operator's namespace. */
    public L2StatusWriter(KubernetesClient client, String namespace) {
        this.client = client;
        this.namespace = namespace;
    }

    /** Records that a node announces a Service. Does nothing if the object exists. */
    public void write(LabNode node, String serviceNamespace, String service) {
        ServiceL2Status object = new ServiceL2Status();
        object.setMetadata(new ObjectMetaBuilder()
                .withNamespace(namespace)
                .withName("l2-" + node.name() + "-" + serviceNamespace + "-" + service)
                .addToLabels(ServiceL2Status.NODE_LABEL, node.name())
                .addToLabels(ServiceL2Status.SERVICE_NAME_LABEL, service)
                .addToLabels(ServiceL2Status.SERVICE_NAMESPACE_LABEL, serviceNamespace)
                .build());
        try {
            ServiceL2Status made = client.resource(object).create();
            made.setStatus(new ServiceL2Status.Status(node.name(), service, serviceNamespace, List.of()));
            client.resource(made).updateStatus();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }
}
