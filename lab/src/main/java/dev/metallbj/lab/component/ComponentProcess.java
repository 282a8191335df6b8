package dev.metallbj.lab.component;

import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.probe.Http;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** A running controller or speaker. Thread-safe. */
public final class ComponentProcess {
    /** The default of {@code --port}. */
    public static final int METRICS_PORT = 7472;

    /** The default of {@code --health-probe-port}. */
    public static final int HEALTH_PORT = 17472;

    /** The default of the controller's {@code --status-page-port}. */
    public static final int STATUS_PAGE_PORT = 7480;

    /** Probe less often under a CPU limit, because each probe uses the component's quota. */
    private static final Duration LIMITED_POLL_INTERVAL = Duration.ofMillis(250);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration HTTP_TIMEOUT = Duration.ofSeconds(5);
    // The header of Prometheus 2, which prefers OpenMetrics. The response must still be text 0.0.4 (behaviour 9).
    private static final String PROMETHEUS_ACCEPT =
            "application/openmetrics-text;version=1.0.0;q=0.5,application/openmetrics-text;version=0.0.1;q=0.4,"
                    + "text/plain;version=0.0.4;q=0.3,*/*;q=0.2";

    private final Child child;
    private final Namespace namespace;
    private final Optional<Cgroup> limits;
    private final ComponentLog log;

    private ComponentProcess(Child child, Namespace namespace, Optional<Cgroup> limits, ComponentLog log) {
        this.child = child;
        this.namespace = namespace;
        this.limits = limits;
        this.log = log;
    }

    /** The component. */
    public enum Kind {
        CONTROLLER("controller", "metallb-controller"),
        SPEAKER("speaker", "metallb-speaker");

        private final String directory;
        private final String script;

        Kind(String directory, String script) {
            this.directory = directory;
            this.script = script;
        }

        /** Returns the component's distribution directory, which may not be built yet. */
        public Path home() {
            return ProjectFiles.dist().resolve(directory);
        }

        /**
         * Returns the start script that {@code make dist} builds.
         *
         * @throws IllegalStateException if it does not exist
         */
        public Path startScript() {
            return startScript(ProjectFiles.dist());
        }

        private Path startScript(Path dist) {
            Path path = dist.resolve(directory).resolve("bin").resolve(script);
            if (!Files.isExecutable(path)) {
                throw new IllegalStateException(path + " does not exist; build it with: make dist");
            }
            return path;
        }
    }

    /**
     * The settings for starting a component.
     *
     * @param name the name of the process and its log file, unique among running processes
     * @param namespace its network namespace
     * @param flags its command line flags
     * @param environment added to JAVA_HOME, which is set to this JVM's
     * @param cgroup its resource limits
     */
    public record StartOptions(
            Kind kind,
            String name,
            Namespace namespace,
            List<String> flags,
            Map<String, String> environment,
            Optional<Cgroup> cgroup) {}

    /** Starts a component without waiting. */
    public static ComponentProcess start(Processes processes, StartOptions start) {
        return start(processes, start, ProjectFiles.dist());
    }

    /** Starts a component of another build, from a directory with the layout of {@code target/dist}. */
    public static ComponentProcess start(Processes processes, StartOptions start, Path dist) {
        List<String> argv = new ArrayList<>(List.of(start.kind.startScript(dist).toString()));
        argv.addAll(start.flags);
        ComponentLog log = new ComponentLog();
        Command command = Command.of(start.name, argv)
                .in(start.namespace)
                .withEnvironment(Map.of("JAVA_HOME", System.getProperty("java.home")))
                .withEnvironment(start.environment)
                .onLine(log::add);
        command = start.cgroup.map(command::within).orElse(command);
        return new ComponentProcess(processes.start(command), start.namespace, start.cgroup, log);
    }

    public Child process() {
        return child;
    }

    /** Returns its output since it started. */
    public List<LogLine> log() {
        return log.lines();
    }

    /**
     * Waits for a matching log line, which may already have been written.
     *
     * @throws IllegalStateException if none appears within {@code timeout}; the message includes the end of the log
     */
    public LogLine awaitLog(Predicate<LogLine> wanted, Duration timeout) {
        return awaitLog(0, wanted, timeout);
    }

