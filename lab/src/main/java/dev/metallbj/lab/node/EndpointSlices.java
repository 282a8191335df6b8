package dev.metallbj.lab.node;

import dev.metallbj.lab.network.AddressPlan;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;

/** Writes a Service's EndpointSlice in place of the EndpointSlice controller. Thread-safe. */
public final class EndpointSlices {
    private static final PatchContext APPLY = new PatchContext.Builder()
            .withPatchType(PatchType.SERVER_SIDE_APPLY)
            .withFieldManager("lab-endpoints")
            .withForce(true)
            .build();

    private final KubernetesClient client;

    public EndpointSlices(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Replaces a Service's endpoints with one slice of its primary IP family.
     *
     * @param endpoints if empty, the slice exists without endpoints
     * @throws IllegalArgumentException if the Service does not exist
     */
    public void set(String namespace, String service, List<ServiceEndpoint> endpoints) {
        Service object =
                client.services().inNamespace(namespace).withName(service).get();
        if (object == null) {
            throw new IllegalArgumentException("no Service " + namespace + "/" + service);
        }
        // The primary family is immutable, like a slice's address type.
        String family = object.getSpec().getIpFamilies().getFirst();
        client.discovery()
                .v1()
                .endpointSlices()
                .inNamespace(namespace)
                .resource(new EndpointSliceBuilder()
                        .withNewMetadata()
                        .withName(sliceName(service))
                        .withNamespace(namespace)
                        .addToLabels("kubernetes.io/service-name", service)
                        .addToLabels("endpointslice.kubernetes.io/managed-by", "lab")
                        .endMetadata()
                        .withAddressType(family)
                        .withEndpoints(endpoints.stream()
                                .map(endpoint -> endpoint(endpoint, family))
                                .toList())
                        .withPorts(ports(object))
                        .build())
                .patch(APPLY);
    }

    /** Sets one ready endpoint on each of the nodes. */
    public void setReady(String namespace, String service, List<LabNode> nodes) {
        set(namespace, service, nodes.stream().map(ServiceEndpoint::ready).toList());
    }

    /** Deletes the slice. */
    public void delete(String namespace, String service) {
        client.discovery()
                .v1()
                .endpointSlices()
                .inNamespace(namespace)
                .withName(sliceName(service))
                .delete();
    }

    private static String sliceName(String service) {
        return service + "-lab";
    }

    private static Endpoint endpoint(ServiceEndpoint endpoint, String family) {
        AddressPlan.Addresses addresses = endpoint.node().host().addresses();
        return new EndpointBuilder()
                .withAddresses(family.equals("IPv6") ? addresses.v6() : addresses.v4())
                .withNodeName(endpoint.node().name())
                .withNewConditions(endpoint.ready(), endpoint.serving(), endpoint.terminating())
                .build();
    }

    private static List<EndpointPort> ports(Service service) {
        return service.getSpec().getPorts().stream()
                .map(port -> new EndpointPortBuilder()
                        .withName(port.getName() == null ? "" : port.getName())
                        .withPort(port.getPort())
                        .withProtocol(port.getProtocol())
                        .build())
                .toList();
    }
}
