package dev.metallbj.runtime.http;

import dev.metallbj.runtime.thread.WorkThreads;
import dev.metallbj.runtime.tls.ServerTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts the connections of one port, and keeps them open because TLS handshakes are expensive. No client can lock
 * others out, either with connections ({@link OpenConnections}) or with requests ({@link RequestLimiter}).
 */
final class HttpListener implements HttpPort.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);

    /**
     * A CPU-throttled process accepts nothing for up to 100 ms, and a client that finds the queue full waits for 1 s.
     */
    static final int BACKLOG = 1024;

    /** A TLS connection takes about 30 KB of heap. */
    private static final int MAX_CONNECTIONS = 100;

    /** An admission review can take 3 MB of heap. */
    private static final int MAX_CONCURRENT_REQUESTS = 4;

    private static final Duration ACCEPT_RETRY_DELAY = Duration.ofMillis(100);

    private final ServerSocket socket;
    private final ExecutorService threads;
    private final HttpConnection.Port port;
    private final Thread accepting = Thread.ofVirtual().unstarted(this::accept);

    /**
     * Binds the port. Connections are accepted after {@link #start}.
     *
     * @param name the name of the handler threads
     * @param tls if present, the port serves only HTTPS
     */
    HttpListener(String name, InetSocketAddress address, Routes routes, Optional<ServerTls> tls) throws IOException {
        this.socket = new ServerSocket();
        this.threads = WorkThreads.onDemand(name, MAX_CONCURRENT_REQUESTS);
        this.port = new HttpConnection.Port(
                routes,
                tls,
                new OpenConnections<>(MAX_CONNECTIONS),
                new RequestLimiter(MAX_CONCURRENT_REQUESTS),
                threads);
        socket.bind(address, BACKLOG);
    }

    void start() {
        accepting.start();
    }

    private void accept() {
        while (!socket.isClosed()) {
            try {
                serve(socket.accept());
            } catch (IOException e) {
                if (!socket.isClosed()) {
                    LOG.atDebug().setCause(e).log("a connection could not be accepted");
                    pause();
                }
            }
        }
    }

    private void serve(Socket client) {
        HttpConnection connection = new HttpConnection(port, client);
        if (port.open().add(connection)) {
            Thread.ofVirtual().start(connection);
        }
        if (socket.isClosed()) {
            connection.close();
        }
    }

    /** Without a pause, a process that has run out of file descriptors would spin. */
    private static void pause() {
        try {
            Thread.sleep(ACCEPT_RETRY_DELAY);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public int port() {
        return socket.getLocalPort();
    }

    @Override
    public void close() {
        try {
            socket.close();
            // The kernel releases the port only when no thread is blocked in accept().
            accepting.join();
        } catch (IOException e) {
            LOG.atTrace().setCause(e).log("a port was closed already");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        port.open().closeAll();
        threads.shutdownNow();
    }
}
