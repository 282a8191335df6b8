package dev.metallbj.lab.product;

import dev.metallbj.lab.network.Namespace;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Holds idle or nearly idle connections from one host open until it is closed. Use from one thread. */
final class IdleConnections implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 10_000;

    private final Namespace from;
    private final SSLContext trusting;
    private final List<Socket> sockets = new ArrayList<>();

    IdleConnections(Namespace from) throws IOException, GeneralSecurityException {
        this.from = from;
        this.trusting =
                SSLUtils.sslContext(new ConfigBuilder().withTrustCerts(true).build());
    }

    /**
     * Opens plain connections.
     *
     * @param payload what each connection sends, one byte per character; may be empty
     */
    void open(int count, String address, int port, String payload) throws IOException {
        for (Socket socket : connect(count, address, port)) {
            socket.getOutputStream().write(payload.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    /** Opens connections that send nothing after the TLS handshake. */
    void openEncrypted(int count, String address, int port) throws IOException {
        for (int i = 0; i < count; i++) {
            // Connect one at a time, because the server expects the handshake within seconds.
            Socket socket = connect(1, address, port).getFirst();
            SSLSocket secure = (SSLSocket) trusting.getSocketFactory().createSocket(socket, address, port, true);
            secure.startHandshake();
        }
    }

    private List<Socket> connect(int count, String address, int port) throws IOException {
        return from.call(() -> {
            List<Socket> added = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                Socket socket = new Socket();
                sockets.add(socket);
                added.add(socket);
                socket.setSoTimeout(TIMEOUT_MILLIS);
                socket.connect(new InetSocketAddress(address, port), TIMEOUT_MILLIS);
            }
            return added;
        });
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
