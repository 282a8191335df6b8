package dev.metallbj.lab.training;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The inputs of an AOT cache: the JVM, the start script and the jars. Like the start script, it identifies files by
 * size and modification time.
 *
 * @param text one line for each input
 */
record AotInputs(String text) {
    /** Reads the current inputs from a component's distribution directory. */
    static AotInputs of(Path home) {
        Path own = home.resolve("java");
        Path jvm = Files.isDirectory(own) ? own : Path.of(System.getProperty("java.home"));
        try {
            return new AotInputs(Files.readString(jvm.resolve("release"))
                    + files(home.resolve("bin")).stream().map(AotInputs::line).collect(Collectors.joining())
                    + files(home.resolve("lib")).stream().map(AotInputs::line).collect(Collectors.joining()));
        } catch (IOException e) {
            throw new UncheckedIOException(home + " cannot be read; build it with: make dist", e);
        }
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static String line(Path file) {
        try {
            FileTime time = Files.getLastModifiedTime(file);
            return file.getFileName() + " " + Files.size(file) + " " + time.toMillis() + "\n";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether the file exists and lists the same inputs. */
    boolean matches(Path inputsFile) {
        try {
            return Files.readString(inputsFile).equals(text);
        } catch (IOException e) {
            return false;
        }
    }
}
