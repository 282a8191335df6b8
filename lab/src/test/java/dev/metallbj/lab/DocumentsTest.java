package dev.metallbj.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.metallbj.controller.Controller;
import dev.metallbj.lab.manual.Manual;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.speaker.Speaker;
import dev.metallbj.text.EventReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the manual lists every flag, Event reason and log event of the controller and the speaker, that its links
 * resolve, and that its YAML blocks parse.
 *
 * <p>With {@code -Ddocs.update=true}, the test regenerates the flag tables.
 */
class DocumentsTest {
    private static final String FLAGS_PAGE = "docs/reference/flags.md";
    private static final String EVENTS_PAGE = "docs/reference/events.md";
    private static final String END = "<!-- end -->";

    private static final Pattern FLAG = Pattern.compile(
            "  --([a-z0-9-]+)(=\\S+)?(?:  \\(default (.*?)\\))?(?:  \\(environment (.*?)\\))?\\n {8}(.+)");
    private static final Pattern IGNORED = Pattern.compile("  --([a-z0-9-]+)  (.+)");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern LINK = Pattern.compile("\\[[^\\]\\n]*\\]\\(([^)\\s]+)\\)");

    @Test
    void everyFlagIsDocumented() throws Exception {
        String controller = help(Controller.class);
        String speaker = help(Speaker.class);
        Path file = ProjectFiles.get(FLAGS_PAGE);
        String page = Files.readString(file);
        List<String> common =
                flags(controller).stream().filter(flags(speaker)::contains).toList();
        String wanted = replace(page, "flags common", common);
        wanted = replace(wanted, "flags controller", withoutRows(flags(controller), common));
        wanted = replace(wanted, "flags speaker", withoutRows(flags(speaker), common));
        assertEquals(
                ignored(controller).stream()
                        .filter(row -> !row.startsWith("| `--host`"))
                        .toList(),
                ignored(speaker));
        wanted = replace(wanted, "flags ignored", ignored(controller));
        if (Boolean.getBoolean("docs.update")) {
            Files.writeString(file, wanted);
            return;
        }
        assertEquals(wanted, page, FLAGS_PAGE + " does not match --help; run this test with -Ddocs.update=true");
    }

    @Test
    void everyKubernetesEventIsDocumented() throws IOException {
        assertEquals(names(EventReason.values()), documentedNames("<!-- events -->"));
    }

    @Test
    void everyLogEventIsDocumented() throws IOException {
        assertEquals(names(LogEvent.values()), documentedNames("<!-- log events -->"));
    }

    @Test
    void everyLinkResolves() throws IOException {
        List<String> dead = new ArrayList<>();
        Map<Path, Set<String>> anchors = new TreeMap<>();
        for (Path page : Manual.pages()) {
            anchors.put(page.normalize(), anchors(Files.readString(page)));
        }
        int links = 0;
        for (Path page : Manual.pages()) {
            for (String link : matches(LINK, withoutCode(Files.readString(page)))) {
                if (link.contains("://")) {
                    continue;
                }
                links++;
                String[] parts = link.split("#", 2);
                Path target = parts[0].isEmpty()
                        ? page.normalize()
                        : page.resolveSibling(parts[0]).normalize();
                boolean alive = Files.exists(target)
                        && (parts.length == 1
                                || anchors.getOrDefault(target, Set.of()).contains(parts[1]));
                if (!alive) {
                    dead.add(ProjectFiles.root().relativize(page) + ": " + link);
                }
            }
        }
        assertEquals(List.of(), dead);
        assertTrue(links > 50, "only " + links + " links found");
    }

    @Test
    void everyYamlBlockParses() throws IOException {
        ObjectMapper yaml = new ObjectMapper(new YAMLFactory());
        int objects = 0;
        for (Path page : Manual.pages()) {
            for (String block : matches(Pattern.compile("(?ms)^```yaml\\n(.*?)^```$"), Files.readString(page))) {
                try (MappingIterator<JsonNode> documents =
                        yaml.readerFor(JsonNode.class).readValues(block)) {
                    while (documents.hasNext()) {
                        assertTrue(documents.next().isContainerNode(), page + ":\n" + block);
                        objects++;
                    }
                }
            }
        }
        assertTrue(objects > 10, "only " + objects + " objects found");
    }

