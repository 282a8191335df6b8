package dev.metallbj.lab.demo;

import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.OwnershipPeriod;
import dev.metallbj.lab.probe.ResolutionReport.Duplicates;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Shows planned node maintenance, during which no datagram may be lost. */
final class NodeMaintenance {
    /** Covers the delayed effects of a move. */
    private static final Duration SETTLE_TIME = Duration.ofMillis(1_500);

    private static final Duration STAND_IN_TIMEOUT = Duration.ofSeconds(10);

    private final StepRunner runner;
    private final DemoCluster demo;
    private final ServiceProbe probe;

    NodeMaintenance(StepRunner runner, DemoCluster demo, ServiceProbe probe) {
        this.runner = runner;
        this.demo = demo;
        this.probe = probe;
    }

    /** Replaces the announcing node's speaker, as in a rolling update. */
    void replaceSpeaker() {
        LabNode home = probe.home();
        probe.bringHome(demo);
        runner.step("Replace the speaker on " + home.name() + ", as in a rolling update; the node stays up", () -> {
            long begin = System.nanoTime();
            runner.print("kubectl -n " + DnsServer.OPERATOR + " delete pod " + home.speakerPod());
            home.terminateSpeakerPod(DnsServer.OPERATOR);
            Check.equal("the speaker's exit code", 0, demo.speaker(home).stop());
            LogLine line = Check.await(
                            STAND_IN_TIMEOUT,
                            "a standIn log entry from another speaker",
                            this::standIn,
                            Optional::isPresent)
                    .orElseThrow();
            runner.print(line.text());
            Await.pause(SETTLE_TIME);
            demo.startSpeaker(home);
            demo.awaitAllMembers();
            String seen = checkNoLoss(begin);
            Check.equal(
                    "the list of nodes that responded to datagrams",
                    List.of(home.name()),
                    probe.since(begin).datagrams().owners().stream()
                            .map(OwnershipPeriod::owner)
                            .toList());
            return probe.target().ip() + " stayed on " + home.name() + ", so connections are unaffected; " + seen;
        });
    }

    private Optional<LogLine> standIn() {
        return demo.lab().nodes().stream()
                .filter(node -> !node.equals(probe.home()))
                .flatMap(node -> demo.speaker(node).log().stream())
                .filter(line -> line.event().equals("standIn"))
                .findFirst();
    }

    /** Drains the node like {@code kubectl drain}, which leaves DaemonSet Pods running, and then powers it off. */
    void drain() {
        LabNode home = probe.home();
        runner.step("Drain " + home.name() + ": the node is cordoned and its Pods move to other nodes", () -> {
            long begin = System.nanoTime();
            runner.print("kubectl drain " + home.name() + " --ignore-daemonsets");
            home.setUnschedulable(true);
            demo.setEndpoints(
                    probe.namespace(),
                    probe.target().name(),
                    demo.lab().nodes().stream()
                            .filter(node -> !node.equals(home))
                            .toArray(LabNode[]::new));
            LabNode other = probe.awaitResponsesFromOther(demo, home);
            return probe.target().ip() + " moved to " + other.name() + "; " + checkNoLoss(begin);
        });
        runner.step("Power off " + home.name(), () -> {
            long begin = System.nanoTime();
            home.host().unplug();
            String seen = checkNoLoss(begin);
            home.host().plugIn();
            return seen;
        });
    }

    /** Waits for delayed effects, checks that no datagram was lost, and returns a summary. */
    private String checkNoLoss(long begin) {
        Await.pause(SETTLE_TIME);
        ServiceProbe.Reports seen = probe.since(begin);
        Check.equal("the number of lost datagrams", 0, seen.datagrams().lost());
        Duplicates doubled = seen.arp().duplicates();
        return "datagrams: " + seen.datagrams().sent() + " sent, "
                + seen.datagrams().lost() + " lost; ARP requests: "
                + seen.arp().sent() + " sent, " + seen.arp().unanswered() + " without a reply, "
                + doubled.count() + " with replies from two nodes"
                + (doubled.count() > 1 ? ", within " + Durations.millis(doubled.duration()) : "");
    }
}
