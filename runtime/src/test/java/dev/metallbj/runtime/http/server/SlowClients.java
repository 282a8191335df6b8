package dev.metallbj.runtime.http.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Holds many idle or slow connections. Each 127.0.0.N address acts as a separate client. */
public final class SlowClients implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 10_000;

    private final List<Socket> sockets = new ArrayList<>();

    /** Connects from the address 127.0.0.{@code client}. */
    public static Socket connect(int client, int port) throws IOException {
        Socket socket = new Socket();
        socket.bind(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) client}), 0));
        socket.connect(
                new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), TIMEOUT_MILLIS);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    /** Opens connections that each send {@code data}, which may be empty, and then stay open. */
    public void join(int count, int client, int port, byte... data) throws IOException {
        for (int i = 0; i < count; i++) {
            Socket socket = connect(client, port);
            sockets.add(socket);
            socket.getOutputStream().write(data);
        }
    }

    public void join(int count, int client, int port, String data) throws IOException {
        join(count, client, port, data.getBytes(StandardCharsets.US_ASCII));
    }

    /** Sends a request on a new connection, and returns everything that is received until it closes. */
    public static String ask(int client, int port, String request) throws IOException {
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
