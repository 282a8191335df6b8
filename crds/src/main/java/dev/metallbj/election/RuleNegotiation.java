package dev.metallbj.election;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Selects the highest rule set that all live speakers support, so that mixed versions elect the same winner (behaviour
 * 5, rule sets). A lower set applies immediately, and until 10 s after the last speaker that needed it is gone. A new
 * speaker does not know that history, so for its first 10 s it uses no higher set than its peers.
 *
 * <p>Not thread-safe. Times are passed in as monotonic nanoseconds, which may be negative.
 */
public final class RuleNegotiation {
    /** The number of {@link RuleSet#newest}. */
    public static final int NEWEST = RuleLevel.NEWEST;

    /** The value of {@link NegotiatedRules#recheckAt} when only a membership change can change the result. */
    public static final long NEVER = Long.MAX_VALUE;

    /** The fixed result without gossip, when a speaker cannot know the other speakers' versions. */
    public static final NegotiatedRules OFF = new NegotiatedRules(RuleSet.CLASSIC, 0, NEVER);

    static final long HOLD_NANOS = 10_000_000_000L;

    /** The rule sets of another live speaker. */
    public sealed interface Peer {}

    /**
     * A speaker of this project.
     *
     * @param newest the highest rule set that it supports, at least 1
     * @param inUse the rule set that it uses; 0 is classic
     */
    public record JavaSpeaker(int newest, int inUse) implements Peer {}

    /**
     * A MetalLB speaker.
     *
     * @param version its Pod's version, for example {@code v0.16.1}. An empty or unparsable one counts as 0.16.2
     */
    public record MetalLbSpeaker(String version) implements Peer {}

    /**
     * The result of the negotiation.
     *
     * @param number the rule set number to gossip; 0 is classic
     * @param recheckAt when the result may change without a membership change, in monotonic nanoseconds, or
     *     {@link #NEVER}
     */
    public record NegotiatedRules(RuleSet rules, int number, long recheckAt) {}

    private final int newest;

    /** The levels below this speaker's own that a live speaker needs. */
    private Set<Integer> needed = Set.of();

    /** The levels that were needed within the last 10 s, with the time at which each stopped being needed. */
    private final Map<Integer, Long> neededUntil = new HashMap<>();

    private final JoinTracker joining = new JoinTracker();

    public RuleNegotiation() {
        this(NEWEST);
    }

    /** Creates the negotiation of another speaker version, for mixed-version tests. */
    RuleNegotiation(int newest) {
        this.newest = newest;
    }

    /**
     * Returns the rule set for the given live speakers.
     *
     * @param now not earlier than in the previous call
     * @param joinedAt when this speaker last joined, or found that it is alone
     * @param live the other live speakers by node; empty before the first contact
     */
    public NegotiatedRules decide(long now, long joinedAt, Map<String, Peer> live) {
        updateNeededLevels(now, live);
        int level = newest;
        for (int one : needed) {
            level = Math.min(level, one);
        }
        long askAgain = NEVER;
        for (Map.Entry<Integer, Long> one : neededUntil.entrySet()) {
            level = Math.min(level, one.getKey());
            askAgain = Math.min(askAgain, one.getValue() + HOLD_NANOS);
        }
        if (now - joinedAt < HOLD_NANOS && !live.isEmpty()) {
            level = RuleLevel.atMost(joining.highest(joinedAt, live), level);
            askAgain = Math.min(askAgain, joinedAt + HOLD_NANOS);
        }
        return new NegotiatedRules(RuleLevel.rules(level), RuleLevel.number(level), askAgain);
    }

    private void updateNeededLevels(long now, Map<String, Peer> live) {
        Set<Integer> present = new HashSet<>();
        for (Peer peer : live.values()) {
            int level = RuleLevel.supportedBy(peer);
            if (level < newest) {
                present.add(level);
            }
        }
        for (int level : needed) {
            neededUntil.put(level, now);
        }
        neededUntil.keySet().removeAll(present);
        neededUntil.values().removeIf(since -> now - since >= HOLD_NANOS);
        needed = present;
    }

    /**
     * Tracks the peers' rule sets while this speaker is new. The lowest one applies, unless a peer is seen to move up:
     * that peer has waited out the 10 s and is followed. Otherwise two new speakers would hold each other back.
     */
    private static final class JoinTracker {
        private final Map<String, Integer> seen = new HashMap<>();
        private final Set<String> movedUp = new HashSet<>();
        private long joinedAt;

        int highest(long joined, Map<String, Peer> live) {
            if (joined != joinedAt) {
                joinedAt = joined;
                seen.clear();
            }
            seen.keySet().retainAll(live.keySet());
            movedUp.retainAll(seen.keySet());
            int lowest = Integer.MAX_VALUE;
            int followed = 0;
            for (Map.Entry<String, Peer> one : live.entrySet()) {
                int inUse = one.getValue() instanceof JavaSpeaker ours ? ours.inUse() : 0;
                lowest = Math.min(lowest, inUse);
                recordRuleSet(one.getKey(), inUse);
                if (movedUp.contains(one.getKey())) {
                    followed = Math.max(followed, inUse);
                }
            }
            return Math.max(lowest, followed);
        }

        private void recordRuleSet(String node, int inUse) {
            int before = seen.getOrDefault(node, inUse);
            seen.put(node, inUse);
            if (inUse > before) {
                movedUp.add(node);
            } else if (inUse < before) {
                movedUp.remove(node);
            }
        }
    }
}
