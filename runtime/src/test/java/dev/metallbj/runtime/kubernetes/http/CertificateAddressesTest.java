package dev.metallbj.runtime.kubernetes.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.tls.CertificateExtensions;
import dev.metallbj.runtime.tls.CertificateWriter;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;

/** Tests the IPs of several certificates. {@link ApiHttpClientTest} tests the handshake. */
class CertificateAddressesTest {

    @Test
    void anIpThatOnlyOneApiServerListsStaysKnown() throws GeneralSecurityException {
        CertificateAddresses addresses = new CertificateAddresses();
        List<Set<IpAddress>> reported = new ArrayList<>();
        addresses.setListener(reported::add);

        addresses.accepted(certificate("192.0.2.1", "192.0.2.100"));
        addresses.accepted(certificate("192.0.2.2"));
        addresses.accepted(certificate("192.0.2.1", "192.0.2.100"));

        assertEquals(
                List.of(ips(), ips("192.0.2.1", "192.0.2.100"), ips("192.0.2.1", "192.0.2.2", "192.0.2.100")),
                reported);
    }

    private static Set<IpAddress> ips(String... texts) {
        return Stream.of(texts).map(IpAddress::parse).collect(Collectors.toSet());
    }

    private static X509Certificate certificate(String... ips) throws GeneralSecurityException {
        KeyPair pair = CertificateWriter.newKey();
        X500Principal name = new X500Principal("CN=api");
        byte[] names = CertificateExtensions.names(
                List.of(), Stream.of(ips).map(InetAddress::ofLiteral).toList());
        return CertificateWriter.write(
                new CertificateWriter.Content(name, pair.getPublic(), Instant.EPOCH, Instant.EPOCH, List.of(names)),
                name,
                pair.getPrivate());
    }
}
