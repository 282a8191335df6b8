package dev.metallbj.runtime.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pins the names, types and help texts of the client metrics, which dashboards written for MetalLB rely on. */
class ClientMetricsTest {
    private final Metrics metrics = new Metrics();
    private final ClientMetrics client = new ClientMetrics(metrics);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            updates_total       | counter | Number of k8s object updates that have been processed.
            update_errors_total | counter | Number of k8s object updates that failed for some reason.
            config_loaded_bool  | gauge   | 1 if the MetalLB configuration was successfully loaded at least once.
            config_stale_bool   | gauge   | 1 if running on a stale configuration, \
            because the latest config failed to load.
            """)
    void eachSeriesStartsAtZero(String suffix, String type, String help) throws IOException {
        String name = "metallb_k8s_client_" + suffix;
        assertEquals(
                List.of("# HELP " + name + " " + help, "# TYPE " + name + " " + type, name + " 0"),
                scrape().lines().filter(line -> line.contains(name)).toList());
    }

    @Test
    void anUpdateAddsNoSeries() throws IOException {
        client.updated();
        assertEquals(4, ExpositionText.parse(scrape()).series().size());
    }

    private String scrape() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        metrics.writeTo(out);
        return out.toString(UTF_8);
    }
}
