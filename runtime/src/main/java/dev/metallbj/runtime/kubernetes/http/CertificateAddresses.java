package dev.metallbj.runtime.kubernetes.http;

import dev.metallbj.config.IpAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Collects the IPs in the API servers' serving certificates (RFC 5280 section 4.2.1.6). They come from the client's full
 * TLS handshakes, so they need no request or permission, and are known before the first response. Each API server of a
 * cluster can list other IPs, so a new certificate removes none. Thread-safe.
 */
public final class CertificateAddresses {
    /** The tag of {@code iPAddress} in a {@code GeneralName}. */
    private static final Integer IP_ADDRESS = 7;

    private final Set<IpAddress> addresses = new HashSet<>();
    private Consumer<Set<IpAddress>> listener = _ -> {};

    CertificateAddresses() {}

    /** Sets the only listener, which gets the IPs at once and after every change. It must not block. */
    public synchronized void setListener(Consumer<Set<IpAddress>> follower) {
        listener = follower;
        listener.accept(Set.copyOf(addresses));
    }

    /** Records a certificate that the client has accepted. */
    synchronized void accepted(X509Certificate certificate) {
        if (addresses.addAll(read(certificate))) {
            listener.accept(Set.copyOf(addresses));
        }
    }

    private static Set<IpAddress> read(X509Certificate certificate) {
        Set<IpAddress> listed = new HashSet<>();
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            for (List<?> name : names == null ? List.<List<?>>of() : names) {
                if (IP_ADDRESS.equals(name.get(0)) && name.get(1) instanceof String text) {
                    IpAddress.tryParse(text).ifPresent(listed::add);
                }
            }
        } catch (CertificateParsingException e) {
            // The IPs are only a hint, so they must not fail the handshake.
        }
        return listed;
    }
}
