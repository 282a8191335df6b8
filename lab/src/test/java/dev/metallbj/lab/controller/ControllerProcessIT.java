package dev.metallbj.lab.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.http.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the controller process's shutdown and its handling of an invalid command line. */
@Tag("api")
class ControllerProcessIT {

    private static final long LIMIT_MS = 2000;

    private static final String[] FLAGS = {
        "--namespace=metallb-system", "--port=0", "--health-probe-port=0", "--webhook-mode=disabled"
    };

    @TempDir
    Path directory = Path.of("");

    @Test
    void exitsWithZeroWithinTwoSecondsOfSigterm() throws Exception {
        // Start the controller without an API server first, because it logs that only after five seconds.
        try (ControllerProcess waiting = run("waiting", unreachableKubeconfig(), FLAGS);
                ControllerCluster cluster = ControllerCluster.start()) {
            Path kubeconfig = Files.copy(cluster.server().kubeconfig(), directory.resolve("kubeconfig"));
            cluster.createNamespace("shop");
            cluster.applyPool("green", "192.0.2.0/24");
            cluster.create("shop", "web");

            ControllerProcess working = run("working", kubeconfig, FLAGS);
            working.awaitStart();
            cluster.awaitIps("shop", "web", "192.0.2.0");
            // The controller does not release the Lease if the response to a write is still missing at shutdown.
            ControllerCluster.await("the write is logged", () -> working.log().contains("\"event\":\"ipAllocated\""));
            assertExitsInTime(working);
            assertTrue(working.log().contains("\"event\":\"started\""), working::log);
            assertTrue(working.log().contains("\"event\":\"ipAllocated\",\"service\":\"shop/web\""), working::log);
            assertTrue(working.log().contains("\"event\":\"leaderAcquired\""), working::log);
            assertEquals("", cluster.leader(), "the Lease is released");

            // On a busy machine, startup can take that long again.
            Await.until(Duration.ofSeconds(30), () -> waiting.log().contains("\"event\":\"waiting\""));
            assertTrue(waiting.log().contains("Connect"), waiting::log);
            assertExitsInTime(waiting);
        }
    }

    @Test
    void anUnknownFlagPrintsOneLineAndExitsWithTwo() throws Exception {
        ControllerProcess wrong = run("wrong", directory.resolve("none"), "--no-such-flag");

        assertTrue(wrong.process().waitFor(10, TimeUnit.SECONDS));
        assertEquals(2, wrong.process().exitValue());
        assertEquals(1, wrong.log().lines().count(), wrong::log);
    }

    private Path unreachableKubeconfig() throws IOException {
        return Files.writeString(directory.resolve("unreachable"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: absent, cluster: {server: "https://127.0.0.1:%d"}}]
                users: [{name: absent, user: {token: none}}]
                contexts: [{name: absent, context: {cluster: absent, user: absent}}]
                current-context: absent
                """.formatted(FreePorts.next()));
    }

    private void assertExitsInTime(ControllerProcess controller) throws InterruptedException {
        Process process = controller.process();
        long begin = System.nanoTime();
        process.destroy(); // SIGTERM
        assertTrue(process.waitFor(10, TimeUnit.SECONDS), "the process did not exit");
        long took = (System.nanoTime() - begin) / 1_000_000;
        System.out.printf("SIGTERM to exit: %d ms%n", took);
        assertEquals(0, process.exitValue(), controller::log);
        assertTrue(took < LIMIT_MS, took + " ms");
    }

    private ControllerProcess run(String log, Path kubeconfig, String... flags) throws IOException {
        return ControllerProcess.start(kubeconfig, directory.resolve(log), flags);
    }
}
