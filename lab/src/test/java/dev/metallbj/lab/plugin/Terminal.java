package dev.metallbj.lab.plugin;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.Relay;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Runs commands that a user has copied from the status page, with the real shell, kubectl and plugin. One thread. */
public final class Terminal {
    private static final Pattern COMMAND = Pattern.compile("`([^`]+)`");
    private static final Duration DELETION_TIMEOUT = Duration.ofSeconds(30);

    /** The port to which the API server forwards {@code logs} and {@code port-forward}, once it has found the Pod. */
    private static final String KUBELET_PORT = ":10250";

    private final Lab lab;
    private final List<String> tools;

    /** Creates a terminal that has these tools, in addition to those that the plugin requires. */
    public Terminal(Lab lab, String... tools) {
        this.lab = lab;
        this.tools = List.of(tools);
    }

    /** Returns the commands that the page offers to copy from a fix or a hint. */
    public static List<String> commandsIn(String text) {
        return COMMAND.matcher(text).results().map(match -> match.group(1)).toList();
    }

    /**
     * Runs a command, and asserts that it works. A kubectl command runs on the client, and any other on the first node.
     * The plugin may report a fault, and a command that needs a kubelet may fail to reach it, because the lab has none.
     */
    public Plugin.Result paste(String command) {
        Plugin.Result result = run(command);
        boolean reportsFault = command.startsWith("kubectl metallb ")
                && result.exit() == 1
                && result.err().isEmpty();
        assertTrue(result.exit() == 0 || reportsFault || result.err().contains(KUBELET_PORT), command + ": " + result);
        assertFalse(
                command.contains(" -l ") && (result.out() + result.err()).contains("No resources found"),
                "the selector matches nothing: " + command);
        return result;
    }

    private Plugin.Result run(String command) {
        boolean isKubectl = command.contains("kubectl ");
        Namespace host =
                (isKubectl ? lab.client().host() : lab.nodes().getFirst().host()).namespace();
        var page = new InetSocketAddress(InetAddress.getLoopbackAddress(), ComponentProcess.STATUS_PAGE_PORT);
        try (Relay outside = Relay.start(lab.segment().namespace(), page);
                Relay inside = Relay.startInside(host, outside.port());
                Plugin plugin =
                        Plugin.forwardingTo(inside.port(), lab.apiServer().kubeconfig(LocalApiServer.ADMIN))) {
            for (String tool : isKubectl ? tools : List.of(command.split(" ", 2)[0])) {
                plugin.install(tool);
            }
            // The only advice that opens an editor is to remove a finalizer.
            plugin.setVariable("KUBE_EDITOR", "sed -i /load-balancer-cleanup/d");
            Process shell = host.call(() -> plugin.startShell(command));
            if (command.contains(" delete pod ")) {
                var _ = Await.until(DELETION_TIMEOUT, () -> {
                    removeTerminatingPods();
                    return !shell.isAlive();
                });
            }
            return plugin.finish(shell);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Acts as the kubelet, for which {@code kubectl delete} waits. */
    private void removeTerminatingPods() {
        var pods = lab.kubernetes().pods().inNamespace(lab.namespace());
        pods.list().getItems().stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() != null)
                .forEach(pod -> pods.resource(pod).withGracePeriod(0).delete());
    }
}
