package dev.metallbj.lab.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import dev.metallbj.lab.manual.Manual;
import dev.metallbj.lab.project.ProjectFiles;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Runs the manual's code blocks in a directory that stands for the user's clone. A block is selected by the marker
 * {@code <!-- tested: NAME -->} on the line before it. Only placeholders, such as the registry or a node, are
 * replaced. Not thread-safe; calls block.
 */
public final class DocumentedCommands {
    /** The manual's placeholder for the user's registry. */
    static final String PLACEHOLDER_REGISTRY = "registry.example/you";

    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private final Path kubeconfig;
    private final Path directory;
    private final String registry;
    private final Optional<KubernetesClient> withoutKubelets;

    /**
     * Runs the commands on an API server without kubelets, with {@link SimulatedRollouts}. {@code values.yaml} is as
     * the migration guide prepares it for a MetalLB with FRR.
     */
    DocumentedCommands(ChartCluster cluster, Path directory) {
        this(cluster.server().kubeconfig(), directory, PLACEHOLDER_REGISTRY, Optional.of(cluster.client()));
        append("values.yaml", "frrk8s: {enabled: false}\nspeaker: {frr: {enabled: true}}");
        run("add image", 3);
    }

    /**
     * Runs the commands with no files but the repository's.
     *
     * @param registry replaces the placeholder registry
     */
    public DocumentedCommands(Path kubeconfig, Path directory, String registry) {
        this(kubeconfig, directory, registry, Optional.empty());
    }

    private DocumentedCommands(
            Path kubeconfig, Path directory, String registry, Optional<KubernetesClient> withoutKubelets) {
        this.kubeconfig = kubeconfig;
        this.directory = directory;
        this.registry = registry;
        this.withoutKubelets = withoutKubelets;
        link("deploy", ProjectFiles.get("deploy"));
        useChart(ProjectFiles.get("helm/metallb"));
    }

    /** Makes {@code helm/metallb} another chart, as checking out another version does. */
    public void useChart(Path chart) {
        link("helm/metallb", chart);
    }

    private void link(String name, Path target) {
        try {
            Path link = directory.resolve(name);
            Files.createDirectories(link.getParent());
            Files.deleteIfExists(link);
            Files.createSymbolicLink(link, target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds a code block to the end of a file, which is created if it is missing. */
    public void save(String marker, String file) {
        append(file, block(marker).replace(PLACEHOLDER_REGISTRY, registry));
    }

    private void append(String file, String text) {
        try {
            Files.writeString(
                    directory.resolve(file), text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Runs a code block, and returns its output.
     *
     * @param helm the major version of the {@code helm} on the PATH
     * @throws AssertionError if a command fails; the message includes the output
     */
    public String run(String marker, int helm) {
        return runShell(block(marker), helm);
    }

    /** Like {@link #run}, with a node's name in place of {@code NODE}. */
    public String runForNode(String marker, int helm, String node) {
        return runReplacing(marker, helm, "NODE", node);
    }

    /** Like {@link #run}, with a replacement that the manual tells the reader to make. */
    public String runReplacing(String marker, int helm, String placeholder, String value) {
        return runShell(block(marker).replace(placeholder, value), helm);
    }

    private String runShell(String block, int helm) {
        String commands = block.replace(PLACEHOLDER_REGISTRY, registry);
        Path log = directory.resolve("output");
        ProcessBuilder shell = shell(commands, helm).redirectOutput(log.toFile());
        Optional<SimulatedRollouts> rollouts = withoutKubelets.map(SimulatedRollouts::new);
        try {
            Process process = shell.start();
            if (!process.waitFor(TIMEOUT)) {
                List<ProcessHandle> children = process.descendants().toList();
                process.destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
                fail(commands + "\ndid not exit within " + TIMEOUT.toSeconds() + " s\n" + Files.readString(log));
            }
            String output = Files.readString(log);
            return process.exitValue() == 0 ? output : fail(commands + "\n" + output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        } finally {
            rollouts.ifPresent(SimulatedRollouts::close);
        }
    }

    private ProcessBuilder shell(String commands, int version) {
        // As in a terminal, a failed command does not stop the next one. The script fails at its end instead.
        String script = """
                set -uo pipefail
                failed=0
                trap 'failed=1' ERR
                %s
                exit $(($? || failed))
                """.formatted(commands);
        ProcessBuilder shell = new ProcessBuilder("bash", "-c", script)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        shell.environment().put("KUBECONFIG", kubeconfig.toString());
        for (String home : List.of("CACHE", "CONFIG", "DATA")) {
            shell.environment()
                    .put("HELM_" + home + "_HOME", directory.resolve(home).toString());
        }
        Helm helm = version == 4 ? Helm.version4(directory, kubeconfig) : Helm.of(directory, kubeconfig);
        String tools =
                helm.executable().getParent() + ":" + ChartCluster.kubectlPath().getParent();
        shell.environment().merge("PATH", tools, (path, own) -> own + ":" + path);
        return shell;
    }

    /** Returns the content of the code block that follows a marker, which must occur once in the manual. */
    public static String block(String marker) {
        Pattern pattern =
                Pattern.compile("(?ms)<!-- tested: " + Pattern.quote(marker) + " -->\\n *```\\w*\\n(.*?)\\n *```$");
        List<String> blocks = new ArrayList<>();
        try {
            for (Path page : Manual.pages()) {
                pattern.matcher(Files.readString(page))
                        .results()
                        .forEach(block -> blocks.add(block.group(1).stripIndent()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertEquals(1, blocks.size(), "code blocks with the marker \"" + marker + "\"");
        return blocks.getFirst();
    }
}
