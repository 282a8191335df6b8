package dev.metallbj.controller.webhook.certificate;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.metallbj.runtime.tls.TlsIdentity;
import dev.metallbj.runtime.tls.TlsIdentity.PemText;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The content of the certificate Secret: a CA and a serving certificate signed by it, each with its private key. The
 * Secret's keys are the same as in MetalLB. Immutable and pure.
 */
record WebhookKeys(TlsIdentity ca, TlsIdentity serving) {

    static final String CA_CERTIFICATE = "ca.crt";
    static final String CA_KEY = "ca.key";
    static final String CERTIFICATE = "tls.crt";
    static final String KEY = "tls.key";

    private static final String SERVER_AUTHENTICATION = "1.3.6.1.5.5.7.3.1";

    /** The dNSName type in a SubjectAlternativeName (RFC 5280 section 4.2.1.6). */
    private static final int DNS_NAME = 2;

    /**
     * Parses the Secret and checks that the API server would accept the certificate now.
     *
     * @param data the Secret's PEM values
     * @throws GeneralSecurityException with a message that names the Secret's key and its problem
     */
    static WebhookKeys read(Map<String, String> data, ServiceHost host, Instant now) throws GeneralSecurityException {
        WebhookKeys keys = new WebhookKeys(
                TlsIdentity.of(pem(data, CA_CERTIFICATE), pem(data, CA_KEY)),
                TlsIdentity.of(pem(data, CERTIFICATE), pem(data, KEY)));
        keys.check(host, now);
        return keys;
    }

    private static PemText pem(Map<String, String> data, String key) throws GeneralSecurityException {
        String text = data.getOrDefault(key, "");
        if (text.isBlank()) {
            throw new GeneralSecurityException(key + ": is missing");
        }
        return new PemText(key, text);
    }

    /** Validates both certificates. The exception's message names the Secret's key and its problem. */
    void check(ServiceHost host, Instant now) throws GeneralSecurityException {
        X509Certificate own = serving.certificate();
        checkTime(CA_CERTIFICATE, ca.certificate(), now);
        checkTime(CERTIFICATE, own, now);
        if (ca.certificate().getBasicConstraints() < 0) {
            throw new GeneralSecurityException(CA_CERTIFICATE + ": is not a CA certificate");
        }
        checkSignature(now);
        if (!dnsNames(own).contains(host.name())) {
            throw new GeneralSecurityException(CERTIFICATE + ": is for " + dnsNames(own) + ", not for " + host.name());
        }
        List<String> uses = own.getExtendedKeyUsage();
        if (uses != null && !uses.contains(SERVER_AUTHENTICATION)) {
            throw new GeneralSecurityException(CERTIFICATE + ": does not allow server authentication");
        }
    }

    private static void checkTime(String key, X509Certificate certificate, Instant now)
            throws GeneralSecurityException {
        if (now.isAfter(expiry(certificate))) {
            throw new GeneralSecurityException(key + ": expired at " + expiry(certificate));
        }
        Instant begin = certificate.getNotBefore().toInstant();
        if (now.isBefore(begin)) {
            throw new GeneralSecurityException(key + ": is not valid before " + begin);
        }
    }

    private void checkSignature(Instant now) throws GeneralSecurityException {
        PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(ca.certificate(), null)));
        parameters.setRevocationEnabled(false);
        parameters.setDate(Date.from(now));
        try {
            CertPathValidator.getInstance("PKIX")
                    .validate(CertificateFactory.getInstance("X.509").generateCertPath(serving.chain()), parameters);
        } catch (CertPathValidatorException e) {
            throw new GeneralSecurityException(
                    CERTIFICATE + ": cannot be verified with the CA in " + CA_CERTIFICATE + ": "
                            + Objects.toString(e.getMessage()),
                    e);
        }
    }

    private static List<String> dnsNames(X509Certificate certificate) throws GeneralSecurityException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        return names == null
                ? List.of()
                : names.stream()
                        .filter(name -> name.getFirst().equals(DNS_NAME))
                        .map(name -> String.valueOf(name.get(1)))
                        .toList();
    }

    /** Returns when a certificate expires. */
    static Instant expiry(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    /** Returns the Secret's PEM values. Private keys are in PKCS #8. */
    Map<String, String> data() {
        Map<String, String> data = new LinkedHashMap<>();
        data.put(CA_CERTIFICATE, pem(ca.chain()));
        data.put(CA_KEY, pem("PRIVATE KEY", ca.key().getEncoded()));
        data.put(CERTIFICATE, pem(serving.chain()));
        data.put(KEY, pem("PRIVATE KEY", serving.key().getEncoded()));
        return data;
    }

    /** Encodes the certificates as concatenated PEM. */
    static String pem(List<X509Certificate> certificates) {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            try {
                text.append(pem("CERTIFICATE", certificate.getEncoded()));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("a certificate that was read cannot be written", e);
            }
        }
        return text.toString();
    }

    private static String pem(String label, byte[] der) {
        String body = Base64.getMimeEncoder(64, "\n".getBytes(US_ASCII)).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    /** Returns whether both have the same certificates, which implies the same key pairs. */
    boolean sameAs(WebhookKeys other) {
        return ca.certificate().equals(other.ca.certificate())
                && serving.chain().equals(other.serving.chain());
    }
}
