package dev.metallbj.speaker.address;

import dev.metallbj.config.IpAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the addresses on which the speaker serves metrics without a token, apart from loopback. The speaker uses the
 * host network, where other addresses can be public. Thread-safe.
 */
public final class MetricsAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsAddresses.class);

    private MetricsAddresses() {}

    /**
     * Resolves {@code --host}, which may block. Unless a user chose the host, the Node's current addresses are included,
     * because Prometheus may scrape the other IP family or an address that the node got after the speaker started.
     *
     * @param host the value of {@code --host}, if it is set
     * @param isFromKubelet whether the kubelet, and not a user, sets that value
     * @param nodeAddresses returns the Node's primary addresses without blocking
     * @return empty for all addresses
     */
    public static Optional<Supplier<List<InetAddress>>> select(
            Optional<String> host, BooleanSupplier isFromKubelet, Supplier<List<IpAddress>> nodeAddresses) {
        Optional<InetAddress> resolved = host.flatMap(MetricsAddresses::resolve);
        if (resolved.filter(InetAddress::isAnyLocalAddress).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(() -> {
            List<IpAddress> ofNode = host.isEmpty() || isFromKubelet.getAsBoolean() ? nodeAddresses.get() : List.of();
            return Stream.concat(resolved.stream(), ofNode.stream().map(ip -> InetAddress.ofLiteral(ip.toString())))
                    .toList();
        });
    }

    private static Optional<InetAddress> resolve(String host) {
        try {
            // In MetalLB, an empty host means all addresses.
            return Optional.of(InetAddress.getByName(host.isEmpty() ? "0.0.0.0" : host));
        } catch (UnknownHostException e) {
            LOG.atWarn()
                    .addKeyValue("host", host)
                    .log("cannot resolve --host (METALLB_HOST), so metrics without a token are served only on"
                            + " loopback; set it to an IP address of this node");
            return Optional.empty();
        }
    }
}
