package dev.metallbj.lab.process;

import dev.metallbj.lab.run.Run;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Starts the processes of a run. Thread-safe. */
public final class Processes {
    /**
     * The wrapper of every process. It records its own PID, so that killing the lab cannot leave an unrecorded process,
     * and joins its cgroups. Arguments: the records directory, the number of cgroups, their {@code cgroup.procs} files,
     * the command.
     */
    private static final String LAUNCH_SCRIPT = """
            cat /proc/$$/stat > "$1/$$" || exit 127
            groups=$2
            shift 2
            while [ "$groups" -gt 0 ]; do echo $$ > "$1" || exit 127; shift; groups=$((groups - 1)); done
            exec "$@"
            """;

    /**
     * ip-netns(8) mounts the namespace's /sys over the host's, which hides /sys/fs/cgroup. This script mounts the
     * hierarchies again, because the JVM reads its limits there. Argument: the command.
     */
    private static final String SHOW_CGROUPS_V1 = """
            mount -t tmpfs cgroups /sys/fs/cgroup || exit 127
            for controller in cpu cpuacct cpuset memory pids; do
              mkdir /sys/fs/cgroup/$controller
              mount -t cgroup -o $controller cgroup /sys/fs/cgroup/$controller
            done
            exec "$@"
            """;

    /**
     * The same for cgroup v2. Arguments: the host's mount options, the command. The options must be repeated because
     * some, such as {@code nsdelegate}, are global: a mount without them would turn them off for the whole host.
     */
    private static final String SHOW_CGROUPS_V2 = """
            mount -t cgroup2 -o "$1" cgroup2 /sys/fs/cgroup || exit 127
            shift
            exec "$@"
            """;

    private final Run run;

    public Processes(Run run) {
        this.run = run;
    }

    public Run run() {
        return run;
    }

    /**
     * Starts a process, and appends its standard output and error to {@code RUN/NAME.log}.
     *
     * @throws UncheckedIOException if it cannot be started; a missing executable results in exit code 127 instead
     */
    public Child start(Command command) {
        Path log = run.directory().resolve(command.name() + ".log");
        ProcessBuilder builder = new ProcessBuilder(argv(command));
        builder.environment().putAll(command.environment());
        builder.redirectErrorStream(true);
        // Detach standard input from the terminal, where Ctrl-C goes to all processes.
        builder.redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
        boolean follow = !command.lineConsumers().isEmpty();
        if (!follow) {
            builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        }
        try {
            Process process = builder.start();
            Optional<Thread> reader = follow ? Optional.of(follow(command, process, log)) : Optional.empty();
            return new Child(command.name(), process, log, reader);
        } catch (IOException e) {
            throw new UncheckedIOException(command.name() + " could not be started", e);
        }
    }

    private List<String> argv(Command command) {
        List<String> argv = new ArrayList<>(List.of("/bin/sh", "-c", LAUNCH_SCRIPT, "launch"));
        argv.add(run.records().processes().toString());
        List<Path> cgroups = command.cgroup().map(Cgroup::processFiles).orElse(List.of());
        argv.add(Integer.toString(cgroups.size()));
        cgroups.forEach(file -> argv.add(file.toString()));
        command.namespace().ifPresent(namespace -> {
            argv.addAll(List.of("ip", "netns", "exec", namespace.name()));
            if (!cgroups.isEmpty()) {
                argv.addAll(showCgroups());
            }
        });
        argv.addAll(command.argv());
        return argv;
    }

    private static List<String> showCgroups() {
        return CgroupHierarchy.isV2()
                ? List.of("/bin/sh", "-c", SHOW_CGROUPS_V2, "show-cgroups", CgroupHierarchy.v2MountOptions())
                : List.of("/bin/sh", "-c", SHOW_CGROUPS_V1, "show-cgroups");
    }

    private static Thread follow(Command command, Process process, Path log) {
        return Thread.ofPlatform().daemon().name(command.name() + "-output").start(() -> {
            try (InputStream output = process.getInputStream();
                    var writer = Files.newBufferedWriter(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                var reader = new BufferedReader(new InputStreamReader(output, StandardCharsets.UTF_8));
                String line;
                while ((line = reader.readLine()) != null) {
                    writer.write(line);
                    writer.newLine();
                    writer.flush();
                    for (var consumer : command.lineConsumers()) {
                        consumer.accept(line);
                    }
                }
            } catch (IOException e) {
                // The run has ended and its directory is gone, so the output is no longer needed.
            }
        });
    }
}
