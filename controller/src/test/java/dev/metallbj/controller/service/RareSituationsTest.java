package dev.metallbj.controller.service;

import static dev.metallbj.controller.service.Step.REGAIN_LEASE;
import static dev.metallbj.controller.service.Step.REQUESTED_IPS;
import static dev.metallbj.controller.service.Step.REQUESTED_POOL;
import static dev.metallbj.controller.service.Step.RESTART;
import static dev.metallbj.controller.service.Step.SETTLE;
import static dev.metallbj.controller.service.Step.SHARING_KEY;
import static dev.metallbj.controller.service.Step.addCertificateIp;
import static dev.metallbj.controller.service.Step.annotate;
import static dev.metallbj.controller.service.Step.applyPool;
import static dev.metallbj.controller.service.Step.changeLeader;
import static dev.metallbj.controller.service.Step.createService;
import static dev.metallbj.controller.service.Step.cutOffLeader;
import static dev.metallbj.controller.service.Step.delete;
import static dev.metallbj.controller.service.Step.deletePool;
import static dev.metallbj.controller.service.Step.expectPools;
import static dev.metallbj.controller.service.Step.hold;
import static dev.metallbj.controller.service.Step.key;
import static dev.metallbj.controller.service.Step.loseResponse;
import static dev.metallbj.controller.service.Step.pass;
import static dev.metallbj.controller.service.Step.rejectWrites;
import static dev.metallbj.controller.service.Step.release;
import static dev.metallbj.controller.service.Step.setHosts;
import static dev.metallbj.controller.service.Step.setIpsOfOtherClass;
import static dev.metallbj.controller.service.Step.setPorts;
import static dev.metallbj.controller.service.Step.setTrafficPolicy;
import static dev.metallbj.controller.service.StoredStateSteps.export;
import static dev.metallbj.controller.service.StoredStateSteps.overwrite;
import static dev.metallbj.controller.service.StoredStateSteps.replace;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.HomeNode;
import dev.metallbj.controller.service.FakeServiceStore.Spec;
import dev.metallbj.controller.service.StoredStateSteps.Overwrite;
import dev.metallbj.controller.service.plan.PlanFixtures;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Situations that the default number of random histories does not reach. Each test asserts that its situation arises, and
 * how it ends. {@link AllocationInvariants} also checks each write.
 */
class RareSituationsTest extends ScenarioFixture {
    private static final Step SECOND_IP = applyPool("p", "192.0.2.2/32");
    private static final Step REQUIRE_BOTH =
            Step.edit("a", "RequireDualStack", spec -> spec.withFamilyPolicy("RequireDualStack"));

    @Test
    void anotherClassMakesTheLastOrdinaryIpOfAPoolASkippedOne() {
        run(TWO_IPS, Step.setHosts(List.of("192.0.2.2"), List.of()), createService("a"), createService("b"), SETTLE);
        assertIps("a=1 b=");
        run(Step.setIpsOfOtherClass("x", List.of("192.0.2.1")), SETTLE);
        assertIps("a=1 b=2 x=1");
    }

    @Test
    void aLateWriteCannotMoveTheServiceThatKeepsAContestedIp() {
        run(TWO_IPS, sharing("a", 25), sharing("b", 80), SETTLE, Step.slowWrites(1));
        run(annotate("a", SHARING_KEY, "k2"), setPorts("b", List.of(25)));
        assertIps("a=1 b=1");
        run(cutOffLeader(7), SETTLE);
        assertIps("a=1 b=2");
    }

    @Test
    void anIpThatLeftItsPoolDuringASlowWriteIsReplacedAtOnce() {
        run(applyPool("p", "192.0.2.2-192.0.2.3"), Step.SHORT_WAIT, createService("a"), createService("b"));
        run(ONE_IP, SETTLE, Step.slowWrites(5), delete("a"), applyPool("p", "192.0.2.2-192.0.2.4"), pass(5));
        assertIps("b=1");
        run(pass(5));
        assertIps("b=3");
    }

