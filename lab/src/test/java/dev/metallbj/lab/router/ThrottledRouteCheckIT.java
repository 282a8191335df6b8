package dev.metallbj.lab.router;

import static dev.metallbj.lab.router.BgpLab.PREFIX;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.apiserver.ThrottledLists;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the Warning about a Service's last route is delayed, and not lost, if the API server responds with 429. */
@NeedsLab
@Tag("router")
@Tag("slow")
class ThrottledRouteCheckIT {
    /** More than twice the time after which a speaker checks the other nodes' routes. */
    private static final Duration THROTTLED_TIME = Duration.ofSeconds(12);

    @Test
    void lostRoutesAreReportedAfterTheThrottlingEnds() {
        try (BgpLab bgp = new BgpLab(Lab.builder().nodes(2).leastPrivilege())) {
            bgp.lab.apiServer().manifests().applyText("""
                    apiVersion: rbac.authorization.k8s.io/v1
                    kind: ClusterRoleBinding
                    metadata: {name: components}
                    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
                    subjects: [{kind: Group, name: "system:serviceaccounts", apiGroup: rbac.authorization.k8s.io}]
                    """, "default", Map.of());
            Bird router = new Bird(bgp.lab, bgp.host("router"));
            router.start();
            bgp.objects.peer(router, "");
            bgp.startComponents();
            LabNode failing = bgp.lab.node("node-b");
            bgp.objects.dns("Local");
            bgp.lab.endpoints().setReady("default", "dns", List.of(failing));
            bgp.await(List.of("node-b"), () -> bgp.statuses("ServiceBGPStatus", "node"));

            assertWarnsLater(bgp, "metallb.io", "servicebgpstatuses", "which had the last route, is down", () -> {
                bgp.speaker(failing).kill();
                failing.setCondition("Ready", "Unknown");
            });

            List<LabNode> survivor = List.of(bgp.lab.node("node-a"));
            bgp.lab.endpoints().setReady("default", "dns", survivor);
            bgp.await(BgpLab.addresses(survivor), () -> router.nextHops(PREFIX));
            assertWarnsLater(bgp, "frrk8s.metallb.io", "bgpsessionstates", "advertise it are down", router::kill);
        }
    }

    private static void assertWarnsLater(BgpLab bgp, String group, String resource, String warning, Runnable fault) {
        String path = "/apis/" + group + "/v1beta1/namespaces/" + bgp.lab.namespace() + "/" + resource;
        try (var _ = new ThrottledLists(bgp.lab.apiServer(), bgp.lab.user(ComponentProcess.Kind.SPEAKER), path)) {
            fault.run();
            Await.pause(THROTTLED_TIME);
            assertFalse(bgp.events("dns").contains(warning), () -> bgp.events("dns"));
        }
        bgp.awaitText(warning, () -> bgp.events("dns"));
    }
}