    /**
     * Like {@link #awaitLog(Predicate, Duration)}, but skips the first lines.
     *
     * @param from the number of lines to skip; {@code log().size()} waits for a new line
     */
    public LogLine awaitLog(int from, Predicate<LogLine> wanted, Duration timeout) {
        return log.await(from, wanted, timeout).orElseThrow(() -> failure("did not log the expected line", timeout));
    }

    /**
     * Scrapes its metrics as Prometheus does.
     *
     * @throws IllegalStateException if the status is not 200
     */
    public MetricsScrape metrics() {
        Http.Reply reply = get(METRICS_PORT, "/metrics", Map.of("Accept", PROMETHEUS_ACCEPT));
        if (reply.status() != 200) {
            throw new IllegalStateException(child + " answered " + reply.status() + " to a scrape: " + reply.body());
        }
        return new MetricsScrape(reply.body(), reply.contentType());
    }

    /**
     * Scrapes the number of gossip members in a state, including this speaker.
     *
     * @param state for example {@code alive}
     * @return 0 if gossip is disabled or the scrape fails
     */
    public int members(String state) {
        try {
            return (int) metrics()
                    .value("metallb_memberlist_members{state=\"" + state + "\"}")
                    .orElse(0);
        } catch (IllegalStateException | UncheckedIOException e) {
            return 0;
        }
    }

    /** Probes readiness. Returns false if the component is not listening yet. */
    public boolean isReady() {
        return respondsOk("/readyz");
    }

    /** Probes liveness. */
    public boolean isHealthy() {
        return respondsOk("/healthz");
    }

    /**
     * Waits until the component is ready.
     *
     * @throws IllegalStateException if it exits or is not ready within {@code timeout}; the message includes the
     *     readiness response and the end of the log
     */
    public void awaitReady(Duration timeout) {
        BooleanSupplier isOver = () -> !child.isAlive() || isReady();
        boolean inTime =
                limits.isPresent() ? Await.every(LIMITED_POLL_INTERVAL, timeout, isOver) : Await.until(timeout, isOver);
        if (!inTime || !child.isAlive()) {
            throw failure("is not ready" + (child.isAlive() ? " (" + readiness() + ")" : ""), timeout);
        }
    }

    /** Sends SIGTERM, as the kubelet does, and returns the exit code. */
    public int stop() {
        return child.stop(STOP_TIMEOUT);
    }

    /** Sends SIGKILL to simulate a crash. */
    public void kill() {
        child.kill();
    }

    /** Pauses the process (SIGSTOP) until {@link #resume}. */
    public void pause() {
        child.pause();
    }

    /** Resumes the process (SIGCONT). */
    public void resume() {
        child.resume();
    }

    /** Returns the body of the readiness response, or the reason why the probe failed. */
    private String readiness() {
        try {
            return get(HEALTH_PORT, "/readyz", Map.of()).body().strip();
        } catch (UncheckedIOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private boolean respondsOk(String path) {
        try {
            return get(HEALTH_PORT, path, Map.of()).status() == 200;
        } catch (IllegalStateException | UncheckedIOException e) {
            return false;
        }
    }

    private Http.Reply get(int port, String path, Map<String, String> headers) {
        try {
            return Http.get(namespace, "http://127.0.0.1:" + port + path, HTTP_TIMEOUT, headers);
        } catch (IOException e) {
            throw new UncheckedIOException(child + " does not respond on port " + port, e);
        }
    }

    private IllegalStateException failure(String what, Duration timeout) {
        OptionalInt code = child.exitCode();
        boolean outOfMemory =
                code.isPresent() && limits.filter(group -> group.oomKills() > 0).isPresent();
        String state = (code.isPresent() ? "exited with " + code.getAsInt() + " and " : "")
                + (outOfMemory ? "was killed at its memory limit and " : "");
        return new IllegalStateException(child + " " + state + what + " within " + timeout.toMillis()
                + " ms; the end of " + child.log() + ":\n" + child.logTail(20));
    }

    @Override
    public String toString() {
        return child.toString();
    }
}
