package dev.metallbj.speaker.layer2.ownership;

import static dev.metallbj.speaker.layer2.ownership.FakeSituation.SELF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.HomeNode;
import dev.metallbj.speaker.layer2.ownership.Ownership.Announcing;
import dev.metallbj.speaker.layer2.ownership.Ownership.Held;
import dev.metallbj.speaker.layer2.ownership.Ownership.Idle;
import dev.metallbj.speaker.layer2.ownership.Ownership.Owner;
import dev.metallbj.speaker.layer2.ownership.Ownership.Releasing;
import dev.metallbj.speaker.layer2.ownership.Ownership.Waiting;
import dev.metallbj.speaker.layer2.ownership.Situation.Exit;
import dev.metallbj.speaker.layer2.ownership.Step.Effect;
import dev.metallbj.speaker.layer2.standin.StandIns.Verdict;
import dev.metallbj.speaker.layer2.sync.Holder;
import dev.metallbj.speaker.layer2.sync.Knowledge;
import dev.metallbj.speaker.membership.meta.Holding;
import dev.metallbj.speaker.membership.meta.Holding.Standing;
import dev.metallbj.speaker.membership.meta.Holding.Tenure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the transitions in docs/development/ownership.md, one rule at a time. */
final class OwnershipRulesTest {
    private static final String OTHER = "other";
    private static final List<String> OTHER_FIRST = List.of(OTHER, SELF);
    private static final Idle OWNED_BY_OTHER = new Idle(new Owner(OTHER, OTHER, Tenure.INITIAL));
    private static final Idle PRESUMED_WITH_OTHER = new Idle(new Owner(OTHER, OTHER, Tenure.INITIAL, 10));

    private final FakeSituation situation = new FakeSituation();
    private Ownership state = new Waiting(Optional.empty(), 0);
    private Step last = Step.to(state, "initial");

    @Test
    void theFirstNodeAnnouncesANewServiceOnceAllSpeakersHaveReported() {
        situation.knowledge.put(OTHER, Knowledge.PENDING);
        assertInstanceOf(Waiting.class, step());

        situation.knowledge.clear();
        assertEquals(holding(Standing.ELECTED, Tenure.INITIAL, 10), stepToHolding());
    }

    /** Otherwise it would log a move, although a slow stand-in keeps the IPs on its node. */
    @Test
    void aReplacedSpeakerThatSeesNoStandInStillExpectsOne() {
        assertInstanceOf(Announcing.class, step());
        situation.exit = Exit.REPLACED;
        situation.ranking = List.of(OTHER);
        assertInstanceOf(Releasing.class, step());

        situation.now = last.dueAt();
        assertEquals(SELF, assertInstanceOf(Idle.class, step()).owner().node());
    }

    @Test
    void aNodeWithoutAnInterfaceOrEndpointTakesNothing() {
        situation.canAnnounce = false;
        assertInstanceOf(Waiting.class, step());

        situation.canAnnounce = true;
        situation.canServe = false;
        assertInstanceOf(Waiting.class, step());
    }

    @Test
    void theFirstNodeWaitsUntilALiveHolderReleases() {
        otherHolds(Standing.ELECTED, 10);
        assertEquals(OWNED_BY_OTHER, step());
        assertEquals(List.of(new Effect.Watch(OTHER)), last.effects());

        otherHolds(Standing.RELEASING, 10);
        assertInstanceOf(Announcing.class, step());
    }

    @Test
    void theNextNodeCoversAHungSpeakerWithoutHoldingItsIps() {
        situation.ranking = OTHER_FIRST;
        otherHolds(Standing.ELECTED, 10);
        situation.mayCover = true;
        assertEquals(new Ownership.Covering(OWNED_BY_OTHER.owner()), step());
        assertEquals(List.of(new Effect.RequestStandIn(OTHER)), last.effects());

        situation.mayCover = false;
        assertEquals(OWNED_BY_OTHER, step());
    }

