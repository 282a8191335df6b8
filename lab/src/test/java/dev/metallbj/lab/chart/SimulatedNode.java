package dev.metallbj.lab.chart;

import static dev.metallbj.lab.chart.ChartCluster.SYSTEM;

import dev.metallbj.controller.Controller;
import dev.metallbj.lab.apiserver.Binaries;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.run.Run;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Adds one node to a {@link ChartCluster}, with the real scheduler and workload controllers, so that rollouts proceed.
 *
 * <p>A thread takes the place of the kubelet. It runs this project's controller in this JVM and reports its readiness.
 * A Pod with the tag {@link #MISSING_TAG} never starts, and every other Pod is ready at once.
 */
final class SimulatedNode implements AutoCloseable {
    static final String MISSING_TAG = "missing";

    private static final String READY = """
            {"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}""";

    private final ChartCluster cluster;
    private final Run run = Run.begin();
    private final Map<String, Controller> controllers = new HashMap<>();
    private final ScheduledExecutorService kubelet = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> syncing;

    /** @param moreControllers the controllers of kube-controller-manager to run beside those of the workloads */
    SimulatedNode(ChartCluster cluster, String... moreControllers) {
        this.cluster = cluster;
        List<String> names = new ArrayList<>(List.of("deployment", "replicaset", "daemonset"));
        names.addAll(List.of(moreControllers));
        start("kube-controller-manager", "--controllers=" + String.join(",", names));
        start("kube-scheduler");
        cluster.kubectl("create", "-f", Charts.file(run.directory(), """
                apiVersion: v1
                kind: Node
                metadata: {name: node-1, labels: {kubernetes.io/os: linux, kubernetes.io/hostname: node-1}}
                status: {allocatable: {pods: 10}, capacity: {pods: 10}}
                """));
        cluster.kubectl("taint", "node", "node-1", "node.kubernetes.io/not-ready-");
        syncing = kubelet.scheduleWithFixedDelay(this::syncPods, 0, 200, TimeUnit.MILLISECONDS);
    }

    private void start(String program, String... flags) {
        List<String> command = new ArrayList<>(List.of(
                Binaries.cluster().resolve(program).toString(),
                "--kubeconfig=" + cluster.server().kubeconfig(),
                "--leader-elect=false",
                "--secure-port=0"));
        command.addAll(List.of(flags));
        new Processes(run).start(Command.of(program, command));
    }

    private void syncPods() {
        try {
            cluster.client().pods().inNamespace(SYSTEM).list().getItems().forEach(this::sync);
        } catch (KubernetesClientException e) {
            // A Pod can be deleted between the list and the write.
            if (e.getCode() != 404) {
                throw e;
            }
        }
    }

    private void sync(Pod pod) {
        String name = pod.getMetadata().getName();
        var resource = cluster.client().pods().inNamespace(SYSTEM).withName(name);
        if (pod.isMarkedForDeletion()) {
            Optional.ofNullable(controllers.remove(name)).ifPresent(Controller::close);
            resource.withGracePeriod(0).delete();
        } else if (pod.getSpec().getNodeName() != null && !Readiness.isPodReady(pod) && startAndProbe(pod)) {
            resource.subresource("status").patch(PatchContext.of(PatchType.STRATEGIC_MERGE), READY);
        }
    }

    private boolean startAndProbe(Pod pod) {
        Container container = pod.getSpec().getContainers().getFirst();
        if (container.getImage().endsWith(":" + MISSING_TAG)) {
            return false;
        }
        if (!container.getName().equals("controller") || !container.getImage().contains("metallb-java")) {
            return true;
        }
        return controllers
                .computeIfAbsent(pod.getMetadata().getName(), name -> cluster.startController(container, name))
                .health()
                .readinessFailures()
                .isEmpty();
    }

    /** Stops everything, and throws the exception that ended the kubelet's thread, if any. */
    @Override
    public void close() {
        kubelet.close();
        controllers.values().forEach(Controller::close);
        run.close();
        if (syncing.state() == Future.State.FAILED) {
            throw new IllegalStateException("the simulated kubelet failed", syncing.exceptionNow());
        }
    }
}
