package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Member;
import dev.metallbj.memberlist.state.Parameters;
import dev.metallbj.memberlist.wire.Bytes;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * The application around an agent: what the agent asks it, and tells it. Everything is called on the agent's thread and must not block. Only {@link #peers}
 * has to be there. Times of members are those of {@code System.nanoTime}.
 */
@FunctionalInterface
public interface Delegate {
    /**
     * Whom to meet: names and addresses, this member included or not. They all listen on the port of this one. Who is listed here and no live member is
     * tried again and again. Asked when the port opens, and after {@link MemberlistAgent#peersChanged}.
     */
    Map<String, InetAddress> peers();

    /**
     * The names of all who may be members, besides the {@link #peers}; empty = not known, so anybody may. Of others only a few are taken, and they are
     * not published. Asked when the port opens, and after {@link MemberlistAgent#nodesChanged}.
     */
    default Set<String> nodes() {
        return Set.of();
    }

    /** Whether a member that says this about itself is one of these agents: only they can be judged by times shorter than {@link Parameters#LAN}. */
    default boolean isOurs(Bytes meta) {
        return false;
    }

    /** Another {@link MemberlistAgent#view} is published. */
    default void changed() {}

    /** Somebody became a member, or one again; strangers too. */
    default void joined(Member member) {}

    /** A member died or left, as its status says. */
    default void gone(Member member) {}

    /** The program around another member says something to this one, by {@link MemberlistAgent#tell}. */
    default void told(Bytes content) {}

    /** The agent's thread runs: called before and after it waits for something to do and after work on a stream, at least every five seconds. */
    default void turned() {}

    /**
     * Something is wrong that a person can put right. For the same thing at most once in ten minutes.
     *
     * @param text what is wrong, with names and addresses
     */
    default void problem(Problem problem, String text) {
        LoggerFactory.getLogger(MemberlistAgent.class).warn(text);
    }

    /** All that is wrong at present, each time that this changes. What comes again and again is over half a minute after the last time. */
    default void problems(List<PresentProblem> present) {}

    /**
     * Whether a listed peer that was a member and is gone ought to be there. Then its silence is a problem; otherwise it may just be switched off.
     *
     * @param name of the peer
     */
    default boolean isMissed(String name) {
        return false;
    }

    /** Gets what is counted; asked once. */
    default Meter meter() {
        return Meter.NONE;
    }
}
