package dev.metallbj.runtime.http;

import com.sun.net.httpserver.HttpExchange;
import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.cli.Arguments;
import dev.metallbj.runtime.cli.CommonFlags;
import dev.metallbj.runtime.cli.StartupException;
import dev.metallbj.runtime.http.server.HttpListener;
import dev.metallbj.runtime.http.server.PortKind;
import dev.metallbj.runtime.http.server.Routes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Serves the kubelet's probes: {@code /healthz} for liveness and {@code /readyz} for readiness. The response is 200
 * with {@code ok}, or 503 with one reason per line.
 */
public final class HealthHttp {

    private HealthHttp() {}

    /**
     * Listens on {@code --health-probe-bind-address} and {@code --health-probe-port}, unless the port is 0.
     *
     * @throws StartupException if the port cannot be opened
     */
    public static HttpPort start(Arguments arguments, Health health) throws StartupException {
        int port = arguments.get(CommonFlags.HEALTH_PROBE_PORT);
        return port == 0 ? HttpPort.off() : open(arguments.get(CommonFlags.HEALTH_PROBE_BIND_ADDRESS), port, health);
    }

    static HttpPort open(Optional<IpAddress> address, int port, Health health) throws StartupException {
        Routes routes = new Routes(
                Map.of(
                        "/healthz", exchange -> respond(exchange, health.livenessFailures()),
                        "/readyz", exchange -> respond(exchange, health.readinessFailures())),
                HttpPort.READ_METHODS);
        try {
            InetSocketAddress socket = address.isEmpty()
                    ? new InetSocketAddress(port)
                    : new InetSocketAddress(
                            InetAddress.getByAddress(address.get().toBytes()), port);
            return new HttpPort(new HttpListener("health", socket, PortKind.PROBES, routes, Optional.empty()));
        } catch (IOException e) {
            if (address.isEmpty()) {
                throw HttpPort.cannotListen(CommonFlags.HEALTH_PROBE_PORT, port, e);
            }
            throw new StartupException(
                    "cannot listen on " + address.get() + ", TCP port " + port + " (--"
                            + CommonFlags.HEALTH_PROBE_BIND_ADDRESS.name() + ", --"
                            + CommonFlags.HEALTH_PROBE_PORT.name() + "): " + e.getMessage()
                            + "; use an address of this node, and a free port",
                    e);
        }
    }

    private static void respond(HttpExchange exchange, List<String> failures) throws IOException {
        TextResponse.send(
                exchange, failures.isEmpty() ? 200 : 503, failures.isEmpty() ? "ok" : String.join("\n", failures));
    }
}
