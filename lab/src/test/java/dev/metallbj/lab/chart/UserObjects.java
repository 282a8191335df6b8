package dev.metallbj.lab.chart;

import static dev.metallbj.lab.chart.ChartCluster.SYSTEM;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.lab.apiserver.ServiceAddresses;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The user objects that a migration must preserve: at least one of each kind, and a Service with an IP. */
final class UserObjects {
    private static final Map<String, String> VERSIONS = Map.of("BGPPeer", "v1beta2");
    private static final String[] KINDS = {
        "IPAddressPool", "L2Advertisement", "BGPPeer", "BGPAdvertisement", "Community", "BFDProfile"
    };
    private static final String OBJECTS = """
            {apiVersion: metallb.io/v1beta1, kind: IPAddressPool, metadata: {name: primary}, spec: {addresses: [192.0.2.10-192.0.2.20]}}
            ---
            {apiVersion: metallb.io/v1beta1, kind: L2Advertisement, metadata: {name: primary}, spec: {}}
            ---
            {apiVersion: metallb.io/v1beta1, kind: L2Advertisement, metadata: {name: second}, spec: {ipAddressPools: [primary]}}
            ---
            {apiVersion: metallb.io/v1beta2, kind: BGPPeer, metadata: {name: router}, spec: {myASN: 64500, peerASN: 64501, peerAddress: 192.0.2.1}}
            ---
            {apiVersion: metallb.io/v1beta1, kind: BGPAdvertisement, metadata: {name: primary}, spec: {}}
            ---
            {apiVersion: metallb.io/v1beta1, kind: Community, metadata: {name: some}, spec: {communities: []}}
            ---
            {apiVersion: metallb.io/v1beta1, kind: BFDProfile, metadata: {name: fast}, spec: {}}
            """;
    private static final String ADDRESS = "192.0.2.17";

    private final ChartCluster cluster;
    private final Map<String, String> uids;

    private UserObjects(ChartCluster cluster) {
        this.cluster = cluster;
        this.uids = uids();
        assertEquals(7, uids.size());
    }

    /** Waits for the CRDs and creates the objects. No validating webhook may be active yet. */
    static UserObjects create(ChartCluster cluster) {
        awaitKinds(cluster);
        // The API server calls a deleted webhook until its cache is updated.
        ChartCluster.await(() -> "no webhook blocks new pools", () -> acceptsPools(cluster));
        cluster.server().manifests().applyText(OBJECTS, SYSTEM, Map.of());
        cluster.server().manifests().applyText("""
                        apiVersion: v1
                        kind: Service
                        metadata: {name: web, annotations: {metallb.universe.tf/ip-allocated-from-pool: primary}}
                        spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}
                        """, "default", Map.of());
        cluster.client().services().inNamespace("default").withName("web").editStatus(service -> {
            var ingress = new LoadBalancerIngress();
            ingress.setIp(ADDRESS);
            service.getStatus().getLoadBalancer().setIngress(List.of(ingress));
            return service;
        });
        return new UserObjects(cluster);
    }

    private static boolean acceptsPools(ChartCluster cluster) {
        GenericKubernetesResource pool = new GenericKubernetesResource();
        pool.setApiVersion("metallb.io/v1beta1");
        pool.setKind("IPAddressPool");
        pool.setMetadata(new ObjectMetaBuilder().withName("tried").build());
        pool.setAdditionalProperty("spec", Map.of("addresses", List.of("203.0.113.0/28")));
        try {
            cluster.client()
                    .genericKubernetesResources(pool.getApiVersion(), pool.getKind())
                    .inNamespace(SYSTEM)
                    .resource(pool)
                    .dryRun(true)
                    .create();
            return true;
        } catch (KubernetesClientException e) {
            return false;
        }
    }

    /** Asserts that the objects have their original UIDs and that the Service has its IP. */
    void assertPreserved() {
        awaitKinds(cluster);
        assertEquals(uids, uids());
        assertEquals(List.of(ADDRESS), ServiceAddresses.of(cluster.client(), "default", "web"));
    }

    private Map<String, String> uids() {
        return uids(cluster);
    }

    private static Map<String, String> uids(ChartCluster cluster) {
        Map<String, String> uids = new HashMap<>();
        for (String kind : KINDS) {
            cluster.objects(VERSIONS.getOrDefault(kind, "v1beta1"), kind)
                    .forEach((name, object) ->
                            uids.put(name, object.getMetadata().getUid()));
        }
        return uids;
    }

    /** Shortly after a CRD changes, its kind responds with 429. A new kind is also missing from discovery at first. */
    static void awaitKinds(ChartCluster cluster) {
        ChartCluster.await(() -> "all kinds are served", () -> {
            try {
                for (var kind : cluster.client()
                        .apiextensions()
                        .v1()
                        .customResourceDefinitions()
                        .list()
                        .getItems()) {
                    // The stored version is the last.
                    String version = kind.getSpec().getVersions().getLast().getName();
                    cluster.client()
                            .genericKubernetesResources(
                                    kind.getSpec().getGroup() + "/" + version,
                                    kind.getSpec().getNames().getKind())
                            .inNamespace(SYSTEM)
                            .list();
                }
                return true;
            } catch (KubernetesClientException e) {
                return false;
            }
        });
    }
}
