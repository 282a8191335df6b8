package dev.metallbj.lab.chart;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs the commands of docs/guides/migration.md, with the files that the guide refers to. It uses the local chart
 * instead of a registry, and omits waiting for Pods, because none run here.
 */
final class DocumentedCommands {
    private static final int TIMEOUT_SECONDS = 60;

    private final ChartCluster cluster;
    private final Path folder;

    DocumentedCommands(ChartCluster cluster, Path folder) {
        this.cluster = cluster;
        this.folder = folder;
        try {
            Files.createSymbolicLink(folder.resolve("helm"), ProjectFiles.get("helm"));
            Files.createSymbolicLink(folder.resolve("deploy"), ProjectFiles.get("deploy"));
            Files.writeString(
                    folder.resolve("values.yaml"), "{frrk8s: {enabled: false}, speaker: {frr: {enabled: true}}}\n");
            Files.writeString(folder.resolve("migration-values.yaml"), block("migration-values", "yaml"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Runs the code block that follows a marker.
     *
     * @param helm the major version; Helm 4 gets the extra flag that the guide describes
     */
    void run(String marker, int helm) {
        String commands = block(marker, "")
                .replaceAll("oci://\\S+/metallb\\b", "helm/metallb")
                .replace(" --wait --timeout 10m", "")
                .replace("NODE", "node-1")
                .replace("--take-ownership", helm == 4 ? "--take-ownership --force-conflicts" : "--take-ownership");
        Path log = folder.resolve("output");
        ProcessBuilder shell = new ProcessBuilder("bash", "-euo", "pipefail", "-c", commands)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        shell.environment().put("KUBECONFIG", cluster.server().kubeconfig().toString());
        for (String home : List.of("CACHE", "CONFIG", "DATA")) {
            shell.environment()
                    .put("HELM_" + home + "_HOME", folder.resolve(home).toString());
        }
        shell.environment()
                .merge(
                        "PATH",
                        cluster.helm(helm).executable().getParent() + ":"
                                + ChartCluster.kubectlPath().getParent(),
                        (path, own) -> own + ":" + path);
        try {
            Process process = shell.start();
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
                process.destroyForcibly();
                fail(commands + "\n" + Files.readString(log));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static String block(String marker, String language) {
        try {
            String page = Files.readString(ProjectFiles.get("docs/guides/migration.md"));
            String begin = "<!-- tested: " + marker + " -->\n```" + language + "\n";
            int start = page.indexOf(begin);
            assertTrue(start >= 0, begin);
            return page.substring(start + begin.length(), page.indexOf("\n```", start + begin.length()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
