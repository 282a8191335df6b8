package dev.metallbj.controller.diagnosis.model;

import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport;
import dev.metallbj.controller.placement.SpeakerInfo;
import dev.metallbj.text.SpeakerFact;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which nodes are alive. Gossip detects a failure before Kubernetes does, so the speakers' reports win. */
public final class NodeHealth {
    /** A new Pod may have to pull its image. By default, a stand-in ends after the same time. */
    private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(2);

    /** How long the other speakers may take to report that a speaker is back, or that they stand in for it. */
    private static final Duration REPORT_DELAY = Duration.ofSeconds(10);

    private static final Set<String> NORMAL_WAITING_REASONS = Set.of("", "ContainerCreating", "PodInitializing");

    /** The state of a node and its speaker. */
    public enum State {
        RUNNING,
        /** The speaker Pod is being replaced. The node keeps its IPs, and another speaker stands in for it. */
        RESTARTING,
        SPEAKER_FAILED,
        DOWN,
        NO_SPEAKER,
        /** The speaker Pods cannot be read, or the data is outdated. */
        UNKNOWN
    }

    private final ClusterSnapshot snapshot;

    /** For each node, the speakers that report it dead, and since when. */
    private final Map<String, Map<String, Instant>> deadReports = new HashMap<>();

    /** The NotReady nodes whose speaker another one reports as a live gossip member. */
    private final Set<String> unreadyMembers = new HashSet<>();

    private final Map<String, State> states = new HashMap<>();
    private final Map<String, SpeakerReport> runningReports = new TreeMap<>();
    private final boolean isAnyRestarting;
    private final Set<String> possiblyCutOff;
    private final Set<String> withStandIn = new HashSet<>();

