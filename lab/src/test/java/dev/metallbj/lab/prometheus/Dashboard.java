package dev.metallbj.lab.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Extracts the PromQL queries of the chart's Grafana dashboard. */
final class Dashboard {
    private static final Pattern SERIES = Pattern.compile("\\b(metallb|jvm|process)_[a-z0-9_]+");

    private Dashboard() {}

    /** Returns the queries by panel and reference ID, with every variable set to match all values. */
    static SortedMap<String, String> queries() {
        SortedMap<String, String> queries = new TreeMap<>();
        try {
            JsonNode dashboard = RenderedChart.YAML.readTree(
                    ProjectFiles.get("helm/metallb/dashboards/metallb.json").toFile());
            for (JsonNode panel : dashboard.path("panels")) {
                for (JsonNode target : panel.path("targets")) {
                    String name = panel.path("title").asText() + " "
                            + target.path("refId").asText() + " (panel "
                            + panel.path("id").asInt() + ")";
                    queries.put(name, substituteVariables(target.path("expr").asText()));
                }
            }
            return queries;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the first query of the first panel with this title. */
    static String query(String title) {
        return queries().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(title + " A "))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    private static String substituteVariables(String expression) {
        return expression
                .replace("$__rate_interval", "1m")
                .replace("$__range", "5m")
                .replaceAll("\"\\$(pool|node)\"", "\".*\"");
    }

    /** Returns the metric names in a query. */
    static Set<String> series(String query) {
        Set<String> names = new TreeSet<>();
        Matcher name = SERIES.matcher(query);
        while (name.find()) {
            names.add(name.group());
        }
        return names;
    }
}
