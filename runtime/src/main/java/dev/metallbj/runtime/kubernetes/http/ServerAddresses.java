package dev.metallbj.runtime.kubernetes.http;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;

/**
 * Selects the IP address of an API server whose name has several. The JDK client tries only the first address. After a
 * connection fails, later requests use the next address. Thread-safe.
 */
final class ServerAddresses {

    /** Looks up all addresses of a host, as {@link InetAddress#getAllByName} does. */
    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    private final String name;
    private final Resolver resolver;

    /** The host part for request URLs: the name, which stands for its first address, or another address. */
    private final AtomicReference<String> current;

    ServerAddresses(URI server, Resolver resolver) {
        this.name = Objects.requireNonNullElse(server.getHost(), "");
        this.resolver = resolver;
        this.current = new AtomicReference<>(name);
    }

    /** Returns the host that the server's certificate must name, without brackets or a trailing dot. */
    String host() {
        return name.replaceAll("[\\[\\]]|\\.$", "");
    }

    /** Returns the name for the TLS handshake. IP addresses are not allowed there (RFC 6066 section 3). */
    Optional<SNIServerName> serverName() {
        return name.matches("[0-9.]*|\\[.*") ? Optional.empty() : Optional.of(new SNIHostName(host()));
    }

    /** Returns the URL with the currently selected address. */
    URI route(URI uri) {
        String selected = current.get();
        if (selected.equals(name) || !name.equals(uri.getHost())) {
            return uri;
        }
        return URI.create(uri.toString().replaceFirst(Pattern.quote("//" + name), "//" + selected));
    }

    /**
     * Selects the next address, unless another request has already done so. May block for a DNS lookup.
     *
     * @param routed the result of {@link #route} for which no connection could be opened
     */
    void connectFailed(URI routed) {
        String failed = current.get();
        if (!failed.equals(routed.getHost())) {
            return;
        }
        List<String> hosts = new ArrayList<>(List.of(name));
        try {
            Arrays.stream(resolver.resolve(name))
                    .skip(1)
                    .map(ServerAddresses::urlHost)
                    .forEach(hosts::add);
        } catch (UnknownHostException e) {
            // Go back to the name. The next request then reports the failed lookup.
        }
        current.compareAndSet(failed, hosts.get((hosts.indexOf(failed) + 1) % hosts.size()));
    }

    private static String urlHost(InetAddress address) {
        return address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
    }
}
