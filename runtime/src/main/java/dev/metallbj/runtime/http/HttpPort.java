package dev.metallbj.runtime.http;

import com.sun.net.httpserver.HttpHandler;
import dev.metallbj.runtime.cli.Flag;
import dev.metallbj.runtime.cli.StartupException;
import dev.metallbj.runtime.http.server.HttpListener;
import dev.metallbj.runtime.http.server.PortKind;
import dev.metallbj.runtime.http.server.Routes;
import dev.metallbj.runtime.tls.ServerTls;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A TCP port that serves HTTP or HTTPS, or a port that is disabled. Thread-safe. */
public final class HttpPort implements AutoCloseable {

    static final List<String> READ_METHODS = List.of("GET", "HEAD");

    /** {@code kubectl port-forward} connects to this address, regardless of the Pod's IP family. */
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private static final InetAddress IPV6_LOOPBACK = InetAddress.ofLiteral("::1");

    private final Optional<HttpListener> listener;

    HttpPort(HttpListener listener) {
        this.listener = Optional.of(listener);
    }

    private HttpPort() {
        this.listener = Optional.empty();
    }

    /** Returns a disabled port. */
    public static HttpPort off() {
        return new HttpPort();
    }

    /**
     * Serves GET and HEAD on all addresses.
     *
     * @param flag the flag that set the port, for error messages
     * @param port the port number; tests use 0 to get a free one
     * @param handlers by exact path; up to four calls run at once
     * @param tls if present, the port serves only HTTPS
     * @throws StartupException if the port cannot be opened
     */
    static HttpPort open(Flag<Integer> flag, int port, Map<String, HttpHandler> handlers, Optional<ServerTls> tls)
            throws StartupException {
        return open(flag, new InetSocketAddress(port), new Routes(handlers, READ_METHODS), tls);
    }

    /**
     * Serves GET and HEAD without TLS on loopback, and on each of the given addresses as soon as it can be bound.
     *
     * @param addresses polled on the port's thread; must not block
     * @throws StartupException if the port cannot be opened on 127.0.0.1
     */
    static HttpPort openOn(
            Supplier<List<InetAddress>> addresses, Flag<Integer> flag, int port, Map<String, HttpHandler> handlers)
            throws StartupException {
        HttpPort opened =
                open(flag, new InetSocketAddress(LOOPBACK, port), new Routes(handlers, READ_METHODS), Optional.empty());
        opened.listener.orElseThrow().alsoListenOn(() -> {
            Set<InetAddress> additional = new HashSet<>(addresses.get());
            additional.add(IPV6_LOOPBACK);
            additional.remove(LOOPBACK);
            return additional;
        });
        return opened;
    }

    /** Opens a loopback port that has no slow paths. */
    public static HttpPort openOnLoopback(
            Flag<Integer> flag, int port, Function<String, Optional<HttpHandler>> handlers) throws StartupException {
        return openOnLoopback(flag, port, handlers, _ -> false);
    }

    /**
     * Serves GET and HEAD without TLS on loopback, which is reachable only from the Pod and by port forwarding.
     *
     * @param flag the flag that set the port, for error messages
     * @param port the port number; tests use 0 to get a free one
     * @param handlers by path; up to four calls run at once
     * @param isSlow selects the paths whose handlers may wait for seconds. They always leave room for the other paths
     * @throws StartupException if the port cannot be opened
     */
    public static HttpPort openOnLoopback(
            Flag<Integer> flag, int port, Function<String, Optional<HttpHandler>> handlers, Predicate<String> isSlow)
            throws StartupException {
        return open(
                flag,
                new InetSocketAddress(LOOPBACK, port),
                new Routes(handlers, READ_METHODS, isSlow),
                Optional.empty());
    }

    /**
     * Serves POST over HTTPS on all addresses.
     *
     * @param flag the flag that set the port, for error messages
     * @param port the port number; tests use 0 to get a free one
     * @param handlers by exact path; up to four calls run at once, and up to three for one client
     * @throws StartupException if the port cannot be opened
     */
    public static HttpPort openForPosts(Flag<Integer> flag, int port, Map<String, HttpHandler> handlers, ServerTls tls)
            throws StartupException {
        return open(flag, new InetSocketAddress(port), new Routes(handlers, List.of("POST")), Optional.of(tls));
    }

    private static HttpPort open(Flag<Integer> flag, InetSocketAddress address, Routes routes, Optional<ServerTls> tls)
            throws StartupException {
        try {
            return new HttpPort(new HttpListener(flag.name(), address, PortKind.GENERAL, routes, tls));
        } catch (IOException e) {
            throw cannotListen(flag, address.getPort(), e);
        }
    }

    /** Returns the error for a port that cannot be opened. */
    static StartupException cannotListen(Flag<Integer> flag, int port, IOException failed) {
        String remedy = failed instanceof BindException ? "; use a free port" : "";
        return new StartupException(
                "cannot listen on TCP port " + port + " (--" + flag.name() + "): " + failed.getMessage() + remedy,
                failed);
    }

    /** Returns the port number, or 0 if the port is disabled. */
    public int port() {
        return listener.map(HttpListener::port).orElse(0);
    }

    /** Closes the port and all of its connections immediately. */
    @Override
    public void close() {
        listener.ifPresent(HttpListener::close);
    }
}
