import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Builds the library's jar as of the latest release, for japicmp to compare with. Does nothing if the jar is newer than
 * the list of releases. If the release's commit is missing, as in a shallow clone or a source archive, it builds no jar
 * and japicmp skips the check.
 *
 * <p>Usage, in the module's directory: {@code java -cp DEPENDENCIES ApiBaseline.java RELEASES JAR}. This is a Java
 * source file rather than a shell script so that it compiles with the JDK that Maven's toolchain selected.
 */
final class ApiBaseline {
    public static void main(String[] args) throws IOException, InterruptedException {
        Path releases = Path.of(args[0]);
        Path jar = Path.of(args[1]).toAbsolutePath();
        if (Files.exists(jar) && Files.getLastModifiedTime(jar).compareTo(Files.getLastModifiedTime(releases)) > 0) {
            return;
        }
        Files.deleteIfExists(jar);
        String commit =
                Files.readString(releases).strip().lines().toList().getLast().split(" ")[1];
        Files.createDirectories(jar.getParent());
        Path sources = jar.resolveSibling("sources.zip");
        if (!exportSources(commit, sources)) {
            System.err.println("Skipping the memberlist API check: git cannot read its baseline, commit " + commit
                    + ". The check needs a clone with the full history.");
            return;
        }
        // Renamed only when complete, so that an interrupted build leaves no partial baseline.
        Path partial = jar.resolveSibling("partial.jar");
        Files.deleteIfExists(partial);
        if (!compile(sources, partial)) {
            fail("cannot compile the memberlist library of commit " + commit + "; see the errors above");
        }
        Files.move(partial, jar);
    }

    private static boolean exportSources(String commit, Path zip) throws InterruptedException {
        ProcessBuilder git = new ProcessBuilder("git", "archive", "--output=" + zip, commit, "src/main/java");
        try {
            return git.inheritIO().start().waitFor() == 0;
        } catch (IOException e) {
            return false; // git is not installed
        }
    }

    private static boolean compile(Path sourceZip, Path jar) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (FileSystem sources = FileSystems.newFileSystem(sourceZip);
                FileSystem classes = FileSystems.newFileSystem(jar, Map.of("create", true));
                StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null);
                Stream<Path> paths = Files.walk(sources.getPath("/"))) {
            files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes.getPath("/")));
            List<Path> javaFiles =
                    paths.filter(path -> path.toString().endsWith(".java")).toList();
            return compiler.getTask(null, files, null, null, null, files.getJavaFileObjectsFromPaths(javaFiles))
                    .call();
        }
    }

    private static void fail(String message) {
        System.err.println("error: " + message);
        System.exit(1);
    }
}
