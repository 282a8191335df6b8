package dev.metallbj.lab.simulation;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Layout;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.network.Client;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** Scripted combinations of faults that once lost traffic or moved IPs. The invariants are checked throughout. */
enum Scenario {
    /** A node is cordoned while another cannot reach the API server. */
    C1,
    /** The speaker and the data path are dead, the kernel is alive, and the Node becomes NotReady. */
    C2A,
    /** The speaker is dead, and then the node loses its cable to the clients' segment. */
    C2B,
    /** The switch forwards nothing for 2 s. */
    C3,
    /** The gossip network is down, and then a node loses power. */
    C4,
    /** The uplink to the clients is dead but has carrier. */
    C5,
    /** Gossip is blocked for a node that is then isolated for 7 s. */
    C6,
    /** A node is isolated for 16 s. */
    C7,
    /** All nodes start after a power cut, and the API server starts last. */
    C8;

    Outcome run(IpFamily family, long seed) {
        Layout layout = switch (this) {
            case C2B, C4, C5 -> Layout.of(4, family, Layout.Option.TWO_NETWORKS, Layout.Option.NAMED_INTERFACE);
            // With this many Services, some IP of n2 ranks n1 next.
            case C1 -> new Layout(4, 40, 0, List.of(family), Set.of(), 0, 0);
            default -> Layout.of(4, family);
        };
        return History.run(seed, layout, this == C5 || this == C6 ? Limits.THREE_SECONDS : Limits.DEFAULT, history -> {
            history.runSeconds(new SplittableRandom(seed).nextDouble());
            play(history);
        });
    }

    private void play(History history) {
        switch (this) {
            case C1 -> overlap(history, FaultKind.API_BLOCKED, FaultKind.CORDON, 2);
            case C2A -> overlap(history, FaultKind.KILL_ALL, FaultKind.NOT_READY, 1);
            case C2B -> overlap(history, FaultKind.KILL, FaultKind.CABLE, 1);
            case C3 -> stallSwitch(history);
            case C4 -> loseGossipNetwork(history);
            case C5 -> loseUplink(history);
            case C6 -> isolateWithoutGossip(history);
            case C7 -> isolate(history);
            case C8 -> coldStart(history);
        }
    }

    /** The first fault hits n1. */
    private static void overlap(History history, FaultKind first, FaultKind second, int secondNode) {
        history.begin(first, 1);
        history.runSeconds(2);
        history.begin(second, secondNode);
        history.runSeconds(15);
    }

    private static void stallSwitch(History history) {
        history.runSeconds(120);
        history.begin(FaultKind.SWITCH_STALL, 1);
        history.runSeconds(2);
    }

    private static void loseGossipNetwork(History history) {
        Cluster cluster = history.cluster();
        history.begin(FaultKind.SWITCH_OFF, cluster.node(1), cluster.segments().getFirst());
        history.runSeconds(5);
        history.begin(FaultKind.REBOOT, 1);
        history.runSeconds(10);
    }

    private static void loseUplink(History history) {
        Node node = history.cluster().node(1);
        List<IpAddress> ips = history.checker().originalIps(node);
        history.begin(FaultKind.DEAD_PORT, 1);
        history.runSeconds(30);
        for (Client client : history.cluster().clients()) {
            history.expect(
                    ips.stream().allMatch(ip -> history.checker().observe(ip).isAvailableTo(client)),
                    "other nodes keep the IPs of n1 while its uplink is dead");
        }
    }

    private static void isolateWithoutGossip(History history) {
        history.begin(FaultKind.GOSSIP_BLOCKED, 1);
        history.runSeconds(5);
        Runnable reconnect = history.begin(FaultKind.ISOLATE, 1);
        history.runSeconds(7);
        reconnect.run();
        history.runSeconds(6);
        for (Node node : history.cluster().nodes()) {
            for (IpAddress ip : history.checker().originalIps(node)) {
                List<Optional<MacAddress>> announced = history.checker().observe(ip).replies().stream()
                        .map(reply -> Optional.of(reply.mac()))
                        .toList();
                history.expect(
                        history.cluster().clients().stream().allMatch(client -> announced.contains(client.cached(ip))),
                        "the clients have the announced MAC address for " + ip);
            }
        }
        history.runSeconds(15);
    }

    private static void isolate(History history) {
        history.runSeconds(120);
        history.begin(FaultKind.ISOLATE, 2);
        history.runSeconds(16);
    }

    private static void coldStart(History history) {
        List<Runnable> boots = new ArrayList<>();
        for (int node = 1; node <= 4; node++) {
            boots.add(history.begin(FaultKind.KILL_ALL, node));
        }
        boots.add(history.begin(FaultKind.API_DOWN, 1));
        for (Runnable boot : boots) {
            history.runSeconds(4);
            boot.run();
        }
        for (int millis = 0; millis < 15_000; millis += 5) {
            history.runSeconds(0.005);
            for (Node home : history.cluster().nodes()) {
                for (IpAddress ip : history.checker().originalIps(home)) {
                    Observation seen = history.checker().observe(ip);
                    if (!seen.replies().stream()
                            .allMatch(reply ->
                                    reply.mac().equals(home.servicePort().mac()))) {
                        history.expect(false, "only " + home + " announces " + ip + ", not " + seen);
                    }
                }
            }
        }
        history.expect(history.checker().movedIps().isEmpty(), "every IP is on its home node");
    }
}
