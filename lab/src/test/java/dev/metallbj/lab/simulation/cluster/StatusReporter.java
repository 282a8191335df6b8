package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.election.Interfaces;
import dev.metallbj.lab.simulation.time.Timeline;
import dev.metallbj.runtime.report.Move;
import dev.metallbj.runtime.report.NodeReport.Problem;
import dev.metallbj.speaker.layer2.telemetry.AnnouncedServices;
import dev.metallbj.speaker.layer2.telemetry.ServiceEvents;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.text.EventReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Writes one speaker's ServiceL2Status objects and its {@code servicesAwayFromHome} condition, and passes on its Events.
 */
final class StatusReporter implements AnnouncedServices, ServiceEvents {
    private final Cluster cluster;
    private final Timeline timeline;
    private final Node node;
    private final ReportWriter statuses;
    private final ReportWriter away;
    private final List<Move> moves = new ArrayList<>();
    private final List<String> serviceWarnings = new ArrayList<>();
    private List<Problem> problems = List.of();

    /** @param process runs an action in the speaker's process */
    StatusReporter(Cluster cluster, Node node, Consumer<Runnable> process, SplittableRandom random) {
        this.cluster = cluster;
        this.timeline = cluster.timeline();
        this.node = node;
        this.statuses = new ReportWriter(cluster.scheduler(), cluster.api().statuses(), node, process, random);
        this.away = new ReportWriter(cluster.scheduler(), cluster.api().awayFromHome(), node, process, random);
    }

    boolean isAnnounced(String service) {
        return statuses.contains(service);
    }

    /** The moves that the speaker has described in Events. */
    List<Move> moves() {
        return moves;
    }

    List<String> serviceWarnings() {
        return serviceWarnings;
    }

    List<Problem> currentProblems() {
        return problems;
    }

    @Override
    public void announced(String service, Interfaces interfaces, boolean tookOver) {
        statuses.add(service, tookOver);
    }

    @Override
    public void withdrawn(String service) {
        statuses.remove(service);
    }

    @Override
    public void awayFromHome(String service, boolean isAway) {
        if (isAway) {
            away.add(service, false);
        } else {
            away.remove(service);
        }
    }

    @Override
    public void allDecided() {
        statuses.start();
        away.start();
    }

    @Override
    public void links(List<Link> links) {
        // No placement depends on the reported interfaces.
    }

    @Override
    public void problems(List<Problem> present) {
        problems = present;
        timeline.trace(node + " reports problems " + present);
    }

    @Override
    public void normal(String service, EventReason reason, String message, Map<String, String> annotations) {
        Move.of(annotations).ifPresent(moves::add);
        timeline.trace(node + " Event " + reason + " on " + service + ": " + message);
    }

    @Override
    public void warning(String service, EventReason reason, String message, Map<String, String> annotations) {
        serviceWarnings.add(service + " " + reason + ": " + message);
        cluster.emit(new Cluster.Warning(node, reason, message));
    }

    @Override
    public void speaker(EventReason reason, String message) {
        cluster.emit(new Cluster.Warning(node, reason, message));
    }

    @Override
    public void node(EventReason reason, String message) {
        cluster.emit(new Cluster.Warning(node, reason, message));
    }
}
