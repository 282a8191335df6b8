package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.wire.Datagram;
import dev.metallbj.memberlist.wire.DropReason;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/** Notices from what is dropped that the members do not have one key, or others have it too. For the gossip thread. */
final class KeyProblems {
    /** The first byte of an encrypted packet: the version. */
    private static final int ENCRYPTED = 1;

    /** An ancient version that nobody writes any more, and the type of a plain ping. */
    private static final int ANCIENT_OR_PLAIN_PING = 0;

    /** Version, nonce and tag: no encrypted packet is shorter. */
    private static final int SHORTEST_ENCRYPTED = 30;

    private final ProblemLog problems;
    private final boolean hasKey;

    KeyProblems(ProblemLog problems, boolean hasKey) {
        this.problems = problems;
        this.hasKey = hasKey;
    }

    /** A packet was read, and parts of it, or all, were dropped. */
    void packet(InetAddress from, Datagram datagram, byte[] bytes, int length, long now) {
        int first = length == 0 ? -1 : bytes[0];
        if (!hasKey) {
            boolean nothingUnderstood = datagram.messages().isEmpty();
            if (nothingUnderstood && first == ENCRYPTED && length >= SHORTEST_ENCRYPTED) {
                report(Problem.NO_KEY, from, now);
            }
            return;
        }
        for (DropReason reason : datagram.drops()) {
            Problem problem = problem(reason);
            if (problem != null) {
                report(first == ANCIENT_OR_PLAIN_PING ? Problem.NOT_ENCRYPTED : problem, from, now);
            }
        }
    }

    /** What came on a stream was dropped. */
    void stream(InetAddress from, DropReason reason, long now) {
        Problem problem = problem(reason);
        if (problem != null) {
            report(problem, from, now);
        }
    }

    /**
     * A member was refused because it is not listed, and there are too many of these.
     *
     * @param member its name, as it was sent
     */
    void tooMany(String member, long now) {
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

    private static @Nullable Problem problem(DropReason reason) {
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
                () -> "dropping memberlist packets from " + Endpoint.text(from) + ": " + reason(problem));
    }

    private static String reason(Problem problem) {
        return switch (problem) {
            case NOT_ENCRYPTED -> "they are not encrypted, but this member has a key";
            case NO_KEY -> "they are encrypted, but this member has no key";
            default -> "they are encrypted with a different key";
        };
    }
}
