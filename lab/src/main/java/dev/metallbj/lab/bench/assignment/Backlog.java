package dev.metallbj.lab.bench.assignment;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.AddressWatch;
import dev.metallbj.lab.bench.fixture.ParallelWrites;
import dev.metallbj.lab.router.BgpManifests;
import java.util.Map;
import java.util.function.IntFunction;

/** Numbered Services that keep the controller busy, with their pool if they need one. Not thread-safe. */
final class Backlog implements AutoCloseable {
    private static final String NAME = "backlog";

    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: {name: NAME, annotations: {REQUEST}}
            spec: {type: LoadBalancer, ipFamilyPolicy: POLICY, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}
            """;

    private final Lab lab;
    private final int size;

    private Backlog(Lab lab, int size) {
        this.lab = lab;
        this.size = size;
        lab.apiServer().manifests().createNamespace(NAME);
    }

    /** Creates Services that request an IP each, and get it. {@link #requestNextIps} turns them into a chain. */
    static Backlog satisfied(Lab lab, int size) {
        return new Backlog(lab, size).applyServices("SingleStack", Backlog::ipRequest);
    }

    /** Creates Services that request a pool of one IP. */
    static Backlog inFullPool(Lab lab, int size) {
        return new Backlog(lab, size)
                .applyPool("addresses: [192.0.2.1/32], autoAssign: false")
                .applyServices("SingleStack", _ -> "metallb.io/address-pool: " + NAME);
    }

    /** Creates Services whose namespace has a malformed pool. */
    static Backlog inInvalidPool(Lab lab, int size) {
        return new Backlog(lab, size)
                .applyPool("addresses: [192.0.2.0/33], serviceAllocation: {namespaces: [" + NAME + "]}")
                .applyServices("SingleStack", _ -> "");
    }

    /** Creates Services that prefer two IP families, of which the pools have one. */
    static Backlog withOneFamily(Lab lab, int size) {
        return new Backlog(lab, size).applyServices("PreferDualStack", _ -> "");
    }

    /** Makes each Service request the IP of the next one. The last one requests a free IP. */
    void requestNextIps() {
        applyServices("SingleStack", i -> ipRequest(i + 1));
    }

    /** Starts a watch of the Services' IPs, which the caller closes. */
    AddressWatch watch() {
        return new AddressWatch(lab.kubernetes(), NAME);
    }

    /** Returns whether every Service has the IP of {@link #requestNextIps}. */
    boolean hasNextIps(AddressWatch watch) {
        return watch.addresses().entrySet().stream()
                        .filter(one -> one.getValue().ip().equals(ip(number(one.getKey()) + 1)))
                        .count()
                == size;
    }

    /** Applies one Service without a request. */
    static void applyPlainService(Lab lab, String namespace, String name) {
        applyService(lab, namespace, name, "SingleStack", "");
    }

    private Backlog applyPool(String spec) {
        new BgpManifests(lab).apply("IPAddressPool", NAME, spec);
        return this;
    }

    private Backlog applyServices(String policy, IntFunction<String> request) {
        ParallelWrites.forEach(0, size, i -> applyService(lab, NAME, name(i), policy, request.apply(i)));
        return this;
    }

    private static void applyService(Lab lab, String namespace, String name, String policy, String request) {
        lab.apiServer()
                .manifests()
                .applyText(SERVICE, namespace, Map.of("NAME", name, "POLICY", policy, "REQUEST", request));
    }

    private static String ipRequest(int i) {
        return "metallb.io/loadBalancerIPs: " + ip(i);
    }

    /** The other Services use only the lower half of the large pool. */
    private static String ip(int i) {
        return "198.19.%d.%d".formatted(128 + i / 256, i % 256);
    }

    private static String name(int i) {
        return NAME + i;
    }

    private static int number(String name) {
        return Integer.parseInt(name.substring(NAME.length()));
    }

    /** Deletes the Services and the pool. */
    @Override
    public void close() {
        ParallelWrites.forEach(
                0,
                size,
                i -> lab.kubernetes()
                        .services()
                        .inNamespace(NAME)
                        .withName(name(i))
                        .delete());
        new BgpManifests(lab).delete("IPAddressPool", NAME);
    }
}
