package dev.metallbj.runtime.tls;

import dev.metallbj.runtime.cli.StartupException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/** The TLS configuration of one port. Its certificate can change while the port is open. Thread-safe. */
public final class ServerTls {

    private final SSLContext context;
    private final TlsSettings settings;

    private ServerTls(SSLContext context, TlsSettings settings) {
        this.context = context;
        this.settings = settings;
    }

    /**
     * Uses the certificate in a directory, and reloads it when it changes.
     *
     * @param directory contains {@code tls.crt} and {@code tls.key} in PEM format, like a mounted TLS Secret
     * @throws StartupException if a file is missing or invalid
     */
    public static ServerTls of(Path directory, TlsSettings settings) throws StartupException {
        try {
            return of(new CertificateDirectory(directory), settings);
        } catch (IOException | GeneralSecurityException e) {
            throw new StartupException("no certificate in " + directory + ": " + e.getMessage(), e);
        }
    }

    /**
     * Uses the certificate that {@code source} provides at each handshake.
     *
     * @param source is called from any thread; if it returns empty, the handshake fails
     */
    public static ServerTls of(Supplier<Optional<TlsIdentity>> source, TlsSettings settings) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {new IdentityKeyManager(source)}, null, null);
            return new ServerTls(context, settings);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no TLS", e);
        }
    }

    /** Returns the context that provides the certificate. Its defaults ignore the settings; see {@link #newEngine}. */
    public SSLContext context() {
        return context;
    }

    /** Creates the engine for an accepted connection. It never looks up the client's host name. */
    public SSLEngine newEngine() {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setSSLParameters(settings.parameters());
        return engine;
    }
}
