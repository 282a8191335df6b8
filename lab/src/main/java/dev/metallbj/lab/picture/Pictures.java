package dev.metallbj.lab.picture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Draws and writes all pictures. */
public final class Pictures {
    /** The output directory, relative to the project root. */
    public static final String DIRECTORY = "docs/pictures";

    /** The file in that directory with the data that the pictures are drawn from. */
    public static final String RECORDING = "recording.json";

    private Pictures() {}

    /** Returns the SVG documents by file name. */
    public static Map<String, String> draw(Recording recording) {
        return new TreeMap<>(Map.of(
                "demo.svg", TerminalPicture.draw(recording.terminal(), recording.failover()),
                "failover.svg", FailoverPicture.draw(recording.failover()),
                "path.svg", PathPicture.draw(recording.path()),
                "stand-in.svg", StandInPicture.draw(recording.path())));
    }

    /** Writes the pictures and the recording to a directory, which is created if necessary. */
    public static void write(Recording recording, Path directory) throws IOException {
        Files.createDirectories(directory);
        recording.write(directory.resolve(RECORDING));
        for (Map.Entry<String, String> picture : draw(recording).entrySet()) {
            Files.writeString(directory.resolve(picture.getKey()), picture.getValue());
        }
    }
}
