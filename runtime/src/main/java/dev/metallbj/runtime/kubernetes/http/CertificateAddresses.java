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
 * Tracks the IPs in the API server's serving certificate (RFC 5280 section 4.2.1.6). They come from the client's latest
 * full TLS handshake, so they need no request or permission, and are known before the first response. Thread-safe.
 */
public final class CertificateAddresses {
    /** The tag of {@code iPAddress} in a {@code GeneralName}. */
    private static final Integer IP_ADDRESS = 7;

    private Set<IpAddress> addresses = Set.of();
    private Consumer<Set<IpAddress>> listener = _ -> {};

    CertificateAddresses() {}

    /** Sets the only listener, which gets the IPs at once and after every change. It must not block. */
    public synchronized void setListener(Consumer<Set<IpAddress>> follower) {
        listener = follower;
        listener.accept(addresses);
    }

    /** Records a certificate that the client has accepted. */
    synchronized void accepted(X509Certificate certificate) {
        Set<IpAddress> listed = read(certificate);
        if (!listed.equals(addresses)) {
            addresses = listed;
            listener.accept(addresses);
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
        return Set.copyOf(listed);
    }
}
