package dev.metallbj.lab.bench;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.node.Node;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;

/**
 * Creates many LoadBalancer Services in one namespace, with concurrent requests. Each has typical Helm labels, two
 * ports and an EndpointSlice, by default with one ready endpoint per node. Not thread-safe.
 */
public final class ManyServices {
    public static final String NAMESPACE = "many";

    private static final String UNASSIGNED = """
            {"metadata": {"annotations": {"metallb.io/ip-allocated-from-pool": null}}, "status": null}""";

    private final KubernetesClient client;
    private final List<Node> nodes;
    private final int endpoints;
    private final String namespace;
    private int count;

    private ManyServices(Lab lab, List<Node> nodes, int endpoints, String namespace) {
        this.client = lab.kubernetes();
        this.nodes = nodes;
        this.endpoints = endpoints;
        this.namespace = namespace;
    }

    /** Creates only the namespace. */
    public static ManyServices none(Lab lab) {
        return none(lab, NAMESPACE);
    }

    /** Like {@link #none(Lab)}, in another namespace. */
    public static ManyServices none(Lab lab, String namespace) {
        return none(lab, lab.nodes(), lab.nodes().size(), namespace);
    }

    /**
     * Like {@link #none(Lab)}, with a given number of endpoints per Service.
     *
     * @param nodes the nodes that get the endpoints, round-robin
     * @param endpoints up to 100, the size of the slices that Kubernetes creates
     */
    public static ManyServices none(Lab lab, List<Node> nodes, int endpoints) {
        return none(lab, nodes, endpoints, NAMESPACE);
    }

    private static ManyServices none(Lab lab, List<Node> nodes, int endpoints, String namespace) {
        lab.apiServer().manifests().createNamespace(namespace);
        return new ManyServices(lab, nodes, endpoints, namespace);
    }

    /** Creates the namespace and the Services. 1,300 take about 5 s on two idle cores. */
    public static ManyServices create(Lab lab, int count) {
        ManyServices services = none(lab);
        services.grow(count);
        return services;
    }

    /** Creates Services until there are {@code wanted}. */
    public void grow(int wanted) {
        ParallelWrites.forEach(count, wanted, this::create);
        count = wanted;
    }

    public int count() {
        return count;
    }

    /** Clears the IPs from all statuses so that they can be assigned again. The controller must be stopped. */
    public void clearAddresses() {
        ParallelWrites.forEach(
                0,
                count,
                i -> client.services()
                        .inNamespace(namespace)
                        .withName(name(i))
                        .subresource("status")
                        .patch(PatchContext.of(PatchType.JSON_MERGE), UNASSIGNED));
    }

    private void create(int i) {
        client.services().inNamespace(namespace).resource(service(i)).create();
        if (endpoints == 0) {
            return;
        }
        client.discovery()
                .v1()
                .endpointSlices()
                .inNamespace(namespace)
                .resource(slice(i))
                .create();
    }

    private static String name(int i) {
        return "service-" + i;
    }

    private Service service(int i) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withName(name(i))
                .addToLabels("app.kubernetes.io/name", name(i))
                .addToLabels("app.kubernetes.io/instance", "release-" + i)
                .addToLabels("app.kubernetes.io/managed-by", "Helm")
                .addToLabels("helm.sh/chart", "web-1.2.3")
                .addToAnnotations("meta.helm.sh/release-name", "release-" + i)
                .addToAnnotations("meta.helm.sh/release-namespace", namespace)
                .endMetadata()
                .withNewSpec()
                .withType("LoadBalancer")
                // There are only 2,768 node ports.
                .withAllocateLoadBalancerNodePorts(false)
                .addToSelector("app.kubernetes.io/name", name(i))
                .addNewPort()
                .withName("http")
                .withPort(80)
                .endPort()
                .addNewPort()
                .withName("https")
                .withPort(443)
                .endPort()
                .endSpec()
                .build();
    }

    private EndpointSlice slice(int i) {
        var slice = new EndpointSliceBuilder()
                .withNewMetadata()
                .withName(name(i) + "-lab")
                .addToLabels("kubernetes.io/service-name", name(i))
                .addToLabels("endpointslice.kubernetes.io/managed-by", "lab")
                .endMetadata()
                .withAddressType("IPv4")
                .addNewPort("TCP", "http", 80, "TCP");
        for (int j = 0; j < endpoints; j++) {
            Node node = nodes.get((i * endpoints + j) % nodes.size());
            slice.addNewEndpoint()
                    .withAddresses(node.addresses().v4())
                    .withNodeName(node.name())
                    .withNewConditions(true, true, false)
                    .endEndpoint();
        }
        return slice.build();
    }
}
