package dev.metallbj.lab.router;

import dev.metallbj.lab.cluster.LocalCluster;
import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import java.time.Duration;

/** Runs FRR next to a real cluster, and creates the resources that peer the nodes with it, using a password and BFD. */
public final class ClusterRouter {
    private final Frr frr;

    public ClusterRouter(LocalCluster cluster, Installation installation) {
        frr = new Frr(new Processes(cluster.run()), cluster.segment().addClient("router", 10));
        frr.startWithBfd(text -> text + " neighbor nodes password s3cret\n");
        installation.kubectl(
                "apply",
                "-n",
                Installation.NAMESPACE,
                "-f",
                ProjectFiles.get("lab/cluster/bgp.yaml").toString());
    }

    /** Waits until this number of nodes announce the IP, each with BFD up. */
    public void awaitNodes(String ip, int count) {
        Await.require(
                Duration.ofMillis(300),
                BgpLab.TIMEOUT,
                () -> frr.routes(ip + "/32").size() == count && frr.bfdSessionsUp() == count,
                () -> "not " + count + " paths:\n" + frr.vtysh("show bgp summary", "show bfd peers brief"));
    }
}
