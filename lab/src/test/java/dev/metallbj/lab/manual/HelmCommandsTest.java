package dev.metallbj.lab.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the manual runs Helm in one way, and that {@code release/address.sh} rewrites it for a release. */
class HelmCommandsTest {
    private static final Pattern COMMAND = Pattern.compile("(?m)^ *helm (install|upgrade|template) .*");
    private static final Pattern CHART = Pattern.compile(" (helm/metallb|oci://\\S+) ");

    /** Each of two installations has its own values file. */
    private static final Pattern VALUES = Pattern.compile(" -f (values|lan|dmz)\\.yaml\\b");

    private static final Pattern HIDDEN = Pattern.compile("(?ms)^<!-- published$.*?^-->$");
    private static final Pattern RELEASE_FILE = Pattern.compile("\\b(install|metallb-migration|krew)\\.yaml");
    private static final String WITHOUT_REGISTRY = "(?s)## Install without a registry\n.*?\n## ";

    @TempDir
    Path directory = Path.of("");

    @Test
    void everyCommandNamesTheSameChartAndTheValuesFile() throws IOException {
        String manual = userPages(ProjectFiles.root());
        assertEquals(1, charts(manual).size(), charts(manual)::toString);
        assertEquals(
                List.of(),
                matches(COMMAND, manual).stream()
                        .filter(command -> !VALUES.matcher(command).find())
                        .toList());
    }

    @Test
    void pagesNameReleaseFilesOnlyAfterAPublication() throws IOException {
        String visible = HIDDEN.matcher(userPages(ProjectFiles.root())).replaceAll("");
        boolean isPublished = !visible.contains("<!-- not published -->");
        assertEquals(isPublished, RELEASE_FILE.matcher(visible).find());
        assertEquals(isPublished, visible.contains("oci://"));
    }

    @Test
    void eachPublicationRewritesTheChartAndTheImage() throws IOException {
        for (String name : List.of("README.md", "docs", "release")) {
            Commands.run("cp", "-r", ProjectFiles.get(name).toString(), directory.toString());
        }
        for (String registry : List.of("first.example/team", "second.example:5000/team")) {
            Commands.run(directory.resolve("release/address.sh").toString(), registry);

            String manual = userPages(directory);
            assertEquals(List.of("oci://" + registry + "/metallb"), charts(manual));
            List<String> images = matches(Pattern.compile("(repository|newName): \\S+"), manual);
            assertFalse(images.isEmpty());
            images.forEach(image -> assertTrue(image.contains(registry + "/metallb-java"), image));
            assertEquals(List.of(), matches(Pattern.compile("(?m)^(<!-- (not )?published|-->)"), manual));
            assertFalse(manual.contains("No image is published"));
            assertTrue(RELEASE_FILE.matcher(manual).find());
            assertTrue(Files.readString(directory.resolve("docs/installation/install.md"))
                    .contains("localhost/metallb-java}' >> values.yaml\n   helm install metallb helm/metallb "));
        }
    }

    /** Returns the distinct charts of the commands, or the command itself if it names none. */
    private static List<String> charts(String manual) {
        return matches(COMMAND, manual).stream()
                .map(command -> matches(CHART, command).stream()
                        .findFirst()
                        .orElse(command)
                        .strip())
                .distinct()
                .toList();
    }

    /** Joins the README and the pages for users, without the section that always uses the clone's chart. */
    private static String userPages(Path root) throws IOException {
        List<String> pages = new ArrayList<>(List.of(Files.readString(root.resolve("README.md"))));
        try (Stream<Path> files = Files.walk(root.resolve("docs"))) {
            for (Path file : files.sorted().toList()) {
                if (file.toString().endsWith(".md") && !file.startsWith(root.resolve("docs/development"))) {
                    pages.add(Files.readString(file));
                }
            }
        }
        return String.join("\n", pages).replaceAll(WITHOUT_REGISTRY, "## ");
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).toList();
    }
}
