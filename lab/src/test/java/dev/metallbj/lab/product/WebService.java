package dev.metallbj.lab.product;

import java.util.Map;

/** Creates the Services of the tests with a {@link SparePort}. Their advertisement names no interface. */
final class WebService {
    static final String IP = "198.51.100.200";
    static final String IPV6 = "2001:db8:51::200";

    private WebService() {}

    /** Creates the dual-stack Service {@code web}, with a Pod on every node. */
    static void create(ProductFixture product) {
        apply(product, """
                apiVersion: metallb.io/v1beta1
                kind: IPAddressPool
                metadata: {name: first}
                spec: {addresses: [198.51.100.200-198.51.100.220, "2001:db8:51::200/124"]}
                ---
                apiVersion: metallb.io/v1beta1
                kind: L2Advertisement
                metadata: {name: first}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: web, namespace: default}
                spec: {type: LoadBalancer, ipFamilyPolicy: RequireDualStack, ports: [{port: 80}]}
                """);
        product.serveEverywhere("default", "web");
    }

    /** Creates a Service without Pods in a pool of the same name, and waits until it has the pool's only IP. */
    static void createInOwnPool(ProductFixture product, String name, String ip, String trafficPolicy) {
        apply(product, """
                apiVersion: metallb.io/v1beta1
                kind: IPAddressPool
                metadata: {name: %1$s}
                spec: {addresses: [%2$s/32]}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: %1$s, namespace: default, annotations: {metallb.io/address-pool: %1$s}}
                spec: {type: LoadBalancer, externalTrafficPolicy: %3$s, ports: [{port: 80}]}
                """.formatted(name, ip, trafficPolicy));
        product.awaitAddress("default", name, ip);
    }

    private static void apply(ProductFixture product, String objects) {
        product.lab().apiServer().manifests().applyText(objects, product.lab().namespace(), Map.of());
    }
}
