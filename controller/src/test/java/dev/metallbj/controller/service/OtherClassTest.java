package dev.metallbj.controller.service;

import static dev.metallbj.controller.service.TestPools.pool;
import static dev.metallbj.controller.service.plan.PlanFixtures.svc;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.service.plan.PlanFixtures.TestService;
import dev.metallbj.runtime.kubernetes.model.Service;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An IP that a Service of another class has is assigned only on request, or if the pool has no other. */
class OtherClassTest {
    private static final String CLASS = "example.com/other";
    private static final String FIRST = "192.0.2.1";
    private static final String SECOND = "192.0.2.2";
    private static final String THIRD = "192.0.2.3";

    private final SimulatedCluster cluster = new SimulatedCluster(true);
    private final TestService old = svc("old").lbClass(CLASS);
    private final TestService web = svc("web");

    @BeforeEach
    void createAPoolWithThreeIps() {
        cluster.setPools(pool("lan", FIRST + "-" + THIRD));
    }

    private void setIps(TestService service, String... ips) {
        cluster.services.apply(service.manifest(), List.of(ips));
        cluster.run();
    }

    @Test
    void theIpIsAssignedOnlyOnRequestAndWithAWarning() {
        setIps(old, FIRST);
        assertEquals(List.of(SECOND), cluster.apply(svc("a")));
        assertEquals(List.of(THIRD), cluster.apply(svc("b")));
        assertTrue(cluster.takeEvents().stream().noneMatch(event -> event.contains("Warning")));

        assertEquals(List.of(), cluster.apply(web));
        assertTrue(cluster.takeEvents()
                .getLast()
                .contains("192.0.2.1 is skipped, because the Service d/old of another class has it"));
        assertEquals(List.of(FIRST), cluster.apply(web.requests(FIRST)));
        String warning = "web Warning AddressConflict: 192.0.2.1 is also in the status of the Service d/old,";
        assertTrue(cluster.takeEvents().stream().anyMatch(event -> event.startsWith(warning)));
    }

    @Test
    void aRequestGetsTheIpAndItStaysProtectedAfterwards() {
        setIps(old, FIRST);
        assertEquals(List.of(FIRST), cluster.apply(web.requests(FIRST)));
        cluster.delete(web.key());
        assertEquals(List.of(SECOND), cluster.apply(svc("a")));
    }

    @Test
    void afterARestartARequestGoesAheadOfAServiceThatMustMove() {
        setIps(old, FIRST);
        cluster.stop();
        setIps(svc("moving"), "198.51.100.1");
        cluster.apply(web.requests(FIRST));
        cluster.setPools(pool("lan", FIRST + "/32"));
        cluster.settle();
        assertEquals(List.of(FIRST), cluster.ips(web));
    }

    @Test
    void aServiceKeepsItsIpWhenAnotherClassShowsItToo() {
        assertEquals(List.of(FIRST), cluster.apply(web));
        cluster.takeWrites();
        setIps(old, FIRST);
        cluster.restart();
        cluster.settle();
        cluster.setPools(pool("lan", "192.0.2.0/28"));
        assertEquals(List.of(FIRST), cluster.ips(web));
        assertEquals(0, cluster.takeWrites());
    }

    @Test
    void theFirstAllocationAfterSettingAClassAvoidsTheIpsOfTheOldServices() {
        List.of("a", "b", "web").forEach(name -> cluster.apply(svc(name)));
        cluster.stop();
        cluster.lbClass = CLASS;
        cluster.delete(web.key());
        cluster.apply(web.lbClass(CLASS));
        cluster.restart();
        cluster.run();
        assertEquals(List.of(THIRD), cluster.ips(web));
    }

    @Test
    void theProtectionSurvivesAPoolChangeAndALeaderChange() {
        setIps(old, FIRST, SECOND, "198.51.100.1");
        cluster.setPools(pool("lan", "198.51.100.1/32", FIRST + "-192.0.2.9"));
        assertEquals(List.of(THIRD), cluster.apply(web));
        Step.changeLeader(Delay.SERVICE_WATCH, 1).applyTo(cluster);
        cluster.settle();
        assertEquals(List.of("192.0.2.4"), cluster.apply(svc("a")));
    }

    @Test
    void aCopiedHistoryDoesNotBringTheIpBack() {
        setIps(old, THIRD);
        assertEquals(List.of(FIRST), cluster.apply(web.annotated(Map.of(Service.ADDRESS_HISTORY, THIRD))));
    }

    @Test
    void aServiceThatIsRecreatedWithAnotherClassProtectsItsIpUntilItReturns() {
        assertEquals(List.of(FIRST), cluster.apply(web));
        cluster.services.delete(web.key());
        setIps(web.lbClass(CLASS), FIRST);
        assertEquals(List.of(SECOND), cluster.apply(svc("a")));

        cluster.services.delete(web.key());
        assertEquals(List.of(FIRST), cluster.apply(web.lbClass("")));
    }

    @Test
    void theIpIsOrdinaryAgainWhenTheLastOtherServiceDropsIt() {
        TestService twin = svc("twin").lbClass(CLASS);
        setIps(old, FIRST, FIRST);
        setIps(twin, FIRST);
        cluster.delete(old.key());
        assertEquals(List.of(SECOND), cluster.apply(svc("a")));
        setIps(twin);
        assertEquals(List.of(FIRST), cluster.apply(web));
    }

    @Test
    void aDeletionThatOnlyARelistShowsEndsTheProtection() {
        setIps(old, FIRST);
        cluster.services.delete(old.key());
        cluster.relist();
        cluster.run();
        assertEquals(List.of(FIRST), cluster.apply(web));
    }
}
