package dev.metallbj.lab.demo;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.apiserver.Binaries;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.Relay;
import dev.metallbj.lab.node.LabNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;

/** Keeps a cluster running after the demo, and prints commands for exploring it. Not thread-safe. */
final class Playground {
    private static final InetSocketAddress STATUS_PAGE =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), ComponentProcess.STATUS_PAGE_PORT);

    private final StepRunner runner;
    private final DemoCluster demo;

    Playground(StepRunner runner, DemoCluster demo) {
        this.runner = runner;
        this.demo = demo;
    }

    /** Prints the commands, and waits for Enter or the end of standard input. */
    void open(ConnectionResult.Target service) {
        runner.printUnindented("");
        runner.printUnindented(
                "The cluster from act 1 is still running. Try these commands as root in another terminal:");
        kubernetes(service);
        printFaultCommands(service);
        client(service);
        printLogCommands();
        try (Relay page = Relay.start(demo.lab().segment().namespace(), STATUS_PAGE)) {
            heading("Watch the changes live on the status page, in a browser on this machine");
            command("http://localhost:" + page.port());
            runner.printUnindented("");
            runner.printUnindented("Press Enter or Ctrl-C to stop the cluster and clean up.");
            awaitEnter();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot forward a port to the status page", e);
        }
    }

    private void kubernetes(ConnectionResult.Target service) {
        Path directory = Binaries.find().kubectl().getParent();
        heading("Inspect the cluster");
        command("export KUBECONFIG=" + demo.lab().apiServer().kubeconfig() + " PATH=" + directory + ":$PATH");
        command("kubectl get services");
        command("kubectl -n " + HomeClusterAct.OPERATOR + " get ipaddresspools,l2advertisements");
        command("kubectl describe service " + service.name());
        heading("Create another Service (no Pods run here, so copy an existing EndpointSlice)");
        command("kubectl create service loadbalancer more --tcp=8080");
        command("kubectl get endpointslice " + service.name() + "-lab -o yaml | sed '/resourceVersion:/d; /uid:/d; s/"
                + service.name() + "/more/' | kubectl create -f -");
        heading("Exclude a node from load balancing, then include it again");
        String label =
                "kubectl label node " + demo.visitor().visit(service).node().name() + " " + PlannedMove.LABEL;
        command(label + "=true");
        command(label + "-");
    }

    /** Prints commands that cause faults. Each is undone by the command after it, or lasts until the demo ends. */
    private void printFaultCommands(ConnectionResult.Target service) {
        LabNode node = demo.visitor().visit(service).node();
        String cable = "ip -n " + demo.lab().segment().namespace().name() + " link set "
                + node.host().port().bridgePort();
        heading("Simulate a failure: unplug " + node.name() + " for 5 seconds, or kill its speaker permanently");
        command(cable + " down; sleep 5; " + cable + " up");
        command("kill -9 " + demo.speaker(node).process().pid());
        heading("Cordon and uncordon the node; the IP moves before any Pod is evicted");
        command("kubectl cordon " + node.name());
        command("kubectl uncordon " + node.name());
    }

    private void client(ConnectionResult.Target service) {
        Lab lab = demo.lab();
        String namespace = lab.client().host().namespace().name();
        String inClient = "ip netns exec " + namespace + " ";
        heading("On the client: connect, flush and show the neighbor table, and watch ARP traffic");
        command(inClient + connect(service));
        command("ip -n " + namespace + " neigh flush all");
        command("ip -n " + namespace + " neigh");
        if (Commands.find("tcpdump").isPresent()) {
            command(inClient + "tcpdump -nei eth0 arp");
        }
        if (Commands.find("arping").isPresent()) {
            command(inClient + "arping -c 3 -I eth0 " + service.ip());
        }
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
        command("tail -f " + logs.resolve("controller.log") + " " + logs.resolve("speaker-*.log"));
        LabNode node = demo.lab().nodes().getFirst();
        String scrape = "http://127.0.0.1:" + ComponentProcess.METRICS_PORT + "/metrics";
        if (Commands.find("curl").isPresent()) {
            command("ip netns exec " + node.host().namespace().name() + " curl -s " + scrape);
            command("ip netns exec " + demo.lab().segment().namespace().name() + " curl -s " + scrape);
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
