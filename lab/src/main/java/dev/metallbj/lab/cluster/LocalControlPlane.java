package dev.metallbj.lab.cluster;

import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.process.Processes;
import java.nio.file.Path;
import java.util.List;

/** Runs etcd, kube-apiserver, kube-controller-manager and kube-scheduler in the segment's namespace. Thread-safe. */
final class LocalControlPlane {
    /** The users of the Kubernetes components, as the built-in role bindings name them. */
    static final String PROXY = "system:kube-proxy";

    private static final String CONTROLLER_MANAGER = "system:kube-controller-manager";
    private static final String SCHEDULER = "system:kube-scheduler";

    private final LocalApiServer apiServer;
    private final Child controllerManager;
    private final Child scheduler;

    private LocalControlPlane(LocalApiServer apiServer, Child controllerManager, Child scheduler) {
        this.apiServer = apiServer;
        this.controllerManager = controllerManager;
        this.scheduler = scheduler;
    }

    /**
     * Starts the control plane and waits until the API is ready.
     *
     * @param binaries the directory of the Kubernetes binaries
     * @param nodes the names of the nodes that may join
     */
    static LocalControlPlane start(
            NetworkSegment segment, Processes processes, Path binaries, List<String> nodes, NodeTimers timers) {
        LocalApiServer.Builder builder = LocalApiServer.builder()
                .forKubelets()
                .clusterIps(PodNetwork.on(segment).clusterIps())
                .user(CONTROLLER_MANAGER)
                .user(SCHEDULER)
                .user(PROXY);
        nodes.forEach(node -> builder.user(ClusterNode.user(node), "system:nodes"));
        LocalApiServer apiServer = builder.startOn(segment, processes);
        Child controllerManager = processes.start(Command.of(
                        "kube-controller-manager",
                        List.of(
                                binaries.resolve("kube-controller-manager").toString(),
                                "--kubeconfig=" + apiServer.kubeconfig(CONTROLLER_MANAGER),
                                "--use-service-account-credentials=true",
                                "--service-account-private-key-file=" + apiServer.serviceAccountKey(),
                                "--root-ca-file=" + apiServer.certificateFile(),
                                "--leader-elect=false",
                                "--node-monitor-period=" + timers.monitorPeriod,
                                "--node-monitor-grace-period=" + timers.gracePeriod))
                .in(segment.namespace()));
        Child scheduler = processes.start(Command.of(
                        "kube-scheduler",
                        List.of(
                                binaries.resolve("kube-scheduler").toString(),
                                "--kubeconfig=" + apiServer.kubeconfig(SCHEDULER),
                                "--leader-elect=false"))
                .in(segment.namespace()));
        return new LocalControlPlane(apiServer, controllerManager, scheduler);
    }

    LocalApiServer apiServer() {
        return apiServer;
    }

    /**
     * Checks that the controller manager and the scheduler are running.
     *
     * @throws IllegalStateException if one has exited; the message includes the end of its log
     */
    void check() {
        for (Child child : List.of(controllerManager, scheduler)) {
            if (!child.isAlive()) {
                throw new IllegalStateException(
                        child + " has exited; the end of " + child.log() + ":\n" + child.logTail(10));
            }
        }
    }
}
