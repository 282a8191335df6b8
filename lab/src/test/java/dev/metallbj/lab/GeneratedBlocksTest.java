package dev.metallbj.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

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

/** Checks that no Markdown page has an empty block between a marker comment and {@code <!-- end -->}. */
class GeneratedBlocksTest {
    /** Captures a marker, the content that follows it, and the next marker. */
    private static final Pattern BLOCK = Pattern.compile("(?m)^ *<!-- (.+) -->$((?s:.*?))(?=^ *<!-- (.+) -->$)");

    private static final Pattern TABLE_HEADER = Pattern.compile("(?m)^\\|.*\\n\\|[-:| ]+$");

    @Test
    void noPageHasAnEmptyBlock() throws IOException {
        Path root = ProjectFiles.root();
        List<Path> pages = pages(root);
        assertFalse(pages.isEmpty(), "no pages in " + root);
        List<String> empty = new ArrayList<>();
        for (Path page : pages) {
            emptyBlocks(Files.readString(page)).forEach(name -> empty.add(root.relativize(page) + ": " + name));
        }
        assertEquals(List.of(), empty, "generate these blocks or remove them");
    }

    @Test
    void blocksWithoutContentAreFound() {
        String page = """
                <!-- tested: install -->
                <!-- simulation sizes -->
                <!-- end -->
                <!-- bench arp | p50 -->

                <!-- end -->
                <!-- header only -->
                | members |
                |---|
                <!-- end -->
                <!-- table -->
                | members |
                |---|
                | 3 |
                <!-- end -->
                <!-- prose -->
                A sentence.
                <!-- end -->
                """;
        assertEquals(List.of("simulation sizes", "bench arp | p50", "header only"), emptyBlocks(page));
    }

    private static List<String> emptyBlocks(String page) {
        List<String> names = new ArrayList<>();
        for (MatchResult block : BLOCK.matcher(page).results().toList()) {
            String content = TABLE_HEADER.matcher(block.group(2)).replaceAll("");
            if (block.group(3).equals("end") && content.isBlank()) {
                names.add(block.group(1));
            }
        }
        return names;
    }

    /** Lists the Markdown files, without entering build output or hidden directories. */
    private static List<Path> pages(Path directory) throws IOException {
        List<Path> pages = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.sorted().toList()) {
                String name = entry.getFileName().toString();
                if (name.endsWith(".md")) {
                    pages.add(entry);
                } else if (Files.isDirectory(entry) && !name.equals("target") && !name.startsWith(".")) {
                    pages.addAll(pages(entry));
                }
            }
        }
        return pages;
    }
}
