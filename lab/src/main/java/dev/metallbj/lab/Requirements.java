package dev.metallbj.lab;

import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.linux.KernelFeature;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the prerequisites of a {@link Lab}. A standalone API server needs none of them. Thread-safe. */
public final class Requirements {
    // Checked once, because the result does not change while the JVM runs.
    private static final Optional<String> MISSING = findMissing();

    /** The capabilities that the lab uses, with their numbers from capabilities(7). */
    private enum Capability {
        CAP_NET_ADMIN(12),
        CAP_NET_RAW(13),
        CAP_SYS_ADMIN(21);

        private final int bit;

        Capability(int bit) {
            this.bit = bit;
        }
    }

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
                .or(Requirements::checkCapabilities)
                .or(Requirements::checkNamespaces)
                .or(() -> KernelFeature.findMissing(KernelFeature.VETH, KernelFeature.BRIDGE, KernelFeature.IPV6));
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

    private static Optional<String> checkCapabilities() {
        long effective = readEffectiveCapabilities();
        String missing = Stream.of(Capability.values())
                .filter(capability -> (effective & 1L << capability.bit) == 0)
                .map(Capability::name)
                .collect(Collectors.joining(", "));
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("root lacks " + missing + "; start the container with --privileged");
    }

    private static long readEffectiveCapabilities() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/self/status"))) {
            String line =
                    lines.filter(one -> one.startsWith("CapEff:")).findFirst().orElseThrow();
            return Long.parseUnsignedLong(line.substring("CapEff:".length()).strip(), 16);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A container's seccomp or AppArmor profile can deny namespaces and mounts despite the capabilities. */
    private static Optional<String> checkNamespaces() {
        try {
            Commands.run("unshare", "--net", "--mount", "true");
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of("root is not permitted to create network and mount namespaces here: " + e.getMessage());
        }
    }
}
