package dev.metallbj.runtime.kubernetes.transport;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/** The API server's host and port, and how TLS is begun with it. For the loop's thread. */
final class Origin {

    private static final int HTTPS = 443;

    /** With more groups the JDK makes a key pair on P-256 as well for each connection: a tenth of the CPU of a start. */
    private static final String[] X25519 = {"x25519"};

    private final String host;
    private final int port;
    private final SSLContext tls;
    private final Duration connectTimeout;
    private boolean offersAllGroups;

    /** @param connectTimeout for TCP and the handshake together */
    Origin(URI server, SSLContext tls, Duration connectTimeout) {
        this.host = host(server);
        this.port = port(server);
        this.tls = tls;
        this.connectTimeout = connectTimeout;
    }

    private static String host(URI uri) {
        String host = uri.getHost();
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    private static int port(URI uri) {
        return uri.getPort() < 0 ? HTTPS : uri.getPort();
    }

    /** Any thread. */
    boolean serves(URI uri) {
        return host.equalsIgnoreCase(host(uri)) && port == port(uri);
    }

    Duration connectTimeout() {
        return connectTimeout;
    }

    /** Blocks while a name is looked up; a Pod is given an address. */
    InetSocketAddress resolve() throws UnknownHostException {
        return new InetSocketAddress(InetAddress.getByName(host), port);
    }

    boolean offersAllGroups() {
        return offersAllGroups;
    }

    /** From now on: a server in FIPS mode has no X25519. */
    void offerAllGroups() {
        offersAllGroups = true;
    }

    /** An engine that accepts only a certificate for this host (RFC 9110 section 4.3.4). */
    SSLEngine newEngine() {
        SSLParameters parameters = TlsPreference.parameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        if (!offersAllGroups) {
            parameters.setNamedGroups(X25519);
        }
        // By itself the JDK sends only names with a dot.
        if (!host.contains(".") && !host.contains(":")) {
            parameters.setServerNames(List.of(new SNIHostName(host)));
        }
        SSLEngine engine = tls.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        engine.setSSLParameters(parameters);
        return engine;
    }

    @Override
    public String toString() {
        return host + " port " + port;
    }
}
