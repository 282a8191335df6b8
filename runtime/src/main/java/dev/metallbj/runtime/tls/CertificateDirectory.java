package dev.metallbj.runtime.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the certificate in a directory, and reloads it when its files change. They are checked on demand, at most
 * every 2 s. If a new certificate is invalid, the previous one stays in use and one warning is logged. Thread-safe.
 */
public final class CertificateDirectory implements Supplier<Optional<TlsIdentity>> {

    private static final Logger LOG = LoggerFactory.getLogger(CertificateDirectory.class);

    private static final long CHECK_INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

    private final Path directory;
    private final Supplier<Optional<TlsIdentity>> fallback;
    private volatile Optional<Loaded> loaded = Optional.empty();
    private volatile long lastChecked = System.nanoTime();
    private volatile String lastProblem = "";

    /**
     * Loads a certificate that must exist now.
     *
     * @throws IOException if a file cannot be read
     * @throws GeneralSecurityException if a file is invalid
     */
    public CertificateDirectory(Path directory) throws IOException, GeneralSecurityException {
        this.directory = directory;
        this.fallback = Optional::empty;
        this.loaded = Optional.of(load());
    }

    /**
     * Loads a certificate that may appear later.
     *
     * @param fallback provides the certificate until the directory has a valid one
     */
    public CertificateDirectory(Path directory, Supplier<Optional<TlsIdentity>> fallback) {
        this.directory = directory;
        this.fallback = fallback;
        reloadIfChanged();
    }

    @Override
    public Optional<TlsIdentity> get() {
        long now = System.nanoTime();
        if (now - lastChecked >= CHECK_INTERVAL_NANOS) {
            lastChecked = now;
            reloadIfChanged();
        }
        return loaded.map(Loaded::identity).or(fallback);
    }

    // Two concurrent handshakes may both read the files, which is harmless.
    private void reloadIfChanged() {
        Optional<Loaded> before = loaded;
        try {
            List<FileTime> stamps = stamps();
            if (before.filter(last -> stamps.equals(last.stamps())).isEmpty()) {
                loaded = Optional.of(load());
                LOG.atInfo()
                        .addKeyValue("folder", directory)
                        .log(before.isEmpty() ? "certificate loaded" : "certificate reloaded");
            }
            lastProblem = "";
        } catch (IOException | GeneralSecurityException e) {
            warnOnce(
                    Objects.toString(e.getMessage()),
                    before.isEmpty()
                            ? "no usable certificate in the directory yet, using a self-signed one"
                            : "the new certificate cannot be used, keeping the previous one");
        }
    }

    private void warnOnce(String problem, String consequence) {
        if (!problem.equals(lastProblem)) {
            lastProblem = problem;
            LOG.atWarn()
                    .addKeyValue("folder", directory)
                    .addKeyValue("cause", problem)
                    .log(consequence);
        }
    }

    /** Reads the modification times first, so that a file that changes meanwhile is reloaded at the next check. */
    private Loaded load() throws IOException, GeneralSecurityException {
        List<FileTime> stamps = stamps();
        return new Loaded(stamps, TlsIdentity.of(pem("tls.crt"), pem("tls.key")));
    }

    private TlsIdentity.PemText pem(String name) throws IOException {
        Path file = directory.resolve(name);
        return new TlsIdentity.PemText(file.toString(), new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
    }

    private List<FileTime> stamps() throws IOException {
        return List.of(stamp("tls.crt"), stamp("tls.key"));
    }

    private FileTime stamp(String name) throws IOException {
        Path file = directory.resolve(name);
        try {
            return Files.getLastModifiedTime(file);
        } catch (NoSuchFileException e) {
            throw new IOException(file + " is missing", e);
        }
    }

    private record Loaded(List<FileTime> stamps, TlsIdentity identity) {}
}