    public NodeHealth(ClusterSnapshot snapshot) {
        this.snapshot = snapshot;
        Set<String> replying = new HashSet<>();
        snapshot.reports().forEach((reporter, report) -> {
            SpeakerInfo speaker = snapshot.speakers().get(reporter);
            if (speaker != null && speaker.isReady()) {
                // A speaker without its gossip address loses all peers, so that shows nothing about them.
                if (report.problems().stream()
                        .noneMatch(problem -> problem.kind().equals("GossipAddressGone"))) {
                    report.deadPeers()
                            .forEach((node, since) -> deadReports
                                    .computeIfAbsent(node, _ -> new TreeMap<>())
                                    .put(reporter, since));
                }
                report.problems().stream()
                        .filter(problem -> problem.kind().equals("GossipBlocked"))
                        .forEach(problem -> replying.add(problem.subject()));
                unreadyMembers.addAll(report.subjects(SpeakerFact.NOT_READY_MEMBER));
            }
        });
        snapshot.nodes().forEach((name, node) -> states.put(name, classify(node, replying.contains(name))));
        snapshot.reports().forEach((node, report) -> {
            if (state(node) == State.RUNNING) {
                runningReports.put(node, report);
                withStandIn.addAll(report.standInFor());
            }
        });
        withStandIn.removeIf(this::hasLiveSpeaker);
        // A stand-in replies only for a node that is up, so a ready speaker that gossip has lost is hung.
        withStandIn.stream()
                .filter(node -> Optional.ofNullable(snapshot.nodes().get(node))
                        .filter(NodeInfo::isReady)
                        .isPresent())
                .forEach(node -> states.replace(node, State.DOWN, State.SPEAKER_FAILED));
        isAnyRestarting = states.keySet().stream().anyMatch(this::isInTransition);
        possiblyCutOff = snapshot.nodes().values().stream()
                .filter(node -> mayBeCutOff(node, replying.contains(node.name())))
                .map(NodeInfo::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * A kubelet beyond a split cannot report a crash or a restart. Its speaker Pod stays ready until the Node becomes
     * NotReady, so the node's state is DOWN, or RUNNING while its proof frames arrive.
     */
    private boolean mayBeCutOff(NodeInfo node, boolean repliesToProbes) {
        String name = node.name();
        SpeakerInfo speaker = snapshot.speakers().get(name);
        if (speaker == null
                || !deadReports.containsKey(name)
                || node.isShutDown()
                || withStandIn.contains(name)
                || isIsolated(name)) {
            return false;
        }
        return repliesToProbes || state(name) == State.DOWN || (state(name) == State.RUNNING && !isBack(speaker));
    }

    /** Returns whether the speaker has just become ready again, so that the reports of its death are outdated. */
    private boolean isBack(SpeakerInfo speaker) {
        return deadSince(speaker.node()).filter(speaker.since()::isAfter).isPresent()
                && !snapshot.hasElapsed(speaker.since(), REPORT_DELAY);
    }

    private State classify(NodeInfo node, boolean repliesToProbes) {
        SpeakerInfo speaker = snapshot.speakers().get(node.name());
        if (speaker == null || snapshot.isOutdated()) {
            return snapshot.knowsElectionInputs() && !snapshot.isOutdated() ? State.NO_SPEAKER : State.UNKNOWN;
        }
        if (speaker.isReady()) {
            return deadSince(node.name()).isPresent()
                            && !isBack(speaker)
                            && !repliesToProbes
                            && !isIsolated(node.name())
                    ? State.DOWN
                    : State.RUNNING;
        }
        if (!node.isReady()) {
            // Kubernetes marks every Pod of such a node as unready, whether or not it runs.
            return unreadyMembers.contains(node.name())
                            && deadSince(node.name()).isEmpty()
                    ? State.RUNNING
                    : State.DOWN;
        }
        return NORMAL_WAITING_REASONS.contains(speaker.waitingReason())
                        && speaker.crashReason().isEmpty()
                        && !snapshot.hasElapsed(speaker.since(), RESTART_TIMEOUT)
                ? State.RESTARTING
                : State.SPEAKER_FAILED;
    }

    /**
     * Returns the speakers whose report that this node is dead is credible. An isolated speaker reports all others
     * dead, and a dead speaker's report is stale. So when two nodes disagree, the one that fewer speakers report dead
     * wins, and after that the newer report.
     */
    public List<String> reportedDeadBy(String node) {
        Map<String, Instant> reports = deadReports.getOrDefault(node, Map.of());
        return reports.entrySet().stream()
                .filter(report -> {
                    Map<String, Instant> againstReporter = deadReports.getOrDefault(report.getKey(), Map.of());
                    return againstReporter.size() < reports.size()
                            || (againstReporter.size() == reports.size()
                                    && !Collections.max(againstReporter.values())
                                            .isAfter(report.getValue()));
                })
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether gossip has declared the node dead, although its speaker still writes to the API. */
    public boolean isIsolated(String node) {
        return deadSince(node).isPresent()
                && snapshot.report(node)
                        .heartbeatExpiry()
                        .filter(snapshot.time()::isBefore)
                        .isPresent();
    }

    /**
     * Returns the nodes that gossip has lost, and whose speaker may still run without access to the API server. A node
     * that has lost power usually cannot be distinguished from those.
     */
    public Set<String> possiblyCutOff() {
        return possiblyCutOff;
    }

    /** Returns when gossip declared the node dead, if it did. */
    public Optional<Instant> deadSince(String node) {
        return reportedDeadBy(node).stream()
                .map(deadReports.getOrDefault(node, Map.of())::get)
                .min(Comparator.naturalOrder());
    }

    public State state(String node) {
        return states.getOrDefault(node, snapshot.nodes().isEmpty() ? State.UNKNOWN : State.DOWN);
    }

    /** Returns the nodes whose speaker is down, and for which another one reports that it stands in. */
    public Set<String> withStandIn() {
        return withStandIn;
    }

    /** Returns whether the node's speaker is restarting, or has failed so recently that a stand-in may be unreported. */
    public boolean isInTransition(String node) {
        SpeakerInfo speaker = snapshot.speakers().get(node);
        return state(node) == State.RESTARTING
                || (state(node) == State.SPEAKER_FAILED
                        && speaker != null
                        && !runningReports.isEmpty()
                        && !snapshot.hasElapsed(speaker.since(), REPORT_DELAY));
    }

    /** Returns whether the node's speaker is known to be running. */
    public boolean hasLiveSpeaker(String node) {
        return state(node) == State.RUNNING;
    }

    public boolean isAnyRestarting() {
        return isAnyRestarting;
    }

    /** Returns the reports of the running speakers, sorted by node. */
    public Map<String, SpeakerReport> runningReports() {
        return runningReports;
    }

    /** Groups the running speakers by a field of their report. Omits those where it is empty or as expected. */
    public Map<String, List<String>> groupRunningBy(Function<SpeakerReport, String> field, String expected) {
        Map<String, List<String>> groups = runningReports.keySet().stream()
                .collect(Collectors.groupingBy(field.compose(snapshot::report), TreeMap::new, Collectors.toList()));
        groups.keySet().removeAll(List.of("", expected));
        return groups;
    }

    Stream<SpeakerReport.Settings> settings() {
        return runningReports.values().stream().flatMap(report -> report.settings().stream());
    }

    /** Returns whether the speakers run with {@code --ignore-exclude-lb}. */
    public boolean ignoresExcludeLabel() {
        return settings().anyMatch(SpeakerReport.Settings::ignoreExcludeLabel);
    }

    /** Returns the gossip port for a message: its number, or the word {@code gossip} if no speaker reports it. */
    public String gossipPort() {
        return snapshot.reports().values().stream()
                .flatMap(report -> report.settings().stream())
                .map(SpeakerReport.Settings::gossipPort)
                .filter(port -> port > 0)
                .findFirst()
                .map(String::valueOf)
                .orElse("gossip");
    }

    /** Returns, for example, {@code n1 and n3 cannot reach n2 on 192.0.2.2:7946 (TCP and UDP)}. */
    public String describeUnreachable(String node, Collection<String> reporters) {
        String address = Optional.ofNullable(snapshot.nodes().get(node))
                .flatMap(info -> info.view().addresses().stream().findFirst())
                .map(ip -> ip.isV4() ? ip + ":" : "[" + ip + "]:")
                .orElse("port ");
        return Phrases.and(reporters) + " cannot reach " + node + " on " + address + gossipPort() + " (TCP and UDP)";
    }
}
