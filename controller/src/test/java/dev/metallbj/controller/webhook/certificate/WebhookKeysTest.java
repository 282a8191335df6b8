package dev.metallbj.controller.webhook.certificate;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.runtime.cli.Flag;
import dev.metallbj.runtime.cli.ValueType;
import dev.metallbj.runtime.http.HttpPort;
import dev.metallbj.runtime.tls.ServerTls;
import dev.metallbj.runtime.tls.TlsIdentity;
import dev.metallbj.runtime.tls.TlsSettings;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.junit.jupiter.api.Test;

/** Checks the content of issued certificates, and the adoption of existing Secrets. */
class WebhookKeysTest {

    private static final ServiceHost HOST = new ServiceHost("metallb-system", "metallb-webhook-service");
    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    private final CertificateIssuer issuer = new CertificateIssuer(HOST, Lifetimes.DEFAULT);

    @Test
    void certificatesDeclareTheirUsage() throws Exception {
        WebhookKeys keys = issuer.issueAll(now);
        X509Certificate ca = keys.ca().certificate();
        X509Certificate serving = keys.serving().certificate();

        assertEquals(
                256,
                ((ECPublicKey) serving.getPublicKey()).getParams().getOrder().bitLength());
        assertEquals(
                256, ((ECPublicKey) ca.getPublicKey()).getParams().getOrder().bitLength());
        assertEquals(
                Set.of(
                        "metallb-webhook-service.metallb-system.svc",
                        "metallb-webhook-service.metallb-system.svc.cluster.local",
                        "metallb-webhook-service.metallb-system"),
                serving.getSubjectAlternativeNames().stream()
                        .map(name -> (String) name.get(1))
                        .collect(Collectors.toSet()));
        assertEquals(-1, serving.getBasicConstraints(), "no authority");
        assertEquals(0, ca.getBasicConstraints(), "signs no authorities");
        assertEquals(List.of("1.3.6.1.5.5.7.3.1"), serving.getExtendedKeyUsage());
        assertTrue(ca.getKeyUsage()[5], "keyCertSign");
        assertEquals(now.plus(Duration.ofDays(365)), serving.getNotAfter().toInstant());
        assertEquals(now.plus(Duration.ofDays(3650)), ca.getNotAfter().toInstant());
        assertEquals(Instant.EPOCH, serving.getNotBefore().toInstant());
        assertEquals(Instant.EPOCH, ca.getNotBefore().toInstant());
        serving.verify(ca.getPublicKey());
    }

    @Test
    void encodingMatchesAnotherLibrary() throws Exception {
        WebhookKeys keys = issuer.issueAll(now);
        X509Certificate ca = keys.ca().certificate();
        var identifiers = new JcaX509ExtensionUtils();
        for (X509Certificate one : List.of(ca, keys.serving().certificate())) {
            var holder = new X509CertificateHolder(one.getEncoded());
            Extensions extensions = holder.getExtensions();
            assertArrayEquals(one.getEncoded(), holder.toASN1Structure().getEncoded("DER"));
            assertEquals(
                    identifiers.createSubjectKeyIdentifier(one.getPublicKey()),
                    SubjectKeyIdentifier.fromExtensions(extensions));
            assertEquals(
                    identifiers.createAuthorityKeyIdentifier(ca.getPublicKey()),
                    AuthorityKeyIdentifier.fromExtensions(extensions));
            boolean isAuthority = one.getBasicConstraints() >= 0;
            assertEquals(
                    new KeyUsage(isAuthority ? KeyUsage.keyCertSign | KeyUsage.cRLSign : KeyUsage.digitalSignature),
                    KeyUsage.fromExtensions(extensions));
        }
    }

    @Test
    void clientThatTrustsTheCaAcceptsEachHostName() throws Exception {
        WebhookKeys keys = issuer.issueAll(Instant.now());
        try (HttpPort port = open(keys)) {
            for (String name : HOST.names()) {
                PortProbe.check(port.port(), keys.ca(), name);
            }
            assertThrows(IOException.class, () -> PortProbe.check(port.port(), keys.ca(), "other.default.svc"));
            TlsIdentity otherCa = issuer.issueAll(Instant.now()).ca();
            assertThrows(IOException.class, () -> PortProbe.check(port.port(), otherCa, HOST.name()));
        }
    }

    @Test
    void keysSurviveARoundTripThroughTheSecret() throws Exception {
        WebhookKeys keys = issuer.issueAll(now);
        WebhookKeys read = WebhookKeys.read(keys.data(), HOST, now);
        assertTrue(read.sameAs(keys));
        assertEquals(keys.serving().key(), read.serving().key());
        assertEquals(keys.ca().key(), read.ca().key());
    }

