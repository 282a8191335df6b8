package dev.metallbj.lab.manual;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.lab.apiserver.Binaries;
import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.cluster.CommandLine;
import dev.metallbj.lab.run.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Applies examples with kubectl, to an API server with a running controller. Thread-safe; calls block. */
public final class ExampleRunner {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The API groups of other products, whose CRDs the lab does not have. */
    private static final Set<String> FOREIGN_GROUPS =
            Set.of("argoproj.io", "gateway.envoyproxy.io", "gateway.networking.k8s.io", "kustomize.config.k8s.io");

    private final LocalApiServer server;
    private final Map<String, String> environment;

    public ExampleRunner(LocalApiServer server) {
        this.server = server;
        this.environment = Map.of(
                "KUBECONFIG",
                server.kubeconfig().toString(),
                "PATH",
                Binaries.find().kubectl().getParent() + ":" + System.getenv("PATH"));
    }

    /**
     * Applies the objects. Services go last, after the controller has read all pools, so that their IPs are predictable.
     *
     * @throws IllegalStateException if an object is rejected, has an unknown field or causes a warning
     */
    public void apply(Example example) {
        Map<Boolean, List<JsonNode>> isService = example.objects().stream()
                .filter(object -> !FOREIGN_GROUPS.contains(
                        object.path("apiVersion").asText().split("/", 2)[0]))
                .collect(Collectors.partitioningBy(
                        object -> object.path("kind").asText().equals("Service")));
        apply(isService.getOrDefault(false, List.of()));
        assertTrue(Await.until(TIMEOUT, this::everyPoolHasAStatus), example + ": a pool has no status");
        apply(isService.getOrDefault(true, List.of()));
    }

    private void apply(List<JsonNode> objects) {
        if (!objects.isEmpty()) {
            run(
                    "kubectl apply --validate=strict --warnings-as-errors -f -",
                    objects.stream().map(JsonNode::toString).collect(Collectors.joining("\n")));
        }
    }

    private boolean everyPoolHasAStatus() {
        return server
                .client()
                .genericKubernetesResources("metallb.io/v1beta1", "IPAddressPool")
                .inAnyNamespace()
                .list()
                .getItems()
                .stream()
                .allMatch(pool -> pool.get("status") != null);
    }

    /** Runs the example's commands that have this prefix. */
    public void runCommands(Example example, String prefix) {
        example.text().lines().filter(line -> line.startsWith(prefix)).forEach(this::run);
    }

    /** Deletes all LoadBalancer Services and the configuration. */
    public void clear() {
        run("""
                kubectl delete services -A --field-selector spec.type=LoadBalancer --wait=false
                kubectl delete -n metallb-system --all --wait=false \
                  bgpadvertisements,l2advertisements,bgppeers,bfdprofiles,communities,ipaddresspools
                """);
    }

    /**
     * Runs shell commands and returns their output.
     *
     * @throws IllegalStateException if one fails
     */
    public String run(String commands) {
        return run(commands, "");
    }

    private String run(String commands, String input) {
        return CommandLine.run(Path.of("bash"), List.of("-ec", commands), input, environment, TIMEOUT);
    }
}
