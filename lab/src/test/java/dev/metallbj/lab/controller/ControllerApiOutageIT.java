package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.Controller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the controller when the API server is down at startup, or restarts later. */
@Tag("api")
class ControllerApiOutageIT {

    /** Long enough for several failed attempts. More fail while the API server starts. */
    private static final Duration OUTAGE = Duration.ofSeconds(4);

    /** Covers the maximum retry delay of 8 s and the time to list three resources. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(12);

    @AutoClose
    private static ControllerCluster cluster;

    @BeforeAll
    static void start() {
        cluster = ControllerCluster.start();
        cluster.createNamespace("shop");
        cluster.applyPool("green", "192.0.2.0/24");
    }

    @AfterEach
    void stopController() {
        cluster.stopController();
    }

    @Test
    void waitsForTheApiServerAtStartup() throws InterruptedException {
        cluster.create("shop", "web");
        cluster.server().stop();

        Controller controller = cluster.startController();
        Thread.sleep(2000);
        assertFalse(
                controller.health().readinessFailures().isEmpty(), "must not be ready before the caches are synced");
        assertEquals(List.of(), controller.health().livenessFailures());

        cluster.server().start();
        long back = System.nanoTime();
        awaitAssigned("web");
        report("down at startup", back);
        assertEquals(List.of(), controller.health().readinessFailures());
    }

    @Test
    void pendingWritesCompleteAfterAnOutage() throws InterruptedException {
        cluster.runController();
        cluster.create("shop", "before");
        awaitAssigned("before");
        List<String> kept = cluster.ips("shop", "before");
        List<String> late = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            late.add("late-" + i);
            cluster.create("shop", "late-" + i);
        }
        cluster.server().kill();
        Thread.sleep(OUTAGE.toMillis());

        cluster.server().start();
        long back = System.nanoTime();
        late.forEach(this::awaitAssigned);
        cluster.create("shop", "after");
        awaitAssigned("after");
        report("down for " + OUTAGE.toSeconds() + " s", back);

        assertEquals(kept, cluster.ips("shop", "before"));
        long different =
                late.stream().map(name -> cluster.ips("shop", name)).distinct().count();
        assertEquals(20, different);
        late.forEach(name -> cluster.awaitEvent("shop", name, "IPAllocated"));
    }

    private void awaitAssigned(String name) {
        long end = System.nanoTime() + RECOVERY_TIMEOUT.toNanos();
        while (cluster.ips("shop", name).isEmpty() && System.nanoTime() < end) {
            await("the API server is ready", () -> cluster.server().isReady());
        }
        assertTrue(
                cluster.ips("shop", name).size() == 1,
                name + " has no IP after " + RECOVERY_TIMEOUT.toSeconds() + " s");
    }

    private static void report(String what, long since) {
        System.out.printf(
                "%s: resumed %d ms after the API server was ready%n", what, (System.nanoTime() - since) / 1_000_000);
    }
}
