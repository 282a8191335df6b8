package dev.metallbj.lab.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.lab.cluster.NeedsCluster;
import dev.metallbj.lab.cluster.Registry;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks which native images a release publishes to a real registry. The images are empty, because one machine cannot
 * compile the binary for both architectures.
 */
@NeedsCluster
@Tag("release")
class NativeReleaseE2eIT {
    /** Leaves the host's images where make does, and the others as if they were copied from another machine. */
    private static final String BUILD_IMAGES = """
            for name in deploy helm lab plugin release pom.xml LICENSE; do ln -s "$project/$name" .; done
            mkdir -p target/image target/native/compiled target/release/images
            in_store() { buildah --root "$PWD/store" --runroot "$PWD/run" --storage-driver vfs "$@"; }
            build() {
              container=$(in_store from scratch)
              in_store config --arch "$1" "$container"
              in_store commit --quiet "$container" "oci-archive:$2.tar"
              echo '{}' >"$2.cdx.json"
              release/commit.sh >"$2.commit"
            }
            host=$(dpkg --print-architecture)
            [ "$host" = amd64 ] && other=arm64 || other=amd64
            for name in image native; do build "$host" "target/$name/metallb-java-$(lab/setup/version.sh)"; done
            for name in $other native-$other; do build $other "target/release/images/$name"; done
            """;

    @TempDir
    Path directory = Path.of("");

    @Test
    void publishesOnlyImagesOfThisCommitFromAnOfficialToolchain() throws IOException {
        try (Run run = Run.begin()) {
            Registry registry = Registry.start(NetworkSegment.create(run), new Processes(run), List.of());
            String path = registry.hostAddress() + "/you";
            String publish = "release/image.sh; REGISTRY=" + path + " REGISTRY_USER= PLAIN_HTTP=1 release/publish.sh";
            shell(BUILD_IMAGES);

            shell("echo 'SUBSTITUTE=\"true\"' >target/native/compiled/release");
            shell("echo earlier | tee target/release/images/native-*.commit");
            shell(publish);
            assertEquals(List.of(), registry.stored("you/metallb-java-native", Registry.Part.TAGS));

            shell("echo >target/native/compiled/release");
            shell("release/commit.sh | tee target/release/images/native-*.commit");
            shell(publish);
            String image = path + "/metallb-java-native";
            String index =
                    shell("skopeo inspect --raw --tls-verify=false docker://" + image + ":" + ProjectFiles.version());
            assertEquals(
                    List.of("amd64", "arm64"),
                    new ObjectMapper().readTree(index).findValuesAsText("architecture"));
            assertTrue(shell("cat target/release/pushed").contains(image + " sha256:"));
            assertEquals(
                    2,
                    shell("grep metallb-java-native target/release/files/SHA256SUMS")
                            .lines()
                            .count());
        }
    }

    private String shell(String script) {
        return Commands.run(
                "bash",
                "-ec",
                "cd \"$0\"; project=$1\n" + script,
                directory.toString(),
                ProjectFiles.root().toString());
    }
}
