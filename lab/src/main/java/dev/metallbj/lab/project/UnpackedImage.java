package dev.metallbj.lab.project;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.lab.linux.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The file system of an image, with its layers applied in order.
 *
 * @param root the root directory
 * @param layers the compressed size of each layer in bytes, starting with the base
 */
public record UnpackedImage(Path root, List<Long> layers) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Unpacks an OCI archive into a directory. Whiteouts are not applied; the project's own layers have none. */
    public static UnpackedImage unpack(Path archive, Path directory) throws IOException {
        Path blobs = Files.createDirectory(directory.resolve("archive"));
        Path root = Files.createDirectory(directory.resolve("rootfs"));
        Commands.run("tar", "-xf", archive.toString(), "-C", blobs.toString());
        JsonNode manifest = JSON.readTree(
                blob(blobs, JSON.readTree(blobs.resolve("index.json").toFile()).at("/manifests/0"))
                        .toFile());
        List<Long> sizes = new ArrayList<>();
        for (JsonNode layer : manifest.get("layers")) {
            Path blob = blob(blobs, layer);
            sizes.add(Files.size(blob));
            Commands.run("tar", "-xzf", blob.toString(), "-C", root.toString());
        }
        return new UnpackedImage(root, List.copyOf(sizes));
    }

    private static Path blob(Path archive, JsonNode descriptor) {
        return archive.resolve("blobs")
                .resolve(descriptor.get("digest").asText().replace(':', '/'));
    }
}
