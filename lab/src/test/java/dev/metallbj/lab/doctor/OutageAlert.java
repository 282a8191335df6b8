package dev.metallbj.lab.doctor;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.prometheus.PrometheusServer;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A real Prometheus that scrapes a {@link FaultCluster} every second and evaluates the chart's rules. */
final class OutageAlert {
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(60);

    private final PrometheusServer prometheus;

    /** Starts Prometheus, which ends with the cluster, and waits until it has scraped the assigned IPs. */
    OutageAlert(FaultCluster cluster) {
        String targets = Stream.concat(
                        Stream.of(AddressPlan.CONTROL_PLANE),
                        cluster.lab.nodes().stream().map(LabNode::addresses))
                .map(host -> "'" + host.v4() + ":" + ComponentProcess.METRICS_PORT + "'")
                .collect(Collectors.joining(", "));
        Path rules = ProjectFiles.get("helm/metallb/files/prometheus/rules.yaml");
        String configuration = """
                global: {scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s}
                rule_files: ['%s']
                scrape_configs:
                - job_name: metallb
                  static_configs: [{targets: [%s]}]
                """.formatted(rules, targets);
        try {
            Path directory = Files.createDirectory(cluster.lab.run().directory().resolve("prometheus"));
            Path file = Files.writeString(directory.resolve("prometheus.yml"), configuration);
            prometheus = PrometheusServer.start(cluster.lab, file, directory.resolve("data"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertTrue(
                Await.until(
                        STARTUP_TIMEOUT,
                        () -> prometheus.isReady()
                                && !prometheus
                                        .query("metallb_controller_ip_has_endpoints")
                                        .isEmpty()),
                prometheus::log);
    }

    /** Returns the IPs for which the alert is pending or firing. */
    Set<String> ips() {
        return prometheus.query("ALERTS{alertname=\"MetalLBIPNotAnnounced\"}").stream()
                .map(series -> series.at("/metric/ip").asText())
                .collect(Collectors.toSet());
    }
}
