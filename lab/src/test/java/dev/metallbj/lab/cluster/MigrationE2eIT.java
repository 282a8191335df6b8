package dev.metallbj.lab.cluster;

import static dev.metallbj.lab.cluster.product.Installation.NAMESPACE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.chart.DocumentedCommands;
import dev.metallbj.lab.chart.Helm;
import dev.metallbj.lab.cluster.product.DisruptionReport;
import dev.metallbj.lab.cluster.product.Disruptions;
import dev.metallbj.lab.demo.Check;
import dev.metallbj.lab.project.BuildScript;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the commands of docs/guides/migration.md and docs/guides/migration-to-helm.md under traffic. A client that has
 * resolved the IP loses no request, and only replacing everything at once delays new clients.
 *
 * <p>MetalLB's objects are laid out as its chart or manifests create them, but they run this project's components.
 * Those gossip and announce in the same way, although this controller uses the Lease.
 */
@NeedsCluster
@Tag("slow")
class MigrationE2eIT {
    /** On a busy machine, ARP requests can go unanswered briefly even without a migration. */
    private static final Duration MAX_BRIEF_OUTAGE = Duration.ofSeconds(1);

    private static final Duration MAX_RESTART_OUTAGE = Duration.ofSeconds(20);
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String METALLB_CHART =
            ProjectFiles.get("lab/cluster/original").toString();

    /** The image of {@link #METALLB_CHART}, without the registry. */
    private static final String METALLB_IMAGE = "original/metallb-java:" + ProjectFiles.version();

    @AutoClose
    private static UserCluster user;

    @TempDir
    Path directory = Path.of("");

    @BeforeAll
    static void start() {
        user = new UserCluster(3);
        user.registry().push(ProjectFiles.image(), METALLB_IMAGE);
    }

