package dev.metallbj.controller.webhook.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.webhook.admission.WebhookFixture.Response;
import dev.metallbj.crd.bgp.BGPAdvertisement;
import dev.metallbj.crd.bgp.BGPPeer;
import dev.metallbj.crd.bgp.Community;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the BGP webhooks on a real port. {@code BgpConfigVectorsTest} covers invalid field values. */
class BgpValidatorTest {
    private static final String PEER = "{myASN: 64500, peerASN: 64501, peerAddress: 192.0.2.1, %s}";

    @AutoClose
    private final WebhookFixture webhook = new WebhookFixture();

    @Test
    void referencedObjectsNeedNotExistYet() {
        assertAllowed(webhook.bgp(BGPPeer.class, "a", PEER.formatted("bfdProfile: x, passwordSecret: {name: x}")));
        assertAllowed(webhook.bgp(BGPAdvertisement.class, "a", "{communities: [later], peers: [later]}"));
        assertAllowed(webhook.pool("routed", "{addresses: [198.51.100.0/24]}"));
    }

    @Test
    void peersConflictOnlyOnANodeThatBothSelect() {
        String edge = PEER.formatted("nodeSelectors: [{matchLabels: {role: edge}}]");
        assertAllowed(webhook.bgp(BGPPeer.class, "a", PEER.formatted("nodeSelectors: [{matchLabels: {rack: a}}]")));
        webhook.nodeLabels.addAll(
                List.of(Map.of("rack", "a"), Map.of("role", "edge"), Map.of("rack", "a", "role", "edge")));
        assertDenied("is also the router of BGPPeer a", webhook.bgp(BGPPeer.class, "b", edge));
        webhook.nodeLabels.removeLast();
        assertAllowed(webhook.bgp(BGPPeer.class, "b", edge));
    }

    @Test
    void objectConflictsWithOthersButNotWithItself() {
        webhook.pool("main", "{addresses: [198.51.100.0/24]}");
        assertAllowed(webhook.bgp(BGPAdvertisement.class, "a", "{localPref: 1}"));
        assertAllowed(webhook.bgp(BGPAdvertisement.class, "a", "{localPref: 2}"));
        assertDenied(
                "differs from 2 in BGPAdvertisement a", webhook.bgp(BGPAdvertisement.class, "b", "{localPref: 3}"));
        assertAllowed(webhook.bgp(Community.class, "a", "{communities: [{name: x, value: '1:1'}]}"));
        assertAllowed(webhook.bgp(Community.class, "a", "{communities: [{name: x, value: '1:2'}]}"));
        assertDenied(
                "already defined in Community metallb-system/a",
                webhook.bgp(Community.class, "b", "{communities: [{name: x, value: '1:3'}]}"));
    }

    @Test
    void advertisementsOfOneRouteMustAgreeOnPrepending() {
        webhook.pool("main", "{addresses: [198.51.100.0/24]}");
        assertAllowed(webhook.bgp(BGPAdvertisement.class, "a", "{}"));
        assertDenied(
                "spec.asPathPrepend \"3\" differs from the omitted value in BGPAdvertisement a",
                webhook.bgp(BGPAdvertisement.class, "b", "{asPathPrepend: 3}"));
        assertAllowed(webhook.bgp(BGPAdvertisement.class, "a", "{asPathPrepend: 3}"));
        assertDenied(
                "spec.asPathPrepend differs from 3 in BGPAdvertisement a",
                webhook.bgp(BGPAdvertisement.class, "b", "{}"));
        assertDenied(
                "spec.asPathPrepend \"11\" is out of range; it must be 1 to 10",
                webhook.bgp(BGPAdvertisement.class, "b", "{asPathPrepend: 11}"));
        assertAllowed(webhook.bgp(BGPAdvertisement.class, "b", "{asPathPrepend: 3}"));
    }

    @Test
    void disableMpSkipsNoCheckAndGetsAWarningIfItHasNoEffect() {
        assertDenied("spec.holdTime", webhook.bgp(BGPPeer.class, "a", PEER.formatted("disableMP: true, holdTime: 1s")));
        Response response =
                webhook.bgp(BGPPeer.class, "a", PEER.formatted("disableMP: true, dualStackAddressFamily: true"));
        assertTrue(response.warnings().getFirst().contains("has no effect"), response::toString);
    }

    @Test
    void validatesAnObjectAloneIfOthersCannotBeRead() {
        webhook.outage = "cannot read the bgppeers";
        assertDenied("spec.holdTime", webhook.bgp(BGPPeer.class, "a", PEER.formatted("holdTime: 1s")));
        assertEquals(
                List.of("BGPPeer metallb-system/a was not validated against other objects: " + webhook.outage),
                webhook.bgp(BGPPeer.class, "a", PEER.formatted("")).warnings());
    }

    @ParameterizedTest
    @ValueSource(strings = {"BGPPeer", "BGPAdvertisement", "Community", "BFDProfile"})
    void invalidObjectCanStillBeLabelledAndDeleted(String kind) {
        Map<String, String> refusals =
                Map.of("shop", "metadata.namespace \"shop\"", WebhookFixture.SYSTEM, "spec must be a map");
        refusals.forEach((namespace, refusal) -> {
            Map<String, Object> object = WebhookFixture.object(kind, "x", namespace, "anything");
            assertDenied(refusal, webhook.review(WebhookFixture.path(kind), kind, object, Optional.empty()));
            assertAllowed(webhook.review(WebhookFixture.path(kind), kind, object, Optional.of(object)));
            assertAllowed(webhook.review(WebhookFixture.path(kind), kind, Optional.empty(), Optional.of(object)));
        });
    }

    private static void assertAllowed(Response response) {
        assertTrue(response.allowed() && response.warnings().isEmpty(), response::toString);
    }

    private static void assertDenied(String words, Response response) {
        assertTrue(
                response.code() == 200
                        && !response.allowed()
                        && response.message().contains(words),
                response::toString);
    }
}
