package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.bootstrap.migration.LeftoverPool;
import dev.metallbj.controller.bootstrap.migration.MigrationState;
import dev.metallbj.controller.bootstrap.migration.MigrationState.Permissions;
import dev.metallbj.controller.bootstrap.migration.MigrationState.RemainingPod;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState;
import dev.metallbj.controller.placement.SpeakerInfo;
import dev.metallbj.runtime.kubernetes.events.ObjectRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks of what is left of MetalLB. */
class MigrationFaultsTest {
    private final TestCluster cluster = new TestCluster();

    @Test
    void unusedPermissionsAreOnlyANote() {
        observe(new MigrationState(List.of(), Permissions.OF_METALLB, List.of()));
        cluster.run("/doctor").assertHas(0, "No MetalLB Pod remains", "repeat the upgrade");
    }

    @ParameterizedTest
    @CsvSource({
        "OWN, metallb-speaker, warning metallb-permissions",
        "OWN, speaker, ''",
        "OF_METALLB, metallb-speaker, ''",
        "UNRESTRICTED, metallb-speaker, ''"
    })
    void speakersWithOurServiceAccountNeedThePermissions(Permissions permissions, String owner, String expected) {
        observe(new MigrationState(List.of(new RemainingPod("old", List.of(owner))), permissions, List.of()));
        assertEquals(expected, String.join(",", cluster.problems()));
    }

    @Test
    void aPausedMigrationIsOnlyANote() {
        runMetalLbOn("b", "c");
        cluster.service("web").on("b");
        assertEquals(List.of(), cluster.problems());
        cluster.run("/doctor").assertHas(0, "has replaced 1 of 3 speakers. MetalLB still runs on b and c");

        cluster.reports.remove("a");
        assertEquals(List.of("warning no-report/a"), cluster.problems());
    }

    @Test
    void aSpeakerThatReportsItsVersionIsMigratedWhateverItsPodSpec() {
        observe(new MigrationState(List.of(speakerPod("a")), Permissions.OF_METALLB, List.of()));
        assertEquals(List.of(), cluster.notes());
    }

    @Test
    void aMissingLayer2StatusIsAnErrorOnlyIfMetalLbWritesOthers() {
        runMetalLbOn("a", "b", "c");
        cluster.service("web").local("b");
        cluster.waitForGracePeriod();
        assertEquals(List.of(), cluster.problems());

        cluster.service("other").on("b");
        assertEquals(List.of("error not-announced/b"), cluster.problems());
    }

    /** The native backend writes no BGPSessionState, and before 0.15 no ServiceBGPStatus. */
    @Test
    void missingBgpStatusesOfMetalLbAreNotAnOutage() {
        cluster.advertisements = List.of();
        cluster.bgpAdvertisements.add(
                new Advertisement("all", Set.of("home"), List.of(), List.of(), Set.of(), 32, 128, 0, 0, List.of()));
        cluster.peer("tor", IpFamily.IPV4);
        cluster.service("web").local("b", "c");
        cluster.waitForGracePeriod();
        assertEquals(List.of("error no-route/home/NO_PEER", "warning no-session/tor"), cluster.problems());

        runMetalLbOn("b", "c");
        assertEquals(List.of(), cluster.problems());
    }

    @Test
    void anAddressPoolIsAnErrorWhileServicesDependOnIt() {
        observe(new MigrationState(List.of(), Permissions.OWN, List.of(pool("used", true), pool("idle", false))));
        assertEquals(List.of("error address-pool/used", "warning address-pool/idle"), cluster.problems());
        cluster.run("/doctor").assertHas(1, "replace it with an IPAddressPool", "delete addresspool idle");
    }

    private void runMetalLbOn(String... nodes) {
        Stream.of(nodes).forEach(cluster.reports::remove);
        List<RemainingPod> pods =
                Stream.of(nodes).map(MigrationFaultsTest::speakerPod).toList();
        observe(new MigrationState(pods, Permissions.OF_METALLB, List.of()));
    }

    private static RemainingPod speakerPod(String node) {
        return new RemainingPod("speaker-" + node, List.of("metallb-speaker"));
    }

    private static LeftoverPool pool(String name, boolean isInUse) {
        return new LeftoverPool(
                new ObjectRef("metallb.io/v1beta1", "AddressPool", "metallb-system", name, "", ""), isInUse);
    }

    private void observe(MigrationState state) {
        cluster.polled = new OnDemandState.Polled(
                Optional.of(new OnDemandState.DaemonSetInfo("metallb-speaker", 3, 3)),
                Map.of(),
                Optional.empty(),
                state,
                List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"v0.13.9", "0.9.6", "main", ""})
    void aSplitFromOldMetalLbSpeakersNamesVersion013AndKubespray(String version) {
        splitFromMetalLb(version)
                .assertHas(1, "MetalLB 0.13", "Kubespray", "replace all remaining MetalLB speakers at once");
    }

    @ParameterizedTest
    @ValueSource(strings = {"v0.14.0", "0.16.2", "v1.0.0"})
    void aSplitFromLaterMetalLbSpeakersNamesTheSecret(String version) {
        TestCluster.Output doctor = splitFromMetalLb(version);
        doctor.assertHas(1, "mount the memberlist Secret of MetalLB's speakers", "speaker.secretName");
        assertFalse(doctor.text().contains("0.13"), doctor::text);
    }

    private TestCluster.Output splitFromMetalLb(String version) {
        runMetalLbOn("c");
        cluster.speakers.put("c", new SpeakerInfo("speaker-c", "c", version, true, "", "", TestCluster.START));
        cluster.reportProblem("a", true, "GossipWrongKey", "c", "cannot decrypt");
        return cluster.run("/doctor");
    }
}
