package dev.metallbj.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks that the rules of docs/development/behaviour.md, the pages and the headings that files cite all exist. */
class CitationsTest {
    private static final String RULES = "docs/development/behaviour.md";

    /** Lines are joined, because a citation may continue on the next line of a comment. */
    private static final Pattern LINE_END = Pattern.compile("\\s*\\n\\s*(?:\\*(?!/)|//|#)?\\s*");

    private static final String NUMBER = "\\d+(?:\\.\\d+)?";
    private static final Pattern RULE =
            Pattern.compile("(?i)\\bbehaviour (" + NUMBER + "(?:(?:, | and | to )" + NUMBER + "\\b)*)");
    private static final Pattern RULE_ON_ITS_PAGE = Pattern.compile("\\((\\d+\\.\\d+(?:, \\d+\\.\\d+)*)\\)");

    private static final Pattern PAGE = Pattern.compile("(?<![\\w./:-])((?:[\\w.-]+/)*[\\w-]+\\.md)\\b");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s#]+)[^)\\s]*\\)");
    private static final Pattern HEADING = Pattern.compile("([\\w/-]+\\.md), \"([^\"\\\\]+)\"");

    /** The pages that the build and the tests generate. */
    private static final Set<String> GENERATED_PAGES = Set.of("contents.md", "page.md", "problems.md", "ADVISORIES.md");

    private static final Map<String, String> TEXTS = new TreeMap<>();
    private static final Map<String, String> JOINED_TEXTS = new HashMap<>();

    @BeforeAll
    static void readTrackedFiles() throws Exception {
        Path root = ProjectFiles.root();
        Process git = new ProcessBuilder("git", "ls-files", "-z")
                .directory(root.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String names = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (git.waitFor() != 0) {
            Assumptions.abort("the sources are not a git checkout");
        }
        for (String name : names.split("\0")) {
            Path file = root.resolve(name);
            // The patterns would take minutes on the long hexadecimal strings of the test vectors.
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && !name.matches("lab/vectors/.*\\.json")) {
                TEXTS.put(name, new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            }
        }
    }

    @Test
    void everyRuleExists() {
        Set<String> rules = rules();
        List<String> missing = new ArrayList<>();
        int cited = 0;
        for (Map.Entry<String, String> file : TEXTS.entrySet()) {
            Pattern pattern = file.getKey().equals(RULES) ? RULE_ON_ITS_PAGE : RULE;
            for (MatchResult citation : all(pattern, file.getValue())) {
                for (String number : citation.group(1).split(", | and | to ")) {
                    cited++;
                    if (!rules.contains(number)) {
                        missing.add(file.getKey() + ": " + citation.group());
                    }
                }
            }
        }
        assertEquals(List.of(), missing, "not in " + RULES);
        assertTrue(cited > 100, "only " + cited + " citations found");
    }

    @Test
    void everyPageExists() {
        List<String> missing = new ArrayList<>();
        for (Map.Entry<String, String> file : TEXTS.entrySet()) {
            for (MatchResult page : all(PAGE, file.getValue())) {
                String name = page.group(1);
                if (!GENERATED_PAGES.contains(name.substring(name.lastIndexOf('/') + 1))
                        && !exists(file.getKey(), name)) {
                    missing.add(file.getKey() + ": " + name);
                }
            }
            if (file.getKey().endsWith(".md")) {
                for (MatchResult link : all(LINK, file.getValue())) {
                    if (!link.group(1).contains("://") && !exists(file.getKey(), link.group(1))) {
                        missing.add(file.getKey() + ": " + link.group(1));
                    }
                }
            }
        }
        assertEquals(List.of(), missing);
    }

    @Test
    void everyHeadingExists() throws IOException {
        List<String> missing = new ArrayList<>();
        int cited = 0;
        for (Map.Entry<String, String> file : TEXTS.entrySet()) {
            for (MatchResult citation : all(HEADING, file.getValue())) {
                Path page = ProjectFiles.root().resolve(citation.group(1));
                if (Files.exists(page)) {
                    cited++;
                    if (!Files.readString(page).contains("# " + citation.group(2) + "\n")) {
                        missing.add(file.getKey() + ": " + citation.group());
                    }
                }
            }
        }
        assertEquals(List.of(), missing);
        assertTrue(cited > 3, "only " + cited + " headings found");
    }

    /** Returns the numbers of all sections and rules, such as 5 and 5.4. */
    private static Set<String> rules() {
        Set<String> rules = new HashSet<>();
        String section = "";
        Matcher line = Pattern.compile("(?m)^(## )?(\\d+)\\. ").matcher(TEXTS.getOrDefault(RULES, ""));
        while (line.find()) {
            if (line.group(1) != null) {
                section = line.group(2);
                rules.add(section);
            } else {
                rules.add(section + "." + line.group(2));
            }
        }
        return rules;
    }

    /** Resolves the name relative to the citing file, the project root and the docs directory. */
    private static boolean exists(String file, String name) {
        Path root = ProjectFiles.root();
        return Files.exists(root.resolve(file).resolveSibling(name))
                || Files.exists(root.resolve(name))
                || Files.exists(root.resolve("docs").resolve(name));
    }

    private static List<MatchResult> all(Pattern pattern, String text) {
        String joined =
                JOINED_TEXTS.computeIfAbsent(text, _ -> LINE_END.matcher(text).replaceAll(" "));
        return pattern.matcher(joined).results().toList();
    }
}
