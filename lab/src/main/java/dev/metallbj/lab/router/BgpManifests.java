package dev.metallbj.lab.router;

import dev.metallbj.lab.Lab;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.List;
import java.util.Map;

/** Creates BGP resources in a lab, each from one line of YAML. */
public record BgpManifests(Lab lab) {
    /** The IP of the Service that {@link #dns} creates. It replies to UDP on {@link #PORT}. */
    public static final String IP = "192.0.2.53";

    public static final int PORT = 53;

    /**
     * Creates or replaces an object in the operator's namespace. {@code spec} is YAML in flow style without the outer
     * braces.
     */
    public void apply(String kind, String name, String spec) {
        lab.apiServer()
                .manifests()
                .applyText(
                        "apiVersion: %s\nkind: %s\nmetadata: {name: %s}\nspec: {%s}\n"
                                .formatted(version(kind), kind, name, spec),
                        lab.namespace(),
                        Map.of());
    }

    /**
     * Creates a BGPPeer that is named after the router and matches its default configuration, with additional fields.
     */
    public void peer(Router router, String more) {
        apply(
                "BGPPeer",
                router.toString(),
                "myASN: 64512, peerASN: 64513, connectTime: 1s, peerAddress: " + router.address() + ", " + more);
    }

    public void delete(String kind, String name) {
        objects(kind).withName(name).delete();
    }

    public List<GenericKubernetesResource> list(String kind) {
        return objects(kind).list().getItems();
    }

    /** Creates a Secret with a password. */
    public void secret(String name, String type, String password) {
        lab.apiServer()
                .manifests()
                .applyText(
                        "apiVersion: v1\nkind: Secret\nmetadata: {name: %s}\ntype: %s\nstringData: {password: %s}\n"
                                .formatted(name, type, password),
                        lab.namespace(),
                        Map.of());
    }

    /**
     * Creates a pool, an advertisement and a dual-stack Service, all named {@code dns}, with an endpoint on each node.
     * The Service is in the namespace {@code default}, and its IPv6 address is 2001:db8:100::53.
     */
    public void dns(String trafficPolicy) {
        apply("IPAddressPool", "dns", "addresses: [192.0.2.48/28, '2001:db8:100::/120']");
        apply("BGPAdvertisement", "dns", "ipAddressPools: [dns]");
        lab.apiServer().manifests().applyText("""
                apiVersion: v1
                kind: Service
                metadata: {name: dns, annotations: {metallb.io/loadBalancerIPs: "%s,2001:db8:100::53"}}
                spec: {type: LoadBalancer, ipFamilyPolicy: RequireDualStack, externalTrafficPolicy: %s, ports: [{port: %d, protocol: UDP}]}
                """.formatted(IP, trafficPolicy, PORT), "default", Map.of());
        lab.endpoints().setReady("default", "dns", lab.nodes());
    }

    private NonNamespaceOperation<
                    GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
            objects(String kind) {
        return lab.kubernetes().genericKubernetesResources(version(kind), kind).inNamespace(lab.namespace());
    }

    private static String version(String kind) {
        return switch (kind) {
            case "BGPPeer" -> "metallb.io/v1beta2";
            case "BGPSessionState" -> "frrk8s.metallb.io/v1beta1";
            case "Secret" -> "v1";
            default -> "metallb.io/v1beta1";
        };
    }
}
