package dev.metallbj.lab.router;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.node.LabNode;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a speaker on one of three Nodes, as with {@code speaker.nodeSelector}. */
@NeedsLab
@Tag("router")
class OnlySpeakerIT {
    @Test
    void networkUnavailableWithdrawsTheRouteOnlyWhileAnotherNodeHasASpeakerPod() {
        try (BgpLab bgp = new BgpLab(Lab.withSharedApiServer())) {
            LabNode node = bgp.lab.node("node-a");
            node.setCondition("NetworkUnavailable", "True");
            Bird router = new Bird(bgp.lab, bgp.host("router"));
            router.start();
            bgp.objects.peer(router, "");
            bgp.lab.startController();
            bgp.startSpeaker(node).awaitReady(BgpLab.TIMEOUT.multipliedBy(2));
            bgp.objects.dns("Cluster");
            bgp.await(Set.of(node.addresses().v4()), () -> router.nextHops(BgpLab.PREFIX));

            bgp.lab.node("node-b").addSpeakerPod(bgp.lab.namespace());
            bgp.await(Set.of(), () -> router.nextHops(BgpLab.PREFIX));
            bgp.lab.node("node-b").deleteSpeakerPod(bgp.lab.namespace());
            bgp.await(Set.of(node.addresses().v4()), () -> router.nextHops(BgpLab.PREFIX));
        }
    }
}
