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
 * The ways from MetalLB to this project by the commands of docs/guides/migration.md, while a client uses the Service all the time. MetalLB's objects are there as
 * its chart or its manifests lay them out; the programs in them are this project's, which gossip and answer in the same manner, though its controller
 * knows the Lease. Each way begins and ends without either installed. One thread.
 */
public final class ChangeOvers {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** A line with this is for each node, one after the other. */
    private static final String NODE = "NODE";

    private final Cluster cluster;
    private final Installation installation;
    private final Path folder;

    /** With the files that the page speaks of. */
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

    /** From MetalLB's chart: an upgrade of the release. */
    public Disturbance upgrade() {
        installation.helm().run("install", "metallb", original(), "-n", Installation.NAMESPACE, "--create-namespace");
        return watch("metallb-", () -> type(block("chart")));
    }

    /** From MetalLB's manifests at once. */
    public Disturbance replace() {
        applyManifests();
        return watch("", () -> type(block("manifests")));
    }

    /** From MetalLB's manifests, one node after the other. */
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

    /** @param prefix of the names of what is there before */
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

    /** Runs commands as a person at this machine. */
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

    /** What stands on the page below a mark, with the chart of the project's folder in place of the published one. */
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
