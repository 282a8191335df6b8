package dev.metallbj.controller.status.snapshot;

import dev.metallbj.election.NodeReachability;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The ConfigurationState of a speaker.
 *
 * @param version empty for a speaker that does not report its node's status
 * @param configError why the speaker rejects the configuration; empty if it is valid
 * @param settings empty for a speaker that does not report its election inputs
 * @param deadPeers the nodes that the speaker's gossip declared dead, and when
 */
public record SpeakerReport(
        String version,
        String configError,
        List<Link> links,
        List<NodeProblem> problems,
        Optional<Settings> settings,
        Map<String, Instant> deadPeers) {
    /** Stands for a missing report. */
    static final SpeakerReport NONE = new SpeakerReport("", "", List.of(), List.of(), Optional.empty(), Map.of());

    /** A network interface. The component names are JSON fields. */
    public record Link(String name, String mac, boolean up) {}

    /** An error or warning in a {@code NodeReport}. Its text is empty if the report had no room for it. */
    public record NodeProblem(boolean isError, String kind, String subject, String text, String remedy) {}

    /** The speaker's election inputs. {@code gossipPort} is 0 if gossip is disabled. */
    public record Settings(int ruleSet, boolean ignoreExcludeLabel, int gossipPort, NodeReachability reach) {}
}
