package dev.metallbj.lab.probe;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.junit.jupiter.api.Test;

/** Checks how the probe classifies connections that fail before it polls them. */
class HttpProbeTest {
    @Test
    void aConnectionResetBeforeThePollCountsAsEstablished() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                SocketChannel client = begin(server.getLocalSocketAddress())) {
            Socket accepted = server.accept();
            accepted.setSoLinger(true, 0); // closes with a reset
            accepted.close();
            assertFalse(HttpProbe.wasNeverEstablished(failure(client)));
        }
    }

    @Test
    void aRefusedConnectionWasNeverEstablished() throws IOException {
        SocketAddress closed;
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            closed = new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
        }
        try (SocketChannel client = begin(closed)) {
            assertTrue(HttpProbe.wasNeverEstablished(failure(client)));
        }
    }

    private static SocketChannel begin(SocketAddress target) throws IOException {
        SocketChannel channel = SocketChannel.open();
        channel.configureBlocking(false);
        channel.connect(target);
        return channel;
    }

    private static IOException failure(SocketChannel client) throws IOException {
        try (Selector selector = Selector.open()) {
            client.register(selector, SelectionKey.OP_CONNECT);
            selector.select();
            return assertThrows(IOException.class, client::finishConnect);
        }
    }
}
