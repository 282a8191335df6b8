package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.problem.SuggestedCommand;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport.NodeProblem;
import dev.metallbj.text.ProblemFormats;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the one cause of a broken gossip group. Each speaker reports what it observes about each peer, so a different
 * key also looks like a firewall, and a firewall like an unstable member. Not thread-safe.
 */
final class GossipChecks {
    /** A problem that a speaker reports. */
    record Report(String node, NodeProblem problem) {
        String peer() {
            return problem.subject();
        }

        ProblemCode code() {
            return ProblemCode.ofReportedKind(problem.kind());
        }
    }

    private static final Set<ProblemCode> KEY_CODES =
            EnumSet.of(ProblemCode.GOSSIP_WRONG_KEY, ProblemCode.GOSSIP_NOT_ENCRYPTED, ProblemCode.GOSSIP_NO_KEY);

    /** The reports that are expected while the peer is down, is restarting or has another key. */
    private static final Set<ProblemCode> CONNECTIVITY_CODES = EnumSet.of(
            ProblemCode.GOSSIP_PEER_SILENT,
            ProblemCode.GOSSIP_UDP_BLOCKED,
            ProblemCode.GOSSIP_TCP_BLOCKED,
            ProblemCode.GOSSIP_BLOCKED);

    /** The versions of MetalLB that use the whole gossip key: 0.14 and later. */
    private static final Pattern WHOLE_KEY_VERSION = Pattern.compile("v?(0\\.(1[4-9]|[2-9]\\d)|[1-9]\\d*\\.).*");

    private final CheckContext context;
    private final List<Report> remaining;

    /** The nodes whose trouble with gossip already has a cause. */
    private final Set<String> explained = new HashSet<>();

    private GossipChecks(CheckContext context, List<Report> reports) {
        this.context = context;
        remaining = new ArrayList<>(reports);
    }

    /** Adds the causes, and returns the reports that they do not explain. */
    static List<Report> run(CheckContext context, List<Report> reports) {
        GossipChecks checks = new GossipChecks(context, reports);
        reports.stream()
                .filter(report -> report.code() == ProblemCode.GOSSIP_ADDRESS_GONE)
                .forEach(report -> checks.explained.add(report.node));
        checks.checkKeys();
        checks.checkFirewall();
        checks.checkConflicts();
        checks.checkFlapping();
        return checks.remaining;
    }

    /** Removes and returns the reports about other nodes that match. */
    private List<Report> take(Predicate<Report> filter) {
        Predicate<Report> matches =
                filter.and(report -> context.snapshot.nodes().containsKey(report.peer()));
        List<Report> taken = remaining.stream().filter(matches).toList();
        remaining.removeIf(matches);
        return taken;
    }

    private boolean isExplained(Report report) {
        return explained.contains(report.node) || explained.contains(report.peer());
    }

    /** Returns the nodes that disagree with the most others. Of only two nodes, either may be at fault. */
    private static Set<String> outliers(List<Report> reports) {
        Map<String, Set<String>> opponents = new TreeMap<>();
        for (Report report : reports) {
            opponents.computeIfAbsent(report.node, _ -> new HashSet<>()).add(report.peer());
            opponents.computeIfAbsent(report.peer(), _ -> new HashSet<>()).add(report.node);
        }
        int most = opponents.values().stream().mapToInt(Set::size).max().orElse(0);
        opponents.values().removeIf(others -> others.size() < most);
        return opponents.keySet();
    }

    private void checkKeys() {
        List<Report> reports = take(report -> KEY_CODES.contains(report.code()));
        if (reports.isEmpty()) {
            return;
        }
        Set<String> outliers = outliers(reports);
        Set<String> others = reports.stream()
                .flatMap(report -> Stream.of(report.node, report.peer()))
                .filter(node -> !outliers.contains(node))
                .collect(Collectors.toSet());
        explained.addAll(outliers);
        Report first = Collections.min(reports, Comparator.comparing(Report::code));
        String difference =
                "use the same gossip " + (first.code() == ProblemCode.GOSSIP_WRONG_KEY ? "key" : "encryption");
        String text = others.isEmpty()
                ? "The speakers on " + Phrases.and(outliers) + " do not " + difference
                : (outliers.size() == 1 ? "The speaker on " : "The speakers on ") + Phrases.and(outliers, "does", "do")
                        + " not " + difference + " as " + Phrases.and(others);
        context.addOn(
                outliers,
                Cause.error(first.code(), ObjectName.nodes(outliers), text + ", so two nodes can announce the same IP")
                        .fix(keyFix(reports))
                        .withValue(String.join(",", outliers))
                        .groupedBy(""));
    }

