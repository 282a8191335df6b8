package dev.metallbj.lab.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Validates the chart's alerting rules and dashboard queries with promtool, and tests when each alert fires. */
class PrometheusRulesIT {
    @TempDir
    Path directory = Path.of("");

    @BeforeEach
    void requirePromtool() {
        if (Commands.find("promtool").isEmpty()) {
            Assumptions.abort("the command promtool is missing; install Prometheus");
        }
    }

    @Test
    void theChartsRuleFilePassesPromtool() throws IOException {
        Files.copy(ProjectFiles.get("helm/metallb/files/prometheus/rules.yaml"), directory.resolve("rules.yaml"));
        check();
    }

    @Test
    void theDefaultRenderedRulesHaveADescriptionAndPassPromtool() throws IOException {
        JsonNode rule = rendered().getFirst();
        assertEquals(names(ProjectFiles.get("helm/metallb/files/prometheus/rules.yaml")), names(rule.path("spec")));
        for (JsonNode annotations : rule.path("spec").findValues("annotations")) {
            // The cases for promtool expect the annotations of the rule file.
            assertEquals(annotations.required("message"), ((ObjectNode) annotations).remove("description"));
        }
        Files.writeString(directory.resolve("rules.yaml"), RenderedChart.yaml(rule.path("spec")));
        check();
    }

    @Test
    void valuesChooseAlertsThresholdsLabelsAndPools() throws IOException {
        JsonNode spec = rendered(
                        "prometheus.prometheusRule.staleConfig.enabled=false",
                        "prometheus.prometheusRule.noSpeaker.enabled=false",
                        "prometheus.prometheusRule.addressPoolUsage.thresholds[0].percent=60",
                        "prometheus.prometheusRule.addressPoolUsage.thresholds[0].labels.team=net",
                        "prometheus.prometheusRule.addressPoolExhausted.excludePools=single|fixed\\\\d",
                        "prometheus.prometheusRule.ipNotAnnounced.excludePools=external",
                        "prometheus.prometheusRule.additionalLabels.release=monitoring",
                        "prometheus.prometheusRule.extraAlerts[0].alert=Mine",
                        "prometheus.prometheusRule.extraAlerts[0].expr=vector(1)")
                .getFirst()
                .path("spec");
        List<String> names = names(spec);
        assertFalse(names.contains("MetalLBStaleConfig") || names.contains("MetalLBNoSpeaker"), names.toString());
        assertFalse(names.contains("MetalLBAddressPoolUsage75Percent"), names.toString());
        assertTrue(names.contains("MetalLBAddressPoolUsage60Percent"), names.toString());
        assertEquals("Mine", names.getLast());
        String text = RenderedChart.yaml(spec);
        String expressions = String.join("\n", spec.findValuesAsText("expr"));
        for (String family : List.of("ipv4", "ipv6")) {
            String excluded = family + "_addresses_in_use_total{pool!~\"single|fixed\\\\d\"}";
            assertTrue(expressions.contains(excluded), expressions);
            assertTrue(expressions.contains(family + "_addresses_total * 100 > 60"), expressions);
        }
        assertTrue(expressions.contains("has_endpoints{pool!~\"external\"}"), expressions);
        assertTrue(text.contains("team: \"net\""), text);
        Files.writeString(directory.resolve("rules.yaml"), text);
        Commands.run(
                "promtool", "check", "rules", directory.resolve("rules.yaml").toString());
    }

    @Test
    void omitsTheAlertsThatNeedADisabledComponent() {
        List<String> names = names(rendered("speaker.enabled=false").getFirst().path("spec"));
        assertFalse(names.contains("MetalLBNoSpeaker") || names.contains("MetalLBIPNotAnnounced"), names.toString());
        assertTrue(names.contains("MetalLBNoController"), names.toString());
    }

    @Test
    void rendersNoRulesByDefault() {
        assertEquals(List.of(), RenderedChart.with(directory).of("PrometheusRule"));
    }

    /** A speaker uses the host network, so its replacement has the same instance. Both series can exist at once. */
    @Test
    void theDashboardsJoinsWorkWhileASpeakerIsReplaced() throws IOException {
        List<String> joins = Dashboard.queries().values().stream()
                .filter(query -> query.contains("group_left(component)"))
                .toList();
        assertEquals(7, joins.size());
        ObjectNode file = RenderedChart.YAML.createObjectNode();
        ObjectNode test = file.putArray("tests").addObject().put("interval", "15s");
        Set<String> metrics = new TreeSet<>();
        for (String query : joins) {
            metrics.addAll(Dashboard.series(query));
            ObjectNode check = test.withArrayProperty("promql_expr_test").addObject();
            check.put("expr", "count(" + query + ") > bool 0").put("eval_time", "1m");
            check.putArray("exp_samples").addObject().put("labels", "{}").put("value", 1);
        }
        for (String metric : metrics) {
            String own = metric.equals("metallb_build_info") ? "component='speaker'" : "area='heap'";
            for (String pod : List.of("old", "new")) {
                String series = "%s{job='metallb',instance='192.0.2.1:7472',pod='%s',%s}".formatted(metric, pod, own);
                test.withArrayProperty("input_series")
                        .addObject()
                        .put("series", series)
                        .put("values", "1x8");
            }
        }
        Path cases = Files.writeString(directory.resolve("dashboard-test.yaml"), RenderedChart.yaml(file));
        String output = Commands.run("promtool", "test", "rules", cases.toString());
        assertTrue(output.contains("SUCCESS"), output);
    }

    private List<JsonNode> rendered(String... settings) {
        List<String> all = new ArrayList<>(List.of("prometheus.prometheusRule.enabled=true"));
        all.addAll(List.of(settings));
        return RenderedChart.with(directory, all.toArray(String[]::new)).of("PrometheusRule");
    }

    private static List<String> names(Path file) throws IOException {
        return names(RenderedChart.YAML.readTree(file.toFile()));
    }

    private static List<String> names(JsonNode spec) {
        List<String> names = new ArrayList<>();
        spec.at("/groups/0/rules").forEach(rule -> names.add(rule.path("alert").asText()));
        return names;
    }

    private void check() throws IOException {
        Path cases = directory.resolve("rules-test.yaml");
        Files.copy(ProjectFiles.get("lab/src/test/resources/prometheus/rules-test.yaml"), cases);
        Commands.run(
                "promtool", "check", "rules", directory.resolve("rules.yaml").toString());
        String output = Commands.run("promtool", "test", "rules", cases.toString());
        assertTrue(output.contains("SUCCESS"), output);
    }
}
