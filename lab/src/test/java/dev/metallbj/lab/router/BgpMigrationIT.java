package dev.metallbj.lab.router;

import static dev.metallbj.lab.router.BgpLab.PREFIX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.metallbj.lab.GossipSetup;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.node.LabNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests what a router sees while the nodes migrate from MetalLB. A routing daemon on a node takes the place of
 * MetalLB's BGP backend.
 */
@NeedsLab
@Tag("router")
class BgpMigrationIT {
    private static final String NATIVE_SPEAKER_POD = """
            apiVersion: v1
            kind: Pod
            metadata:
              name: metallb
              labels: {app.kubernetes.io/name: metallb, app.kubernetes.io/component: speaker}
            spec:
              containers:
              - {name: speaker, image: "quay.io/metallb/speaker:v0.15.2", env: [{name: METALLB_NODE_NAME}]}
            """;

    @Test
    void ibgpTrafficStaysOnAllNodesWhileANativeSpeakerRemains() {
        migrateFromNativeIbgp(Lab.withSharedApiServer());
    }

    @Test
    @Tag("slow")
    void ibgpTrafficStaysOnAllNodesWithoutGossip() {
        migrateFromNativeIbgp(Lab.withSharedApiServer().withoutGossip());
    }

    private static void migrateFromNativeIbgp(Lab.Builder builder) {
        try (BgpLab bgp = new BgpLab(builder.nodes(2))) {
            LabNode migrated = bgp.lab.node("node-a");
            LabNode remaining = bgp.lab.node("node-b");
            Frr router = new Frr(bgp.lab, bgp.host("router"));
            router.start(text -> text.replace("64512", "64513"));
            Bird metalLb = new Bird(bgp.lab, remaining.host());
            metalLb.start(_ -> nativeSpeakerConfiguration(router));
            bgp.lab.apiServer().manifests().applyText(NATIVE_SPEAKER_POD, bgp.lab.namespace(), Map.of());
            bgp.objects.apply("BGPPeer", "router", "myASN: 64513, peerASN: 64513, peerAddress: " + router.address());
            bgp.objects.dns("Cluster");
            bgp.lab.startController();
            bgp.startSpeaker(migrated, "--ml-labels=" + GossipSetup.LABELS).awaitReady(BgpLab.TIMEOUT);

            Set<String> both = BgpLab.addresses(bgp.lab.nodes());
            bgp.await(both, () -> router.nextHops(PREFIX));
            assertEquals(Set.of(0L), localPrefs(router));
            bgp.await(both, () -> forwardsTo(router));

            metalLb.kill();
            bgp.lab
                    .kubernetes()
                    .pods()
                    .inNamespace(bgp.lab.namespace())
                    .withName("metallb")
                    .delete();
            bgp.await(Set.of(100L), () -> localPrefs(router));
        }
    }

    /** The guide's order: the new speaker starts beside frr-k8s, which is stopped on one node at a time. */
    @Test
    @Tag("slow")
    void eachNodeKeepsItsRouteUntilItsFrrIsStopped() {
        try (BgpLab bgp = new BgpLab(Lab.withSharedApiServer().nodes(2))) {
            Frr router = new Frr(bgp.lab, bgp.host("router"));
            router.start(text -> text + " neighbor nodes bfd 30 300 300\n");
            List<Frr> frrK8s = new ArrayList<>();
            for (LabNode node : bgp.lab.nodes()) {
                Frr frr = new Frr(bgp.lab, node.host());
                frr.start(_ -> frrK8sConfiguration(router));
                frrK8s.add(frr);
            }
            Set<String> both = BgpLab.addresses(bgp.lab.nodes());
            bgp.objects.apply("BFDProfile", "patient", "detectMultiplier: 30");
            bgp.objects.peer(router, "bfdProfile: patient");
            bgp.startComponents();
            bgp.awaitText("SessionExists", () -> bgp.events("router"));
            bgp.await(both, () -> router.nextHops(PREFIX));

            long migrated = 0;
            for (Frr frr : frrK8s) {
                frr.kill();
                migrated++;
                bgp.await(migrated, () -> {
                    assertFalse(router.nextHops(PREFIX).isEmpty(), "the router has no route");
                    return bgp.statuses("BGPSessionState", "bfdStatus").stream()
                            .filter("Up"::equals)
                            .count();
                });
                bgp.await(both, () -> router.nextHops(PREFIX));
            }
        }
    }

    private static String nativeSpeakerConfiguration(Router router) {
        return """
                router id ROUTER_ID;
                protocol device {}
                protocol static { ipv4; route %s blackhole; }
                protocol bgp {
                  local as 64513;
                  neighbor %s as 64513;
                  connect delay time 1;
                  ipv4 { import none; export filter { bgp_local_pref = 0; accept; }; };
                }
                """.formatted(PREFIX, router.address());
    }

    private static String frrK8sConfiguration(Router router) {
        return """
                router bgp 64512
                 bgp router-id ROUTER_ID
                 no bgp ebgp-requires-policy
                 no bgp network import-check
                 neighbor %2$s remote-as 64513
                 neighbor %2$s bfd
                 address-family ipv4 unicast
                  network %1$s
                 exit-address-family
                """.formatted(PREFIX, router.address());
    }

    private static Set<Long> localPrefs(Frr router) {
        return router.routes(PREFIX).stream().map(ReceivedRoute::localPref).collect(Collectors.toSet());
    }

    /** Returns the next hops that the router has selected. */
    private static Set<String> forwardsTo(Frr router) {
        return Set.copyOf(router.show("ip route " + PREFIX).findValuesAsText("ip"));
    }
}
