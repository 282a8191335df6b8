package dev.metallbj.lab.advisories;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Writes the release page that lists the known security advisories for dependencies ({@code make advisories}). */
public final class Advisories {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    private Advisories() {}

    /**
     * Queries the server in the environment variable {@code OSV_URL}, such as {@code https://osv.example}.
     *
     * @param arguments the page to write, followed by SBOM files in CycloneDX format
     */
    public static void main(String[] arguments) throws IOException {
        Path page = Path.of(arguments[0]);
        List<Path> sboms = Stream.of(arguments).skip(1).map(Path::of).toList();
        String url = System.getenv().getOrDefault("OSV_URL", "");
        String text = page(SbomReader.read(sboms), url, REQUEST_TIMEOUT, LocalDate.now(ZoneOffset.UTC));
        Files.createDirectories(page.toAbsolutePath().getParent());
        Files.writeString(page, text);
        System.out.print(text);
    }

    /** Returns the page. If the lookup was not possible, the page gives the reason. */
    static String page(Collection<Dependency> dependencies, String url, Duration timeout, LocalDate today) {
        String subject = "the " + dependencies.size() + " packages in the image";
        String text;
        if (url.isEmpty()) {
            text = "No lookup was done: set `OSV_URL` to an OSV server to check " + subject + ".\n";
        } else {
            try {
                List<String> rows = rows(new OsvClient(url, timeout), dependencies);
                text = rows.isEmpty()
                        ? "On " + today + ", no advisories were known for " + subject + ".\n"
                        : "Advisories known on " + today + " for " + subject + ":\n\n"
                                + "| id | package | version | summary | fixed in |\n|---|---|---|---|---|\n"
                                + String.join("", rows);
            } catch (IOException e) {
                text = "The lookup failed: on " + today + ", the query for " + subject + " got no usable response ("
                        + escapeCell(String.valueOf(e.getMessage())) + ").\n";
            }
        }
        return "# Advisories\n\n" + text;
    }

    private static List<String> rows(OsvClient server, Collection<Dependency> dependencies) throws IOException {
        List<String> rows = new ArrayList<>();
        for (Map.Entry<Dependency, List<String>> found :
                server.findAdvisoryIds(dependencies).entrySet()) {
            for (String id : found.getValue()) {
                JsonNode advisory = server.fetchAdvisory(id);
                List<JsonNode> affected = findAffected(advisory, found.getKey());
                if (affected.isEmpty() || !affected.stream().allMatch(Advisories::isUnimportant)) {
                    rows.add(row(id, advisory, found.getKey(), affected));
                }
            }
        }
        return rows;
    }

    private static List<JsonNode> findAffected(JsonNode advisory, Dependency dependency) {
        List<JsonNode> affected = new ArrayList<>();
        for (JsonNode one : advisory.path("affected")) {
            JsonNode about = one.path("package");
            if (about.path("ecosystem").asText().equals(dependency.ecosystem())
                    && about.path("name").asText().equals(dependency.name())) {
                affected.add(one);
            }
        }
        return affected;
    }

    /** Debian's rating for entries that are not vulnerabilities in practice. Some of them are never closed. */
    private static boolean isUnimportant(JsonNode affected) {
        return affected.path("ecosystem_specific").path("urgency").asText().equals("unimportant");
    }

    private static String row(String id, JsonNode advisory, Dependency dependency, List<JsonNode> affected) {
        Set<String> names = new LinkedHashSet<>(List.of(id));
        advisory.path("aliases").forEach(alias -> names.add(alias.asText()));
        // Some databases provide no summary.
        String summary = Stream.of("summary", "details")
                .flatMap(field -> advisory.path(field).asText().strip().lines())
                .findFirst()
                .orElse("");
        // There is one fixed version for each release branch.
        Set<String> fixed = new LinkedHashSet<>();
        affected.forEach(one -> fixed.addAll(one.path("ranges").findValuesAsText("fixed")));
        return Stream.of(
                        String.join(", ", names),
                        dependency.name(),
                        dependency.version(),
                        summary,
                        fixed.isEmpty() ? "none yet" : String.join(", ", fixed))
                .map(Advisories::escapeCell)
                .collect(joining(" | ", "| ", " |\n"));
    }

    /** Escapes untrusted text for a one-line Markdown table cell. */
    private static String escapeCell(String text) {
        return text.replaceAll("[\\p{Cntrl}\\s]+", " ").strip().replaceAll("([\\\\`*_\\[\\]<>|~&])", "\\\\$1");
    }
}
