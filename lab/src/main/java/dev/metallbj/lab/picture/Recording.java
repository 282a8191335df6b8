package dev.metallbj.lab.picture;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The data for all pictures, from one run of the demo.
 *
 * @param path how the IP reached the client
 * @param failover how the IP moved
 * @param terminal the demo's output
 */
public record Recording(AddressPath path, FailoverTimeline failover, List<String> terminal) {
    private static final ObjectMapper MAPPER = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    public Recording {
        terminal = List.copyOf(terminal);
    }

    /** Reads a file that {@link #write} has written. */
    public static Recording read(Path file) throws IOException {
        return MAPPER.readValue(file.toFile(), Recording.class);
    }

    /** Writes the recording as JSON. */
    public void write(Path file) throws IOException {
        Files.writeString(file, MAPPER.writeValueAsString(this) + "\n");
    }
}
