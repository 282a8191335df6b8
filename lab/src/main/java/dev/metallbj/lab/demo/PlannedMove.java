package dev.metallbj.lab.demo;

import dev.metallbj.lab.demo.TcpTraffic.Response;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.CapturedFrame;
import dev.metallbj.lab.probe.GratuitousArp;
import dev.metallbj.lab.probe.PacketCapture;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Excludes a node from load balancing with a label and includes it again, while a client uses a Service. */
final class PlannedMove {
    /** The well-known Kubernetes label that stops a node from announcing. */
    static final String LABEL = "node.kubernetes.io/exclude-from-external-load-balancers";

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int CONNECTIONS_AFTER_MOVE = 20;

    private final StepRunner runner;
    private final DemoCluster demo;

    PlannedMove(StepRunner runner, DemoCluster demo) {
        this.runner = runner;
        this.demo = demo;
    }

    /** Moves the Service's IP to another node and back. */
    void play(String namespace, ConnectionResult.Target service) {
        ConnectionResult before = demo.visitor().visit(service);
        LabNode home = before.node();
        ConnectionResult away = runner.step(
                "Planned move: label " + home.name() + " to exclude it from load balancing",
                () -> {
                    runner.print("kubectl label node " + home.name() + " " + LABEL + "=true");
                    return move(before, () -> home.label(LABEL, "true"));
                },
                visit -> service.ip() + " moved from " + home.name() + " to "
                        + visit.node().name());
        runner.step("Remove the label, and move the IP back with the metallb.io/home annotation", () -> {
            runner.print("kubectl label node " + home.name() + " " + LABEL + "-");
            home.unlabel(LABEL);
            demo.showHome(namespace, service.name(), home);
            ConnectionResult back = move(away, () -> demo.setHome(namespace, service.name(), home));
            Check.equal("the node that announces " + service.ip() + " again", home, back.node());
            return service.ip() + " is back on " + home.name();
        });
    }

    /** Triggers a move, and waits until the client's traffic has followed it. */
    private ConnectionResult move(ConnectionResult before, Runnable cause) {
        try (PacketCapture wire = demo.lab().client().capture("arp");
                TcpTraffic traffic = TcpTraffic.start(demo.visitor(), before.target())) {
            EventTimeline timeline = new EventTimeline();
            cause.run();
            timeline.add("the API server accepted the change");
            CapturedFrame claim = awaitClaim(wire, before);
            timeline.add(
                    claim.nanoTime(),
                    "gratuitous ARP: " + claim.source() + " announces "
                            + before.target().ip());
            Response first = awaitAnother(traffic, before.node());
            timeline.add(first.nanoTime(), "first TCP connection served by " + first.from());
            ConnectionResult after = demo.visitor().visit(before.target());
            Check.equal("the source MAC of the gratuitous ARP", after.mac(), claim.source());
            runner.show(timeline.table());
            runner.print("the client's neighbor entry changed from " + before.mac() + " to " + after.mac());
            expectNoneFailed(traffic);
            return after;
        }
    }

    private static CapturedFrame awaitClaim(PacketCapture wire, ConnectionResult before) {
        String ip = before.target().ip();
        return wire.await(GratuitousArp.about(ip).and(frame -> !frame.source().equals(before.mac())), TIMEOUT)
                .orElseThrow(() -> new StepFailedException(
                        "gratuitous ARP for " + ip + " from another node within " + Durations.seconds(TIMEOUT),
                        wire.frames().toString()));
    }

    /** Waits for the first connection that another node serves. */
    private static Response awaitAnother(TcpTraffic traffic, LabNode old) {
        return Check.await(
                        TIMEOUT,
                        "a response from a node other than " + old.name(),
                        () -> traffic.answers().stream()
                                .filter(answer -> !answer.from().equals(old.name()))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Checks that no connection failed before, during or after the move. */
    private void expectNoneFailed(TcpTraffic traffic) {
        int atMove = traffic.answers().size();
        List<Response> answers = Check.await(
                TIMEOUT,
                CONNECTIONS_AFTER_MOVE + " more connections",
                traffic::answers,
                all -> all.size() >= atMove + CONNECTIONS_AFTER_MOVE);
        Set<String> names = demo.lab().nodes().stream().map(LabNode::name).collect(Collectors.toSet());
        List<Response> failed = answers.stream()
                .filter(answer -> !names.contains(answer.from()))
                .toList();
        Check.that(failed.isEmpty(), "no failed connections", failed);
        runner.print(answers.size() + " sequential TCP connections during the move; none failed");
    }
}
