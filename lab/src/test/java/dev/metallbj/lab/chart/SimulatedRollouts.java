package dev.metallbj.lab.chart;

import static dev.metallbj.lab.chart.ChartCluster.SYSTEM;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Reports the rollouts on a bare API server as finished, so that commands that wait for them can run. It starts no Pod.
 * A Deployment with an image from {@code localhost} fails, because nodes cannot pull the chart's default image. One
 * thread writes the statuses until {@link #close}.
 */
final class SimulatedRollouts implements AutoCloseable {
    private final KubernetesClient client;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> syncing;

    SimulatedRollouts(KubernetesClient client) {
        this.client = client;
        syncing = thread.scheduleWithFixedDelay(this::sync, 0, 200, TimeUnit.MILLISECONDS);
    }

    private void sync() {
        try {
            client.apps().daemonSets().inNamespace(SYSTEM).list().getItems().forEach(this::sync);
            client.apps().deployments().inNamespace(SYSTEM).list().getItems().forEach(this::sync);
        } catch (KubernetesClientException e) {
            // A workload can be deleted between the list and the write.
            if (e.getCode() != 404) {
                throw e;
            }
        }
    }

    private void sync(DaemonSet daemonSet) {
        Long generation = daemonSet.getMetadata().getGeneration();
        if (!generation.equals(daemonSet.getStatus().getObservedGeneration())) {
            writeStatus(daemonSet, "{\"observedGeneration\": %d}".formatted(generation));
        }
    }

    private void sync(Deployment deployment) {
        Long generation = deployment.getMetadata().getGeneration();
        if (generation.equals(deployment.getStatus().getObservedGeneration())) {
            return;
        }
        var spec = deployment.getSpec();
        if (spec.getTemplate().getSpec().getContainers().getFirst().getImage().startsWith("localhost/")) {
            writeStatus(deployment, """
                    {"observedGeneration": %d,
                     "conditions": [{"type": "Progressing", "status": "False", "reason": "ProgressDeadlineExceeded"}]}
                    """.formatted(generation));
            return;
        }
        // Helm 3 counts the ready Pods in the ReplicaSet's status.
        writeStatus(
                client.resource(replicaSet(deployment)).create(),
                "{\"observedGeneration\": 1, \"replicas\": %1$d, \"readyReplicas\": %1$d}"
                        .formatted(spec.getReplicas()));
        writeStatus(deployment, """
                {"observedGeneration": %1$d, "replicas": %2$d, "updatedReplicas": %2$d, "readyReplicas": %2$d,
                 "availableReplicas": %2$d, "conditions": [{"type": "Available", "status": "True"},
                   {"type": "Progressing", "status": "True", "reason": "NewReplicaSetAvailable"}]}
                """.formatted(generation, spec.getReplicas()));
    }

    private static ReplicaSet replicaSet(Deployment deployment) {
        var spec = deployment.getSpec();
        ReplicaSet replicaSet = new ReplicaSetBuilder()
                .withNewMetadata()
                .withGenerateName(deployment.getMetadata().getName() + "-")
                .withNamespace(SYSTEM)
                .withLabels(spec.getTemplate().getMetadata().getLabels())
                .endMetadata()
                .withNewSpec()
                .withReplicas(spec.getReplicas())
                .withSelector(spec.getSelector())
                .withTemplate(spec.getTemplate())
                .endSpec()
                .build();
        replicaSet.addOwnerReference(deployment).setController(true);
        return replicaSet;
    }

    private void writeStatus(HasMetadata workload, String status) {
        client.resource(workload)
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": " + status + "}");
    }

    /** Stops the thread, and throws the exception that ended it earlier, if any. */
    @Override
    public void close() {
        thread.close();
        if (syncing.state() == Future.State.FAILED) {
            throw new IllegalStateException("a workload's status could not be written", syncing.exceptionNow());
        }
    }
}