    @Test
    void theLabsRoutersUseTheConfigurationsOfTheBgpGuide() throws IOException {
        String guide = Files.readString(ProjectFiles.get("docs/guides/bgp.md"));
        for (String file : List.of("lab/routers/frr.conf", "lab/routers/bird.conf")) {
            String configuration = Files.readString(ProjectFiles.get(file)).replace("ROUTER_ID", "198.51.100.1");
            assertTrue(guide.contains("\n" + configuration + "```"), file + " differs from the BGP guide");
        }
    }

    /** Derives anchors as Markdown renderers do: lowercase, with hyphens for spaces and without punctuation. */
    private static Set<String> anchors(String page) {
        Set<String> anchors = new HashSet<>();
        for (String heading : matches(Pattern.compile("(?m)^#{1,6} (.+)$"), withoutBlocks(page))) {
            String text = heading.replaceAll("\\[([^\\]]*)\\]\\([^)]*\\)", "$1");
            String anchor = text.toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-');
            String unique = anchor;
            for (int i = 1; !anchors.add(unique); i++) {
                unique = anchor + "-" + i;
            }
        }
        return anchors;
    }

    private static String withoutBlocks(String page) {
        return page.replaceAll("(?ms)^ *```.*?^ *```$", "");
    }

    private static String withoutCode(String page) {
        return withoutBlocks(page).replaceAll("`[^`\\n]*`", "");
    }

    /** Returns the names in the first column of the tables between the marker and the next end marker. */
    private static Set<String> documentedNames(String marker) throws IOException {
        String page = Files.readString(ProjectFiles.get(EVENTS_PAGE));
        int begin = page.indexOf(marker);
        assertTrue(begin >= 0, marker);
        Set<String> names = new TreeSet<>();
        for (String row : page.substring(begin, page.indexOf(END, begin)).split("\n")) {
            if (row.startsWith("| `") && !row.startsWith("| `event` |")) {
                names.addAll(matches(CODE, row.substring(0, row.indexOf(" |"))));
            }
        }
        return names;
    }

    private static Set<String> names(Enum<?>[] values) {
        return Stream.of(values).map(Object::toString).collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> flags(String help) {
        List<String> rows = new ArrayList<>(
                List.of("| Flag | Default | Environment variable | Description |", "|---|---|---|---|"));
        Matcher flag = FLAG.matcher(help.substring(0, help.indexOf("  --help")));
        while (flag.find()) {
            String value = flag.group(2) == null ? "" : flag.group(2);
            rows.add("| `--" + flag.group(1) + value.replace("|", "\\|") + "` | " + code(flag.group(3)) + " | "
                    + code(flag.group(4)) + " | " + flag.group(5) + " |");
        }
        assertEquals(
                help.split("\n  --").length - 1,
                rows.size() - 2 + 1 + ignored(help).size() - 2,
                help);
        return rows;
    }

    /** Removes the flags of another table, and keeps the header. */
    private static List<String> withoutRows(List<String> table, List<String> other) {
        return table.stream()
                .filter(row -> !row.startsWith("| `--") || !other.contains(row))
                .toList();
    }

    private static String code(String text) {
        return text == null ? "" : "`" + text + "`";
    }

    private static List<String> ignored(String help) {
        List<String> rows = new ArrayList<>(List.of("| Flag | Why it has no effect |", "|---|---|"));
        Matcher flag = IGNORED.matcher(help.substring(help.indexOf("Accepted for compatibility, with no effect:")));
        while (flag.find()) {
            rows.add("| `--" + flag.group(1) + "` | " + flag.group(2) + " |");
        }
        return rows;
    }

    private static String replace(String page, String place, List<String> rows) {
        String marker = "<!-- " + place + " -->\n";
        int begin = page.indexOf(marker);
        assertTrue(begin >= 0, marker);
        int content = begin + marker.length();
        return page.substring(0, content) + "\n" + String.join("\n", rows) + "\n\n"
                + page.substring(page.indexOf(END, content));
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map((MatchResult one) -> one.group(1))
                .toList();
    }

    private static String help(Class<?> program) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        program.getName(),
                        "--help")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String text = new String(process.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        assertTrue(process.waitFor(30, TimeUnit.SECONDS) && process.exitValue() == 0, text);
        return text;
    }
}
