package dev.metallbj.speaker.memberlist.config;

import dev.metallbj.memberlist.wire.GossipKey;
import dev.metallbj.runtime.cli.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the gossip key from the mounted Secret. The file is used unchanged, including any trailing newline. */
final class SecretFolder {
    static final String FILE = "secretkey";

    private SecretFolder() {}

    /**
     * Reads the gossip key.
     *
     * @param folder if it or the file is empty, gossip is not encrypted
     * @throws StartupException if the file cannot be read. MetalLB also fails to start, because a speaker without the
     *     key would be isolated from the group and announce every IP.
     */
    static Optional<GossipKey> key(String folder) throws StartupException {
        if (folder.isEmpty()) {
            return Optional.empty();
        }
        try {
            return GroupKey.of(Files.readAllBytes(Path.of(folder, FILE)));
        } catch (NoSuchFileException missing) {
            throw new StartupException(line(folder, "file not found: " + missing.getMessage()), missing);
        } catch (IOException | InvalidPathException unreadable) {
            throw new StartupException(
                    line(folder, "cannot read the file " + FILE + " (" + unreadable + ")"), unreadable);
        }
    }

    private static String line(String folder, String problem) {
        return "--ml-secret-key-path="
                + folder
                + ": "
                + problem
                + "; mount the memberlist Secret, with its key "
                + FILE
                + ", at this directory. The controller creates that Secret (--ml-secret-name;"
                + " <release>-memberlist with the chart): check that the controller is running and that"
                + " this Pod mounts a Secret with the same name. A speaker without --ml-secret-key-path"
                + " does not encrypt gossip, and speakers that do encrypt ignore it";
    }
}
