package dev.metallbj.lab.apiserver;

import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.BuildScript;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Locates the Kubernetes binaries. {@code lab/apiserver/build.sh} decides where they come from. Thread-safe.
 *
 * @param etcd the etcd server
 * @param apiServer kube-apiserver
 * @param kubectl kubectl
 */
public record Binaries(Path etcd, Path apiServer, Path kubectl) {
    private static final String SCRIPT = "lab/apiserver/build.sh";
    private static final Pattern OLD_ETCD = Pattern.compile("etcd Version: 3\\.([0-4]|5\\.(\\d|1[0-2]))\\b");
    private static final Map<Path, String> ETCD_VERSIONS = new ConcurrentHashMap<>();

    /**
     * Returns the binaries, and installs them first if they are missing. Progress goes to standard error.
     *
     * @throws IllegalStateException if they can be neither found nor installed
     */
    public static Binaries find() {
        return in(BuildScript.run(SCRIPT));
    }

    /** Returns the release that {@code $KUBERNETES} selects, such as {@code 1.30.14}, or empty for the default. */
    public static Optional<String> chosenVersion() {
        return Optional.ofNullable(System.getenv("KUBERNETES")).filter(version -> !version.isEmpty());
    }

    /**
     * Returns a directory that also has kube-controller-manager, kube-scheduler, kubelet and kube-proxy, and installs
     * them first if they are missing.
     *
     * @throws IllegalStateException if they can be neither found nor installed
     */
    public static Path cluster() {
        return BuildScript.run(SCRIPT, "--nodes");
    }

    /**
     * Returns whether etcd is 3.5.13 or later, whose watch progress notifications the API server needs to serve
     * consistent lists from its cache. Only {@code $KUBEBUILDER_ASSETS} and {@code $KUBERNETES} can select an older one.
     */
    public boolean etcdReportsWatchProgress() {
        String version = ETCD_VERSIONS.computeIfAbsent(etcd, path -> Commands.run(path.toString(), "--version"));
        return !OLD_ETCD.matcher(version).lookingAt();
    }

    private static Binaries in(Path directory) {
        return new Binaries(
                directory.resolve("etcd"), directory.resolve("kube-apiserver"), directory.resolve("kubectl"));
    }
}
