package dev.metallbj.lab.run;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The locked directory of a user's runs. Only one process at a time begins a run or cleans up, so that no run is
 * removed twice or mistaken for dead while it starts. The kernel releases the lock if its holder dies.
 */
final class RunsDirectory implements AutoCloseable {
    // A file lock is held by the whole JVM, so threads need their own lock.
    private static final ReentrantLock THREAD_LOCK = new ReentrantLock();

    private final Path path;
    private final FileChannel lock;

    private RunsDirectory(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    static RunsDirectory lock() throws IOException {
        THREAD_LOCK.lock();
        try {
            Path path = createDirectory();
            FileChannel channel =
                    FileChannel.open(path.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            channel.lock();
            return new RunsDirectory(path, channel);
        } catch (IOException | RuntimeException e) {
            THREAD_LOCK.unlock();
            throw e;
        }
    }

    Path path() {
        return path;
    }

    @Override
    public void close() throws IOException {
        try {
            lock.close();
        } finally {
            THREAD_LOCK.unlock();
        }
    }

    private static Path createDirectory() throws IOException {
        Object uid = Files.getAttribute(Path.of("/proc/self"), "unix:uid");
        Path path = Path.of(System.getProperty("java.io.tmpdir"), "metallb-lab-" + uid);
        if (!Files.isDirectory(path)) {
            var ownerOnly = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
            Files.createDirectories(path, ownerOnly);
        }
        // The temporary directory is world-writable, so do not trust records that another user put there.
        if (!uid.equals(Files.getAttribute(path, "unix:uid"))) {
            throw new IOException(path + " belongs to another user");
        }
        return path;
    }
}
