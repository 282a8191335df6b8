package dev.metallbj.speaker.memberlist;

import dev.metallbj.memberlist.Problem;
import dev.metallbj.runtime.report.NodeReport;
import dev.metallbj.runtime.report.NodeReport.Severity;

/** What a user can put right about gossip: the name of the event on the speaker's Pod, and what to do. */
public enum GossipProblem {
    /** The file of gossip's parameters has something in it that cannot be used. */
    BAD_CONFIG("GossipBadConfig", Severity.WARNING, "Fix the file given by --ml-config-file, and restart the speakers"),
    /** See {@link Problem}, as all that follow. */
    WRONG_KEY("GossipWrongKey", Severity.ERROR, Remedies.KEY),
    NOT_ENCRYPTED("GossipNotEncrypted", Severity.ERROR, Remedies.KEY),
    NO_KEY("GossipNoKey", Severity.ERROR, Remedies.KEY),
    NAME_CONFLICT("GossipNameConflict", Severity.ERROR, "Give each speaker a unique --node-name"),
    BIND_FAILED("GossipBindFailed", Severity.ERROR, "Check --ml-bindaddr and --ml-bindport"),
    PEER_SILENT(
            "GossipPeerSilent",
            Severity.ERROR,
            "Check that all speakers use the same --ml-bindport and the same memberlist Secret"),
    UDP_BLOCKED("GossipUdpBlocked", Severity.WARNING, Remedies.PORT),
    TCP_BLOCKED("GossipTcpBlocked", Severity.WARNING, Remedies.PORT),
    EXCHANGE_REFUSED(
            "GossipExchangeRefused",
            Severity.ERROR,
            "Run the same version on all speakers, and check that no other process uses the gossip port"),
    STRANGERS(
            "GossipStrangers",
            Severity.WARNING,
            "Give each cluster its own memberlist Secret, and use that Secret for all speakers in the cluster");

    private static final class Remedies {
        static final String KEY =
                "All speakers need the same memberlist Secret (key secretkey), mounted at --ml-secret-key-path";
        static final String PORT = "Allow UDP and TCP traffic to the gossip port (--ml-bindport) between all nodes";
    }

    private final String reason;
    private final Severity severity;
    private final String remedy;

    GossipProblem(String reason, Severity severity, String remedy) {
        this.reason = reason;
        this.severity = severity;
        this.remedy = remedy;
    }

    static GossipProblem of(Problem problem) {
        return valueOf(problem.name());
    }

    /** One word in camel case, for events. */
    public String reason() {
        return reason;
    }

    /** The agent's text, and what to do about it here unless that says it. */
    String message(String text) {
        return switch (this) {
            case BAD_CONFIG, UDP_BLOCKED, TCP_BLOCKED, EXCHANGE_REFUSED -> text;
            default -> text + ". " + remedy;
        };
    }

    /**
     * The same as a part of what is reported of this node.
     *
     * @param subject see {@link NodeReport.Problem}
     */
    public NodeReport.Problem reported(String subject, String text) {
        return new NodeReport.Problem(severity, reason, subject, text, remedy);
    }
}
