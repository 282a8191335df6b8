package dev.metallbj.lab.bench.bgp;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.bench.fixture.AddressWatch;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.ProcessUsage;
import dev.metallbj.lab.router.BgpManifests;
import dev.metallbj.lab.router.Bird;
import dev.metallbj.lab.router.Frr;
import dev.metallbj.lab.router.Router;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Compares a speaker with FRR's daemons when both advertise the same large set of routes to two BIRD routers. */
public final class BgpRoutesBenchmark {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final double MIB = 1 << 20;
    private static final int SAMPLES = 15;

    private final Lab lab;
    private final int count;
    private final LabNode node;
    private final BgpManifests objects;
    private final List<Bird> routers;

    private BgpRoutesBenchmark(Lab lab, int count) {
        this.lab = lab;
        this.count = count;
        node = lab.nodes().getFirst();
        objects = new BgpManifests(lab);
        routers = Stream.of(10, 11)
                .map(i -> new Bird(lab, lab.segment().addClient("bird" + i, i)))
                .toList();
    }

    public static void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        try (Lab lab = BenchLab.start(1, BenchLab.LARGE_POOL, progress)) {
            BgpRoutesBenchmark bench = new BgpRoutesBenchmark(lab, effort.of(10_000, 1_000));
            progress.step("creating " + bench.count + " Services");
            List<String> ips = bench.prepare();
            rows.accept(bench.frr(ips));
            bench.speaker(rows);
            progress.step("measuring with resource limits on a busy node");
            rows.accept(bench.measureWithLimits(Duration.ofSeconds(effort.of(120, 20))));
        }
    }

    private List<String> prepare() {
        objects.delete("L2Advertisement", "bench");
        objects.apply("BGPAdvertisement", "bench", "");
        ManyServices.create(lab, count);
        ComponentProcess controller = lab.startController();
        List<String> ips = AddressWatch.await(lab, ManyServices.NAMESPACE, count, TIMEOUT).values().stream()
                .map(AddressWatch.AssignedIp::ip)
                .toList();
        controller.stop();
        routers.forEach(router -> router.start(text -> text.replaceAll("protocol kernel.*", "")));
        return ips;
    }

    private Row frr(List<String> ips) {
        StringBuilder text = new StringBuilder(
                "router bgp 64512\n bgp router-id ROUTER_ID\n no bgp ebgp-requires-policy\n no bgp network import-check\n");
        routers.forEach(router -> text.append(" neighbor " + router.address() + " remote-as 64513\n neighbor "
                + router.address() + " timers connect 1\n"));
        ips.forEach(ip -> text.append(" network " + ip + "/32\n"));
        Frr frr = new Frr(lab, node.host());
        long begin = System.nanoTime();
        frr.start(_ -> text.toString());
        List<Measure> measures = measureUntilAllRoutes(begin, frr.daemons());
        String prefix = ips.getFirst() + "/32";
        measures.add(measureNewRoute(
                prefix, () -> frr.configure("no network " + prefix), () -> frr.configure("network " + prefix)));
        frr.configure("bgp shutdown");
        awaitCount(0);
        frr.kill();
        return new Row("FRR (zebra, bgpd, bfdd), from startup", measures);
    }

    private void speaker(Consumer<Row> rows) {
        objects.apply("BFDProfile", "default", "detectMultiplier: 3");
        routers.forEach(router -> objects.peer(router, ""));
        long begin = System.nanoTime();
        ComponentProcess speaker = lab.startSpeaker(node);
        List<Measure> measures = measureUntilAllRoutes(begin, List.of(speaker.process()));
        Await.pause(Duration.ofSeconds(30)); // one Event per Service keeps the API server busy
        String name = "service-0";
        String ip = ServiceAddresses.of(lab.kubernetes()
                        .services()
                        .inNamespace(ManyServices.NAMESPACE)
                        .withName(name)
                        .require())
                .getFirst();
        measures.add(measureNewRoute(
                ip + "/32",
                () -> lab.endpoints().delete(ManyServices.NAMESPACE, name),
                () -> lab.endpoints().setReady(ManyServices.NAMESPACE, name, List.of(node))));
        rows.accept(new Row("speaker, from startup", measures));

        int seen = speaker.log().size();
        Bird router = routers.getFirst();
        router.birdc("restart node_a");
        long up = speaker.awaitLog(seen, line -> line.event().equals("sessionUp"), TIMEOUT)
                .nanoTime();
        awaitCount(count);
        rows.accept(
                Row.of("speaker, from a new session", Measure.of("all routes", (System.nanoTime() - up) / 1e9, "s")));
        speaker.stop();
        awaitCount(0);
    }

    private Row measureWithLimits(Duration watched) {
        objects.peer(routers.getFirst(), "holdTime: 3s");
        objects.peer(routers.getLast(), "holdTime: 9s, bfdProfile: default");
        Cgroup limits = BenchLab.typicalLimits(lab, "speaker");
        BenchLab.keepCpusBusy(lab, 1);
        long begin = System.nanoTime();
        ComponentProcess speaker = lab.startSpeaker(node, List.of(), Map.of(), Optional.of(limits));
        List<Measure> measures = measureUntilAllRoutes(begin, List.of(speaker.process()));
        Await.pause(watched);
        if (!speaker.process().isAlive()) {
            throw new IllegalStateException(
                    "the speaker has exited:\n" + speaker.process().logTail(5));
        }
        measures.add(Measure.of("sessions lost, hold time 3 s", lost(speaker, routers.getFirst()), "")
                .below(1));
        measures.add(Measure.of("sessions lost, BFD 3 × 300 ms", lost(speaker, routers.getLast()), ""));
        return new Row("speaker, 100m + 100Mi, busy node", measures);
    }

    private static int lost(ComponentProcess speaker, Router router) {
        return (int) speaker.log().stream()
                .filter(line ->
                        line.event().equals("sessionDown") && line.field("name").equals(router.toString()))
                .count();
    }

    private List<Measure> measureUntilAllRoutes(long begin, List<Child> processes) {
        awaitCount(count);
        double seconds = (System.nanoTime() - begin) / 1e9;
        List<ProcessUsage> usages =
                processes.stream().map(one -> ProcessUsage.of(one.pid())).toList();
        return new ArrayList<>(List.of(
                Measure.of("all routes", seconds, "s"),
                Measure.of(
                        "CPU time",
                        usages.stream().mapToLong(one -> one.cpu().toNanos()).sum() / 1e9,
                        "s"),
                Measure.of(
                        "anonymous",
                        usages.stream().mapToLong(ProcessUsage::anonymousBytes).sum() / MIB,
                        "MiB")));
    }

    private Measure measureNewRoute(String prefix, Runnable withdraw, Runnable announce) {
        List<Duration> times = new ArrayList<>();
        for (int i = 0; i < SAMPLES; i++) {
            withdraw.run();
            awaitCount(count - 1);
            long begin = System.nanoTime();
            announce.run();
            Await.require(
                    Duration.ofMillis(1),
                    TIMEOUT,
                    () -> routers.getFirst().routeCount() == count,
                    () -> prefix + " was not received by the router");
            times.add(Duration.ofNanos(System.nanoTime() - begin));
        }
        return Measure.of("new route, median", new Samples(times).median(), "ms");
    }

    private void awaitCount(int wanted) {
        routers.forEach(router -> Await.require(
                POLL_INTERVAL,
                TIMEOUT,
                () -> router.routeCount() == wanted,
                () -> router + " has " + router.routeCount() + " routes, not " + wanted));
    }
}
