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

/** Shows a real router that balances one IP over three nodes, of which one is cordoned and one is unplugged. */
final class BgpAct implements Act {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final StepRunner runner;

    BgpAct(StepRunner runner) {
        this.runner = runner;
    }

    @Override
    public String title() {
        return "BGP  A router balances traffic for one IP across all nodes";
    }

    @Override
    public Lab.Builder cluster() {
        return Lab.builder();
    }

    @Override
    public void play(DemoCluster demo) {
        Lab lab = demo.lab();
        BgpManifests objects = new BgpManifests(lab);
        Frr router = new Frr(lab, lab.segment().addClient("router", 10));
        RoutedClient client = new RoutedClient(lab, router, 1);
        runner.step("Start an FRR router (lab/routers/frr.conf) and a client behind it, and create a Service", () -> {
            router.startWithBfd();
            demo.startComponents();
            objects.dns("Cluster");
            demo.awaitReady();
            return IP + " is assigned, and the router has no route to it yet";
        });
        runner.step("Create a BGPPeer with BFD (3 x 100 ms) and a typo in peerASN", () -> {
            objects.apply("BFDProfile", "fast", "receiveInterval: 100, transmitInterval: 100");
            objects.apply(
                    "BGPPeer",
                    router.toString(),
                    "bfdProfile: fast, myASN: 64512, peerASN: 64531, peerAddress: " + router.address());
            runner.print(demo.speaker(lab.node("node-a"))
                    .awaitLog(line -> line.event().equals("sessionRefused"), TIMEOUT)
                    .message());
            return "the speaker reports the error and a suggested fix";
        });
        runner.step("Correct the BGPPeer", () -> {
            objects.peer(router, "bfdProfile: fast");
            awaitNodes(client, 3);
            Check.await(TIMEOUT, "three BFD sessions", router::bfdSessionsUp, up -> up == 3);
            runner.print("on the router: ip route show " + IP);
            runner.print(router.host().namespace().ip("route", "show", IP).replace("\t", "  "));
            return "client flows per node: " + client.during(IP, PORT, () -> {}).flowsByNode();
        });
        runner.step("kubectl cordon node-a: the router prefers routes through the other nodes", () -> {
            RoutedClient.Report seen = client.during(IP, PORT, () -> {
                lab.node("node-a").setUnschedulable(true);
                awaitNodes(client, 2);
            });
            Check.equal("the number of lost datagrams", 0, seen.lost());
            return "0 of " + seen.sent() + " datagrams lost; flows per node: " + seen.flowsByNode();
        });
        runner.step("Unplug node-b from the network", () -> {
            RoutedClient.Report seen = client.during(IP, PORT, () -> {
                lab.node("node-b").host().unplug();
                Await.pause(Duration.ofSeconds(2));
            });
            Check.equal(
                    "the set of responding nodes",
                    Set.of("node-c"),
                    seen.flowsByNode().keySet());
            lab.node("node-b").host().plugIn();
            return "BFD detected the failure, and the flows moved to node-c after "
                    + seen.outage().toMillis() + " ms";
        });
    }

    private static void awaitNodes(RoutedClient client, int count) {
        Check.await(TIMEOUT, count + " responding nodes", () -> client.nodes(IP, PORT), nodes -> nodes.size() == count);
    }
}
