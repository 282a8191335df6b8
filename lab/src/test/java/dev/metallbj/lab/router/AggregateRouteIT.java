package dev.metallbj.lab.router;

import static dev.metallbj.lab.router.BgpManifests.IP;
import static dev.metallbj.lab.router.BgpManifests.PORT;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.plugin.Plugin;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the diagnosis of an aggregate with the paths that a real router uses, and follows the suggested fix. */
@NeedsLab
@Tag("router")
@Tag("slow")
class AggregateRouteIT {
    private static final String AGGREGATE = "192.0.2.48/28";

    @Test
    void aHostRouteKeepsTheTrafficOfALocalServiceOnItsNode() {
        try (BgpLab bgp = new BgpLab(Lab.withSharedApiServer().withoutGossip())) {
            Lab lab = bgp.lab;
            Frr frr = new Frr(lab, bgp.host("frr"));
            RoutedClient client = new RoutedClient(lab, frr, 1);
            Host admin = bgp.host("admin");
            frr.start();
            bgp.objects.peer(frr, "dualStackAddressFamily: true");
            bgp.startComponents();
            bgp.objects.dns("Local");
            lab.endpoints().setReady("default", "dns", List.of(lab.node("node-b")));
            lab.apiServer().manifests().applyText("""
                    apiVersion: v1
                    kind: Service
                    metadata: {name: other, labels: {policy: cluster}, annotations: {metallb.io/loadBalancerIPs: 192.0.2.54}}
                    spec: {type: LoadBalancer, ports: [{port: 80}]}
                    """, "default", Map.of());
            lab.endpoints().setReady("default", "other", lab.nodes());

            bgp.objects.apply("BGPAdvertisement", "dns", "ipAddressPools: [dns], aggregationLength: 28");
            bgp.await(BgpLab.addresses(lab.nodes()), () -> frr.nextHops(AGGREGATE));
            bgp.await(Set.of(), () -> frr.nextHops(BgpLab.PREFIX));
            bgp.awaitText(
                    AGGREGATE + " of BGPAdvertisement \"dns\" attracts the traffic of default/dns to node-a and node-c",
                    () -> Plugin.runOn(lab, admin, "doctor").out().replaceAll("\\s+", " "));

            bgp.objects.apply(
                    "BGPAdvertisement",
                    "local",
                    "ipAddressPools: [dns], serviceSelectors: [{matchExpressions: [{key: policy, operator: DoesNotExist}]}]");
            bgp.await(BgpLab.addresses(List.of(lab.node("node-b"))), () -> frr.nextHops(BgpLab.PREFIX));
            bgp.await(Set.of("node-b"), () -> client.nodes(IP, PORT));
            bgp.await(0, () -> Plugin.runOn(lab, admin, "why default/dns").exit());
        }
    }
}