    @Test
    void aReleaseForAnUnreadChangeIsLeftToTheNodeThatItFavors() {
        otherHolds(Standing.RELEASING, 11);
        situation.keeping.add(OTHER);
        assertEquals(OWNED_BY_OTHER, step());

        situation.revision = 11;
        situation.keeping.clear();
        assertInstanceOf(Announcing.class, step());
    }

    @Test
    void aNewerObjectOverrulesAHolderOnlyWhenNoWatchLags() {
        otherHolds(Standing.ELECTED, 9);
        situation.isCaughtUp = false;
        assertEquals(OWNED_BY_OTHER, step());
        assertEquals(List.of(new Effect.Watch(OTHER), new Effect.AwaitCatchUp(OTHER)), last.effects());

        situation.isCaughtUp = true;
        assertInstanceOf(Announcing.class, step());
    }

    @Test
    void aSpeakerThatLagsActsOnAFaultThatGossipReports() {
        otherHolds(Standing.ELECTED, 9);
        situation.isCaughtUp = false;
        situation.keepsByApi = true;

        assertInstanceOf(Announcing.class, step());
    }

    @Test
    void aSpeakerThatLagsTakesReleasedIps() {
        otherHolds(Standing.RELEASING, 11);
        situation.isCaughtUp = false;

        assertInstanceOf(Announcing.class, step());
    }

    @Test
    void aReleaseThatOvertakesTheSignalOfAReplacementLeadsToAStandIn() {
        otherHolds(Standing.RELEASING, 10);
        situation.keeping.add(OTHER);
        assertEquals(OWNED_BY_OTHER, step());

        situation.lost.add(OTHER);
        situation.standIn = Verdict.YES;
        assertEquals(Optional.of(OTHER), stepToHolding().standsInFor());
    }

    @Test
    void aReleasedStandInIsContinuedUnlessTheSpeakerHasReturned() {
        situation.holder = Optional.of(
                new Holder("third", new Holding(Standing.RELEASING, Tenure.FAILED_OVER, 10, Optional.of(OTHER))));
        situation.keeping.add(OTHER);
        assertInstanceOf(Idle.class, step());

        situation.lost.add(OTHER);
        situation.standIn = Verdict.YES;
        assertEquals(Optional.of(OTHER), stepToHolding().standsInFor());
    }

    @Test
    void theFailoverFromADeadStandInDoesNotWaitForTheReturnedSpeaker() {
        state = new Idle(new Owner("third", OTHER, Tenure.FAILED_OVER));
        situation.keeping.add(OTHER);
        situation.lost.add("third");

        assertInstanceOf(Announcing.class, step());
    }

    @Test
    void aReturnedSpeakerGetsALimitedTimeToReportTheIpsOfItsStandIn() {
        state = new Idle(new Owner("third", OTHER, Tenure.FAILED_OVER));
        situation.keeping.add(OTHER);
        assertInstanceOf(Waiting.class, step());
        assertEquals(Duration.ofMillis(1_500).toNanos(), last.dueAt());

        situation.now = last.dueAt();
        assertInstanceOf(Announcing.class, step());
    }

    @Test
    void aHolderWithAnOlderViewLosesTheIpsOnlyIfTheyShouldMove() {
        otherHolds(Standing.ELECTED, 9);
        situation.keeping.add(OTHER);
        assertEquals(OWNED_BY_OTHER, step());

        situation.keeping.clear();
        assertInstanceOf(Announcing.class, step());
    }

    @Test
    void aNodeThatMayHaveTheSameInterfaceFailureTakesNothing() {
        otherHolds(Standing.RELEASING, 10);
        situation.mayShareFailure = true;

        assertEquals(OWNED_BY_OTHER, step());
    }

