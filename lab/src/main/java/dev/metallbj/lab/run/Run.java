package dev.metallbj.lab.run;

import dev.metallbj.lab.linux.ProcessId;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * One run of the lab, with a unique ID and directory. All of its resources are removed when it ends.
 *
 * <p>It ends with {@link #close}, which also runs when the JVM exits or on Ctrl-C. After a {@code kill -9}, the same
 * user's next {@link #begin}, in any JVM, completes the cleanup. Thread-safe.
 */
public final class Run implements AutoCloseable {
    private static final int ID_LENGTH = 4;

    private final String id;
    private final Records records;
    private final Thread hook;
    private final Deque<AutoCloseable> closeables = new ArrayDeque<>();
    private boolean closed;

    private Run(String id, Records records) {
        this.id = id;
        this.records = records;
        this.hook = new Thread(this::closeAtExit, "lab-" + id + "-exit");
    }

    /**
     * Cleans up after killed runs and begins a new one.
     *
     * @throws UncheckedIOException if the directory cannot be created
     */
    public static Run begin() {
        try (RunsDirectory runs = RunsDirectory.lock()) {
            RunCleaner.removeIn(runs.path());
            Run run = create(runs.path());
            Runtime.getRuntime().addShutdownHook(run.hook);
            return run;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create the directory for the lab's run", e);
        }
    }

    private static Run create(Path runs) throws IOException {
        String id;
        do {
            id = randomId();
        } while (Files.exists(runs.resolve(id)));
        return new Run(id, Records.create(runs.resolve(id), ProcessId.self()));
    }

    private static String randomId() {
        int range = 36 * 36 * 36 * 36;
        String digits = Integer.toString(ThreadLocalRandom.current().nextInt(range), 36);
        return "0".repeat(ID_LENGTH - digits.length()) + digits;
    }

    /** Returns four characters from {@code 0-9a-z}, unique among the user's live runs. All global names include it. */
    public String id() {
        return id;
    }

    /** Returns the run's directory for logs, keys and data, which is deleted at the end. */
    public Path directory() {
        return records.directory();
    }

    /** Returns the records of the run's resources. */
    public Records records() {
        return records;
    }

    /**
     * Registers a resource to close at the end, in reverse order and before the recorded resources are removed.
     *
     * @throws IllegalStateException if the run has ended
     */
    public synchronized void onClose(AutoCloseable closeable) {
        if (closed) {
            throw new IllegalStateException("the lab's run " + id + " has ended");
        }
        closeables.push(closeable);
    }

    /**
     * Closes the registered resources, then removes the recorded ones. Idempotent; a concurrent caller waits.
     *
     * @throws IllegalStateException after the cleanup, if a native binary has logged that it lacks metadata
     */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        closeables.forEach(Run::closeQuietly);
        closeables.clear();
        List<String> missing = ProjectFiles.isNative() ? MissingMetadata.find(directory()) : List.of();
        RunCleaner.remove(records);
        if (!Thread.currentThread().equals(hook)) {
            removeHook();
        }
        if (!missing.isEmpty()) {
            throw new IllegalStateException("the native binary lacks metadata:\n" + String.join("\n", missing));
        }
    }

    private void removeHook() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is shutting down, and the hook will find the run closed.
        }
    }

    private void closeAtExit() {
        close();
    }

    /** A failure to close one resource must not prevent the removal of the others. */
    private static void closeQuietly(AutoCloseable closeable) {
        try {
            closeable.close();
        } catch (Exception e) {
            System.err.println("lab: " + closeable + " did not close: " + e);
        }
    }
}
