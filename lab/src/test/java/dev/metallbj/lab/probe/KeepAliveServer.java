package dev.metallbj.lab.probe;

import com.sun.net.httpserver.HttpServer;
import dev.metallbj.lab.network.Host;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/** Starts the HTTP servers to which {@link HeldConnections} connect. */
public final class KeepAliveServer {
    private KeepAliveServer() {}

    /** Responds with the host's name on all of its addresses, until the caller stops the server. */
    public static HttpServer start(Host host, int port) throws IOException {
        HttpServer server = host.namespace().call(() -> HttpServer.create(new InetSocketAddress(port), 0));
        byte[] name = host.name().getBytes(StandardCharsets.UTF_8);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, name.length);
            exchange.getResponseBody().write(name);
            exchange.close();
        });
        server.start();
        return server;
    }
}
