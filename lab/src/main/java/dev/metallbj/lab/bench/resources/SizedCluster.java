package dev.metallbj.lab.bench.resources;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.AddressWatch;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.fixture.ParallelWrites;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.webhook.LoopbackWebhook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the objects of a cluster of a given size, with all IPs assigned. Only the first node has a host, and the
 * controller runs only while the cluster grows. The lower half of 198.19.0.0/16 (RFC 2544) provides pools of 16 IPs,
 * and the upper half node addresses. Not thread-safe.
 */
final class SizedCluster {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final String POOL_MANIFEST = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: NAME}
            spec: {addresses: [ADDRESSES]}
            """;

    private static final String ADVERTISEMENT = """
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: NAME}
            spec: {ipAddressPools: [NAME]}
            """;

    private final Lab lab;
    private final Progress progress;
    private final List<LabNode> nodes;
    private int pools;
    private Optional<ManyServices> services = Optional.empty();

    /** Uses a lab that has no pools. */
    SizedCluster(Lab lab, Progress progress) {
        this.lab = lab;
        this.progress = progress;
        this.nodes = new ArrayList<>(lab.nodes());
    }

    /** Returns all nodes, including those without a host. */
    List<LabNode> nodes() {
        return List.copyOf(nodes);
    }

    /** Creates the missing objects, and waits until every Service has an IP. No dimension of the size may shrink. */
    void grow(ClusterSize size) {
        progress.step("registering nodes up to " + size.nodes());
        register(size.nodes());
        progress.step("applying pools up to " + size.pools());
        // The webhook compares each pool with all others, which would take minutes.
        LoopbackWebhook.afterUnvalidated(lab, () -> ParallelWrites.forEach(pools, size.pools(), this::apply));
        pools = size.pools();
        ComponentProcess controller = lab.startController(LoopbackWebhook.FLAGS, Map.of(), Optional.empty());
        controller.awaitReady(TIMEOUT);
        progress.step("creating Services up to " + size.services());
        ManyServices all = services.orElseGet(() -> ManyServices.empty(lab, nodes, size.endpoints()));
        services = Optional.of(all);
        all.grow(size.services());
        AddressWatch.await(lab, ManyServices.NAMESPACE, size.services(), TIMEOUT);
        controller.stop();
    }

    /** Applies one more pool and its advertisement, and returns how long the API server took to admit the pool. */
    Duration applyOneMore() {
        long begin = System.nanoTime();
        applyPool(pools);
        Duration took = Duration.ofNanos(System.nanoTime() - begin);
        applyAdvertisement(pools);
        pools++;
        return took;
    }

    private void register(int count) {
        int from = nodes.size();
        for (int i = from; i < count; i++) {
            String v4 = "198.19.%d.%d".formatted(128 + i / 250, 1 + i % 250);
            var addresses = new AddressPlan.Addresses(v4, "2001:db8:51:1::" + i, "");
            nodes.add(new LabNode("node-" + i, addresses, lab.kubernetes()));
        }
        ParallelWrites.forEach(from, count, i -> nodes.get(i).register(Map.of()));
    }

    private void apply(int i) {
        applyPool(i);
        applyAdvertisement(i);
    }

    private void applyAdvertisement(int i) {
        lab.apiServer().manifests().applyText(ADVERTISEMENT, lab.namespace(), Map.of("NAME", name(i)));
    }

    private void applyPool(int i) {
        lab.apiServer()
                .manifests()
                .applyText(
                        POOL_MANIFEST,
                        lab.namespace(),
                        Map.of("NAME", name(i), "ADDRESSES", "198.19.%d.%d/28".formatted(i / 16, i % 16 * 16)));
    }

    private static String name(int i) {
        return "pool-%04d".formatted(i);
    }
}