    @Test
    void aFailoverWaitsForTheChecksOfTheFailure() {
        otherIsLost();
        situation.awaitsEvidenceUntil = 140;
        assertInstanceOf(Waiting.class, step());
        assertEquals(140, last.dueAt());

        situation.now = 140;
        assertEquals(holding(Standing.ELECTED, Tenure.FAILED_OVER, 10), stepToHolding());
    }

    @Test
    void aLostSpeakerKeepsItsIpsOnlyWhileItIsProven() {
        otherIsLost();
        situation.keeping.add(OTHER);
        situation.proven.put(OTHER, 1L);
        assertEquals(OWNED_BY_OTHER, step());

        situation.proven.clear();
        assertInstanceOf(Announcing.class, step());
    }

    @Test
    void aLowerRankTakesOverAfterItsDelayAndAConfirmation() {
        situation.ranking = List.of(OTHER, "second", SELF);
        assertInstanceOf(Waiting.class, step());
        assertEquals(Duration.ofSeconds(3).toNanos(), last.dueAt());

        situation.now = last.dueAt();
        assertInstanceOf(Waiting.class, step());
        assertEquals(List.of(new Effect.ConfirmHoldings(situation.now)), last.effects());

        situation.isConfirmedByAll = true;
        Releasing next = assertInstanceOf(Releasing.class, step());
        assertEquals(OTHER, next.successor());
        assertTrue(situation.now - next.since() >= OwnershipRules.RECLAIM_DELAY, "it must claim the IPs at once");
    }

    @Test
    void aLowerRankTakesOverOnlyWithAClientInterface() {
        situation.ranking = OTHER_FIRST;
        situation.isConfirmedByAll = true;
        situation.lacksClientInterface = true;
        situation.now = Duration.ofHours(1).toNanos();
        assertInstanceOf(Waiting.class, step());

        situation.lacksClientInterface = false;
        assertInstanceOf(Releasing.class, step());
    }

    @Test
    void aNodeThatIsNoCandidateNeverTakesOver() {
        situation.ranking = List.of(OTHER);
        situation.isConfirmedByAll = true;
        situation.now = Duration.ofHours(1).toNanos();

        assertInstanceOf(Waiting.class, step());
    }

    @Test
    void aFirstNodeThatSendsNoReportsIsPresumedToAnnounce() {
        situation.ranking = OTHER_FIRST;
        situation.knowledge.put(OTHER, Knowledge.NONE);

        assertEquals(PRESUMED_WITH_OTHER, step());
    }

    @Test
    void aPresumedOwnerMustProveThatItHasSeenWhyItRanksFirst() {
        otherIsLost();
        state = PRESUMED_WITH_OTHER;
        situation.keeping.add(OTHER);
        situation.proven.put(OTHER, 10L);
        assertEquals(PRESUMED_WITH_OTHER, step());

        situation.proven.put(OTHER, 9L);
        assertInstanceOf(Announcing.class, step());
    }

    @Test
    void theOldOwnerRepliesUntilItsSuccessorConfirms() {
        step();
        situation.ranking = OTHER_FIRST;
        assertInstanceOf(Releasing.class, step());
        situation.now = Duration.ofHours(1).toNanos();
        assertInstanceOf(Releasing.class, step());

        otherHolds(Standing.ELECTED, 10);
        assertEquals(OWNED_BY_OTHER, step());
        assertEquals(List.of(new Effect.Withdraw("claimedByNewOwner")), last.effects());
    }

    @Test
    void aProofAloneDoesNotEndARelease() {
        situation.claimedAt = 0;
        step();
        situation.now = Duration.ofSeconds(10).toNanos();
        situation.ranking = OTHER_FIRST;
        situation.knowledge.put(OTHER, Knowledge.NONE);
        situation.proven.put(OTHER, 10L);
        assertInstanceOf(Releasing.class, step());
        situation.now = Duration.ofHours(1).toNanos();
        assertInstanceOf(Releasing.class, step());

        situation.claimedAt = situation.now;
        assertInstanceOf(Idle.class, step());
        assertEquals(List.of(new Effect.Withdraw("claimedByNewOwner")), last.effects());
    }