    @AfterEach
    void reset() {
        user.reset();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void upgradingMetalLbsChartLosesNoRequestAndCanBeRolledBack(int helm) {
        DocumentedCommands commands = installChartAndPrepare(helm);
        DisruptionReport seen = migrate(commands, helm, () -> commands.run("chart", helm));

        commands.run("back to the chart", helm);
        awaitRollouts("metallb-");
        user.awaitService();
        commands.run("compare IPs", helm);
        assertEquals(Set.of(Registry.ADDRESS + "/" + METALLB_IMAGE), user.images());
        assertNothingLost(seen, MAX_BRIEF_OUTAGE);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void pausingBetweenNodesLosesNoRequestAndFinishingRestartsNoPod(int helm) {
        DocumentedCommands commands = installChartAndPrepare(helm);
        DisruptionReport seen = migrate(commands, helm, () -> {
            List<String> speakers = podNames("speaker");
            commands.run("paused chart", helm);
            assertEquals(speakers, podNames("speaker"));
            forEachNode(commands, "replace one speaker", helm);
        });

        List<String> pods = podNames("");
        assertTrue(roles().contains("-migration"));
        commands.run("chart", helm);
        commands.run("verify migration", helm);
        assertEquals(pods, podNames(""));
        assertFalse(roles().contains("-migration"));
        assertEquals(
                "RollingUpdate",
                kubectl("get", "daemonset/metallb-speaker", "-o=jsonpath={.spec.updateStrategy.type}"));
        assertNothingLost(seen, MAX_BRIEF_OUTAGE);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void replacingTheManifestsAtOnceLosesNoRequest(int helm) throws IOException {
        DocumentedCommands commands = applyManifestsAndPrepare(helm);
        DisruptionReport seen = migrate(commands, helm, () -> commands.run("manifests", helm));
        commands.run("remove accounts", helm);
        assertNothingLost(seen, MAX_RESTART_OUTAGE);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void replacingTheManifestsNodeByNodeLosesNoRequest(int helm) throws IOException {
        DocumentedCommands commands = applyManifestsAndPrepare(helm);
        commands.save("shared key", "values.yaml");
        commands.save("migration-values", "migration-values.yaml");
        DisruptionReport seen = migrate(commands, helm, () -> {
            commands.run("install beside", helm);
            commands.run("patch MetalLB", helm);
            forEachNode(commands, "label one node", helm);
            commands.run("remove MetalLB", helm);
        });
        assertNothingLost(seen, MAX_BRIEF_OUTAGE);
    }

    /** The registry path {@code other} has an image without the speaker, and {@code missing} has none. */
    @ParameterizedTest
    @CsvSource({"missing, ImagePullBackOff", "other, StartError"})
    void theImageCheckDoesNotPassWithAnUnusableImage(String path, String reason) {
        user.registry()
                .push(
                        BuildScript.run("lab/cluster/images/build.sh").resolve("echo.tar"),
                        "other/metallb-java:" + ProjectFiles.version());
        kubectl("create", "namespace", NAMESPACE);
        DocumentedCommands commands = new DocumentedCommands(kubeconfig(), directory, Registry.ADDRESS + "/" + path);
        commands.run("add image", 3);
        CompletableFuture<String> check = CompletableFuture.supplyAsync(() -> commands.run("check image", 3));
        Check.await(
                TIMEOUT,
                reason + " in the Pods' description",
                () -> kubectl("describe", "pods", "-l", "app=image-check"),
                description -> description.contains(reason));

        // Deleting the DaemonSet ends the command before its timeout.
        assertFalse(check.isDone());
        kubectl("delete", "daemonset/image-check");
        assertThrows(CompletionException.class, check::join);
    }

    private DocumentedCommands installChartAndPrepare(int helm) {
        (helm == 4 ? Helm.version4(directory, kubeconfig()) : Helm.of(directory, kubeconfig()))
                .run("install", "metallb", METALLB_CHART, "-n", NAMESPACE, "--create-namespace");
        DocumentedCommands commands = user.commands(directory);
        commands.run("save values", helm);
        prepare(commands, helm, "metallb-");
        return commands;
    }

    private DocumentedCommands applyManifestsAndPrepare(int helm) throws IOException {
        String rendered = Helm.withoutCluster(directory)
                .run("template", "metallb", METALLB_CHART, "-n", NAMESPACE, "--set", "layout=manifests");
        kubectl(
                "apply",
                "-f",
                Files.writeString(directory.resolve("metallb-native.yaml"), rendered)
                        .toString());
        DocumentedCommands commands = user.commands(directory);
        prepare(commands, helm, "");
        return commands;
    }

    /** Waits until MetalLB serves the Service, and prepares the migration. */
    private static void prepare(DocumentedCommands commands, int helm, String workloadPrefix) {
        awaitRollouts(workloadPrefix);
        user.installation().applyPool();
        user.awaitService();
        commands.run("record IPs", helm);
        commands.run("add image", helm);
        commands.run("check image", helm);
    }

    /** Runs a procedure under traffic, and verifies its result. */
    private static DisruptionReport migrate(DocumentedCommands commands, int helm, Runnable procedure) {
        String ip = user.installation().awaitAddress();
        DisruptionReport seen = new Disruptions(user.cluster(), user.installation(), ip).measure(() -> {
            procedure.run();
            // kubectl cannot wait for a DaemonSet with OnDelete.
            if (kubectl("get", "daemonset/metallb-speaker", "-o=jsonpath={.spec.updateStrategy.type}")
                    .equals("RollingUpdate")) {
                commands.run("verify migration", helm);
            }
            user.installation().awaitAnnouncer(ip);
        });
        commands.run("compare IPs", helm);
        assertEquals(Set.of(UserCluster.IMAGE), user.images());
        return seen;
    }

    private static void forEachNode(DocumentedCommands commands, String marker, int helm) {
        for (ClusterNode node : user.cluster().nodes()) {
            commands.runForNode(marker, helm, node.name());
            Check.await(
                    TIMEOUT,
                    "a new speaker on " + node,
                    () -> user.installation().isReady("speaker", node),
                    ready -> ready);
        }
    }

    private static void awaitRollouts(String prefix) {
        kubectl("rollout", "status", "--timeout=4m", "deployment/" + prefix + "controller");
        kubectl("rollout", "status", "--timeout=4m", "daemonset/" + prefix + "speaker");
    }

    private static List<String> podNames(String part) {
        return user.pods().stream()
                .map(pod -> pod.getMetadata().getName())
                .filter(name -> name.contains(part))
                .toList();
    }

    private static String roles() {
        return kubectl("get", "clusterroles,clusterrolebindings,roles,rolebindings", "-o=name");
    }

    private static Path kubeconfig() {
        return user.cluster().apiServer().kubeconfig();
    }

    /** Runs kubectl in the release's namespace. */
    private static String kubectl(String... arguments) {
        return user.installation()
                .kubectl(Stream.concat(Stream.of("-n", NAMESPACE), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private static void assertNothingLost(DisruptionReport seen, Duration maxOutage) {
        System.out.println("migration: " + seen + "; took " + seen.took().toSeconds() + " s");
        assertTrue(seen.lostNothing() && seen.outage().compareTo(maxOutage) < 0, seen::toString);
    }
}
