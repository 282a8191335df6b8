package dev.metallbj.lab.advisories;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads SBOM files in CycloneDX format. */
final class SbomReader {
    private static final String OWN_GROUP_ID = "dev.metallbj";
    private static final Pattern DEBIAN = Pattern.compile("pkg:deb/debian/.*[?&]distro=debian-(\\d+)\\b.*");
    /** Debian's advisories refer to source packages. */
    private static final Pattern SOURCE = Pattern.compile("[?&]upstream=([^&@]+)@([^&]+)");

    private SbomReader() {}

    /** Returns the distinct third-party libraries and Debian packages, which OSV can be queried for. */
    static SequencedSet<Dependency> read(Iterable<Path> files) throws IOException {
        SequencedSet<Dependency> dependencies = new LinkedHashSet<>();
        for (Path file : files) {
            for (JsonNode component : new ObjectMapper().readTree(file.toFile()).path("components")) {
                dependency(component).ifPresent(dependencies::add);
            }
        }
        return dependencies;
    }

    private static Optional<Dependency> dependency(JsonNode component) {
        String purl = component.path("purl").asText();
        String name = component.path("name").asText();
        String version = component.path("version").asText();
        if (purl.startsWith("pkg:maven/")) {
            String group = component.path("group").asText();
            return group.equals(OWN_GROUP_ID)
                    ? Optional.empty()
                    : Optional.of(new Dependency("Maven", group + ":" + name, version));
        }
        Matcher debian = DEBIAN.matcher(purl);
        Matcher source = SOURCE.matcher(purl);
        return debian.matches() && source.find()
                ? Optional.of(new Dependency("Debian:" + debian.group(1), source.group(1), source.group(2)))
                : Optional.empty();
    }
}
