package dev.metallbj.lab.demo;

import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.Outage;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Repeatedly unplugs the announcing node, and shows the client's outages. */
final class RepeatedUnplug {
    private static final int RUNS = 10;
    /** Generous, because a busy machine can take several times the normal failover time. */
    private static final Duration OUTAGE_LIMIT = Duration.ofSeconds(2);

    private static final Duration LOG_TIMEOUT = Duration.ofSeconds(10);

    private final StepRunner runner;
    private final DemoCluster demo;
    private final ServiceProbe probe;

    RepeatedUnplug(StepRunner runner, DemoCluster demo, ServiceProbe probe) {
        this.runner = runner;
        this.demo = demo;
        this.probe = probe;
    }

    /** Runs the failovers, and shows the log entry and the Event of the new owner. */
    void play() {
        LabNode successor = pull();
        showLogAndEvent(successor);
    }

    private LabNode pull() {
        LabNode home = probe.home();
        return runner.step(
                "Unplug and reconnect " + home.name() + " " + RUNS
                        + " times while a client sends a datagram every 5 ms",
                () -> {
                    runner.print(
                            "on the bridge: ip link set " + home.host().port().bridgePort() + " down");
                    demo.showHome(probe.namespace(), probe.target().name(), home);
                    List<Duration> outages = new ArrayList<>();
                    LabNode successor = home;
                    for (int i = 0; i < RUNS; i++) {
                        successor = pullOnce(home, outages);
                    }
                    show(outages);
                    return successor;
                },
                successor -> successor.name() + " took over each time and returned the IP on request");
    }

    private LabNode pullOnce(LabNode home, List<Duration> outages) {
        probe.bringHome(demo);
        long fault = System.nanoTime();
        home.host().unplug();
        LabNode successor;
        try {
            successor = probe.awaitResponsesFromOther(demo, home);
            Outage outage = probe.since(fault)
                    .datagrams()
                    .longestOutage()
                    .orElseThrow(
                            () -> new StepFailedException("a lost datagram", "none, although the node was unplugged"));
            Check.that(
                    outage.duration().compareTo(OUTAGE_LIMIT) < 0,
                    "an outage below " + Durations.seconds(OUTAGE_LIMIT),
                    outage);
            outages.add(outage.duration());
        } finally {
            home.host().plugIn();
        }
        return successor;
    }

    private void show(List<Duration> outages) {
        Histogram histogram = new Histogram(outages);
        runner.show(histogram.table());
        runner.print("time between the last response and the next: " + histogram);
    }

    private void showLogAndEvent(LabNode successor) {
        runner.step("The speaker that took over logs the failover and emits an Event", () -> {
            LogLine line = failoverLine(demo.speaker(successor));
            runner.print(line.text());
            Event event = Check.await(
                            LOG_TIMEOUT,
                            "a nodeAssigned Event whose cause is a failover",
                            this::failoverEvent,
                            Optional::isPresent)
                    .orElseThrow();
            runner.print("kubectl -n " + probe.namespace() + " get events");
            Table table = new Table("TYPE", "REASON", "OBJECT");
            table.row(
                    event.getType(),
                    event.getReason(),
                    "service/" + event.getRegarding().getName());
            runner.show(table);
            runner.print(event.getNote());
            event.getMetadata().getAnnotations().forEach((key, value) -> runner.print("  " + key + ": " + value));
            return "from " + line.field("from") + " to " + line.field("to") + ", " + line.field("silentMillis")
                    + " ms after the last contact";
        });
    }

    private LogLine failoverLine(ComponentProcess speaker) {
        try {
            return speaker.awaitLog(line -> line.event().equals("failover"), LOG_TIMEOUT);
        } catch (IllegalStateException e) {
            throw new StepFailedException("a failover log entry", "none");
        }
    }

    private Optional<Event> failoverEvent() {
        return demo.lab().kubernetes().events().v1().events().inNamespace(probe.namespace()).list().getItems().stream()
                .filter(event -> event.getReason().equals("nodeAssigned")
                        && "failover"
                                .equals(event.getMetadata().getAnnotations().get("metallb.io/move-cause"))
                        && event.getRegarding().getName().equals(probe.target().name()))
                .findFirst();
    }
}
