package dev.metallbj.lab.demo;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.component.MetricsScrape;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.PacketCapture;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/** Shows a home cluster in which all LoadBalancer Services are handled, and a planned move between nodes. */
final class HomeClusterAct implements Act {
    /** The operator's namespace in the home-cluster manifests. */
    static final String OPERATOR = "metallb";

    private static final String APP_NAMESPACE = "default";
    private static final String WEB = "web-service";
    private static final String DATABASE = "database";
    private static final String POOL = "primary";
    // A log line can be read only shortly after it was written.
    private static final Duration LOG_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration CONFIGURATION_TIMEOUT = Duration.ofSeconds(10);

    private final StepRunner runner;

    HomeClusterAct(StepRunner runner) {
        this.runner = runner;
    }

    @Override
    public String title() {
        return "ACT 1  A home cluster: installed in namespace " + OPERATOR + ", handling all LoadBalancer Services";
    }

    @Override
    public Lab.Builder cluster() {
        return Lab.builder().nodes(3).interfaces("eth0").namespace(OPERATOR);
    }

    @Override
    public void play(DemoCluster demo) {
        try (PacketCapture wire = demo.lab().client().capture("arp")) {
            start(demo);
            List<ConnectionResult.Target> services = checkAddresses(demo);
            List<ConnectionResult> visits = checkReachable(demo, services);
            checkMetrics(demo, visits.getFirst());
            new GratuitousBurst(runner).check(wire, visits.getFirst());
            checkFullAdvertisement(demo, services);
        }
        new PlannedMove(runner, demo).play(APP_NAMESPACE, web(demo));
    }

    /** Waits until the web Service has an IP, and returns it. */
    ConnectionResult.Target web(DemoCluster demo) {
        return demo.awaitTarget(APP_NAMESPACE, WEB);
    }

    private void start(DemoCluster demo) {
        runner.step("Start the controller and speakers as processes, and apply the home-cluster manifests", () -> {
            demo.startComponents();
            demo.awaitReady();
            demo.apply(OPERATOR, "home-cluster/ipaddresspool.yaml");
            demo.apply(OPERATOR, "home-cluster/l2advertisement-minimal.yaml");
            demo.apply(APP_NAMESPACE, "home-cluster/services.yaml");
            Lab lab = demo.lab();
            demo.setEndpoints(APP_NAMESPACE, WEB, lab.node("node-a"), lab.node("node-b"));
            demo.setEndpoints(APP_NAMESPACE, DATABASE, lab.node("node-c"));
            return "the controller and all speakers are ready on port " + ComponentProcess.HEALTH_PORT;
        });
    }

    private List<ConnectionResult.Target> checkAddresses(DemoCluster demo) {
        return runner.step(
                "Both Services get an IP from the pool",
                () -> List.of(web(demo), demo.awaitTarget(APP_NAMESPACE, DATABASE)),
                services -> services.stream()
                        .map(service -> service.name() + " has " + service.ip())
                        .collect(Collectors.joining(", ")));
    }

    private List<ConnectionResult> checkReachable(DemoCluster demo, List<ConnectionResult.Target> services) {
        return runner.step(
                "The client resolves each IP with ARP and connects to it",
                () -> {
                    List<ConnectionResult> visits = demo.visit(services);
                    visits.forEach(visit -> expectLogged(demo, visit));
                    return visits;
                },
                visits -> "one node per IP replies to ARP and serves TCP; the neighbor table and logs agree");
    }

    /** Checks that exactly the speaker that replies has logged {@code serviceAnnounced}, which users search for. */
    private static void expectLogged(DemoCluster demo, ConnectionResult visit) {
        String ip = visit.target().ip();
        Check.await(
                LOG_TIMEOUT,
                "a serviceAnnounced log entry for " + ip + " only on " + visit.node(),
                () -> demo.lab().nodes().stream()
                        .filter(node -> hasLogged(demo.speaker(node), ip))
                        .toList(),
                List.of(visit.node())::equals);
    }

    private static boolean hasLogged(ComponentProcess speaker, String ip) {
        return speaker.log().stream()
                .anyMatch(line -> line.event().equals("serviceAnnounced")
                        && line.field("ip").equals(ip));
    }

    private void checkMetrics(DemoCluster demo, ConnectionResult web) {
        runner.step("Scrape the Prometheus metrics on port " + ComponentProcess.METRICS_PORT, () -> {
            MetricsScrape controller = demo.showMetrics(
                    demo.controller(),
                    List.of("metallb_allocator_addresses_total", "metallb_allocator_addresses_in_use_total"),
                    POOL);
            MetricsScrape speaker = demo.showMetrics(
                    demo.speaker(web.node()),
                    List.of("metallb_speaker_announced", "metallb_layer2_"),
                    '"' + web.target().ip() + '"');
            String pool = "{pool=\"" + POOL + "\"}";
            expect(controller, "metallb_allocator_addresses_total" + pool, 255);
            expect(controller, "metallb_allocator_addresses_in_use_total" + pool, 2);
            String ip = "{ip=\"" + web.target().ip() + "\"}";
            double replies = speaker.value("metallb_layer2_responses_sent" + ip).orElse(0);
            Check.that(replies >= 1, "at least one ARP reply counted for " + ip, replies);
            return "255 addresses in the pool, 2 in use; " + web.node().name() + " counts its ARP replies";
        });
    }

    private static void expect(MetricsScrape metrics, String series, double value) {
        Check.equal(series, OptionalDouble.of(value), metrics.value(series));
    }

    private void checkFullAdvertisement(DemoCluster demo, List<ConnectionResult.Target> services) {
        runner.step("Replace the minimal L2Advertisement with one that selects nodes and interfaces", () -> {
            List<Double> before = updates(demo);
            demo.apply(OPERATOR, "home-cluster/l2advertisement-full.yaml");
            Check.await(
                    CONFIGURATION_TIMEOUT,
                    "every speaker receives the update",
                    () -> updates(demo),
                    now -> allHigher(now, before));
            demo.visit(services);
            for (LabNode node : demo.lab().nodes()) {
                expect(demo.speaker(node).metrics(), "metallb_k8s_client_config_stale_bool", 0);
            }
            return "every speaker applied it, and both Services are still reachable";
        });
    }

    private static List<Double> updates(DemoCluster demo) {
        return demo.lab().nodes().stream()
                .map(node -> demo.speaker(node)
                        .metrics()
                        .value("metallb_k8s_client_updates_total")
                        .orElse(0))
                .toList();
    }

    private static boolean allHigher(List<Double> now, List<Double> before) {
        for (int i = 0; i < now.size(); i++) {
            if (now.get(i) <= before.get(i)) {
                return false;
            }
        }
        return true;
    }
}