    private String keyFix(List<Report> reports) {
        List<String> metalLbVersions = context.snapshot.speakers().values().stream()
                .filter(speaker -> context.metalLbNodes.contains(speaker.node())
                        && reports.stream().anyMatch(report -> report.peer().equals(speaker.node())))
                .map(context.snapshot::version)
                .toList();
        if (metalLbVersions.isEmpty()) {
            return "a speaker reads the memberlist Secret only when it starts. Check that all speakers mount the same"
                    + " one, and restart them all at once, which stops announcements for a few seconds and can move IPs: "
                    + context.kubectl(SuggestedCommand.RESTART_SPEAKERS);
        }
        if (metalLbVersions.stream().allMatch(WHOLE_KEY_VERSION.asMatchPredicate())) {
            return "make the new speakers mount the memberlist Secret of MetalLB's speakers, with the chart value"
                    + " speaker.secretName. If they already do, the Secret has changed since MetalLB's speakers started:"
                    + " replace all of those at once, which can move IPs";
        }
        return "MetalLB 0.13 uses a shorter key from the same Secret, and as Kubespray installs it, it does not encrypt"
                + " gossip. In both cases, replace all remaining MetalLB speakers at once, which can move IPs,"
                + " and then run " + SuggestedCommand.PLUGIN_SPREAD.format()
                + ". Otherwise, check that all speakers mount the same memberlist Secret";
    }

    private void checkFirewall() {
        var _ = take(
                report -> CONNECTIVITY_CODES.contains(report.code()) && (isExplained(report) || isExpected(report)));
        Map<String, Set<String>> reportersByPeer = new TreeMap<>();
        for (Report report : take(this::isFirewalled)) {
            reportersByPeer.computeIfAbsent(report.peer(), _ -> new TreeSet<>()).add(report.node);
        }
        for (String node : context.nodes.runningReports().keySet()) {
            if (context.nodes.isIsolated(node) && explained.isEmpty()) {
                reportersByPeer.putIfAbsent(node, Set.of());
            }
        }
        if (!reportersByPeer.isEmpty()) {
            explained.addAll(reportersByPeer.keySet());
            context.addOn(
                    reportersByPeer.keySet(), sharedAddress(reportersByPeer).orElseGet(() -> blocked(reportersByPeer)));
        }
    }

    /**
     * Returns the cause if a node has the same address as another one, as behind VirtualBox's NAT. Such a node gets no
     * replies, so it can be the reporter as well as the node that is reported.
     */
    private Optional<Cause> sharedAddress(Map<String, Set<String>> reportersByPeer) {
        Set<String> involved = new HashSet<>(reportersByPeer.keySet());
        reportersByPeer.forEach((peer, reporters) -> {
            involved.addAll(reporters);
            involved.addAll(context.nodes.reportedDeadBy(peer));
        });
        Map<IpAddress, Set<String>> nodesByAddress = new TreeMap<>();
        context.snapshot
                .nodes()
                .forEach((name, node) -> node.view().addresses().stream()
                        .findFirst()
                        .ifPresent(ip -> nodesByAddress
                                .computeIfAbsent(ip, _ -> new TreeSet<>())
                                .add(name)));
        return nodesByAddress.entrySet().stream()
                .filter(entry -> entry.getValue().stream()
                                        .filter(context.nodes.runningReports()::containsKey)
                                        .count()
                                > 1
                        && !Collections.disjoint(entry.getValue(), involved))
                .findFirst()
                .map(entry -> Cause.error(
                                ProblemCode.GOSSIP_BLOCKED,
                                "Gossip cannot connect the nodes " + Phrases.and(entry.getValue())
                                        + ", because they have the same InternalIP " + entry.getKey())
                        .fix(
                                "set each kubelet's --node-ip to an address that the other nodes can reach. Then replace the speaker Pods, which can move IPs")
                        .withValue(String.join(",", entry.getValue())));
    }

