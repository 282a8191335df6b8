package dev.metallbj.speaker.status;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.report.BatchedWrites;
import dev.metallbj.runtime.report.ElectionReport;
import dev.metallbj.runtime.report.InterfaceSubnets;
import dev.metallbj.runtime.report.NodeReport;
import dev.metallbj.runtime.report.NodeReport.Link;
import dev.metallbj.runtime.report.NodeReport.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Combines the reports of the speaker's components into one report for the node. The first change is published
 * immediately, and later ones are rate limited. Runs on the reporting thread.
 */
final class NodeReportAggregator {
    /** Limits the writes caused by a flapping link, or by a network plugin that creates an interface for each Pod. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(3);

    private final String version;
    private final BatchedWrites.Scheduling machine;
    private final Consumer<NodeReport> listener;
    private final Map<ProblemSource, List<Problem>> problems = new EnumMap<>(ProblemSource.class);
    private List<Link> links = List.of();
    private InterfaceSubnets subnets = InterfaceSubnets.NONE;
    private Set<IpAddress> gateways = Set.of();
    private Optional<ElectionReport> election = Optional.empty();
    private NodeReport published = NodeReport.NONE;
    private boolean scheduled;
    private long notBefore;

    /** @param listener receives each report that differs from the previous one */
    NodeReportAggregator(String version, BatchedWrites.Scheduling machine, Consumer<NodeReport> listener) {
        this.version = version;
        this.machine = machine;
        this.listener = listener;
        this.notBefore = machine.nanos().getAsLong();
    }

    void links(List<Link> present, Map<String, Set<Cidr>> subnetsByName) {
        links = present;
        subnets = subnets.update(present, name -> subnetsByName.getOrDefault(name, Set.of()));
        changed();
    }

    /** A node without a default route keeps its last report, because the router still has its address. */
    void gateways(Set<IpAddress> present) {
        if (!present.isEmpty() && !present.equals(gateways)) {
            gateways = present;
            if (!links.isEmpty()) { // At startup, the first report also waits for the links.
                changed();
            }
        }
    }

    void problems(ProblemSource source, List<Problem> present) {
        problems.put(source, present);
        changed();
    }

    void election(ElectionReport report, List<Problem> blockedPeers) {
        election = Optional.of(report);
        problems(ProblemSource.OWNERSHIP_PROBES, blockedPeers);
    }

    private void changed() {
        if (!scheduled) {
            long wait = notBefore - machine.nanos().getAsLong();
            if (wait > 0) {
                scheduled = true;
                machine.timer().after(Duration.ofNanos(wait), () -> {
                    scheduled = false;
                    publish();
                });
            } else {
                publish();
            }
        }
    }

    /** Publishes any change regardless of the rate limit. */
    void publish() {
        List<Problem> all = new ArrayList<>();
        problems.values().forEach(all::addAll);
        NodeReport now = new NodeReport(version, links, all, election, subnets, gateways);
        if (!now.equals(published)) {
            published = now;
            notBefore = machine.nanos().getAsLong() + MIN_INTERVAL.toNanos();
            listener.accept(now);
        }
    }
}
