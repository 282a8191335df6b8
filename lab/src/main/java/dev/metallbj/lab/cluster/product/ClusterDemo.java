package dev.metallbj.lab.cluster.product;

import dev.metallbj.lab.cluster.ClusterNode;
import dev.metallbj.lab.cluster.ClusterRequirements;
import dev.metallbj.lab.cluster.LocalCluster;
import dev.metallbj.lab.demo.Check;
import dev.metallbj.lab.demo.Durations;
import dev.metallbj.lab.demo.InterruptHandler;
import dev.metallbj.lab.demo.Screen;
import dev.metallbj.lab.demo.Screen.Style;
import dev.metallbj.lab.demo.StepFailedException;
import dev.metallbj.lab.demo.StepRunner;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Implements {@code make cluster}. It installs the image and chart on a real cluster, and checks what clients observe
 * during drains, node failures and upgrades.
 *
 * <p>With {@code --keep}, it skips the disruptions and keeps the cluster up until Enter is pressed. The exit code is 0
 * if all steps pass, 1 if one fails, 2 for a missing prerequisite or an invalid argument, and 130 on Ctrl-C. The
 * cluster is always removed.
 */
public final class ClusterDemo {
    private static final String KEEP = "--keep";
    private static final int NODES = 3;
    private static final Duration EXPECTED_STARTUP_TIME = Duration.ofSeconds(40);

    private final Screen screen;
    private final StepRunner runner;

    private ClusterDemo(Screen screen) {
        this.screen = screen;
        this.runner = new StepRunner(screen);
    }

    /**
     * Runs all steps and exits the JVM.
     *
     * @param args empty or {@code --keep}
     */
    public static void main(String[] args) {
        System.exit(run(List.of(args)));
    }

    private static int run(List<String> args) {
        Optional<String> problem = args.stream()
                .filter(arg -> !arg.equals(KEEP))
                .findFirst()
                .map(arg -> "unknown argument \"" + arg + "\"; the only option is " + KEEP)
                .or(() -> ClusterRequirements.check().map(reason -> "cannot run on this machine: " + reason));
        if (problem.isPresent()) {
            System.err.println("cluster: " + problem.get());
            return 2;
        }
        return new ClusterDemo(Screen.onStandardOutput()).runSteps(args.contains(KEEP));
    }

    private int runSteps(boolean keep) {
        try (var _ = InterruptHandler.silences(screen);
                LocalCluster cluster = open()) {
            Installation installation = new Installation(cluster);
            String ip = install(installation);
            if (keep) {
                keep(cluster, installation, ip);
            } else {
                runDisruptions(cluster, installation, ip);
                runner.step("Remove the cluster", () -> {
                    cluster.run().close();
                    return "everything was removed";
                });
            }
            screen.print(Style.GOOD, "Done in " + Durations.seconds(runner.elapsed()) + "; all steps passed.");
            return 0;
        } catch (StepFailedException e) {
            screen.print(Style.BAD, "A step failed. The cluster was removed.");
            return 1;
        }
    }

    private LocalCluster open() {
        return runner.step(
                "Start a cluster: a control plane, " + NODES
                        + " nodes with kubelet and containerd, and a client on their segment",
                () -> {
                    long begin = System.nanoTime();
                    LocalCluster cluster = LocalCluster.start(NODES, List.of(Installation.image()), runner::print);
                    Duration took = Duration.ofNanos(System.nanoTime() - begin);
                    if (took.compareTo(EXPECTED_STARTUP_TIME) > 0) {
                        runner.print("slower than the " + Durations.seconds(EXPECTED_STARTUP_TIME)
                                + " that an idle machine takes");
                    }
                    return cluster;
                },
                cluster -> NODES + " nodes Ready, images imported");
    }

    /** Installs everything, and returns the Service's IP once it is announced. */
    private String install(Installation installation) {
        runner.step("Deploy an application on two nodes, with a LoadBalancer Service", () -> {
            installation.applyService();
            return "its Pods are ready, EXTERNAL-IP is pending";
        });
        long begin = System.nanoTime();
        runner.step("Run helm install --wait with limits of 100m CPU and 100Mi, then create a pool", () -> {
            installation.install("-f", ProjectFiles.get(Installation.LIMITED).toString());
            Duration ready = Duration.ofNanos(System.nanoTime() - begin);
            installation.applyPool();
            return "ready after " + Durations.seconds(ready) + ", pool and advertisement accepted";
        });
        String ip = runner.step(
                "The Service gets an IP",
                () -> {
                    String address = installation.awaitAddress();
                    installation.awaitAnnouncer(address);
                    return address;
                },
                address -> address + " is announced " + since(begin) + " after helm install began");
        runner.step("HTTP from the client through " + ip, () -> "served by the Pod on " + installation.get(ip));
        return ip;
    }

    private static String since(long begin) {
        return Durations.seconds(Duration.ofNanos(System.nanoTime() - begin));
    }

