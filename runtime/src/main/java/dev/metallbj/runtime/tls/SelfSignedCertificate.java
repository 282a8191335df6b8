package dev.metallbj.runtime.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides a self-signed certificate for this host's name and addresses. It is created at the first handshake, so that
 * it does not delay a CPU-limited startup. Thread-safe.
 */
public final class SelfSignedCertificate implements Supplier<Optional<TlsIdentity>> {

    private static final Logger LOG = LoggerFactory.getLogger(SelfSignedCertificate.class);

    private static final X500Principal NAME = new X500Principal("CN=metallb-metrics");

    /** Means "no expiry" (RFC 5280 section 4.1.2.5). The certificate must last as long as the process, on any clock. */
    private static final Instant NO_EXPIRY = Instant.parse("9999-12-31T23:59:59Z");

    private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

    private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

    /** A host name (RFC 1123 section 2.1). Go rejects a certificate that has any invalid name. */
    private static final Pattern DNS_NAME = Pattern.compile("(?i)(?!.{254})" + LABEL + "(\\." + LABEL + ")*");

    /** A node's main addresses come first. It may have many more on bridges and tunnels. */
    private static final int MAX_ADDRESSES = 8;

    private Optional<TlsIdentity> identity = Optional.empty();

    /** The result is never empty. */
    @Override
    public synchronized Optional<TlsIdentity> get() {
        if (identity.isEmpty()) {
            identity = Optional.of(create());
        }
        return identity;
    }

    private static TlsIdentity create() {
        try {
            KeyPair pair = CertificateWriter.newKey();
            var content = new CertificateWriter.Content(
                    NAME,
                    pair.getPublic(),
                    Instant.EPOCH,
                    NO_EXPIRY,
                    List.of(CertificateExtensions.names(names(), addresses())));
            return new TlsIdentity(
                    List.of(CertificateWriter.write(content, NAME, pair.getPrivate())), pair.getPrivate());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK cannot make a certificate", e);
        }
    }

    private static List<String> names() {
        List<String> names = new ArrayList<>();
        try {
            String hostName = Files.readString(HOST_NAME).strip();
            if (DNS_NAME.matcher(hostName).matches()) {
                names.add(hostName);
            }
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("the certificate lacks this machine's name");
        }
        names.add("localhost");
        return names;
    }

    private static List<InetAddress> addresses() {
        try {
            return NetworkInterface.networkInterfaces()
                    .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                    .filter(SelfSignedCertificate::isUp)
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLinkLocalAddress())
                    .limit(MAX_ADDRESSES)
                    .toList();
        } catch (SocketException e) {
            LOG.atDebug().setCause(e).log("the certificate lacks this machine's addresses");
            return List.of();
        }
    }

    private static boolean isUp(NetworkInterface candidate) {
        try {
            return candidate.isUp();
        } catch (SocketException e) {
            return false;
        }
    }
}