    @Test
    void aClaimEndsAHoldingOnlyIfItsSpeakerProvesANewerView() {
        step();
        situation.ranking = List.of(SELF);
        situation.lost.add(OTHER);
        situation.keeping.add(OTHER);
        situation.claimant = Optional.of(OTHER);
        situation.claimedAt = 0;
        assertInstanceOf(Announcing.class, step(), "without a proof");

        situation.proven.put(OTHER, 9L);
        assertInstanceOf(Announcing.class, step(), "with an older view");

        situation.proven.put(OTHER, 11L);
        situation.now = Duration.ofSeconds(2).toNanos();
        assertInstanceOf(Announcing.class, step(), "after an old claim");

        situation.claimedAt = situation.now;
        assertInstanceOf(Idle.class, step());
        assertEquals(List.of(new Effect.Withdraw("claimedByNewOwner")), last.effects());
        assertInstanceOf(Idle.class, step());

        situation.proven.clear();
        assertInstanceOf(Announcing.class, step());
    }

    @Test
    void aSpeakerThatHearsNoProofsDoesNotDisplaceAProvenOwner() {
        otherIsLost();
        situation.keeping.add(OTHER);
        situation.proven.put(OTHER, 1L);
        situation.holder = Optional.of(
                new Holder("third", new Holding(Standing.RELEASING, Tenure.FAILED_OVER, 10, Optional.empty())));
        assertEquals(OWNED_BY_OTHER, step());

        situation.proven.clear();
        assertInstanceOf(Announcing.class, step());
    }

    @Test
    void aCancelledMoveClaimsTheIpsAgain() {
        step();
        situation.ranking = OTHER_FIRST;
        step();

        situation.ranking = List.of(SELF, OTHER);
        assertInstanceOf(Announcing.class, step());
        assertEquals(List.of(new Effect.Defend()), last.effects());
    }

    @Test
    void anIpThatHasFailedOverIsReportedAsKept() {
        Holding holding = new Holding(Standing.ELECTED, Tenure.FAILED_OVER, 0, Optional.empty());
        state = new Announcing(holding, Optional.empty());
        situation.ranking = OTHER_FIRST;
        situation.keeping.add(SELF);
        assertEquals(Standing.KEPT, stepToHolding().standing());
    }

    @Test
    void anOwnerKeepsIpsThatNeedNotMoveOnlyIfTheFirstNodeKnowsThat() {
        step();
        situation.ranking = OTHER_FIRST;
        situation.keeping.add(SELF);
        assertEquals(Standing.ELECTED, stepToHolding().standing(), "a first owner's holding is not provisional");

        situation.knowledge.put(OTHER, Knowledge.NONE);
        assertReleaseEndsAfter(Duration.ofMillis(150));
    }

    @Test
    void anOwnerWithoutAnEndpointDoesNotWaitLong() {
        step();
        situation.ranking = List.of(OTHER);
        situation.canServe = false;

        assertReleaseEndsAfter(Duration.ofMillis(50));
    }

    @Test
    void aLeavingSpeakerDoesNotWaitLong() {
        step();
        situation.ranking = List.of(OTHER);
        situation.exit = Exit.LEAVING;

        assertReleaseEndsAfter(Duration.ofSeconds(1));
    }

    @Test
    void withoutGossipTheElectionAppliesAtOnce() {
        step();
        situation.ranking = OTHER_FIRST;
        situation.usesGossip = false;

        assertEquals(PRESUMED_WITH_OTHER, step());
        assertEquals(List.of(new Effect.Withdraw("notOwner")), last.effects());
    }

