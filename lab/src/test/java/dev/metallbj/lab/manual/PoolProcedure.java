package dev.metallbj.lab.manual;

import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A procedure of the manual that changes pools or Services.
 *
 * @param steps the shell commands of its code blocks; a manifest becomes a command that saves it as {@code pools.yaml},
 *     or as {@code copy.yaml} if it is a Service
 */
public record PoolProcedure(List<String> steps) {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ +```\\n(.*?)\\n +```$");

    /** Reads the section with this heading from a page, whose path is relative to the project's root. */
    public static PoolProcedure read(String page, String heading) throws IOException {
        String markdown = Files.readString(ProjectFiles.get(page));
        String section = markdown.split("(?m)^#+ " + heading + "$", 2)[1].split("(?m)^#+ ", 2)[0];
        return new PoolProcedure(BLOCK.matcher(section)
                .results()
                .map(block -> block.group(1).stripIndent())
                .flatMap(text -> text.startsWith("apiVersion")
                        ? Stream.of("cat > " + fileName(text) + " <<EOT\n" + text + "\nEOT")
                        : text.lines())
                .toList());
    }

    private static String fileName(String manifest) {
        return manifest.contains("kind: Service") ? "copy.yaml" : "pools.yaml";
    }
}
