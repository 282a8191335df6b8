package dev.metallbj.controller.service;

import static dev.metallbj.controller.service.TestPools.pool;
import static dev.metallbj.controller.service.plan.PlanFixtures.svc;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.allocator.SuggestedFix;
import dev.metallbj.controller.service.plan.PlanFixtures.TestService;
import dev.metallbj.controller.service.plan.ServicePlanner;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceEvent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks when Services with different selectors or traffic policies share an IP (behaviour 3.3). */
class MixedBackendsTest {
    private static final String IP = "198.51.100.21";
    private static final String MIXED = "metallb.io/allow-mixed-backends";
    private static final Map<String, String> KEY_ONLY = Map.of("metallb.io/allow-shared-ip", "dns");
    private static final Map<String, String> OPTED_IN = Map.of("metallb.io/allow-shared-ip", "dns", MIXED, "true");

    private final SimulatedCluster cluster = new SimulatedCluster(true);
    private final TestService web = svc("web").created(1).port(443).local("app=web");
    private final TestService mail = svc("mail").created(2).port(25).local("app=mail");
    private final TestService dns = svc("dns").created(3).port(53);

    @BeforeEach
    void createAPoolWithOneIp() {
        cluster.setPools(pool("public", IP + "/32"));
    }

    @Test
    void localAndClusterServicesShareIfAllOptIn() {
        for (TestService service : List.of(web, mail, dns)) {
            assertEquals(List.of(IP), cluster.apply(service.annotated(OPTED_IN)));
        }
        cluster.takeWrites();
        cluster.restart();
        cluster.pass(ServicePlanner.GRACE_PERIOD);
        assertEquals(0, cluster.takeWrites());
    }

    @Test
    void theKeyAndDistinctPortsAreStillRequired() {
        cluster.apply(web.annotated(OPTED_IN));

        assertEquals(List.of(), cluster.apply(mail.annotated(Map.of(MIXED, "true"))));
        assertEquals(List.of(), cluster.apply(dns.annotated(OPTED_IN).port(443)));
        assertMessage(dns, "port TCP/443 is already in use");
    }

    @Test
    void withoutTheAnnotationTheFixNamesThePolicyAndOffersIt() {
        cluster.apply(web.annotated(KEY_ONLY).requests(IP));

        assertEquals(List.of(), cluster.apply(dns.annotated(KEY_ONLY).requests(IP)));
        assertEquals(
                "can't change sharing key for \"d/dns\", address also in use by d/web: 198.51.100.21 is shared with the"
                        + " sharing key \"dns\" by services with externalTrafficPolicy Local and the selector"
                        + " \"app=web\", but this service has externalTrafficPolicy Cluster. Give all Services of the IP"
                        + " the same externalTrafficPolicy and, with Local, the same selector, or, if one node has Pods"
                        + " of all Local ones, annotate each with"
                        + " metallb.io/allow-mixed-backends=true.",
                message(dns));

        assertEquals(List.of(), cluster.apply(mail.annotated(KEY_ONLY)), "without a requested IP");
        assertMessage(mail, "the selector \"app=mail\"");
        assertEquals(Optional.of(SuggestedFix.MATCH_BACKENDS), SuggestedFix.in(message(mail)));
    }

    @Test
    void aLocalServiceWithoutASelectorIsNotCalledCluster() {
        cluster.apply(web.annotated(KEY_ONLY).requests(IP));

        assertEquals(List.of(), cluster.apply(dns.local("").annotated(KEY_ONLY).requests(IP)));
        assertMessage(dns, "but this service has externalTrafficPolicy Local and no selector.");
    }

    @Test
    void aPendingServiceJoinsWhenTheLastOtherServiceOptsIn() {
        TestService quic = svc("quic").port(8443).local("app=web");
        cluster.apply(web.annotated(KEY_ONLY));
        cluster.apply(quic.annotated(KEY_ONLY));
        cluster.apply(mail.annotated(OPTED_IN).requests(IP));
        cluster.apply(dns.annotated(OPTED_IN));

        assertEquals(List.of(IP), cluster.apply(quic.annotated(OPTED_IN)));
        assertEquals(List.of(), cluster.ips(mail));
        assertMessage(mail, "not all of them allow mixed backends");

        assertEquals(List.of(IP), cluster.apply(web.annotated(OPTED_IN)));
        assertEquals(List.of(IP), cluster.ips(mail));
        assertEquals(List.of(IP), cluster.ips(dns));
    }

    @Test
    void aServiceThatOptsOutLosesTheIpAfterTheGracePeriod() {
        cluster.apply(web.annotated(OPTED_IN));
        cluster.apply(mail.annotated(OPTED_IN));

        assertEquals(List.of(IP), cluster.apply(mail.annotated(KEY_ONLY)));
        cluster.pass(ServicePlanner.GRACE_PERIOD);

        assertEquals(List.of(), cluster.ips(mail));
        assertMessage(mail, "and does not allow mixed backends");
        assertEquals(List.of(IP), cluster.ips(web));
    }

    /** These are the steps before a rollback. */
    @Test
    void changingAllServicesToClusterKeepsTheIpWithoutTheAnnotation() {
        cluster.apply(web.annotated(OPTED_IN));
        cluster.apply(mail.annotated(OPTED_IN));

        for (Map<String, String> annotations : List.of(OPTED_IN, KEY_ONLY)) {
            for (TestService service : List.of(web, mail)) {
                cluster.apply(service.cluster().annotated(annotations));
                cluster.pass(Duration.ofMinutes(1));
                assertEquals(List.of(IP), cluster.ips(service));
            }
        }
    }

    @Test
    void anInvalidValueOrPrefixHasNoEffectAndGetsAWarning() {
        ServiceAnnotations yes = ServiceAnnotations.of(Map.of(MIXED, "yes"));
        ServiceAnnotations old = ServiceAnnotations.of(Map.of("metallb.universe.tf/allow-mixed-backends", "true"));

        assertEquals(List.of(false, false), List.of(yes.allowsMixedBackends(), old.allowsMixedBackends()));
        assertEquals(
                List.of(
                        "The annotation metallb.io/allow-mixed-backends has the unknown value \"yes\" and has no effect;"
                                + " set it to \"true\" or \"false\""),
                yes.warnings().stream().map(ServiceEvent::message).toList());
        assertTrue(old.warnings().getFirst().message().endsWith("did you mean " + MIXED + "?"));
        assertEquals(List.of(), ServiceAnnotations.of(OPTED_IN).warnings());
        assertEquals(List.of(), ServiceAnnotations.of(Map.of(MIXED, "false")).warnings());
    }

    private String message(TestService service) {
        return cluster.services.condition(service.key()).message();
    }

    private void assertMessage(TestService service, String part) {
        assertTrue(message(service).contains(part), message(service));
    }
}
