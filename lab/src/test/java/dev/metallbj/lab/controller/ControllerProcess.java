package dev.metallbj.lab.controller;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.Controller;
import dev.metallbj.lab.linux.ProcessId;
import dev.metallbj.lab.linux.Signal;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A controller in a JVM of its own, from the classes of this one. */
final class ControllerProcess implements AutoCloseable {
    private static final Duration START_LIMIT = Duration.ofSeconds(60);

    private final Process process;
    private final Path log;

    private ControllerProcess(Process process, Path log) {
        this.process = process;
        this.log = log;
    }

    /** @param log takes what it prints */
    static ControllerProcess start(Path kubeconfig, Path log, String... flags) throws IOException {
        return start(System.getProperty("java.class.path"), kubeconfig, log, flags);
    }

    /** Starts the controller that is on this class path, for example that of an earlier release. */
    static ControllerProcess start(String classPath, Path kubeconfig, Path log, String... flags) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx24m",
                "-cp",
                classPath,
                Controller.class.getName(),
                "--status-page-port=0"));
        command.addAll(List.of(flags));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("KUBECONFIG", kubeconfig.toString());
        return new ControllerProcess(builder.start(), log);
    }

    /**
     * Waits until it leads or stands by. Its classes come from jars and other tests run beside it, so a start takes many times what anything does
     * that is measured afterwards.
     */
    void awaitStart() {
        boolean started = Await.until(START_LIMIT, () -> {
            String log = log();
            return log.contains("\"event\":\"leaderAcquired\"") || log.contains("\"event\":\"standby\"");
        });
        assertTrue(started, () -> "neither leads nor stands by after " + START_LIMIT.toSeconds() + " s: " + log());
    }

    Process process() {
        return process;
    }

    /** Lets it hang until {@link #resume}. */
    void pause() {
        signal(Signal.STOP);
    }

    void resume() {
        signal(Signal.CONT);
    }

    private void signal(Signal signal) {
        ProcessId.of(process.pid()).orElseThrow().signal(signal);
    }

    /** What it has printed. */
    String log() {
        try {
            return Files.readString(log);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Ends it at once. */
    @Override
    public void close() {
        process.destroyForcibly();
    }
}
