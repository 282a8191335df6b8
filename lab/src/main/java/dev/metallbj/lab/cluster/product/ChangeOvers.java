package dev.metallbj.lab.cluster.product;

import dev.metallbj.lab.cluster.Cluster;
import dev.metallbj.lab.cluster.ClusterNode;
import dev.metallbj.lab.cluster.CommandLine;
import dev.metallbj.lab.demo.Check;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the migration procedures of docs/guides/migration.md while a client continuously uses the Service.
 *
 * <p>MetalLB's objects are laid out as its chart or manifests create them, but they run this project's components.
 * Those gossip and announce in the same way, although this controller uses the Lease. Each procedure begins and ends
 * with nothing installed. Not thread-safe.
 */
public final class ChangeOvers {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** A command that contains this placeholder runs for each node in turn. */
    private static final String NODE = "NODE";

    private final Cluster cluster;
    private final Installation installation;
    private final Path folder;

    /** Creates the files that the guide refers to. */
    public ChangeOvers(Cluster cluster, Installation installation) {
        this.cluster = cluster;
        this.installation = installation;
        try {
            folder = Files.createDirectory(cluster.run().folder().resolve("user"));
            Files.createSymbolicLink(folder.resolve("helm"), ProjectFiles.get("helm"));
            Files.writeString(folder.resolve("values.yaml"), "{}\n");
            Files.writeString(folder.resolve("migration-values.yaml"), block("migration-values"));
        } catch (IOException e) {
            throw new UncheckedIOException("the user's folder", e);
        }
    }

    /** Migrates from MetalLB's chart by upgrading the release. */
    public Disturbance upgrade() {
        installation.helm().run("install", "metallb", original(), "-n", Installation.NAMESPACE, "--create-namespace");
        return watch("metallb-", () -> type(block("chart")));
    }

    /** Migrates from MetalLB's manifests in one step. */
    public Disturbance replace() {
        applyManifests();
        return watch("", () -> type(block("manifests")));
    }

    /** Migrates from MetalLB's manifests one node at a time. */
    public Disturbance nodeByNode() {
        applyManifests();
        Disturbance seen = watch("", () -> {
            String commands = block("nodes");
            String each = commands.lines()
                    .filter(line -> line.contains(NODE))
                    .findFirst()
                    .orElseThrow();
            type(commands.substring(0, commands.indexOf(each)));
            for (ClusterNode node : cluster.nodes()) {
                type(each.replace(NODE, node.name()));
                Check.await(
                        LIMIT, "a new speaker on " + node, () -> installation.isReady("speaker", node), ready -> ready);
            }
            type(commands.substring(commands.indexOf(each) + each.length()));
        });
        type("kubectl label nodes --all example.com/metallb-java-");
        return seen;
    }

    /**
     * @param prefix the name prefix of MetalLB's workloads
     */
    private Disturbance watch(String prefix, Disturbances.Deed deed) {
        type("kubectl -n metallb-system rollout status --timeout=60s deployment/" + prefix + "controller");
        type("kubectl -n metallb-system rollout status --timeout=60s daemonset/" + prefix + "speaker");
        installation.applyPool();
        String ip = installation.awaitAddress();
        installation.awaitAnnouncer(ip);
        Disturbances disturbances = new Disturbances(cluster, installation, ip);
        Disturbance seen = disturbances.measure(() -> {
            deed.run();
            disturbances.awaitPods();
            installation.awaitAnnouncer(ip);
        });
        Check.equal("the address", Optional.of(ip), installation.address());
        installation.uninstall();
        return seen;
    }

    private void applyManifests() {
        String rendered = installation
                .helm()
                .run("template", "metallb", original(), "-n", Installation.NAMESPACE, "--set", "layout=manifests");
        CommandLine.run(cluster.kubectl().program(), List.of("apply", "-f", "-"), rendered, environment(), LIMIT);
    }

    private static String original() {
        return ProjectFiles.get("lab/cluster/original").toString();
    }

    /** Runs shell commands as a user would. */
    private String type(String commands) {
        String inFolder = "cd '" + folder + "'\n" + commands;
        return CommandLine.run(
                Path.of("/bin/bash"), List.of("-euo", "pipefail", "-c", inFolder), "", environment(), LIMIT);
    }

    private Map<String, String> environment() {
        return Map.of(
                "KUBECONFIG",
                cluster.apiServer().kubeconfig().toString(),
                "HELM_CACHE_HOME",
                folder.toString(),
                "HELM_CONFIG_HOME",
                folder.toString(),
                "HELM_DATA_HOME",
                folder.toString(),
                "PATH",
                cluster.kubectl().program().getParent() + ":"
                        + installation.helm().program().getParent() + ":" + System.getenv("PATH"));
    }

    /** Returns the code block after a marker in the guide, with the local chart in place of the published one. */
    private static String block(String mark) {
        try {
            String page = Files.readString(ProjectFiles.get("docs/guides/migration.md"));
            int start = page.indexOf("<!-- tested: " + mark + " -->");
            Check.that(start >= 0, "a block \"" + mark + "\" in docs/guides/migration.md", "none");
            int begin = page.indexOf('\n', page.indexOf("```", start)) + 1;
            return page.substring(begin, page.indexOf("\n```", begin))
                    .replaceAll("oci://\\S+/metallb\\b", "helm/metallb");
        } catch (IOException e) {
            throw new UncheckedIOException("docs/guides/migration.md", e);
        }
    }
}