    @Test
    void adoptsMetalLbsSecret() throws Exception {
        Map<String, String> secret = MetalLbSecrets.secret(HOST.name(), now, Duration.ofDays(3650));
        assertTrue(secret.getOrDefault("tls.key", "").startsWith("-----BEGIN RSA PRIVATE KEY-----"));
        WebhookKeys keys = WebhookKeys.read(secret, HOST, now);
        assertEquals("RSA", keys.serving().key().getAlgorithm());
        try (HttpPort port = open(keys)) {
            PortProbe.check(port.port(), keys.ca(), HOST.name());
        }

        // MetalLB's CA signs the next serving certificate.
        WebhookKeys next = issuer.issueServing(keys.ca(), now);
        next.check(HOST, now);
        try (HttpPort port = open(next)) {
            PortProbe.check(port.port(), keys.ca(), HOST.name());
        }
    }

    @Test
    void servingCertificateDoesNotOutliveItsCa() throws Exception {
        WebhookKeys keys = issuer.issueAll(now);
        Instant late = now.plus(Duration.ofDays(3600));
        Instant end = issuer.issueServing(keys.ca(), late)
                .serving()
                .certificate()
                .getNotAfter()
                .toInstant();
        assertEquals(keys.ca().certificate().getNotAfter().toInstant(), end);
    }

    @Test
    void errorNamesTheInvalidSecretKey() throws Exception {
        Map<String, String> good = issuer.issueAll(now).data();
        Map<String, String> other = issuer.issueAll(now).data();
        String otherHost = "webhook.default.svc";
        Map<String, String> otherName = MetalLbSecrets.secret(otherHost, now, Duration.ofDays(1));

        assertProblem("ca.crt: is missing", with(good, "ca.crt", ""), now);
        assertProblem(
                "tls.crt: expected PEM certificates, ", with(good, "tls.crt", "-----BEGIN CERTIFICATE-----\nx"), now);
        assertProblem(
                "tls.key: expected an unencrypted PEM block PRIVATE KEY, RSA PRIVATE KEY or EC PRIVATE KEY",
                with(good, "tls.key", "secret"),
                now);
        assertProblem(
                "tls.key: does not match the certificate in tls.crt",
                with(good, "tls.key", other.getOrDefault("tls.key", "")),
                now);
        assertProblem(
                "ca.key: does not match the certificate in ca.crt",
                with(good, "ca.key", other.getOrDefault("ca.key", "")),
                now);
        Map<String, String> foreignAuthority = with(good, "ca.crt", other.getOrDefault("ca.crt", ""));
        foreignAuthority.put("ca.key", other.getOrDefault("ca.key", ""));
        assertProblem("tls.crt: cannot be verified with the CA in ca.crt: ", foreignAuthority, now);
        Map<String, String> noAuthority = with(good, "ca.crt", good.getOrDefault("tls.crt", ""));
        noAuthority.put("ca.key", good.getOrDefault("tls.key", ""));
        assertProblem("ca.crt: is not a CA certificate", noAuthority, now);
        assertProblem("tls.crt: is for [" + otherHost + "], not for " + HOST.name(), otherName, now);
        assertProblem("tls.crt: expired at ", good, now.plus(Duration.ofDays(366)));
        assertProblem("ca.crt: expired at ", good, now.plus(Duration.ofDays(3651)));
        assertProblem("ca.crt: is not valid before ", otherName, now.minus(Duration.ofHours(2)));
    }

    private static void assertProblem(String start, Map<String, String> secret, Instant at) {
        GeneralSecurityException problem =
                assertThrows(GeneralSecurityException.class, () -> WebhookKeys.read(secret, HOST, at));
        assertTrue(String.valueOf(problem.getMessage()).startsWith(start), problem.getMessage());
    }

    private static Map<String, String> with(Map<String, String> secret, String key, String text) {
        Map<String, String> changed = new HashMap<>(secret);
        changed.put(key, text);
        return changed;
    }

    private static HttpPort open(WebhookKeys keys) throws Exception {
        TlsSettings settings = new TlsSettings(List.of("TLSv1.3"), List.of(), List.of());
        return HttpPort.openForPosts(
                Flag.of("port", ValueType.port(), 0, ""),
                0,
                Map.of(),
                ServerTls.of(() -> Optional.of(keys.serving()), settings));
    }
}
