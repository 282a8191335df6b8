package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Member;
import dev.metallbj.memberlist.state.Parameters;
import dev.metallbj.memberlist.wire.Bytes;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * The application's callbacks for an agent. All run on the agent's thread and must not block. Only {@link #peers} is
 * required. Member times come from {@code System.nanoTime}.
 */
@FunctionalInterface
public interface Delegate {
    /**
     * Returns the names and addresses of the peers to join, with or without this member. All use this member's port. A
     * peer that is not a live member is retried indefinitely. Called when the port opens, and after
     * {@link MemberlistAgent#peersChanged}.
     */
    Map<String, InetAddress> peers();

    /**
     * Returns the names that may be members, in addition to the {@link #peers}. An empty set allows any name. Only a
     * few members with other names are accepted, and they are not published. Called when the port opens, and after
     * {@link MemberlistAgent#nodesChanged}.
     */
    default Set<String> nodes() {
        return Set.of();
    }

    /**
     * Returns whether a member with this metadata runs this implementation. That selects the fast failure detector for it.
     * Other members get plain Lifeguard, with at least the timeouts of {@link Parameters#LAN}.
     */
    default boolean isOurs(Bytes meta) {
        return false;
    }

    /**
     * Returns about how long a member with this metadata may be silent before it is declared dead, if that is longer
     * than the {@link Parameters} allow. A member whose port refuses connections is still declared dead at once.
     */
    default Duration allowedSilence(Bytes meta) {
        return Duration.ZERO;
    }

    /**
     * Called when a suspect responds again before it is declared dead, if not even its kernel had responded, and another
     * member could not reach it either. A paused process or a fault of this member therefore does not count.
     * Called with this member's own name if an ack arrives after both its sender and all relays had timed out.
     */
    default void silenceEnded(String node, Duration silence) {}

    /** Called after a new {@link MemberlistAgent#view} is published. */
    default void changed() {}

    /** Called when a member joins or rejoins, even if it is not listed. */
    default void joined(Member member) {}

    /** Called when a member has died or left; its status shows which. */
    default void gone(Member member) {}

    /** Receives a message that another member sent with {@link MemberlistAgent#sendMessage}. */
    default void messageReceived(Bytes content) {}

    /**
     * Called when a connection of {@link MemberlistAgent#checkKernel} was accepted or refused.
     *
     * @param accepted whether a process listens on the port, although it may be paused
     */
    default void kernelResponded(String node, boolean accepted) {}

    /**
     * A liveness callback. It runs before and after the agent waits, after stream work, and at least every five
     * seconds.
     */
    default void heartbeat() {}

    /**
     * Reports a problem that a user can fix, at most once in ten minutes for the same problem.
     *
     * @param text the description, with names and addresses
     */
    default void problem(Problem problem, String text) {
        LoggerFactory.getLogger(MemberlistAgent.class).warn(text);
    }

    /** Called with all current problems when they change. A recurring one ends 30 s after its last occurrence. */
    default void problems(List<PresentProblem> present) {}

    /**
     * Returns whether a listed peer that is no longer a member should be running. If so, its silence is a problem;
     * otherwise it may just be turned off.
     *
     * @param name the peer's name
     */
    default boolean isExpectedUp(String name) {
        return false;
    }

    /** Returns the receiver of the agent's metrics. Called once. */
    default Meter meter() {
        return Meter.NONE;
    }
}