    /** Returns whether the peer is down or restarting, or the reporter is the node that is cut off. */
    private boolean isExpected(Report report) {
        boolean isReporterIsolated = !context.nodes.reportedDeadBy(report.node).isEmpty()
                && context.nodes.reportedDeadBy(report.peer()).isEmpty();
        return isReporterIsolated || !context.nodes.hasLiveSpeaker(report.peer());
    }

    /** Returns whether a silent peer is known to be up, or connections to its gossip port time out. */
    private boolean isFirewalled(Report report) {
        return report.code() == ProblemCode.GOSSIP_BLOCKED
                || (report.code() == ProblemCode.GOSSIP_PEER_SILENT
                        && (report.problem.text().contains("a firewall drops the packets")
                                || context.nodes.isIsolated(report.peer())));
    }

    /** Returns one cause, whose ID stays the same while more speakers notice the firewall. */
    private Cause blocked(Map<String, Set<String>> reportersByPeer) {
        String port = context.nodes.gossipPort();
        Set<String> peers = reportersByPeer.keySet();
        String peer = Collections.min(peers);
        Set<String> reporters = new TreeSet<>(context.nodes.reportedDeadBy(peer));
        reportersByPeer.values().forEach(reporters::addAll);
        String text;
        if (peers.size() == 1) {
            text = context.nodes.describeUnreachable(peer, reporters) + ", although " + peer + " is up";
        } else {
            reporters.addAll(peers);
            text = "some of the nodes " + Phrases.and(reporters) + " cannot reach each other on port " + port
                    + " (TCP and UDP), although they are up";
        }
        return Cause.error(ProblemCode.GOSSIP_BLOCKED, ObjectName.nodes(peers), "Gossip is blocked: " + text)
                .fix("allow TCP and UDP port " + port + " between all nodes in the firewall. If it is open, check"
                        + " the cable or the VPN between the nodes")
                .withValue(String.join(",", peers))
                .groupedBy("");
    }

    /** In a split group, each side takes the other for a foreign host. A report omits the MACs of all but a few IPs. */
    private void checkConflicts() {
        if (explained.isEmpty()) {
            return;
        }
        Predicate<Report> isConflict = report -> report.code() == ProblemCode.ADDRESS_CONFLICT;
        Predicate<Report> isForeign = report -> ProblemFormats.parseConflict(report.problem.text())
                .filter(host -> context.snapshot.nodeWithMac(host.mac()).isEmpty())
                .isPresent();
        boolean hasForeignHost = remaining.stream().anyMatch(isConflict.and(isForeign));
        remaining.removeIf(isConflict
                .and(isForeign.negate())
                .and(report -> !hasForeignHost || !report.problem.text().isEmpty()));
    }

    private void checkFlapping() {
        List<Report> reports = take(report -> report.code() == ProblemCode.GOSSIP_FLAPPING).stream()
                .filter(report -> !isExplained(report))
                .toList();
        if (reports.isEmpty()) {
            return;
        }
        Set<String> nodes = outliers(reports);
        String text = (nodes.size() == 1 ? "The speaker on " : "The speakers on ")
                + Phrases.and(nodes, "keeps", "keep") + " leaving and rejoining the gossip group, so IPs may move or"
                + " stay unannounced";
        context.addOn(
                nodes,
                Cause.error(ProblemCode.GOSSIP_FLAPPING, ObjectName.nodes(nodes), text)
                        .fix(
                                "check the node's network link, the speaker's CPU limit, and that other nodes can reach its"
                                        + " gossip address")
                        .withValue(String.join(",", nodes))
                        .groupedBy(""));
    }
}
