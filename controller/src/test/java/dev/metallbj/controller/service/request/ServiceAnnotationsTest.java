package dev.metallbj.controller.service.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.controller.service.plan.PlanMessages;
import dev.metallbj.text.EventReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests Services that use both annotation prefixes (behaviour 3). */
class ServiceAnnotationsTest {
    private static final String OLD_POOL = "metallb.universe.tf/address-pool";

    @Test
    void theOldPrefixCountsWhereTheNewOneIsAbsent() {
        ServiceAnnotations annotations = ServiceAnnotations.of(Map.of(OLD_POOL, "green"));
        assertEquals("green", annotations.addressPool());
        assertEquals(List.of(OLD_POOL), annotations.deprecated());
        assertEquals(List.of(), annotations.overridden());
    }

    @Test
    void reportsAnnotationsThatTheNewPrefixOverrides() {
        ServiceAnnotations empty = ServiceAnnotations.of(Map.of(OLD_POOL, "green", "metallb.io/address-pool", ""));
        assertEquals("", empty.addressPool(), "present but empty beats the old one");
        assertEquals(List.of(OLD_POOL), empty.overridden());
        assertEquals(
                "Service uses deprecated annotation metallb.universe.tf/address-pool, "
                        + "which is ignored because of metallb.io/address-pool",
                empty.warnings().getFirst().message());
    }

    @Test
    void equalValuesAndThePoolAnnotationAreNotConflicts() {
        ServiceAnnotations annotations = ServiceAnnotations.of(Map.of(
                OLD_POOL,
                "green",
                "metallb.io/address-pool",
                "green",
                "metallb.universe.tf/ip-allocated-from-pool",
                "green",
                ServiceAnnotations.ALLOCATED_FROM,
                "blue",
                "metallb.universe.tf/unknown",
                "a",
                "metallb.io/unknown",
                "b"));
        assertEquals(List.of(), annotations.overridden());
        assertEquals(Optional.of("blue"), annotations.allocatedFrom());
        assertEquals(Optional.of("green"), annotations.legacyAllocatedFrom());
        assertEquals(List.of(OLD_POOL, "metallb.universe.tf/ip-allocated-from-pool"), annotations.deprecated());
        assertEquals(List.of("metallb.io/unknown", "metallb.universe.tf/unknown"), annotations.unknown());
    }

    @Test
    void whitespaceIsIgnoredInPoolNamesButNotInSharingKeys() {
        ServiceAnnotations annotations = ServiceAnnotations.of(Map.of(
                "metallb.io/address-pool",
                "\u00a0green\n",
                OLD_POOL,
                "green",
                "metallb.universe.tf/ip-allocated-from-pool",
                "blue\u202f",
                "metallb.io/allow-shared-ip",
                "web ",
                "metallb.universe.tf/allow-shared-ip",
                "web"));
        assertEquals("green", annotations.addressPool());
        assertEquals(Optional.of("blue"), annotations.legacyAllocatedFrom());
        assertEquals("web ", annotations.allowSharedIp());
        assertEquals(List.of("metallb.universe.tf/allow-shared-ip"), annotations.overridden());
        assertEquals(
                " ",
                ServiceAnnotations.of(Map.of("metallb.io/address-pool", " ")).addressPool(),
                "is a request");
    }

    @ParameterizedTest
    @CsvSource({
        "metallb.universe.tf/load-balancer-ips, loadBalancerIPs",
        "metallb.io/loadBalancerIP, loadBalancerIPs",
        "metallb.io/LoadBalancerIPs, loadBalancerIPs",
        "metallb.io/loadbalancer-ip, loadBalancerIPs",
        "metallb.io/addresspool, address-pool",
        "metallb.io/ip-address-pool, address-pool",
        "metallb.universe.tf/allow-shared-ips, allow-shared-ip",
        "metallb.io/shared_ip, allow-shared-ip",
    })
    void suggestsTheClosestNameForAMisspelledAnnotation(String key, String nearest) {
        assertEquals(
                ServiceEvent.warning(
                        EventReason.UNKNOWN_ANNOTATION,
                        "The annotation " + key + " is unknown and has no effect; did you mean metallb.io/" + nearest
                                + "?"),
                UnknownAnnotation.event(key));
    }

    @Test
    void listsAllAnnotationsIfNoneIsSimilar() {
        assertEquals(
                "The annotation metallb.io/zone is unknown and has no effect; the known annotations are metallb.io/address-pool,"
                        + " metallb.io/allow-mixed-backends, metallb.io/allow-shared-ip, metallb.io/home,"
                        + " metallb.io/loadBalancerIPs",
                UnknownAnnotation.event("metallb.io/zone").message());
    }

    @Test
    void theOverrideNoteFollowsExactlyOnePeriod() {
        ServiceAnnotations annotations =
                ServiceAnnotations.of(Map.of(OLD_POOL, "green", "metallb.io/address-pool", "blue"));
        String more = " Ignored, because the annotation with the prefix metallb.io/ takes precedence: " + OLD_POOL;
        assertEquals("Free one." + more, PlanMessages.withOverruled("Free one.", annotations));
        assertEquals("Assigned." + more, PlanMessages.withOverruled("Assigned", annotations));
        assertEquals("Free one.", PlanMessages.withOverruled("Free one.", ServiceAnnotations.NONE));
    }
}
