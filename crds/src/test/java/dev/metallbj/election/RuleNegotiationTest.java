package dev.metallbj.election;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.election.RuleNegotiation.JavaSpeaker;
import dev.metallbj.election.RuleNegotiation.MetalLbSpeaker;
import dev.metallbj.election.RuleNegotiation.NegotiatedRules;
import dev.metallbj.election.RuleNegotiation.Peer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RuleNegotiationTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long JOINED = -50 * SECOND;

    /** Long after joining. */
    private static final long NOW = 0;

    private static final Map<String, Peer> ALONE = Map.of();
    private static final Peer SAME = new JavaSpeaker(7, 7);

    private final RuleNegotiation rules = new RuleNegotiation();

    @Test
    void aSpeakerSupportsTheLastRuleSetByDefault() {
        RuleSet last = List.of(RuleSet.values()).getLast();
        NegotiatedRules alone = new RuleNegotiation().decide(NOW, NOW, ALONE);

        assertEquals(new NegotiatedRules(last, RuleNegotiation.NEWEST, RuleNegotiation.NEVER), alone);
        assertEquals("SET_" + RuleNegotiation.NEWEST, last.name());
    }

    @Test
    void equalSpeakersUseTheirNewestSet() {
        assertEquals(
                new NegotiatedRules(RuleSet.SET_7, 7, RuleNegotiation.NEVER), at(NOW, Map.of("b", SAME, "c", SAME)));
    }

    @Test
    void aSingleSpeakerUsesItsNewestSetImmediately() {
        assertEquals(new NegotiatedRules(RuleSet.SET_7, 7, RuleNegotiation.NEVER), rules.decide(NOW, NOW, ALONE));
    }

    @Test
    void speakersThatStartTogetherUseTheNewestAtOnce() {
        assertEquals(RuleSet.SET_7, rules.decide(NOW, NOW, Map.of("b", SAME)).rules());
    }

    @Test
    void withoutGossipClassicRulesHold() {
        assertEquals(new NegotiatedRules(RuleSet.CLASSIC, 0, RuleNegotiation.NEVER), RuleNegotiation.OFF);
    }

    @Test
    void theOldestMetalLbSpeakerDeterminesTheSet() {
        Peer current = new MetalLbSpeaker("v0.16.1");
        assertEquals(
                RuleSet.CLASSIC_0_16, at(NOW, Map.of("b", SAME, "c", current)).rules());
        assertEquals(
                RuleSet.CLASSIC_0_15,
                at(NOW, Map.of("b", current, "c", new MetalLbSpeaker("v0.15.3")))
                        .rules());
        assertEquals(
                RuleSet.CLASSIC,
                new RuleNegotiation()
                        .decide(NOW, JOINED, Map.of("b", new MetalLbSpeaker("v0.17.0")))
                        .rules());
        assertEquals(0, at(NOW, Map.of("b", current)).number());
    }

    @Test
    void aLowerSetIsEnteredAtOnceAndLeftTenSecondsAfterItsLastMember() {
        Map<String, Peer> mixed =
                Map.of("b", SAME, "c", new MetalLbSpeaker("0.16.1"), "d", new MetalLbSpeaker("0.16.1"));
        assertEquals(RuleSet.SET_7, at(NOW, Map.of("b", SAME)).rules());
        assertEquals(new NegotiatedRules(RuleSet.CLASSIC_0_16, 0, RuleNegotiation.NEVER), at(NOW + 1, mixed));
        assertEquals(
                RuleSet.CLASSIC_0_16,
                at(2 * SECOND, Map.of("d", new MetalLbSpeaker("0.16.1"))).rules());
        NegotiatedRules held = at(3 * SECOND, Map.of("b", SAME));
        assertEquals(new NegotiatedRules(RuleSet.CLASSIC_0_16, 0, 13 * SECOND), held);
        assertEquals(held, at(13 * SECOND - 1, Map.of("b", SAME)));
        assertEquals(new NegotiatedRules(RuleSet.SET_7, 7, RuleNegotiation.NEVER), at(13 * SECOND, Map.of("b", SAME)));
    }

    @Test
    void aReturningSpeakerRestartsTheHoldPeriod() {
        Map<String, Peer> mixed = Map.of("c", new MetalLbSpeaker("0.15"));
        at(NOW, mixed);
        assertEquals(10 * SECOND, at(NOW, ALONE).recheckAt());
        at(9 * SECOND, mixed);
        assertEquals(new NegotiatedRules(RuleSet.CLASSIC_0_15, 0, RuleNegotiation.NEVER), at(15 * SECOND, mixed));
        assertEquals(new NegotiatedRules(RuleSet.CLASSIC_0_15, 0, 26 * SECOND), at(16 * SECOND, ALONE));
    }

    @Test
    void levelsAreLeftOneByOne() {
        at(NOW, Map.of("b", new MetalLbSpeaker("0.15"), "c", new MetalLbSpeaker("0.16")));
        at(SECOND, Map.of("c", new MetalLbSpeaker("0.16")));
        assertEquals(
                new NegotiatedRules(RuleSet.CLASSIC_0_15, 0, 11 * SECOND),
                at(5 * SECOND, Map.of("c", new MetalLbSpeaker("0.16"))));
        assertEquals(new NegotiatedRules(RuleSet.CLASSIC_0_15, 0, 11 * SECOND), at(6 * SECOND, ALONE));
        assertEquals(new NegotiatedRules(RuleSet.CLASSIC_0_16, 0, 16 * SECOND), at(11 * SECOND, ALONE));
        assertEquals(new NegotiatedRules(RuleSet.SET_7, 7, RuleNegotiation.NEVER), at(16 * SECOND, ALONE));
    }

    @Test
    void mixturesWithLaterVersionsTakeTheLowest() {
        Peer later = new JavaSpeaker(9, 7);
        assertEquals(new NegotiatedRules(RuleSet.SET_7, 7, RuleNegotiation.NEVER), at(NOW, Map.of("b", later)));
        RuleNegotiation next = new RuleNegotiation(8);
        assertEquals(8, next.decide(NOW, JOINED, Map.of("b", later)).number());
        assertEquals(7, next.decide(NOW, JOINED, Map.of("b", later, "c", SAME)).number());
        assertEquals(7, next.decide(SECOND, JOINED, Map.of("b", later)).number());
        assertEquals(8, next.decide(11 * SECOND, JOINED, Map.of("b", later)).number());
    }

    @Test
    void aNewcomerUsesNothingHigherThanTheOthers() {
        Map<String, Peer> holding = Map.of("b", new JavaSpeaker(7, 0), "c", SAME);
        assertEquals(new NegotiatedRules(RuleSet.CLASSIC, 0, 10 * SECOND), rules.decide(NOW, NOW, holding));
        assertEquals(0, rules.decide(10 * SECOND - 1, NOW, holding).number());
        assertEquals(
                new NegotiatedRules(RuleSet.SET_7, 7, RuleNegotiation.NEVER), rules.decide(10 * SECOND, NOW, holding));
        assertEquals(0, rules.decide(20 * SECOND, 20 * SECOND, holding).number(), "joined again");
    }

    @Test
    void aNewSpeakerFollowsAPeerThatMovesUp() {
        Map<String, Peer> newcomer = Map.of("b", new JavaSpeaker(7, 0), "c", new JavaSpeaker(7, 0));
        assertEquals(0, rules.decide(NOW, NOW, newcomer).number());
        Map<String, Peer> risen = Map.of("b", SAME, "c", new JavaSpeaker(7, 0));
        assertEquals(7, rules.decide(SECOND, NOW, risen).number());
        assertEquals(7, rules.decide(2 * SECOND, NOW, risen).number());
        assertEquals(0, rules.decide(3 * SECOND, NOW, newcomer).number(), "down again");
    }

    @Test
    void aRejoinedPeerDoesNotCountAsMovingUp() {
        rules.decide(NOW, NOW, Map.of("b", new JavaSpeaker(7, 0), "c", new JavaSpeaker(7, 0)));
        rules.decide(SECOND, NOW, Map.of("c", new JavaSpeaker(7, 0)));
        assertEquals(
                0,
                rules.decide(2 * SECOND, NOW, Map.of("b", SAME, "c", new JavaSpeaker(7, 0)))
                        .number());
    }

    @Test
    void aNewSpeakerUsesTheMetalLbVersionThatItSees() {
        // The other speakers remember an older MetalLB speaker that this one never saw, so it uses what it sees.
        Map<String, Peer> mixed = Map.of("b", new JavaSpeaker(7, 0), "c", new MetalLbSpeaker("0.17.0"));
        assertEquals(RuleSet.CLASSIC, rules.decide(NOW, NOW, mixed).rules());
    }

    private NegotiatedRules at(long now, Map<String, Peer> live) {
        return rules.decide(now, JOINED, live);
    }
}
