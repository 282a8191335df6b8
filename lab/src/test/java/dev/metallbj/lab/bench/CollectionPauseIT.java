package dev.metallbj.lab.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.product.ProductFixture;
import dev.metallbj.lab.router.BgpManifests;
import dev.metallbj.lab.router.Frr;
import dev.metallbj.lab.router.Router;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the pause of a speaker's full collection costs no connection. */
@NeedsLab
@Tag("slow")
@Tag("jvm")
class CollectionPauseIT {
    private static final int MILLI_CPU = 50;
    private static final int DEFAULT_INTERVAL_MILLIS = 300;
    private static final int MAX_ROUNDS = 20;
    private static final Duration ROUND_TIME = Duration.ofSeconds(8);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Map<String, String> GC_LOG = Map.of("JAVA_OPTS", "-Xlog:gc");

    /** The CPU limit prolongs the pause beyond the detection time. */
    @Test
    void aBfdSessionStaysUpAndReturnsToItsIntervals() {
        Cgroup.unavailable().or(Router::unavailable).ifPresent(reason -> assumeTrue(false, reason));
        try (Lab lab = Lab.withSharedApiServer()
                .nodes(1)
                .withoutDataPath()
                .withoutGossip()
                .start()) {
            Frr router = new Frr(lab, lab.segment().addClient("frr", 10));
            router.start(text -> text + " neighbor nodes bfd\n");
            BgpManifests objects = new BgpManifests(lab);
            objects.apply("BFDProfile", "default", "");
            objects.peer(router, "bfdProfile: default");
            LargeServices.create(lab);
            Cgroup limits = Cgroup.create(lab.run(), "speaker", 1_000, 200L << 20);
            ComponentProcess speaker = lab.startSpeaker(lab.nodes().getFirst(), List.of(), GC_LOG, Optional.of(limits));
            speaker.awaitReady(TIMEOUT);
            assertTrue(Await.every(POLL_INTERVAL, TIMEOUT, () -> isUpWithDefaults(router)), "BFD is up");
            int failures = failures(router);

            limits.limitCpu(MILLI_CPU);
            int before = collections(speaker);
            BooleanSupplier hasCollected = () -> collections(speaker) > before;
            for (int round = 1; round <= MAX_ROUNDS && !hasCollected.getAsBoolean(); round++) {
                LargeServices.update(lab, round);
                var _ = Await.every(POLL_INTERVAL, ROUND_TIME, hasCollected);
            }

            assertTrue(hasCollected.getAsBoolean(), "the speaker has run a full collection");
            speaker.log().stream()
                    .filter(line -> line.text().contains("Pause Full"))
                    .forEach(line -> System.out.println(line.text()));
            assertTrue(
                    Await.every(POLL_INTERVAL, TIMEOUT, () -> isUpWithDefaults(router)), "the intervals are restored");
            assertEquals(failures, failures(router));
        }
    }

    @Test
    void aStandInPostponesItsCollectionUntilTheSpeakerIsBack() {
        try (ProductFixture product =
                ProductFixture.start(Lab.withSharedApiServer().nodes(3))) {
            Lab lab = product.lab();
            for (LabNode node : lab.nodes()) {
                product.speaker(node).stop();
                product.startSpeaker(node, GC_LOG).awaitReady(TIMEOUT);
            }
            LabNode owner = product.awaitAnnouncer(product.announceMyService(), lab.nodes());
            List<ComponentProcess> others = new ArrayList<>(product.speakers());
            others.remove(product.speaker(owner));
            owner.renewLease(Duration.ofMinutes(2)); // Lasts as long as a stand-in can.
            product.speaker(owner).kill();
            assertTrue(Await.until(TIMEOUT, () -> others.stream().anyMatch(CollectionPauseIT::hasStoodIn)));
            ComponentProcess standIn = others.remove(hasStoodIn(others.getFirst()) ? 0 : 1);
            ComponentProcess bystander = others.getFirst();

            // Without endpoints, these Services are not announced, so the bystander stands in for none of them.
            LargeServices.create(lab);
            for (int round = 1; round <= MAX_ROUNDS && collections(bystander) < 2; round++) {
                LargeServices.update(lab, round);
                Await.pause(POLL_INTERVAL);
            }

            assertTrue(collections(bystander) >= 2, "the updates leave enough garbage for two collections");
            assertEquals(0, collections(standIn), () -> ProductFixture.log(standIn));
            product.startSpeaker(owner).awaitReady(TIMEOUT);
            assertTrue(Await.until(TIMEOUT, () -> collections(standIn) > 0), () -> ProductFixture.log(standIn));
        }
    }

    private static boolean hasStoodIn(ComponentProcess speaker) {
        return speaker.log().stream().anyMatch(line -> line.field("event").equals("standIn"));
    }

    private static int collections(ComponentProcess speaker) {
        return (int) speaker.log().stream()
                .filter(line -> line.text().contains("Pause Full (System.gc())"))
                .count();
    }

    private static boolean isUpWithDefaults(Frr router) {
        return router.bfdSessionsUp() == 1
                && router.show("bfd peers")
                        .valueStream()
                        .anyMatch(peer -> peer.path("status").asText().equals("up")
                                && peer.path("remote-transmit-interval").asInt() == DEFAULT_INTERVAL_MILLIS);
    }

    private static int failures(Frr router) {
        return router.show("bgp neighbors").findValues("connectionsDropped").stream()
                .mapToInt(JsonNode::asInt)
                .sum();
    }
}
