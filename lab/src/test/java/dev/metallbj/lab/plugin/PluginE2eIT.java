package dev.metallbj.lab.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.lab.cluster.Cluster;
import dev.metallbj.lab.cluster.ClusterNode;
import dev.metallbj.lab.cluster.Kubectl;
import dev.metallbj.lab.cluster.NeedsCluster;
import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.demo.Check;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** {@code kubectl metallb}, as a person types it, with a real kubelet between it and the controller. */
@NeedsCluster
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PluginE2eIT {
    private static final String SERVICE = Installation.SERVICE;
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path folder = Path.of("");

    private Optional<Cluster> started = Optional.empty();
    private Optional<Installation> installed = Optional.empty();
    private String ip = "";

    /** What a command printed, and its exit code. */
    private record Answer(int exit, String text) {
        void is(int expected, String... parts) {
            assertEquals(expected, exit, text);
            for (String part : parts) {
                assertTrue(text.contains(part), () -> part + " is not in\n" + text);
            }
        }
    }

    @BeforeAll
    void install() {
        Cluster cluster = Cluster.start(2, List.of(Installation.image()), _ -> {});
        started = Optional.of(cluster);
        Installation installation = new Installation(cluster);
        installed = Optional.of(installation);
        installation.applyService();
        installation.install();
        installation.applyPool();
        ip = installation.awaitAddress();
        installation.awaitAnnouncer(ip);
    }

    @AfterAll
    void takeDown() {
        started.ifPresent(Cluster::close);
    }

    private Cluster cluster() {
        return started.orElseThrow(() -> new IllegalStateException("the cluster did not start"));
    }

    private Installation installation() {
        return installed.orElseThrow(() -> new IllegalStateException("the installation failed"));
    }

    private ProcessBuilder command(String program, String... arguments) {
        List<String> argv = new ArrayList<>(List.of(program));
        argv.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(argv).redirectErrorStream(true);
        Kubectl kubectl = cluster().kubectl();
        builder.environment().put("KUBECONFIG", kubectl.kubeconfig().toString());
        builder.environment()
                .merge("PATH", kubectl.program().resolveSibling("").toString(), (path, own) -> own + ":" + path);
        return builder;
    }

    private static String plugin() {
        return ProjectFiles.get("plugin/kubectl-metallb").toString();
    }

    private static Answer run(ProcessBuilder command) throws IOException, InterruptedException {
        Process process = command.start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS), text);
        return new Answer(process.exitValue(), text);
    }

    private Answer ask(String... arguments) throws IOException, InterruptedException {
        Answer answer = run(command(plugin(), arguments));
        System.out.println("kubectl metallb " + String.join(" ", arguments) + "\n" + answer.text());
        return answer;
    }

    /** What speakers write, the controller learns a little later. */
    private Answer askUntil(String part, String... arguments) throws IOException, InterruptedException {
        Answer answer = ask(arguments);
        for (int i = 0; i < 20 && !answer.text().contains(part); i++) {
            Thread.sleep(Duration.ofSeconds(1));
            answer = ask(arguments);
        }
        return answer;
    }

    @Test
    @Order(1)
    void aSoundClusterHasNothingToComplainAbout() throws Exception {
        ask("doctor").is(0);
        ask("status").is(0, "node-a", "node-b");
    }

    @Test
    @Order(2)
    void anAddressHasAServiceANodeAndAMac() throws Exception {
        ClusterNode node = installation().awaitAnnouncer(ip);
        // A speaker tells of its interfaces some seconds after its start.
        askUntil("eth0", "who", ip)
                .is(
                        0,
                        "default/" + SERVICE,
                        node.name(),
                        "eth0",
                        cluster().client().arp(ip).getFirst().mac().toString());
        ask("why", SERVICE).is(0, node.name());
        ask("why", "nobody-knows-it").is(2, "nobody-knows-it");
    }

    @Test
    @Order(3)
    void whatWouldMoveGoesWhereMoveSendsIt() throws Exception {
        ClusterNode before = installation().awaitAnnouncer(ip);
        ClusterNode other = cluster().nodes().stream()
                .filter(node -> !node.equals(before))
                .findFirst()
                .orElseThrow();
        ask("what-if", before.name()).is(0, "default/" + SERVICE, other.name());
        ask("move", SERVICE, other.name()).is(0, other.name());
        installation().awaitAnnouncer(ip, other, Duration.ofSeconds(1));
        askUntil(before.name(), "history").is(0, "default/" + SERVICE, before.name(), other.name());
        ask("spread").is(0);
    }

    @Test
    @Order(4)
    void spreadChangesOnlyTheGivenNamespaceAndCommandsLeaveNoProcess() throws Exception {
        try (Plugin plugin = Plugin.with(cluster().kubectl())) {
            plugin.run("status").expect(0);
            String[] version = {"get", "service", SERVICE, "-o", "jsonpath={.metadata.resourceVersion}"};
            String before = installation().kubectl(version);
            plugin.run("spread -n kube-public").expect(0);
            assertEquals(before, installation().kubectl(version));
        }
    }

    @Test
    @Order(4)
    void programsGetJsonAndExitCodes() throws Exception {
        Answer answer = ask("who", ip, "-o", "json");
        answer.is(0);
        assertEquals(
                ip, new ObjectMapper().readTree(answer.text()).path("address").asText());
        ask("whoo", ip).is(2, "whoo");
        ask("who", "192.0.2.1;ls").is(2, "192.0.2.1;ls");
    }

    @Test
    @Order(5)
    void kubectlCompletesNames() throws Exception {
        Path link = Files.createSymbolicLink(folder.resolve("kubectl_complete-metallb"), Path.of(plugin()));
        assertEquals("status\nspread\n:4\n", run(command(link.toString(), "s")).text());
        assertEquals(
                SERVICE + "\n:4\n", run(command(link.toString(), "why", "my")).text());
        assertEquals(
                "node-a\nnode-b\n:4\n",
                run(command(link.toString(), "what-if", "")).text());
    }

    @Test
    @Order(6)
    void thePageOpensAndIsFoundAgainWhenTheControllerWasReplaced() throws Exception {
        Process process = command(plugin(), "ui", "--port", "17480").start();
        try (var lines = process.inputReader()) {
            String line = String.valueOf(lines.readLine());
            assertTrue(line.contains("http://localhost:17480/"), line);
            awaitPage();
            installation().kubectl("rollout", "restart", "deployment/metallb-controller", "-n", Installation.NAMESPACE);
            installation().kubectl("rollout", "status", "deployment/metallb-controller", "-n", Installation.NAMESPACE);
            awaitPage();
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
    }

    private static void awaitPage() {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://localhost:17480/")).build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            Check.await(
                    LIMIT,
                    "the page",
                    () -> {
                        try {
                            return client.send(request, BodyHandlers.ofString()).body();
                        } catch (IOException e) {
                            return "no answer: " + e.getMessage();
                        } catch (InterruptedException e) {
                            throw new IllegalStateException(e);
                        }
                    },
                    body -> body.contains("<html"));
        }
    }

    @Test
    @Order(7)
    void withoutAControllerItTellsWhatTheApiServerKnows() throws Exception {
        installation().kubectl("scale", "--replicas=0", "deployment/metallb-controller", "-n", Installation.NAMESPACE);
        installation()
                .kubectl(
                        "wait",
                        "--for=delete",
                        "pod",
                        "-l",
                        "app.kubernetes.io/component=controller",
                        "-n",
                        Installation.NAMESPACE);
        ask("status").is(1, "No controller answers", "metallb-speaker-", "speaker-node-a");
        ask("why", SERVICE).is(1, "No controller answers", ip, "metallb.io/Assigned");
        ask("who", ip).is(1, "No controller answers");
    }
}
