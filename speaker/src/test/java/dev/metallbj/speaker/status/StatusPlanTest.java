package dev.metallbj.speaker.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.election.Interfaces;
import dev.metallbj.runtime.report.BoundedText;
import dev.metallbj.speaker.status.StatusDigest.Layer2ServiceStatus;
import dev.metallbj.speaker.status.StatusSynchronizer.Content;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StatusPlanTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final Owners OWNERS = new Owners("speaker", "uid-1", "node-1", "");
    private static final Optional<Content> WEB =
            Optional.of(Layer2Statuses.content("node-1", "default/web", Interfaces.ALL));
    private static final String STATUS = "{node: node-1, serviceNamespace: default, serviceName: web}";
    private static final String ON_ETH1 = STATUS.replace("}", ", interfaces: [{name: eth1}]}");

    @Test
    void createsAMissingObjectAndDeletesAnUnwantedOne() {
        Layer2ServiceStatus web = object("l2-a", "web", "uid-1", STATUS);

        assertEquals(new StatusPlan<>(WEB, Optional.empty(), List.of(), false, true), plan());
        assertEquals(
                List.of(web),
                StatusPlan.of(Optional.empty(), List.of(web), OWNERS).surplus());
        assertTrue(plan(web).isEmpty());
    }

    @Test
    void restoresOnlyThePartThatWasEdited() {
        assertWrites(true, false, object("l2-a", "nonsense", "uid-1", STATUS));
        assertWrites(false, true, object("l2-a", "web", "uid-1", "null"));
        assertWrites(false, true, object("l2-a", "web", "uid-1", ON_ETH1));
    }

    @Test
    void aStoredStatusMatchesTheContentThatItWasWrittenFrom() {
        assertTrue(plan(object("l2-a", "web", "uid-1", STATUS.replace("}", ", interfaces: []}")))
                .isEmpty());
        assertTrue(object("l2-a", "web", "uid-1", ON_ETH1)
                .hasStatus(Layer2Statuses.content("node-1", "default/web", Interfaces.named(Set.of("eth1")))));
    }

    @Test
    void anObjectOfThePreviousPodGetsTheNewOwner() {
        Layer2ServiceStatus old = object("l2-a", "web", "uid-0", STATUS);

        assertWrites(true, false, old);
        assertTrue(
                StatusPlan.of(WEB, List.of(old), new Owners("", "", "node-1", ""))
                        .isEmpty(),
                "the owner is unknown");
    }

    @Test
    void keepsTheFirstCorrectObjectOfSeveral() {
        Layer2ServiceStatus first = object("l2-a", "web", "uid-1", "null");
        Layer2ServiceStatus correct = object("l2-b", "web", "uid-1", STATUS);
        Layer2ServiceStatus third = object("l2-c", "web", "uid-1", STATUS);
        var expected = new StatusPlan<>(WEB, Optional.of(correct), List.of(third, first), false, false);

        assertEquals(expected, plan(first, correct, third));
        assertEquals(expected, plan(third, correct, first));
    }

    @Test
    void anObjectBelongsToTheServiceInItsStatusOrElseInItsLabels() {
        Optional<String> web = Optional.of(Layer2Statuses.name("node-1", "default/web"));

        assertEquals(web, Layer2Statuses.canonicalName("node-1", object("l2-a", "nonsense", "uid-1", STATUS)));
        assertEquals(web, Layer2Statuses.canonicalName("node-1", object("l2-a", "web", "uid-1", "null")));
    }

    @Test
    void ignoresAnObjectOfAnotherNode() {
        assertEquals(Optional.empty(), Layer2Statuses.canonicalName("node-2", object("l2-a", "web", "uid-1", STATUS)));
    }

    @Test
    void namesAreDeterministicAndDifferByNodeAndService() {
        String name = Layer2Statuses.name("node-1", "default/web");

        assertEquals(name, Layer2Statuses.name("node-1", "default/web"));
        assertTrue(name.matches("l2-[0-9a-f]{12}"));
        List<String> names =
                List.of(name, Layer2Statuses.name("node-2", "default/web"), Layer2Statuses.name("node-1", "other/web"));
        assertEquals(3, names.stream().distinct().count());
    }

    @Test
    void aLongNodeNameIsShortenedToAValidLabel() {
        String value = StatusSynchronizer.nodeLabel("n".repeat(60) + ".example." + "x".repeat(100));

        assertEquals(BoundedText.MAX_LABEL, value.length());
        assertTrue(value.matches("[a-z0-9]([-a-z0-9.]*[a-z0-9])?"), value);
        assertEquals("node-1", StatusSynchronizer.nodeLabel("node-1"));
    }

    private static void assertWrites(boolean metadata, boolean status, Layer2ServiceStatus object) {
        assertEquals(new StatusPlan<>(WEB, Optional.of(object), List.of(), metadata, status), plan(object));
    }

    private static StatusPlan<Layer2ServiceStatus> plan(Layer2ServiceStatus... existing) {
        return StatusPlan.of(WEB, List.of(existing), OWNERS);
    }

    private static Layer2ServiceStatus object(String name, String serviceLabel, String owner, String status) {
        return YAML.unmarshal("""
                metadata:
                  name: %s
                  labels:
                    metallb.io/node: node-1
                    metallb.io/service-namespace: default
                    metallb.io/service-name: %s
                    example.com/unmanaged: ignored
                  ownerReferences: [{uid: %s}]
                status: %s
                """.formatted(name, serviceLabel, owner, status), Layer2ServiceStatus.class);
    }
}
