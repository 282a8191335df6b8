package dev.metallbj.lab.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.project.UnpackedImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the OCI archives and their SBOMs contain what docs/development/image.md describes. */
@NeedsImage
@Tag("jvm")
class ImageArchiveIT {
    private static final long MAX_COMPRESSED_BYTES = 80_000_000;
    private static final long MAX_RUNTIME_BYTES = 55_000_000;

    /** The modules of image/modules.txt and their dependencies. */
    private static final List<String> MODULES = List.of(
            "java.base",
            "java.logging",
            "java.management",
            "java.naming",
            "java.net.http",
            "java.security.sasl",
            "java.sql",
            "java.transaction.xa",
            "java.xml",
            "jdk.attach",
            "jdk.httpserver",
            "jdk.internal.jvmstat",
            "jdk.jcmd",
            "jdk.management",
            "jdk.unsupported");

    private static final int ELF_MACHINE_OFFSET = 18;
    private static final Map<String, Integer> ELF_MACHINES = Map.of("amd64", 62, "arm64", 183);

    @TempDir
    Path directory = Path.of("");

    @Test
    void hostImageHasAMinimalRuntimeLicensesAndAnSbom() throws IOException {
        inspect(ProjectFiles.image());
    }

    @ParameterizedTest
    @ValueSource(strings = {"amd64", "arm64"})
    @Tag("release")
    void releaseImageHasTheSameForItsArchitecture(String architecture) throws IOException {
        Path archive = ProjectFiles.get("target/release/images/" + architecture + ".tar");
        UnpackedImage image = inspect(archive);
        ImageNoticesIT.assertLabels("oci-archive:" + archive);

        for (String file : List.of("bin/sh", "opt/metallb/java/bin/java", "opt/metallb/lib/native/libjnidispatch.so")) {
            ByteBuffer elf = ByteBuffer.wrap(Files.readAllBytes(image.root().resolve(file)));
            int machine = elf.order(ByteOrder.LITTLE_ENDIAN).getShort(ELF_MACHINE_OFFSET);
            assertEquals(ELF_MACHINES.get(architecture), machine, file);
        }
    }

    private UnpackedImage inspect(Path archive) throws IOException {
        UnpackedImage image = UnpackedImage.unpack(archive, directory);
        Path runtime = image.root().resolve("opt/metallb/java");
        Path sbom = archive.resolveSibling(archive.getFileName().toString().replaceFirst("\\.tar$", ".cdx.json"));
        List<JsonNode> components = new ObjectMapper()
                .readTree(sbom.toFile())
                .path("components")
                .valueStream()
                .toList();

        assertSize(image, runtime);
        assertModules(runtime);
        assertLicenses(runtime);
        assertRuntimeIsListed(components, runtime);
        assertPackagesAreListed(components, image.root());
        return image;
    }

    private static void assertSize(UnpackedImage image, Path runtime) throws IOException {
        long compressed = image.layers().stream().mapToLong(Long::longValue).sum();
        assertTrue(compressed <= MAX_COMPRESSED_BYTES, "the compressed layers have " + compressed + " bytes");
        try (Stream<Path> files = Files.walk(runtime)) {
            long size = files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
            assertTrue(size <= MAX_RUNTIME_BYTES, "the runtime has " + size + " bytes");
        }
    }

    private static void assertModules(Path runtime) {
        String jimage = Path.of(System.getProperty("java.home"), "bin/jimage").toString();
        List<String> modules = Commands.run(
                        jimage, "list", runtime.resolve("lib/modules").toString())
                .lines()
                .filter(line -> line.startsWith("Module: "))
                .map(line -> line.substring("Module: ".length()))
                .sorted()
                .toList();
        assertEquals(MODULES, modules);
    }

    private static void assertLicenses(Path runtime) throws IOException {
        Path legal = runtime.resolve("legal");
        for (String module : MODULES) {
            String license = Files.readString(legal.resolve(module).resolve("LICENSE"));
            assertTrue(license.contains("GNU General Public License"), module);
            assertTrue(license.contains("\"CLASSPATH\" EXCEPTION"), module);
        }
        assertTrue(
                Files.readString(legal.resolve("java.base/ASSEMBLY_EXCEPTION")).contains("OPENJDK ASSEMBLY EXCEPTION"));
        try (Stream<Path> notices = Files.list(legal.resolve("java.xml"))) {
            assertTrue(notices.anyMatch(file -> file.getFileName().toString().startsWith("xerces")));
        }
    }

    /** Compares the SBOM with the version and vendor that are compiled into the JVM. */
    private static void assertRuntimeIsListed(List<JsonNode> components, Path runtime) throws IOException {
        JsonNode jdk = component(components, "OpenJDK");
        String version = jdk.path("version").asText();
        String supplier = jdk.at("/supplier/name").asText();
        assertTrue(version.matches("\\d+(\\.\\d+)*\\+\\d+.*"), jdk::toString);
        assertFalse(supplier.isBlank(), jdk::toString);

        String jvm = Files.readString(runtime.resolve("lib/server/libjvm.so"), StandardCharsets.ISO_8859_1);
        // A Java version string cannot contain the tilde of a Debian package version.
        assertTrue(jvm.contains(version.replace('~', '-')), "the JVM is not version " + version);
        assertTrue(jvm.contains(supplier + "\0"), "the JVM's vendor is not " + supplier);
    }

    /** A custom base image has no status.d directory, and its packages are not in the SBOM. */
    private static void assertPackagesAreListed(List<JsonNode> components, Path root) throws IOException {
        Path status = root.resolve("var/lib/dpkg/status.d");
        if (!Files.exists(status)) {
            assertTrue(Files.exists(root.resolve("var/lib/dpkg/status")), "the base image has no package list");
            return;
        }
        String release = Files.readString(root.resolve("etc/debian_version")).split("\\.")[0];
        try (Stream<Path> files = Files.list(status)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                JsonNode component = component(components, name);
                String version = component.path("version").asText();
                assertTrue(Files.readAllLines(file).contains("Version: " + version), component::toString);
                assertTrue(component.path("purl").asText().contains("distro=debian-" + release), component::toString);
                assertTrue(Files.exists(root.resolve("usr/share/doc/" + name + "/copyright")), name);
            }
        }
    }

    private static JsonNode component(List<JsonNode> components, String name) {
        return components.stream()
                .filter(component -> component.path("name").asText().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the SBOM does not list " + name));
    }
}
