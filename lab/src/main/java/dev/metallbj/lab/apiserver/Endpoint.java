package dev.metallbj.lab.apiserver;

import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.network.Relay;
import dev.metallbj.runtime.http.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * The addresses of etcd and kube-apiserver.
 *
 * @param namespace their network namespace, or empty for this JVM's
 * @param bindAddress the address that kube-apiserver listens on
 * @param advertisedAddress the address in its certificate, which cluster members use
 * @param port kube-apiserver's port
 * @param etcdPort etcd's client port on loopback
 * @param hostUrl the URL for processes on the host, including this JVM
 * @param segmentUrl the URL for processes on the segment, or {@code hostUrl} if there is no segment
 * @param relay forwards from the host to the segment; empty if there is no segment
 */
record Endpoint(
        Optional<Namespace> namespace,
        String bindAddress,
        String advertisedAddress,
        int port,
        int etcdPort,
        String hostUrl,
        String segmentUrl,
        Optional<Relay> relay) {

    private static final int SEGMENT_PORT = 6443;
    private static final int SEGMENT_ETCD_PORT = 2379;

    /** Chooses free ports on loopback. */
    static Endpoint onLoopback() {
        int port = FreePorts.next();
        String url = "https://127.0.0.1:" + port;
        return new Endpoint(
                Optional.empty(), "127.0.0.1", "127.0.0.1", port, FreePorts.next(), url, url, Optional.empty());
    }

    /** Uses the segment's control plane address, and starts a relay to it from the host. */
    static Endpoint on(NetworkSegment segment) {
        String address = segment.controlPlane().ip();
        boolean isV4 = !address.contains(":");
        Namespace namespace = segment.namespace();
        try {
            Relay relay = Relay.start(namespace, new InetSocketAddress(address, SEGMENT_PORT));
            // With a wildcard bind address, the certificate also covers "localhost", which the relay's clients use.
            return new Endpoint(
                    Optional.of(namespace),
                    isV4 ? "0.0.0.0" : "::",
                    address,
                    SEGMENT_PORT,
                    SEGMENT_ETCD_PORT,
                    "https://localhost:" + relay.port(),
                    "https://" + (isV4 ? address : "[" + address + "]") + ":" + SEGMENT_PORT,
                    Optional.of(relay));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start the relay to the API server", e);
        }
    }
}
