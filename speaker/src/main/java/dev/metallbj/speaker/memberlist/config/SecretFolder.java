package dev.metallbj.speaker.memberlist.config;

import dev.metallbj.memberlist.wire.GossipKey;
import dev.metallbj.runtime.cli.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** The folder where the Secret of the group is mounted; its key is a file, read as it is, a newline at its end included. */
final class SecretFolder {
    static final String FILE = "secretkey";

    private SecretFolder() {}

    /**
     * The group's key.
     *
     * @param folder empty = no encryption; so does an empty file
     * @throws StartupException if the file cannot be read. MetalLB does not start either: a speaker that gossiped in the clear would be
     *     alone beside an encrypting group, and announce everything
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
