package dev.metallbj.lab.linux;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs short setup commands such as {@code ip} and {@code nft}. Thread-safe; calls block until the command exits. */
public final class Commands {
    private static final long TIMEOUT_SECONDS = 30;
    // Debian installs ip and nft here, but not every user has these directories on the PATH.
    private static final String SYSTEM_DIRECTORIES = "/usr/sbin:/sbin:/usr/bin:/bin";

    private Commands() {}

    /** Finds an executable on the PATH or in the system directories. */
    public static Optional<Path> find(String program) {
        String path = System.getenv().getOrDefault("PATH", "") + File.pathSeparator + SYSTEM_DIRECTORIES;
        for (String directory : path.split(File.pathSeparator)) {
            Path file = Path.of(directory, program);
            if (Files.isExecutable(file) && !Files.isDirectory(file)) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }

    /**
     * Runs a command and returns its standard output.
     *
     * @throws CommandException if it fails or takes more than 30 s; for a failure, the message includes standard error
     */
    public static String run(String... command) {
        return runWithInput("", command);
    }

    /** Like {@link #run}, with {@code input} on standard input. */
    public static String runWithInput(String input, String... command) {
        List<String> argv = new ArrayList<>(List.of(command));
        argv.set(0, find(command[0]).map(Path::toString).orElse(command[0]));
        try {
            // Use a file, because an unread pipe could block the command.
            Path errors = Files.createTempFile("command", ".err");
            try {
                return run(argv, input, errors);
            } finally {
                Files.delete(errors);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(String.join(" ", command), e);
        }
    }

    private static String run(List<String> argv, String input, Path errors) throws IOException {
        Process process =
                new ProcessBuilder(argv).redirectError(errors.toFile()).start();
        try (var stdin = process.outputWriter()) {
            stdin.write(input);
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new CommandException(argv, "did not exit within " + TIMEOUT_SECONDS + " s");
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new CommandException(argv, "was interrupted");
        }
        if (process.exitValue() != 0) {
            throw new CommandException(
                    argv,
                    "exited with " + process.exitValue() + ": "
                            + Files.readString(errors).trim());
        }
        return output;
    }
}
