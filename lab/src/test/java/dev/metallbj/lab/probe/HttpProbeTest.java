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

/** What the kernel says of connections that nobody looked at in time. */
class HttpProbeTest {
    @Test
    void aConnectionThatWasResetBeforeAnybodyLookedHasStood() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                SocketChannel client = begin(server.getLocalSocketAddress())) {
            Socket accepted = server.accept();
            accepted.setSoLinger(true, 0); // closed by a reset
            accepted.close();
            assertFalse(HttpProbe.wasNeverEstablished(failure(client)));
        }
    }

    @Test
    void aRefusedConnectionHasNot() throws IOException {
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
