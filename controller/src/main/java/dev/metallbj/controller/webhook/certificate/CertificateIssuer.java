package dev.metallbj.controller.webhook.certificate;

import dev.metallbj.runtime.tls.CertificateExtensions;
import dev.metallbj.runtime.tls.CertificateWriter;
import dev.metallbj.runtime.tls.CertificateWriter.Content;
import dev.metallbj.runtime.tls.TlsIdentity;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** Issues the CA certificate and serving certificates. Not thread-safe. */
final class CertificateIssuer {

    /** The start of every validity period, because this node's clock may be ahead of an API server's by any amount. */
    private static final Instant NOT_BEFORE = Instant.EPOCH;

    /** The organization is the same as in MetalLB's CA. {@link CaBundle} uses it to recognize both. */
    private static final X500Principal CA_SUBJECT =
            new X500Principal("O=" + CaBundle.ORGANIZATION + ",CN=metallb-webhook-ca");

    private final ServiceHost host;
    private final Lifetimes lifetimes;

    CertificateIssuer(ServiceHost host, Lifetimes lifetimes) {
        this.host = host;
        this.lifetimes = lifetimes;
    }

    /** Issues a new CA and a serving certificate signed by it. */
    WebhookKeys issueAll(Instant now) throws GeneralSecurityException {
        return issueServing(issueCa(now), now);
    }

    /** Issues a new serving certificate signed by an existing CA. */
    WebhookKeys issueServing(TlsIdentity ca, Instant now) throws GeneralSecurityException {
        X509Certificate issuer = ca.certificate();
        KeyPair pair = CertificateWriter.newKey();
        Instant end = now.plus(lifetimes.serving());
        Instant last = WebhookKeys.expiry(issuer);
        List<byte[]> extensions = new ArrayList<>(CertificateExtensions.ofServer());
        extensions.add(CertificateExtensions.names(host.names(), List.of()));
        extensions.addAll(CertificateExtensions.keys(pair.getPublic(), CertificateExtensions.identifier(issuer)));
        Content content = new Content(
                // The host name may be too long for the common name, which clients ignore.
                new X500Principal("CN=" + host.service()),
                pair.getPublic(),
                NOT_BEFORE,
                end.isBefore(last) ? end : last,
                extensions);
        X509Certificate certificate = CertificateWriter.write(content, issuer.getSubjectX500Principal(), ca.key());
        return new WebhookKeys(ca, new TlsIdentity(List.of(certificate), pair.getPrivate()));
    }

    private TlsIdentity issueCa(Instant now) throws GeneralSecurityException {
        KeyPair pair = CertificateWriter.newKey();
        List<byte[]> extensions = new ArrayList<>(CertificateExtensions.ofCa());
        extensions.addAll(
                CertificateExtensions.keys(pair.getPublic(), CertificateExtensions.identifier(pair.getPublic())));
        Content content = new Content(CA_SUBJECT, pair.getPublic(), NOT_BEFORE, now.plus(lifetimes.ca()), extensions);
        X509Certificate certificate = CertificateWriter.write(content, CA_SUBJECT, pair.getPrivate());
        return new TlsIdentity(List.of(certificate), pair.getPrivate());
    }
}
