package dev.metallbj.speaker.bgp.socket;

import dev.metallbj.config.bgp.Peer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;

/** Opens the TCP connection to a router, and diagnoses failures. The methods block and can be interrupted. */
public final class TcpConnector {
    /** This allows for three SYNs. */
    private static final int CONNECT_TIMEOUT_MILLIS = 3_500;

    private static final int PROBE_TIMEOUT_MILLIS = 1_500;

    private TcpConnector() {}

    /**
     * Returns a connected, non-blocking channel.
     *
     * @throws IOException if the connection fails; the message suggests a fix
     */
    public static SocketChannel connect(RouterPath path, Peer.Transport transport) throws IOException {
        try {
            return connect(path, transport.port(), transport.password(), CONNECT_TIMEOUT_MILLIS);
        } catch (SocketTimeoutException e) {
            throw new IOException(explainTimeout(path, transport), e);
        } catch (SocketException e) {
            throw new IOException(explain(e, path, transport), e);
        }
    }

    /**
     * Diagnoses a timeout. With a password, the kernel drops every unsigned response, including a reset. One attempt
     * without the password distinguishes the causes.
     */
    private static String explainTimeout(RouterPath path, Peer.Transport transport) throws IOException {
        String otherwise =
                "; otherwise check peerAddress, firewalls, and the TTL (multihop, ttl-security) on the router";
        if (transport.password().isEmpty()) {
            return "no response from "
                    + transport
                    + ": if the router requires a password for this node, set password or passwordSecret"
                    + otherwise;
        }
        try {
            connect(path, transport.port(), "", PROBE_TIMEOUT_MILLIS).close();
            return "the BGPPeer has a password, but the router has none for "
                    + path.local().address()
                    + ": set it on both sides or on neither";
        } catch (SocketTimeoutException _) {
            return "no response from " + transport + ": the password probably differs from the router's" + otherwise;
        } catch (SocketException e) {
            return explain(e, path, transport);
        }
    }

    private static String explain(SocketException e, RouterPath path, Peer.Transport transport) {
        return e instanceof ConnectException
                ? "connection to "
                        + transport
                        + " refused: check peerPort, that BGP is running on the router, and that "
                        + path.local().address()
                        + " is configured there as a neighbor"
                : "cannot reach " + transport + " (" + e.getMessage() + "): check peerAddress and the link";
    }

    private static SocketChannel connect(RouterPath path, int port, String password, int millis) throws IOException {
        SocketChannel channel = SocketChannel.open(SocketOptions.family(path.router()));
        try {
            SocketOptions options = SocketOptions.prepare(channel, path.router(), path.device());
            if (!password.isEmpty()) {
                options.password(path.router(), password);
            }
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true).bind(new InetSocketAddress(path.source(), 0));
            channel.socket().connect(new InetSocketAddress(path.router(), port), millis);
            channel.configureBlocking(false);
            return channel;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }
}
