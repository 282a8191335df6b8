package dev.metallbj.election;

import dev.metallbj.election.RuleNegotiation.JavaSpeaker;
import dev.metallbj.election.RuleNegotiation.MetalLbSpeaker;
import dev.metallbj.election.RuleNegotiation.Peer;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Orders all rule sets on one scale, oldest lowest. Levels from 1 are the numbered sets. The levels below are the
 * classic variants, which all have the number 0 (behaviour 5, rule sets).
 */
final class RuleLevel {
    /** MetalLB up to 0.15.x. */
    static final int UP_TO_0_15 = -2;

    /** MetalLB 0.16.0 and 0.16.1. */
    static final int UP_TO_0_16_1 = -1;

    /** MetalLB 0.16.2 and later. */
    static final int LATER = 0;

    private static final List<RuleSet> OLDEST_FIRST = List.of(RuleSet.values());

    /** The level of the last constant of {@link RuleSet}. */
    static final int NEWEST = OLDEST_FIRST.getLast().level;

    /** The level of a tag without a version (empty, {@code main} or a commit): the newest known release. */
    static final int UNKNOWN = LATER;

    /** Two or three numbers of at most six digits, followed by any distributor suffix. */
    private static final Pattern VERSION = Pattern.compile("v?(\\d{1,6})\\.(\\d{1,6})(?:\\.(\\d{1,6}))?(?:[-+._].*)?");

    private RuleLevel() {}

    /** Returns the highest level that a speaker supports. */
    static int supportedBy(Peer peer) {
        return switch (peer) {
            case JavaSpeaker ours -> ours.newest();
            case MetalLbSpeaker original -> ofVersion(original.version());
        };
    }

    /**
     * Returns the level of a MetalLB version such as {@code v0.16.1}, {@code 0.15.3-debian} or {@code 0.14}. A missing
     * third number is 0.
     *
     * @param text a label value or image tag; may be empty
     */
    static int ofVersion(String text) {
        Matcher matcher = VERSION.matcher(text);
        if (!matcher.matches()) {
            return UNKNOWN;
        }
        int major = Integer.parseInt(matcher.group(1));
        int minor = Integer.parseInt(matcher.group(2));
        String patch = matcher.group(3);
        if (major == 0 && minor <= 15) {
            return UP_TO_0_15;
        }
        boolean isKnown = major == 0 && minor == 16 && (patch == null || Integer.parseInt(patch) <= 1);
        return isKnown ? UP_TO_0_16_1 : LATER;
    }

    /** Returns the rule set number to gossip; 0 is classic. */
    static int number(int level) {
        return Math.max(level, 0);
    }

    /** Returns the oldest rule set that has at least this level, or the newest one if there is none. */
    static RuleSet rules(int level) {
        return OLDEST_FIRST.stream()
                .filter(rules -> rules.level >= level)
                .findFirst()
                .orElse(OLDEST_FIRST.getLast());
    }

    /**
     * Caps a level at a rule set number. Gossip does not carry the MetalLB version behind 0, so that counts as unknown.
     */
    static int atMost(int number, int level) {
        if (number(level) <= number) {
            return level;
        }
        return number == 0 ? UNKNOWN : number;
    }
}
