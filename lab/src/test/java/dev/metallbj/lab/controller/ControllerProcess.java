package dev.metallbj.lab.controller;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.component.ComponentProcess;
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

/** Runs a controller in a separate process. */
final class ControllerProcess implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private final Process process;
    private final Path log;

    private ControllerProcess(Process process, Path log) {
        this.process = process;
        this.log = log;
    }

    /** Starts the controller under test, and redirects its output to {@code log}. */
    static ControllerProcess start(Path kubeconfig, Path log, String... flags) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(ComponentProcess.Kind.CONTROLLER.startScript().toString()));
        command.add("--status-page-port=0");
        command.addAll(List.of(flags));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("KUBECONFIG", kubeconfig.toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("JAVA_OPTS", "-Xmx24m");
        return new ControllerProcess(builder.start(), log);
    }

    /**
     * Waits until the controller is the leader or a standby. Startup takes much longer than the steps that tests
     * measure, because other tests run meanwhile.
     */
    void awaitStart() {
        boolean started = Await.until(START_TIMEOUT, () -> {
            String log = log();
            return log.contains("\"event\":\"leaderAcquired\"") || log.contains("\"event\":\"standby\"");
        });
        assertTrue(started, () -> "neither leader nor standby after " + START_TIMEOUT.toSeconds() + " s: " + log());
    }

    Process process() {
        return process;
    }

    /** Suspends the process until {@link #resume}. */
    void pause() {
        signal(Signal.STOP);
    }

    void resume() {
        signal(Signal.CONT);
    }

    private void signal(Signal signal) {
        ProcessId.of(process.pid()).orElseThrow().signal(signal);
    }

    /** Returns the output so far. */
    String log() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the process, and fails if it has reported missing metadata. */
    @Override
    public void close() {
        process.destroyForcibly();
        assertFalse(log().contains("RegistrationError"), this::log);
    }
}
