package dev.metallbj.runtime.jvm;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Copies a file to standard output and deletes it, for the image's {@code heap-dump} command. The image may have
 * neither {@code cat} nor the {@code tar} that {@code kubectl cp} needs.
 */
final class DumpExporter {
    private DumpExporter() {}

    public static void main(String[] args) throws IOException {
        try (InputStream dump = Files.newInputStream(Path.of(args[0]), StandardOpenOption.DELETE_ON_CLOSE);
                OutputStream out = new FileOutputStream(FileDescriptor.out)) {
            dump.transferTo(out);
        }
    }
}
