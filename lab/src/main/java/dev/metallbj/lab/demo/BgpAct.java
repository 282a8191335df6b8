package dev.metallbj.lab.demo;

import static dev.metallbj.lab.router.BgpManifests.IP;
import static dev.metallbj.lab.router.BgpManifests.PORT;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.router.BgpManifests;
import dev.metallbj.lab.router.Frr;
import dev.metallbj.lab.router.RoutedClient;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.Set;

/** A real router spreads one address over three nodes; one is cordoned, one loses its cable. */
final class BgpAct implements Act {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Story story;

    BgpAct(Story story) {
        this.story = story;
    }

    @Override
    public String title() {
        return "BGP  A router spreads one address over all nodes";
    }

    @Override
    public Lab.Builder cluster() {
        return Lab.builder();
    }

    @Override
    public void play(Stage stage) {
        Lab lab = stage.lab();
        BgpManifests objects = new BgpManifests(lab);
        Frr router = new Frr(lab, lab.segment().addClient("router", 10));
        RoutedClient client = new RoutedClient(lab, router, 1);
        story.step("FRR as the router (lab/routers/frr.conf), a client behind it, and a Service", () -> {
            router.start();
            stage.startPrograms();
            objects.dns("Cluster");
            stage.awaitReady();
            return IP + " is assigned, and the router has no route to it";
        });
        story.step("A BGPPeer with a typing error", () -> {
            objects.apply(
                    "BGPPeer", router.toString(), "myASN: 64512, peerASN: 64531, peerAddress: " + router.address());
            story.say(stage.speaker(lab.node("node-a"))
                    .awaitLog(line -> line.event().equals("sessionRefused"), PATIENCE)
                    .message());
            return "log and event say what to change";
        });
        story.step("The BGPPeer is corrected, and gets BFD with 3 x 100 ms", () -> {
            objects.apply("BFDProfile", "fast", "receiveInterval: 100, transmitInterval: 100");
            objects.peer(router, "bfdProfile: fast");
            awaitNodes(client, 3);
            Check.await(PATIENCE, "three BFD sessions", router::bfdSessionsUp, up -> up == 3);
            story.say("on the router: ip route show " + IP);
            story.say(router.host().namespace().ip("route", "show", IP).replace("\t", "  "));
            return "the client's flows by node: "
                    + client.during(IP, PORT, () -> {}).flowsByNode();
        });
        story.step("kubectl cordon node-a: its route becomes the last choice", () -> {
            RoutedClient.Seen seen = client.during(IP, PORT, () -> {
                lab.node("node-a").setUnschedulable(true);
                awaitNodes(client, 2);
            });
            Check.equal("the number of lost datagrams", 0, seen.lost());
            return "none of " + seen.sent() + " datagrams lost; flows by node: " + seen.flowsByNode();
        });
        story.step("The cable of node-b is pulled", () -> {
            RoutedClient.Seen seen = client.during(IP, PORT, () -> {
                lab.node("node-b").host().unplug();
                Await.pause(Duration.ofSeconds(2));
            });
            Check.equal("who answers", Set.of("node-c"), seen.flowsByNode().keySet());
            lab.node("node-b").host().plugIn();
            return "BFD noticed, and its flows were answered by node-c after "
                    + seen.outage().toMillis() + " ms";
        });
    }

    private static void awaitNodes(RoutedClient client, int count) {
        Check.await(PATIENCE, count + " nodes answer", () -> client.nodes(IP, PORT), nodes -> nodes.size() == count);
    }
}
