package dev.metallbj.runtime.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Connections of neighbours who mean no harm and say little. Loopback has as many client addresses as one likes. */
final class Crowd implements AutoCloseable {

    private static final int LIMIT_MILLIS = 10_000;

    private final List<Socket> sockets = new ArrayList<>();

    /** A connection from a client address of its own: 127.0.0.N. */
    static Socket connect(int client, int port) throws IOException {
        Socket socket = new Socket();
        socket.bind(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) client}), 0));
        socket.connect(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), LIMIT_MILLIS);
        socket.setSoTimeout(LIMIT_MILLIS);
        return socket;
    }

    /**
     * Some that stay after their first words.
     *
     * @param words that each says; empty for none
     */
    void join(int count, int client, int port, byte... words) throws IOException {
        for (int i = 0; i < count; i++) {
            Socket socket = connect(client, port);
            sockets.add(socket);
            socket.getOutputStream().write(words);
        }
    }

    void join(int count, int client, int port, String words) throws IOException {
        join(count, client, port, words.getBytes(StandardCharsets.US_ASCII));
    }

    /** Sends a request on a new connection and returns all that comes until it is closed. */
    static String ask(int client, int port, String request) throws IOException {
        try (Socket socket = connect(client, port)) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
