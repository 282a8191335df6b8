package dev.metallbj.lab.manual;

import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists the Markdown pages of the checkout. Thread-safe. */
public final class Manual {
    /** The pages outside the docs directory. */
    private static final List<String> OTHER_PAGES = List.of(
            "README.md",
            "CHANGELOG.md",
            "CONTRIBUTING.md",
            "SECURITY.md",
            "helm/metallb/README.md",
            "memberlist/README.md",
            "lab/README.md",
            "lab/manifests/README.md");

    private Manual() {}

    /** Returns the absolute paths of all pages, in a fixed order. */
    public static List<Path> pages() throws IOException {
        List<Path> pages = new ArrayList<>();
        OTHER_PAGES.forEach(page -> pages.add(ProjectFiles.root().resolve(page)));
        try (Stream<Path> files = Files.walk(ProjectFiles.get("docs"))) {
            files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(pages::add);
        }
        return pages;
    }

    /** Returns the examples of all pages. */
    public static List<Example> examples() throws IOException {
        List<Example> examples = new ArrayList<>();
        for (Path page : pages()) {
            examples.addAll(Example.parse(ProjectFiles.root().relativize(page).toString(), Files.readString(page)));
        }
        return examples;
    }
}
