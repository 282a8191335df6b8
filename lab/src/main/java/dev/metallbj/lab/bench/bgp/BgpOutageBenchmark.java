package dev.metallbj.lab.bench.bgp;

import static dev.metallbj.lab.router.BgpManifests.IP;
import static dev.metallbj.lab.router.BgpManifests.PORT;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.router.BgpManifests;
import dev.metallbj.lab.router.Frr;
import dev.metallbj.lab.router.RoutedClient;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Measures a client's packet loss when a node, speaker, session or router fails. The client is behind an FRR router
 * that spreads its flows over three nodes with ECMP.
 */
public final class BgpOutageBenchmark {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);
    private static final Duration SETTLE_TIME = Duration.ofSeconds(2);

    private final Lab lab;
    private final BgpManifests objects;
    private final Frr router;
    private final RoutedClient client;
    private final LabNode node;
    private final int runs;
    private final Consumer<Row> rows;
    private ComponentProcess speaker;
    private int passwords;

    private BgpOutageBenchmark(Lab lab, int runs, Consumer<Row> rows) {
        this.lab = lab;
        this.runs = runs;
        this.rows = rows;
        objects = new BgpManifests(lab);
        router = new Frr(lab, lab.segment().addClient("frr", 10));
        client = new RoutedClient(lab, router, 1);
        node = lab.nodes().getFirst();
        lab.startController();
        speaker =
                lab.nodes().stream().map(one -> lab.startSpeaker(one)).toList().getFirst();
    }

    public static void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        try (Lab lab = Lab.builder()
                .crds(ProjectFiles.get("crds/manifests"))
                .onProgress(progress::step)
                .start()) {
            new BgpOutageBenchmark(lab, effort.of(3, 1), rows).measureAll();
        }
    }

    private void measureAll() {
        router.start();
        objects.dns("Cluster");
        objects.apply("BFDProfile", "fast", "receiveInterval: 100, transmitInterval: 100");
        objects.peer(router, "holdTime: 9s");
        fault("cable pulled, hold time 9 s", this::unplug, node.host()::plugIn);
        router.configure(Frr.BFD.strip());
        objects.peer(router, "bfdProfile: fast");
        fault("cable pulled, BFD 3 × 100 ms", this::unplug, node.host()::plugIn);
        fault("node cordoned", () -> node.setUnschedulable(true), () -> node.setUnschedulable(false));
        fault(
                "speaker stopped, then node powered off",
                () -> {
                    speaker.stop();
                    unplug();
                },
                () -> {
                    node.host().plugIn();
                    startSpeaker();
                });
        fault("speaker killed", () -> speaker.kill(), this::startSpeaker);
        objects.delete("BGPPeer", router.toString()); // enableGracefulRestart is immutable
        objects.peer(router, "bfdProfile: fast, enableGracefulRestart: true");
        fault(
                "speaker replaced, graceful restart",
                () -> {
                    node.terminateSpeakerPod(lab.namespace());
                    speaker.stop();
                    startSpeaker();
                },
                () -> {});
        fault(
                "router restarted",
                () -> {
                    router.kill();
                    router.startWithBfd();
                    awaitPaths(3);
                },
                () -> {});
        fault(
                "password changed on both sides",
                () -> {
                    String password = "password" + passwords++;
                    router.configure("neighbor nodes password " + password);
                    objects.peer(router, "bfdProfile: fast, enableGracefulRestart: true, password: " + password);
                    Await.pause(SETTLE_TIME);
                    awaitPaths(3);
                },
                () -> {});
    }

    private void fault(String subject, Runnable fault, Runnable repair) {
        List<RoutedClient.Report> all = new ArrayList<>();
        for (int i = 0; i < runs; i++) {
            Await.pause(SETTLE_TIME);
            Await.require(
                    POLL_INTERVAL,
                    TIMEOUT,
                    () -> client.nodes(IP, PORT).size() == 3,
                    () -> "not all three nodes serve traffic before the scenario: " + subject);
            Await.pause(SETTLE_TIME);
            all.add(client.during(IP, PORT, () -> {
                fault.run();
                Await.pause(SETTLE_TIME);
            }));
            repair.run();
        }
        rows.accept(Row.of(
                subject,
                Measure.of(
                        "outage, longest",
                        new Samples(all.stream()
                                        .map(RoutedClient.Report::outage)
                                        .toList())
                                .max(),
                        "ms"),
                Measure.of(
                        "lost packets, max",
                        all.stream().mapToInt(RoutedClient.Report::lost).max().orElseThrow(),
                        ""),
                Measure.of(
                        "moved flows, max",
                        all.stream().mapToInt(RoutedClient.Report::moved).max().orElseThrow(),
                        ""),
                Measure.of("runs", runs, "")));
    }

    private void unplug() {
        node.host().unplug();
        awaitPaths(2);
    }

    private void startSpeaker() {
        speaker = lab.startSpeaker(node);
        speaker.awaitReady(TIMEOUT);
    }

    private void awaitPaths(int count) {
        Await.require(
                POLL_INTERVAL,
                TIMEOUT,
                () -> router.routes(IP + "/32").size() == count,
                () -> "the router does not have " + count + " paths");
    }
}
