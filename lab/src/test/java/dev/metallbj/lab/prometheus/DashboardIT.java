package dev.metallbj.lab.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the dashboard's layout and its ConfigMap in the chart. {@link PrometheusIT} tests its queries. */
@Tag("chart")
class DashboardIT {
    @TempDir
    Path directory = Path.of("");

    @Test
    void theChartIncludesTheDashboardUnchanged() throws IOException {
        assertEquals(0, dashboards("grafana.dashboard.enabled=false").size());
        JsonNode map = dashboards("grafana.dashboard.enabled=true", "grafana.dashboard.annotations.folder=Network")
                .getFirst();
        Map<String, String> labels = RenderedChart.texts(map.at("/metadata/labels"));
        assertEquals("1", labels.get("grafana_dashboard"));
        assertEquals("Network", map.at("/metadata/annotations/folder").asText());
        assertEquals(
                file(), RenderedChart.YAML.readTree(map.at("/data/metallb.json").asText()));
    }

    private List<JsonNode> dashboards(String... settings) {
        return RenderedChart.with(directory, settings).of("ConfigMap").stream()
                .filter(map -> map.at("/metadata/name").asText().endsWith("-dashboard"))
                .toList();
    }

    @Test
    void panelsAreUniqueFitTheGridAndUseTheDatasourceVariable() throws IOException {
        Set<Integer> ids = new HashSet<>();
        Set<String> places = new HashSet<>();
        for (JsonNode panel : file().path("panels")) {
            JsonNode at = panel.path("gridPos");
            assertTrue(ids.add(panel.path("id").asInt()), "duplicate ID: " + panel.path("title"));
            assertTrue(places.add(at.path("x") + "," + at.path("y")), "duplicate position: " + panel.path("title"));
            assertTrue(at.path("x").asInt() + at.path("w").asInt() <= 24, "outside the grid: " + panel.path("title"));
            for (JsonNode target : panel.path("targets")) {
                assertEquals("${datasource}", target.at("/datasource/uid").asText());
            }
        }
        assertTrue(ids.size() > 30, "panels: " + ids.size());
    }

    /** Grafana shows a tile without data in the color of its base threshold. */
    @Test
    void noTileIsGreenWithoutData() throws IOException {
        List<JsonNode> tiles = file().path("panels")
                .valueStream()
                .filter(panel -> panel.path("type").asText().equals("stat"))
                .toList();
        assertEquals(8, tiles.size());
        for (JsonNode tile : tiles) {
            String base =
                    tile.at("/fieldConfig/defaults/thresholds/steps/0/color").asText();
            boolean defaultsToZero = tile.at("/targets/0/expr").asText().contains("vector(0)");
            assertEquals(
                    defaultsToZero ? "red" : "text", base, tile.path("title").asText());
        }
    }

    private static JsonNode file() throws IOException {
        return RenderedChart.YAML.readTree(
                ProjectFiles.get("helm/metallb/dashboards/metallb.json").toFile());
    }
}
