package dev.metallbj.lab.demo;

import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.component.KubectlWrapper;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.Relay;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps a cluster running after the demo, and prints commands for exploring it. Not thread-safe. */
final class Playground {
    private static final InetSocketAddress STATUS_PAGE =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), ComponentProcess.STATUS_PAGE_PORT);

    /** Ends a command that may move the IP, and prints the node that then has it. */
    private static final String CHECK = "; sleep 2; connect";

    private final StepRunner runner;
    private final DemoCluster demo;

    Playground(StepRunner runner, DemoCluster demo) {
        this.runner = runner;
        this.demo = demo;
    }

    /** Prints the commands, and waits for Enter or the end of standard input. */
    void open(ConnectionResult.Target service) {
        try (Relay relay = Relay.start(demo.lab().segment().namespace(), STATUS_PAGE)) {
            String page = "http://localhost:" + relay.port();
            runner.printUnindented("");
            runner.printUnindented("The cluster from act 1 is still running.");
            runner.printUnindented("Run these commands from top to bottom, as root in another terminal.");
            runner.printUnindented("To watch their effects, first open the status page: " + page);
            printKubernetesCommands(service, installTools(relay.port()));
            printPluginCommands(service);
            printClientCommands(service);
            printLogCommands();
            printFaultCommands(service);
            runner.printUnindented("");
            runner.printUnindented("Status page, for a browser on this machine: " + page);
            runner.printUnindented("Press Enter or Ctrl-C to stop the cluster and clean up.");
            awaitEnter();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make the status page and the plugin available", e);
        }
    }

    /** Returns a new directory with the plugin, and with a kubectl that leads it to this local port. */
    private Path installTools(int statusPagePort) throws IOException {
        Path directory = Files.createDirectories(demo.lab().run().directory().resolve("bin"));
        KubectlWrapper.install(KubectlWrapper.script(HomeClusterAct.OPERATOR, statusPagePort), directory);
        Files.createSymbolicLink(directory.resolve("kubectl-metallb"), ProjectFiles.get("plugin/kubectl-metallb"));
        return directory;
    }

    private void printKubernetesCommands(ConnectionResult.Target service, Path directory) {
        heading("Inspect the cluster");
        command("export KUBECONFIG=" + demo.lab().apiServer().kubeconfig() + " PATH=" + directory + ":$PATH");
        command("kubectl get services");
        command("kubectl -n " + HomeClusterAct.OPERATOR + " get ipaddresspools,l2advertisements");
        command("kubectl describe service " + service.name());
        heading("Create another Service (no Pods run here, so copy an existing EndpointSlice)");
        command("kubectl create service loadbalancer more --tcp=8080");
        command("kubectl get endpointslice " + service.name() + "-lab -o yaml | sed '/resourceVersion:/d; /uid:/d; s/"
                + service.name() + "/more/' | kubectl create -f -");
    }

    private void printPluginCommands(ConnectionResult.Target service) {
        heading("Use the plugin, also after each fault below (its test command cannot reach the demo's network)");
        command("kubectl metallb status");
        command("kubectl metallb services");
        command("kubectl metallb why " + service.name());
        command("kubectl metallb history");
    }

    private void printClientCommands(ConnectionResult.Target service) {
        String namespace = demo.lab().client().host().namespace().name();
        String inClient = "ip netns exec " + namespace + " ";
        heading("Connect from the client, which prints the node that has the IP, and show its neighbor table");
        command("connect() { " + inClient + connect(service) + "; }");
        command("connect");
        command("ip -n " + namespace + " neigh");
        if (Commands.find("arping").isPresent()) {
            command(inClient + "arping -c 3 -I eth0 " + service.ip());
        }
        if (Commands.find("tcpdump").isPresent()) {
            heading("Flush the neighbor table, and watch the ARP request and its reply");
            command("(sleep 1; ip -n " + namespace + " neigh flush all; connect >/dev/null) & " + inClient
                    + "timeout --foreground 3 tcpdump -lnei eth0 arp");
        }
    }

    /** All faults hit the same node, so the IP is moved back in between. The permanent fault comes last. */
    private void printFaultCommands(ConnectionResult.Target service) {
        LabNode node = demo.visitor().visit(service).node();
        String name = node.name();
        String moveBack = "kubectl annotate service " + service.name() + " --overwrite metallb.io/home=" + name + CHECK;
        heading("Exclude " + name + " from load balancing. Then include it again, and move the IP back");
        command("kubectl label node " + name + " " + PlannedMove.LABEL + "=true" + CHECK);
        command("kubectl label node " + name + " " + PlannedMove.LABEL + "-");
        command(moveBack);
        heading("Cordon " + name + "; the IP moves before any Pod is evicted. Then uncordon it, and move the IP back");
        command("kubectl cordon " + name + CHECK);
        command("kubectl uncordon " + name);
        command(moveBack);
        String cable = "ip -n " + demo.lab().segment().namespace().name() + " link set "
                + node.host().port().bridgePort();
        heading("Unplug " + name + ". Then plug it in, wait until its speaker has rejoined, and move the IP back");
        command(cable + " down" + CHECK);
        command(cable + " up; sleep 5");
        command(moveBack);
        heading("Kill the speaker of " + name + "; the IP stays there for now, because another speaker stands in");
        command("kill -9 " + demo.speaker(node).process().pid() + CHECK);
    }

    /** Returns a command that prints the name of the serving node. Falls back to bash if curl is missing. */
    private static String connect(ConnectionResult.Target service) {
        String place = service.ip() + ":" + service.port();
        return Commands.find("curl").isPresent()
                ? "curl -sw '\\n' http://" + place + "/"
                : "bash -c 'exec 3<>/dev/tcp/" + place.replace(':', '/')
                        + "; printf \"GET / HTTP/1.0\\r\\n\\r\\n\" >&3; cat <&3'";
    }

    private void printLogCommands() {
        heading("View logs and metrics");
        Path logs = demo.lab().run().directory();
        command("tail -n 5 " + logs.resolve("controller.log") + " " + logs.resolve("speaker-*.log"));
        LabNode node = demo.lab().nodes().getFirst();
        String scrape = "http://127.0.0.1:" + ComponentProcess.METRICS_PORT + "/metrics";
        if (Commands.find("curl").isPresent()) {
            command("ip netns exec " + node.host().namespace().name() + " curl -s " + scrape
                    + " | grep ^metallb_speaker");
            command("ip netns exec " + demo.lab().segment().namespace().name() + " curl -s " + scrape
                    + " | grep ^metallb_allocator");
        }
    }

    private void heading(String text) {
        runner.printUnindented("");
        runner.printUnindented("# " + text);
    }

    private void command(String line) {
        runner.command(line);
    }

    private static void awaitEnter() {
        try {
            int next;
            do {
                next = System.in.read();
            } while (next >= 0 && next != '\n');
        } catch (IOException e) {
            // Treat a read error like the end of the input.
        }
    }
}
