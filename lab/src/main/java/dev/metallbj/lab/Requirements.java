package dev.metallbj.lab;

import dev.metallbj.lab.linux.Commands;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Checks the prerequisites of a {@link Lab}. A standalone API server needs none of them. Thread-safe. */
public final class Requirements {
    // Checked once, because the result does not change while the JVM runs.
    private static final Optional<String> MISSING = findMissing();

    private Requirements() {}

    /** Returns the first missing prerequisite with a suggested fix, or empty if a lab can run. */
    public static Optional<String> check() {
        return MISSING;
    }

    private static Optional<String> findMissing() {
        return checkRoot()
                .or(() -> checkCommand("ip", "iproute2"))
                .or(() -> checkCommand("nft", "nftables"))
                .or(Requirements::checkLibpcap)
                .or(Requirements::checkNamespaces);
    }

    private static Optional<String> checkRoot() {
        try {
            boolean isRoot =
                    Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
            return isRoot ? Optional.empty() : Optional.of("network namespaces need root");
        } catch (IOException | UnsupportedOperationException e) {
            return Optional.of("this is not Linux: " + e.getMessage());
        }
    }

    private static Optional<String> checkCommand(String name, String project) {
        return Commands.find(name).isPresent()
                ? Optional.empty()
                : Optional.of("the command " + name + " is missing; install " + project);
    }

    private static Optional<String> checkLibpcap() {
        // Debian uses the first name, and most other distributions the second.
        return isLoadable("libpcap.so.0.8") || isLoadable("libpcap.so.1")
                ? Optional.empty()
                : Optional.of("libpcap is not installed");
    }

    private static boolean isLoadable(String library) {
        try (Arena arena = Arena.ofConfined()) {
            SymbolLookup.libraryLookup(library, arena);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Root in a container is often not permitted to create network namespaces. */
    private static Optional<String> checkNamespaces() {
        try {
            Commands.run("unshare", "--net", "true");
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of("root is not permitted to create network namespaces here: " + e.getMessage());
        }
    }
}