    @Test
    void ofTwoElectedHoldersTheOneWithTheNewerViewContinues() {
        step();
        otherHolds(Standing.ELECTED, 9);
        assertInstanceOf(Announcing.class, step());

        otherHolds(Standing.ELECTED, 11);
        assertEquals(OWNED_BY_OTHER, step());
    }

    @Test
    void anUnchangedHoldingKeepsItsRevision() {
        Holding before = stepToHolding();
        situation.revision++;

        assertEquals(before, stepToHolding());
    }

    @Test
    void settingTheHomeNodeEndsTheProtectionOfAFailover() {
        otherIsLost();
        assertEquals(Tenure.FAILED_OVER, stepToHolding().tenure());

        situation.lost.clear();
        situation.ranking = OTHER_FIRST;
        situation.home = Optional.of(new HomeNode(OTHER, 11));
        assertEquals(Tenure.MOVED, stepToHolding().tenure());
    }

    @Test
    void aMoveThatIsRequestedBeforeTheHomeNodeHasRecoveredIsNotLost() {
        otherIsLost();
        step();

        situation.home = Optional.of(new HomeNode(OTHER, 11));
        assertEquals(Tenure.MOVED, stepToHolding().tenure());
    }

    @Test
    void anOwnerStopsWhenNoInterfaceIsOpen() {
        step();
        situation.canAnnounce = false;

        assertInstanceOf(Waiting.class, step());
    }

    @Test
    void aStandInBeginsAfterTheNodeCheckAndTakesOverWhenThatFails() {
        otherIsLost();
        situation.standIn = Verdict.PENDING;
        assertInstanceOf(Waiting.class, step());
        assertEquals(List.of(new Effect.RequestStandIn(OTHER)), last.effects());

        situation.standIn = Verdict.YES;
        assertEquals(Optional.of(OTHER), stepToHolding().standsInFor());

        situation.standIn = Verdict.NO;
        assertEquals(holding(Standing.ELECTED, Tenure.FAILED_OVER, 10), stepToHolding());
    }

    @Test
    void aStandInReleasesToTheReturningSpeaker() {
        otherIsLost();
        situation.standIn = Verdict.YES;
        step();

        situation.lost.clear();
        situation.keeping.add(OTHER);
        Releasing next = assertInstanceOf(Releasing.class, step());
        assertEquals(OTHER, next.successor());
        assertEquals(Optional.of(OTHER), next.holding().standsInFor());
    }

    @Test
    void aReturningSpeakerResumesFromItsStandInAlthoughItDoesNotRankFirst() {
        situation.ranking = OTHER_FIRST;
        situation.keeping.add(SELF);
        situation.holder =
                Optional.of(new Holder(OTHER, new Holding(Standing.ELECTED, Tenure.MOVED, 10, Optional.of(SELF))));

        assertEquals(holding(Standing.KEPT, Tenure.MOVED, 10), stepToHolding());
        assertInstanceOf(Announcing.class, step());
    }

    private void assertReleaseEndsAfter(Duration limit) {
        assertInstanceOf(Releasing.class, step());
        assertEquals(limit.toNanos(), last.dueAt());

        situation.now = last.dueAt();
        assertEquals(PRESUMED_WITH_OTHER, step());
        assertEquals(List.of(new Effect.Withdraw("handedOverUnseen")), last.effects());
    }

    private void otherIsLost() {
        state = OWNED_BY_OTHER;
        situation.ranking = List.of(SELF);
        situation.lost.add(OTHER);
    }

    private void otherHolds(Standing standing, long revision) {
        situation.holder = Optional.of(new Holder(OTHER, holding(standing, Tenure.INITIAL, revision)));
    }

    private static Holding holding(Standing standing, Tenure tenure, long revision) {
        return new Holding(standing, tenure, revision, Optional.empty());
    }

    private Ownership step() {
        last = OwnershipRules.step(state, situation);
        state = last.next();
        return state;
    }

    private Holding stepToHolding() {
        return assertInstanceOf(Held.class, step()).holding();
    }
}