    @Test
    void aGatewayIsWithdrawnWhileAPoolIsInvalid() {
        run(TWO_IPS, sharingDualStack("a", 80), applyPool("typo", "192.0.2.90"));
        run(Step.setHosts(List.of(), List.of("192.0.2.1")), DUAL_STACK, Step.setHosts(List.of(), List.of()), SETTLE);
        assertIps("a=1,2001:db8::");
    }

    @Test
    void anIpGetsItsOwnWaitAfterTheOtherHasWaitedForTheChartValues() {
        run(DUAL_STACK, sharingDualStack("a", 80), Step.expectPools(PlanFixtures.pool("p", "2001:db8::/127")));
        run(TWO_IPS, SETTLE, applyPool("p", "192.0.2.2/32", "2001:db8::/127"), pass(14));
        assertIps("a=1,2001:db8::");
        run(SETTLE);
        assertIps("a=2001:db8::,2");
    }

    @Test
    void homeNodesSettleAcrossAChainOfSharedIps() {
        run(DUAL_STACK, sharingDualStack("a", 80), sharingDualStack("b", 80), SETTLE);
        assertNotEquals(homeNode("a"), homeNode("b"));
        run(createService(
                "c",
                Map.of(SHARING_KEY, "k1", REQUESTED_IPS, "192.0.2.1,2001:db8::1"),
                Spec.DEFAULT.withPorts(List.of(443)).withFamilyPolicy("RequireDualStack")));
        run(SETTLE);
        assertIps("a=1,2001:db8:: b=2,2001:db8::1 c=1,2001:db8::1");
        assertEquals(homeNode("c"), homeNode("a"));
        assertEquals(homeNode("c"), homeNode("b"));
    }

    @Test
    void aSharingConflictWaitsForAPoolFromTheValues() {
        run(expectPools(PlanFixtures.pool("q", "2001:db8::/127")), DUAL_STACK, sharing("a", 80));
        run(sharingDualStack("b", 443), setTrafficPolicy("b", "Local"), deletePool("p"));
        run(applyPool("ipv4", "192.0.2.1-192.0.2.2"), SETTLE);
        assertIps("a=1 b=1,2001:db8::");
        run(expectPools(), SETTLE);
        assertIps("a=1 b=2");
    }

    @Test
    void anIpThatOnlyTheValuesHadKeptStaysUntilItsDeletedPoolHasSettled() {
        run(expectPools(PlanFixtures.pool("p", "192.0.2.1-192.0.2.2")), TWO_IPS, createService("a"));
        run(createService("b"), ONE_IP, deletePool("p"), pass(20));
        assertIps("a=1 b=2");
        run(expectPools(), pass(9));
        assertIps("a=1 b=2");
        run(pass(1));
        assertIps("a= b=");
        run(SETTLE);
    }

    @Test
    void aPoolAnnotationThatIsOverwrittenAfterALeaderChangeShortensTheGracePeriod() {
        run(ONE_IP, createService("a"), applyPool("spare", "192.0.2.9/32"), deletePool("p"));
        run(changeLeader(Delay.SERVICE_WATCH, 0), pass(20));
        assertIps("a=1");
        run(annotate("a", ServiceAnnotations.ALLOCATED_FROM, "spare"));
        assertIps("a=9");
        run(SETTLE);
    }

    @Test
    void aServiceWithoutAStatusCountsAsRestoredAfterARestart() {
        run(ONE_IP, createService("a"), applyPool("p", false, List.of("192.0.2.1/32")), SETTLE);
        run(hold(Delay.RECONCILER), overwrite("a", Overwrite.REMOVE_STATUS));
        assertIps("a=");
        run(RESTART, SETTLE);
        assertIps("a=1");
        assertEquals(1, cluster.invariants.restoredFromReservedPools);
    }

