package dev.metallbj.lab.apiserver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A copy of the data directory of a stopped etcd, stored next to the original. */
public final class StoreCopy {
    private final Path copy;

    private StoreCopy(Path copy) {
        this.copy = copy;
    }

    static StoreCopy of(Path store) {
        try {
            Path copy = Files.createTempDirectory(store.toAbsolutePath().getParent(), "etcd-copy");
            copyInto(copy, store);
            return new StoreCopy(copy);
        } catch (IOException e) {
            throw new UncheckedIOException(store + " could not be copied", e);
        }
    }

    void restore(Path store) {
        try {
            for (Path file :
                    listContents(store).sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
            copyInto(store, copy);
        } catch (IOException e) {
            throw new UncheckedIOException(store + " could not be restored", e);
        }
    }

    /** Copies a directory's contents to {@code target}, which must exist and be empty. */
    private static void copyInto(Path target, Path source) throws IOException {
        for (Path file : listContents(source).sorted().toList()) {
            Files.copy(file, target.resolve(source.relativize(file)));
        }
    }

    private static Stream<Path> listContents(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return List.copyOf(files.filter(file -> !file.equals(directory)).toList()).stream();
        }
    }
}
