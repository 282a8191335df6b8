package dev.metallbj.lab.cluster;

import dev.metallbj.lab.Requirements;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.linux.KernelFeature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks the prerequisites of a {@link LocalCluster}, including those of {@link Requirements}. Thread-safe. */
public final class ClusterRequirements {
    /** Maps each required command to its Debian package. */
    private static final Map<String, String> REQUIRED_COMMANDS = new TreeMap<>(Map.of(
            "containerd", "containerd",
            "ctr", "containerd",
            "runc", "runc",
            "tini-static", "tini",
            "nsenter", "util-linux",
            "unshare", "util-linux"));

    private ClusterRequirements() {}

    /** Returns the first missing prerequisite with a suggested fix, or empty if a cluster can run. */
    public static Optional<String> check() {
        return Requirements.check()
                .or(ClusterRequirements::checkCommands)
                .or(ClusterRequirements::checkNetworkPlugins)
                .or(NodeCgroups::unavailable)
                .or(ClusterRequirements::checkKernel)
                .or(ClusterRequirements::checkTemporaryDirectory);
    }

    private static Optional<String> checkCommands() {
        return REQUIRED_COMMANDS.entrySet().stream()
                .filter(entry -> Commands.find(entry.getKey()).isEmpty())
                .findFirst()
                .map(entry ->
                        "the command " + entry.getKey() + " is missing; Debian: apt-get install " + entry.getValue());
    }

    private static Optional<String> checkNetworkPlugins() {
        return Files.isExecutable(Path.of("/usr/lib/cni/bridge"))
                ? Optional.empty()
                : Optional.of("/usr/lib/cni/bridge is missing; Debian: apt-get install containernetworking-plugins");
    }

    /** containerd needs overlayfs, the kubelet reads the kernel log, and kube-proxy uses the nftables modules. */
    private static Optional<String> checkKernel() {
        return KernelFeature.findMissing(
                KernelFeature.OVERLAYFS,
                KernelFeature.KERNEL_LOG,
                KernelFeature.NF_TABLES,
                KernelFeature.NFT_CT,
                KernelFeature.NFT_FIB,
                KernelFeature.NFT_MASQ,
                KernelFeature.NFT_NAT,
                KernelFeature.NFT_NUMGEN,
                KernelFeature.NFT_REJECT);
    }

    /** The nodes keep their containers' writable layers there, and overlayfs rejects a layer on another overlayfs. */
    private static Optional<String> checkTemporaryDirectory() {
        Path directory = Path.of(System.getProperty("java.io.tmpdir"));
        try {
            return Files.getFileStore(directory).type().equals("overlay")
                    ? Optional.of(directory + " is on overlayfs, which containerd cannot use; mount a volume there")
                    : Optional.empty();
        } catch (IOException e) {
            // The type is unknown, for example in a chroot. If it is unsuitable, containerd reports that.
            return Optional.empty();
        }
    }
}
