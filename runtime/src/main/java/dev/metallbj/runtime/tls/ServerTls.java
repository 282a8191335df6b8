package dev.metallbj.runtime.tls;

import dev.metallbj.runtime.cli.StartupException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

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

    /**
     * Wraps an accepted connection, without starting the handshake.
     *
     * @param consumed the bytes that have already been read from it
     */
    public SSLSocket accept(Socket connection, InputStream consumed) throws IOException {
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(connection, consumed, true);
        socket.setUseClientMode(false);
        socket.setSSLParameters(settings.parameters());
        return socket;
    }
}