    private void runDisruptions(LocalCluster cluster, Installation installation, String ip) {
        Disruptions disturbances = new Disruptions(cluster, installation, ip);
        replaceSpeakers(cluster, installation, disturbances);
        drain(disturbances);
        String local = installation.applyLocalService();
        runLosslessStep(
                "kubectl rollout restart of the application, with externalTrafficPolicy: Local",
                () -> new Disruptions(cluster, installation, local).restartApplication());
        cutPower(cluster, installation, disturbances);
        uninstall(installation, disturbances);
        runner.step("helm install again: the Service keeps its IP", disturbances::installAgain, ClusterDemo::describe);
        Check.equal("the Service's IP", Optional.of(ip), installation.address());
    }

    /** Checks that IPs stay on their nodes, and connections survive, however speakers are replaced. */
    private void replaceSpeakers(LocalCluster cluster, Installation installation, Disruptions disturbances) {
        ClusterNode node = disturbances.announcer();
        try (LongLivedClients clients = connect(cluster, installation)) {
            runLosslessStep(
                    "helm upgrade --wait without the limits: both components are replaced",
                    () -> disturbances.upgrade(node));
            runLosslessStep("kubectl rollout restart of the DaemonSet", () -> disturbances.roll(node));
            runLosslessStep("kubectl delete pod of the announcing speaker", () -> disturbances.deleteSpeaker(node));
            runLosslessStep("Kill each speaker in turn", () -> disturbances.killSpeakers(node));
            runner.step("Check the long-lived connections", () -> {
                Check.equal("broken connections", List.of(), clients.broken());
                Check.that(clients.noIpMoved(), "every IP on its original node", clients.announcers());
                return clients + "; no IP has moved";
            });
        }
    }

    private LongLivedClients connect(LocalCluster cluster, Installation installation) {
        return runner.step(
                "Connect clients through one IP on each node; each sends a request every second",
                () -> LongLivedClients.connect(cluster, installation),
                LongLivedClients::toString);
    }

    private void drain(Disruptions disturbances) {
        ClusterNode node = disturbances.announcer();
        runLosslessStep("kubectl drain " + node.name() + ", the announcing node", () -> disturbances.drain(node));
        runLosslessStep("kubectl uncordon " + node.name(), () -> disturbances.uncordon(node));
        ClusterNode next = disturbances.announcer();
        runner.step("Move the controller to " + next.name() + ", the announcing node", () -> {
            disturbances.moveController(next);
            return "controller and announcing speaker on " + next.name();
        });
        runLosslessStep("kubectl drain " + next.name() + ", with the controller on it", () -> disturbances.drain(next));
        runLosslessStep("kubectl uncordon " + next.name(), () -> disturbances.uncordon(next));
    }

    private void cutPower(LocalCluster cluster, Installation installation, Disruptions disturbances) {
        ClusterNode node = disturbances.announcer();
        try (LongLivedClients clients = connect(cluster, installation)) {
            runner.step("Power off " + node.name(), () -> disturbances.powerOff(node), ClusterDemo::describe);
            Map<String, ClusterNode> announcers = clients.announcers();
            // Requests may fail here, because Kubernetes routes to the node's Pods shortly before they run.
            runner.step("Power the node on again", () -> disturbances.powerOn(node), ClusterDemo::describe);
            runner.step("Check the long-lived connections", () -> {
                Check.equal("broken connections elsewhere", List.of(), clients.brokenOnOtherNodes(node));
                Check.equal("the announcing nodes", announcers, clients.announcers());
                return clients.broken().size() + " broke, all through " + node.name() + "; no IP has moved back";
            });
        }
    }

    private void uninstall(Installation installation, Disruptions disturbances) {
        String before = installation.describePreservedState();
        runner.step("helm uninstall", disturbances::uninstall, ClusterDemo::describe);
        runner.step("Check that the CRDs, pools, advertisements and the Service's IP remain", () -> {
            Check.equal("the preserved objects", before, installation.describePreservedState());
            return before;
        });
    }

    private void runLosslessStep(String title, Supplier<DisruptionReport> operation) {
        runner.step(
                title,
                () -> {
                    DisruptionReport seen = operation.get();
                    Check.that(seen.lostNothing(), "no failed request", seen);
                    return seen;
                },
                ClusterDemo::describe);
    }

    private static String describe(DisruptionReport seen) {
        return seen + "; took " + Durations.seconds(seen.took());
    }

    private void keep(LocalCluster cluster, Installation installation, String ip) {
        runner.printUnindented("");
        runner.printUnindented("The cluster stays up until you press Enter. In another terminal:");
        runner.command("export KUBECONFIG=" + cluster.apiServer().kubeconfig());
        runner.command("alias kubectl=" + cluster.kubectl().executable() + " helm="
                + installation.helm().executable());
        runner.command("kubectl get pods -A -o wide; kubectl get servicel2statuses -A");
        runner.command("ip netns exec " + cluster.client().host().namespace().name() + " curl http://" + ip + "/");
        for (ClusterNode node : cluster.nodes()) {
            runner.command("nsenter --all --target $(pgrep -P " + node.pid() + ") # into " + node.name());
        }
        if (!awaitEnter()) {
            runner.printUnindented("(standard input is not a terminal; removing the cluster now)");
        }
    }

    /** Returns false if standard input is closed. */
    private static boolean awaitEnter() {
        try {
            return System.in.read() >= 0;
        } catch (IOException e) {
            return false;
        }
    }
}
