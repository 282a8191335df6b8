package dev.metallbj.speaker.membership.config;

import dev.metallbj.memberlist.wire.GossipKey;
import dev.metallbj.runtime.cli.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the gossip key from the mounted Secret. The file is used unchanged, including any trailing newline. */
final class SecretDirectory {
    static final String FILE = "secretkey";

    private SecretDirectory() {}

    /**
     * Reads the gossip key.
     *
     * @param directory if it or the file is empty, gossip is not encrypted
     * @throws StartupException if the file cannot be read. MetalLB also fails to start, because a speaker without the
     *     key would be isolated from the group and announce every IP.
     */
    static Optional<GossipKey> key(String directory) throws StartupException {
        if (directory.isEmpty()) {
            return Optional.empty();
        }
        try {
            return GossipKeyDerivation.of(Files.readAllBytes(Path.of(directory, FILE)));
        } catch (NoSuchFileException e) {
            throw new StartupException(formatError(directory, "file not found: " + e.getMessage()), e);
        } catch (IOException | InvalidPathException e) {
            throw new StartupException(formatError(directory, "cannot read the file " + FILE + " (" + e + ")"), e);
        }
    }

    private static String formatError(String directory, String problem) {
        return "--ml-secret-key-path="
                + directory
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
