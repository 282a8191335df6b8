package dev.metallbj.speaker.membership.agent;

import dev.metallbj.memberlist.Problem;
import dev.metallbj.runtime.report.NodeReport;
import dev.metallbj.runtime.report.NodeReport.Severity;
import dev.metallbj.text.EventReason;

/** The gossip problems that a user can fix, each with its Event reason and suggested fix. */
public enum GossipProblem {
    /** The gossip configuration file has an invalid value. */
    BAD_CONFIG(
            EventReason.GOSSIP_BAD_CONFIG,
            Severity.WARNING,
            "Fix the file given by --ml-config-file, and restart the speakers"),
    /** This and the following constants correspond to those of {@link Problem}. */
    WRONG_KEY(EventReason.GOSSIP_WRONG_KEY, Severity.ERROR, Remedies.KEY),
    NOT_ENCRYPTED(EventReason.GOSSIP_NOT_ENCRYPTED, Severity.ERROR, Remedies.KEY),
    NO_KEY(EventReason.GOSSIP_NO_KEY, Severity.ERROR, Remedies.KEY),
    NAME_CONFLICT(EventReason.GOSSIP_NAME_CONFLICT, Severity.ERROR, "Give each speaker a unique --node-name"),
    BIND_FAILED(
            EventReason.GOSSIP_BIND_FAILED,
            Severity.ERROR,
            "Check --ml-bindaddr and --ml-bindport if you have set them, and that the port is free. If the node has a new"
                    + " address and the speaker does not restart automatically, delete its Pod"),
    PEER_SILENT(
            EventReason.GOSSIP_PEER_SILENT,
            Severity.ERROR,
            "Allow TCP and UDP traffic to the gossip port between all nodes, and check that all speakers use the same"
                    + " --ml-bindport and the same memberlist Secret"),
    UDP_BLOCKED(EventReason.GOSSIP_UDP_BLOCKED, Severity.WARNING, Remedies.PORT),
    TCP_BLOCKED(EventReason.GOSSIP_TCP_BLOCKED, Severity.WARNING, Remedies.PORT),
    EXCHANGE_REFUSED(
            EventReason.GOSSIP_EXCHANGE_REFUSED,
            Severity.ERROR,
            "Run the same version on all speakers, and check that no other process uses the gossip port"),
    STRANGERS(
            EventReason.GOSSIP_STRANGERS,
            Severity.WARNING,
            "Give each cluster its own memberlist Secret, and use that Secret for all speakers in the cluster");

    private static final class Remedies {
        static final String KEY =
                "All speakers need the same memberlist Secret (key secretkey), mounted at --ml-secret-key-path";
        static final String PORT = "Allow UDP and TCP traffic to the gossip port (--ml-bindport) between all nodes";
    }

    private final EventReason reason;
    private final Severity severity;
    private final String remedy;

    GossipProblem(EventReason reason, Severity severity, String remedy) {
        this.reason = reason;
        this.severity = severity;
        this.remedy = remedy;
    }

    static GossipProblem of(Problem problem) {
        return valueOf(problem.name());
    }

    /** Returns the Event reason. */
    public EventReason reason() {
        return reason;
    }

    /** Returns the agent's message, with the suggested fix appended unless it already has one. */
    String message(String text) {
        return switch (this) {
            case BAD_CONFIG, UDP_BLOCKED, TCP_BLOCKED, EXCHANGE_REFUSED -> text;
            default -> text + ". " + remedy;
        };
    }

    /**
     * Returns the problem as an entry of this node's report.
     *
     * @param subject see {@link NodeReport.Problem}
     */
    public NodeReport.Problem toReportEntry(String subject, String text) {
        return new NodeReport.Problem(severity, reason.toString(), subject, text, remedy);
    }
}
