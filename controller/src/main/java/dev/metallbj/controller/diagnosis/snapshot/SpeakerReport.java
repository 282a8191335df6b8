package dev.metallbj.controller.diagnosis.snapshot;

import dev.metallbj.config.Cidr;
import dev.metallbj.election.NodeReachability;
import dev.metallbj.text.SpeakerFact;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The ConfigurationState of a speaker.
 *
 * @param version empty for a speaker that does not report its node's status
 * @param configError why the speaker rejects the configuration; empty if it is valid
 * @param subnets those of each interface, even if it is down or was removed
 * @param settings empty for a speaker that does not report its election inputs
 * @param deadPeers the nodes that the speaker's gossip declared dead, and when
 * @param standInFor the nodes for which the speaker stands in
 * @param heartbeatExpiry until when the speaker's last report that its gossip is cut off from the group is valid
 */
public record SpeakerReport(
        String version,
        String configError,
        List<Link> links,
        Map<String, Set<Cidr>> subnets,
        List<NodeProblem> problems,
        Optional<Settings> settings,
        Map<String, Instant> deadPeers,
        Set<String> standInFor,
        Optional<Instant> heartbeatExpiry) {
    /** Stands for a missing report. */
    static final SpeakerReport NONE = new SpeakerReport(
            "", "", List.of(), Map.of(), List.of(), Optional.empty(), Map.of(), Set.of(), Optional.empty());

    /** Returns the interfaces that the speaker can announce on, unless its list of them is missing or incomplete. */
    public Optional<List<NodeReachability.ReachableInterface>> usableInterfaces() {
        return settings.map(Settings::reach)
                .filter(NodeReachability::isComplete)
                .map(NodeReachability::interfaces);
    }

    /** Returns the subjects for which the speaker reports a fact. */
    public List<String> subjects(SpeakerFact fact) {
        return problems.stream()
                .filter(problem -> problem.kind.equals(fact.kind()))
                .map(NodeProblem::subject)
                .toList();
    }

    /** A network interface. The component names are JSON fields. */
    public record Link(String name, String mac, boolean up) {}

    /** The severity that a speaker has given a problem. */
    public enum Severity {
        ERROR,
        WARNING,
        HINT
    }

    /** An error, warning or hint in a {@code NodeReport}. Its text is empty if the report had no room for it. */
    public record NodeProblem(Severity severity, String kind, String subject, String text, String remedy) {}

    /** The speaker's election inputs. {@code gossipPort} is 0 if gossip is disabled. */
    public record Settings(
            int ruleSet,
            boolean ignoreExcludeLabel,
            int gossipPort,
            NodeReachability reach,
            Optional<Duration> failoverTime) {}
}