    @Test
    void aServiceThatStillWaitedAfterAnEarlierRestoreDoesNotTakeTheIpOfItsHolder() {
        Step renamed = applyPool("q", "192.0.2.1/32");
        run(ONE_IP, createService("a"), export("a"), delete("a"), deletePool("p"), renamed, SETTLE);
        run(createService("b"), replace("a", "a"), SETTLE);
        assertIps("a= b=1");
        assertEquals("p", cluster.services.annotations(key("a")).get(ServiceAnnotations.ALLOCATED_FROM));

        run(export("a"), export("b"), delete("a"), delete("b"), deletePool("q"), SETTLE);
        run(replace("a", "a"), replace("b", "b"), renamed, SETTLE);
        assertIps("a= b=1");
    }

    @Test
    void aRestoreEndsASharingConflictInTheBackup() {
        run(expectPools(PlanFixtures.pool("p", "192.0.2.1-192.0.2.2", "2001:db8::/127")), DUAL_STACK);
        run(sharing("a", 80), sharingDualStack("b", 443), TWO_IPS, annotate("b", SHARING_KEY, ""), SETTLE);
        assertIps("a=1 b=1,2001:db8::");
        run(export("a"), export("b"), delete("a"), delete("b"), deletePool("p"));
        run(replace("a", "a"), replace("b", "b"), TWO_IPS, SETTLE);
        assertIps("a=1 b=2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredServiceGetsItsReservedIpOnceItIsReleased(boolean byOtherClass) {
        run(TWO_IPS, createService("a"), applyPool("p", false, List.of("192.0.2.1-192.0.2.2")), SETTLE);
        run(
                export("a"),
                delete("a"),
                byOtherClass ? setIpsOfOtherClass("b", List.of("192.0.2.1")) : requesting("b", 1));
        run(replace("a", "a"), SETTLE);
        assertIps("a= b=1");
        run(byOtherClass ? setIpsOfOtherClass("b", List.of()) : delete("b"));
        assertIps(byOtherClass ? "a=1 b=" : "a=1");
        run(SETTLE);
    }

    @Test
    void aPoolThatBecomesInvalidCancelsAnUnwrittenMove() {
        run(TWO_IPS, requesting("x", 2), createService("a"), delete("x"), SETTLE);
        String home = homeNode("a");
        run(SECOND_IP, pass(14), hold(Delay.REQUESTS), pass(1));
        assertUnconfirmed("a", "2");
        run(rejectWrites("a"), release(Delay.REQUESTS), MALFORMED_POOL, createService("b"), SETTLE);
        assertIps("a=1 b=2");
        run(TWO_IPS, deletePool("typo"), SETTLE);
        assertIps("a=1 b=2");
        assertEquals(home, homeNode("a"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twoServicesWhoseWritesFailDoNotKeepWakingEachOther(boolean areOutdated) {
        run(TWO_IPS, sharing("a", 80), sharing("b", 443), deletePool("p"), applyPool("q", "192.0.2.8-192.0.2.9"));
        run(setPorts("b", List.of(80)), pass(29), hold(Delay.REQUESTS), pass(1));
        assertUnconfirmed("a", "8");
        assertUnconfirmed("b", "9");
        if (areOutdated) {
            run(hold(Delay.SERVICE_WATCH), annotate("a", "note", "x"), annotate("b", "note", "x"));
        } else {
            run(rejectWrites("a"), rejectWrites("b"));
        }
        run(release(Delay.REQUESTS), pass(60));
        assertIps("a=1 b=1");
        run(SETTLE);
        assertIps("a=8 b=9");
    }

    /** A limitation in the manual. */
    @Test
    void aLeaderThatStopsWaitingForItsCachesAssignsAnIpTwiceUntilTheyCatchUp() {
        run(TWO_IPS, createService("a"), createService("b"), createService("c"), hold(Delay.REQUESTS), delete("b"));
        run(hold(Delay.SERVICE_WATCH), release(Delay.REQUESTS), REGAIN_LEASE, SECOND_IP, pass(59));
        assertIps("a=1 c=2");
        run(pass(20));
        assertIps("a=2 c=2");
        run(SETTLE);
        assertIps("a=2 c=");
    }

    /** The lost write pauses the queue. The pause ends before the check for a legacy ConfigMap has a response. */
    @Test
    void aQueuedWriteIsNotSentAfterTheLastValidPoolHasGone() {
        run(TWO_IPS, loseResponse(false), createService("a"), createService("b"));
        assertUnconfirmed("a", "1");
        assertTrue(cluster.loop().writes().isQueued(key("b")));
        run(hold(Delay.RECONCILER), OVERLAPPING_POOL, pass(40), SETTLE);
        assertIps("a= b=");
        run(deletePool("dns"), SETTLE);
        assertIps("a=1 b=2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aResponseArrivesBeforeTheEndOfASharingConflict(boolean keyReturns) {
        run(TWO_IPS, sharing("a", 80), hold(Delay.REQUESTS), sharing("b", 443), annotate("a", SHARING_KEY, ""));
        assertUnconfirmed("b", "1");
        run(hold(Delay.SERVICE_WATCH));
        run(keyReturns ? annotate("a", SHARING_KEY, "k1") : overwrite("a", Overwrite.REMOVE_IPS));
        run(release(Delay.REQUESTS), SETTLE);
        assertWritten("b", "1", "2");
        assertIps("a=1 b=2");
    }

    @Test
    void aPoolThatReturnsUnseenDuringAWriteCostsItsIpOnlyUntilTheWatchResumes() {
        run(ONE_IP, hold(Delay.REQUESTS), createService("a"), deletePool("p"), hold(Delay.POOL_WATCH), pass(40));
        assertUnconfirmed("a", "1");
        run(ONE_IP, release(Delay.REQUESTS), pass(30), SETTLE);
        assertWritten("a", "1", "", "1");
    }

    @Test
    void aLostWriteWithASecondIpIsNotRepeatedAfterItsPoolIsReserved() {
        List<String> renumbered = List.of("192.0.2.1/32", "2001:db8:1::/128");
        run(DUAL_STACK, sharingDualStack("a", 80), REQUIRE_BOTH, applyPool("p", true, renumbered), pass(14));
        run(loseResponse(false), pass(1));
        assertUnconfirmed("a", "1,2001:db8:1::");
        run(applyPool("p", false, renumbered), SETTLE);
        assertWritten("a", "1,2001:db8::", "1");
    }

    @Test
    void aLateWriteFailsForAServiceWhoseIpIsInNoValidPool() {
        run(applyPool("p", "192.0.2.1-192.0.2.2", "2001:db8::/128"), createService("a"), hold(Delay.REQUESTS));
        run(REQUIRE_BOTH, MALFORMED_POOL, applyPool("p", "192.0.2.2/32", "2001:db8::/128"));
        assertUnconfirmed("a", "1,2001:db8::");
        run(cutOffLeader(29), sharingDualStack("b", 80), pass(28));
        assertIps("a=1 b=2,2001:db8::");
        run(SETTLE);
        assertIps("a=1 b=2,2001:db8::");
        assertEquals(0, cluster.lateWrites);
    }

    @ParameterizedTest
    @ValueSource(strings = {"typo", "unknown"})
    void aConflictTakesOnlyTheSharedIpWhileTheRequestedPoolMayBeInvalid(String pool) {
        run(DUAL_STACK, sharing("a", 80), sharingDualStack("b", 443), MALFORMED_POOL);
        run(annotate("b", REQUESTED_POOL, pool), SETTLE);
        assertIps("a=1 b=1,2001:db8::");
        run(setPorts("b", List.of(80)), SETTLE);
        assertIps("a=1 b=2001:db8::");
    }

    @ParameterizedTest
    @ValueSource(strings = {"typo", "unknown"})
    void aConflictOutsideTheValidPoolsTakesNoIpWhileTheRequestedPoolMayBeInvalid(String pool) {
        run(DUAL_STACK, sharing("a", 80), sharingDualStack("b", 443), MALFORMED_POOL);
        run(applyPool("p", "192.0.2.2/32", "2001:db8::/127"), annotate("b", REQUESTED_POOL, pool));
        run(setPorts("b", List.of(80)), SETTLE);
        assertIps("a=1 b=1,2001:db8::");
        run(DUAL_STACK, deletePool("typo"), SETTLE);
        assertIps("a=1 b=2001:db8::");
    }

    @Test
    void aMalformedRequestTakesNeitherOfTwoIpsWhileAPoolIsInvalid() {
        run(DUAL_STACK, sharingDualStack("a", 80), REQUIRE_BOTH, annotate("a", REQUESTED_IPS, "192.0.2.256"));
        run(
                annotate("a", REQUESTED_POOL, "q"),
                MALFORMED_POOL,
                applyPool("p", "192.0.2.2/32", "2001:db8::/127"),
                SETTLE);
        assertIps("a=1,2001:db8::");
        run(deletePool("typo"), SETTLE);
        assertIps("a=2001:db8::");
    }

    @Test
    void aServiceStopsWaitingForAnInvalidPoolWhoseLastIpv6AddressIsTaken() {
        run(applyPool("p", "192.0.2.1/32", "2001:db8::/128", "192.0.2.200"));
        run(applyPool("q", "192.0.2.9/32", "2001:db8:1::/128"), sharing("a", 80));
        run(sharingDualStack("b", 80), setPorts("b", List.of(80, 443)), SETTLE);
        assertWaitsForPool("b", "p");
        run(sharingDualStack("c", 443));
        assertIps("a=1 b=9,2001:db8:1:: c=1,2001:db8::");
        run(SETTLE);
    }

    /** The history is then only in the controller's memory. */
    @Test
    void anIpInACertificateReturnsAfterAnotherClientHasRemovedTheStatus() {
        cluster.annotationCopies = false;
        run(TWO_IPS, RESTART, createService("a"), addCertificateIp("192.0.2.1"), SETTLE);
        run(hold(Delay.SERVICE_WATCH), overwrite("a", Overwrite.REMOVE_STATUS));
        assertIps("a=");
        run(SETTLE);
        assertIps("a=1");
    }

    /** Separate watches report the nodes and the Services, so the IP seems free for a moment. */
    @Test
    void anIpThatPassesUnseenFromANodeToAServiceOfAnotherClassIsAssigned() {
        run(TWO_IPS, setHosts(List.of("192.0.2.1"), List.of()), createService("a"), createService("b"), SETTLE);
        assertIps("a=2 b=");
        run(hold(Delay.SERVICE_WATCH), setIpsOfOtherClass("x", List.of("192.0.2.1")));
        run(setHosts(List.of(), List.of()), SETTLE);
        assertIps("a=2 b=1 x=1");
    }

    @Test
    void aPendingServiceSharesASkippedIpOnceAnotherHasRequestedIt() {
        run(TWO_IPS, addCertificateIp("192.0.2.2"), sharing("a", 80), sharing("b", 80), SETTLE);
        assertIps("a=1 b=");
        run(createService(
                "c", Map.of(SHARING_KEY, "k1", REQUESTED_IPS, "192.0.2.2"), Spec.DEFAULT.withPorts(List.of(443))));
        assertIps("a=1 b=2 c=2");
        run(SETTLE);
    }

    /** Compares the IPs that the Service has had, in order. */
    private void assertWritten(String service, String... expected) {
        assertEquals(
                List.of(expected),
                cluster.writes.stream()
                        .filter(change -> change.service().equals(key(service)))
                        .filter(change -> !change.write().ingress().equals(change.before()))
                        .map(change -> abbreviate(change.write().ingress()))
                        .toList());
    }

    private String homeNode(String service) {
        return cluster.services
                .state(key(service))
                .home()
                .flatMap(text -> HomeNode.parse(text, 0))
                .orElseThrow()
                .name();
    }
}
