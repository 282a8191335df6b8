package dev.metallbj.lab.bench.aging;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.AddressWatch;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.router.BgpManifests;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Makes the ordinary changes of a cluster in quick succession. Every object gets a new name, so that anything that a
 * component keeps for a deleted object accumulates. Not thread-safe.
 */
final class ChurnWorkload {
    /** The number of Services that exist at a time. Each cycle replaces the oldest one. */
    static final int SERVICES = 30;

    private static final String NAMESPACE = "churn";
    private static final int ENDPOINT_PERIOD = 3;
    private static final int INTERFACE_PERIOD = 2;
    private static final int NODE_PERIOD = 20;
    private static final int POOL_PERIOD = 30;
    private static final int PEER_PERIOD = 40;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: {name: NAME, labels: {app.kubernetes.io/name: NAME}}
            spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{name: http, port: 80}]}
            """;

    private final Lab lab;
    private final BgpManifests objects;
    private final AddressWatch addresses;

    ChurnWorkload(Lab lab) {
        this.lab = lab;
        this.objects = new BgpManifests(lab);
        lab.apiServer().manifests().createNamespace(NAMESPACE);
        this.addresses = new AddressWatch(lab.kubernetes(), NAMESPACE);
        lab.run().onClose(addresses);
    }

    /**
     * Runs one cycle, and waits until its Service has an IP.
     *
     * @param cycle 0 in the first call, and one more in each further call
     */
    void run(int cycle) {
        replaceService(cycle);
        if (cycle % ENDPOINT_PERIOD == 0 && cycle >= SERVICES) {
            lab.endpoints()
                    .setReady(NAMESPACE, name(cycle - SERVICES / 2), lab.nodes().subList(1, 3));
        }
        if (cycle % INTERFACE_PERIOD == 0) {
            replacePodInterface(cycle / INTERFACE_PERIOD);
        }
        if (cycle % NODE_PERIOD == 0) {
            replaceNode(cycle / NODE_PERIOD);
        }
        if (cycle % POOL_PERIOD == 0) {
            replacePool(cycle / POOL_PERIOD);
        }
        if (cycle % PEER_PERIOD == 0) {
            replacePeer(cycle / PEER_PERIOD);
        }
        addresses.awaitAddress(name(cycle), TIMEOUT);
    }

    private void replaceService(int number) {
        lab.apiServer().manifests().applyText(SERVICE, NAMESPACE, Map.of("NAME", name(number)));
        lab.endpoints().setReady(NAMESPACE, name(number), lab.nodes());
        if (number >= SERVICES) {
            String oldest = name(number - SERVICES);
            lab.kubernetes().services().inNamespace(NAMESPACE).withName(oldest).delete();
            lab.endpoints().delete(NAMESPACE, oldest);
        }
    }

    /** Speakers exclude these names by default. */
    private void replacePodInterface(int number) {
        String add = "link add vetha%d up type veth peer name vethb%d".formatted(number, number);
        List<String> commands = number == 0 ? List.of(add) : List.of(add, "link del vetha" + (number - 1));
        lab.nodes().parallelStream().forEach(node -> node.host().namespace().ipBatch(commands));
    }

    private void replaceNode(int number) {
        node(number).register(Map.of());
        if (number > 0) {
            node(number - 1).unregister();
        }
    }

    private LabNode node(int number) {
        int host = 1 + number % 250;
        var ips = new AddressPlan.Addresses("203.0.113." + host, "2001:db8:51:1::" + host, "");
        return new LabNode(name(number), ips, lab.kubernetes());
    }

    private void replacePool(int number) {
        String name = name(number);
        objects.apply(
                "IPAddressPool", name, "addresses: [192.0.2.%d/28], autoAssign: false".formatted(number % 16 * 16));
        objects.apply("L2Advertisement", name, "ipAddressPools: [" + name + "]");
        if (number > 0) {
            objects.delete("L2Advertisement", name(number - 1));
            objects.delete("IPAddressPool", name(number - 1));
        }
    }

    /** The peer is the lab's client, which refuses the connection. */
    private void replacePeer(int number) {
        if (number > 0) {
            objects.delete("BGPPeer", name(number - 1));
        }
        String client = lab.client().host().addresses().v4();
        objects.apply("BGPPeer", name(number), "myASN: 64512, peerASN: 64514, peerAddress: " + client);
    }

    private static String name(int number) {
        return "churn-" + number;
    }
}
