package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.wire.Datagram;
import dev.metallbj.memberlist.wire.DropReason;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * Detects from dropped messages that members have different keys, or that unknown members have this group's key. Used
 * by the gossip thread.
 */
final class KeyMismatchDetector {
    /** The first byte of an encrypted packet, which is the encryption version. */
    private static final int ENCRYPTION_VERSION = 1;

    /** Both the obsolete encryption version 0 and the type of an unencrypted ping. */
    private static final int VERSION_0_OR_PLAIN_PING = 0;

    /** A packet with a higher first byte belongs to another protocol, and is no evidence of a missing key. */
    private static final int LAST_MESSAGE_TYPE = 13;

    /** The version, the nonce, the tag and one byte of content. */
    private static final int MIN_ENCRYPTED_BYTES = 30;

    private final ProblemReporter problems;
    private final boolean hasKey;

    KeyMismatchDetector(ProblemReporter problems, boolean hasKey) {
        this.problems = problems;
        this.hasKey = hasKey;
    }

    /** Examines a packet that was partly or completely dropped. */
    void inspectPacket(InetAddress from, Datagram datagram, byte[] bytes, int length, long now) {
        int first = length == 0 ? -1 : bytes[0] & 0xff;
        if (!hasKey) {
            boolean nothingDecoded = datagram.messages().isEmpty();
            if (nothingDecoded && first == ENCRYPTION_VERSION && length >= MIN_ENCRYPTED_BYTES) {
                report(Problem.NO_KEY, from, now);
            }
            return;
        }
        for (DropReason reason : datagram.drops()) {
            Problem problem = toProblem(reason);
            if (problem != null && first <= LAST_MESSAGE_TYPE) {
                report(first == VERSION_0_OR_PLAIN_PING ? Problem.NOT_ENCRYPTED : problem, from, now);
            }
        }
    }

    /** Examines a dropped stream. */
    void inspectStream(InetAddress from, DropReason reason, long now) {
        Problem problem = toProblem(reason);
        if (problem != null) {
            report(problem, from, now);
        }
    }

    /**
     * Reports that a member was rejected because there are too many unknown members.
     *
     * @param member its name as received, not sanitized
     */
    void reportTooManyUnknownMembers(String member, long now) {
        problems.report(
                Problem.STRANGERS,
                Problem.STRANGERS,
                now,
                () -> "too many members that are not known nodes have joined, so further unknown"
                        + " members are rejected (most recently \""
                        + StreamHandler.printable(member)
                        + "\"); "
                        + (hasKey ? "they have the gossip key" : "without a gossip key, any host can join"));
    }

    private static @Nullable Problem toProblem(DropReason reason) {
        return switch (reason) {
            case WRONG_KEY -> Problem.WRONG_KEY;
            case NOT_ENCRYPTED -> Problem.NOT_ENCRYPTED;
            case ENCRYPTED -> Problem.NO_KEY;
            default -> null;
        };
    }

    private void report(Problem problem, InetAddress from, long now) {
        problems.report(
                problem,
                from,
                now,
                () -> "dropping memberlist packets from " + Endpoint.text(from) + ": " + describe(problem));
    }

    private static String describe(Problem problem) {
        return switch (problem) {
            case NOT_ENCRYPTED -> "they are not encrypted, but this member has a key";
            case NO_KEY -> "they are encrypted, but this member has no key";
            default -> "they are encrypted with a different key";
        };
    }
}
