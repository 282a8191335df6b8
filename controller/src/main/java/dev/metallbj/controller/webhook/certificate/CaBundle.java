package dev.metallbj.controller.webhook.certificate;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.metallbj.runtime.tls.TlsIdentity;
import dev.metallbj.runtime.tls.TlsIdentity.PemText;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.x500.X500Principal;

/**
 * The desired content of a {@code caBundle}: the required CAs, and any unexpired CA of this controller or MetalLB,
 * which another replica may still use. Other certificates are dropped. Immutable and pure.
 *
 * @param required the CAs that come first, in this order
 * @param rejected CAs that this process created but never used; they are dropped unless required
 */
record CaBundle(List<X509Certificate> required, Set<X509Certificate> rejected) {

    /** MetalLB's CAs have the same organization. */
    static final String ORGANIZATION = "metallb";

    /** Bounds the bundle's size if the Secret is corrupted repeatedly. */
    private static final int MAX_RETAINED_CAS = 6;

    CaBundle {
        required = List.copyOf(required);
        rejected = Set.copyOf(rejected);
    }

    /**
     * Returns the bundle to write, or empty if the current one already contains the right CAs.
     *
     * @param current the stored bundle as base64-encoded PEM, which may be empty or malformed
     */
    Optional<String> replacement(String current, Instant now) {
        Optional<List<X509Certificate>> found = read(current);
        List<X509Certificate> wanted = new ArrayList<>(required);
        found.orElse(List.of()).stream()
                .distinct()
                .filter(one -> !required.contains(one) && !rejected.contains(one) && isRetained(one, now))
                .sorted(Comparator.comparing(X509Certificate::getNotAfter).reversed())
                .limit(MAX_RETAINED_CAS)
                .forEach(wanted::add);
        if (found.isPresent() && new HashSet<>(found.get()).equals(new HashSet<>(wanted))) {
            return Optional.empty();
        }
        return Optional.of(
                Base64.getEncoder().encodeToString(WebhookKeys.pem(wanted).getBytes(UTF_8)));
    }

    /** Returns whether a bundle contains all required CAs. */
    boolean isIn(String bundle) {
        return read(bundle).filter(found -> found.containsAll(required)).isPresent();
    }

    /** Returns empty for a malformed bundle. */
    private static Optional<List<X509Certificate>> read(String bundle) {
        try {
            String pem = new String(Base64.getDecoder().decode(bundle), UTF_8);
            return Optional.of(TlsIdentity.certificates(new PemText("caBundle", pem)));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static boolean isRetained(X509Certificate certificate, Instant now) {
        return certificate.getBasicConstraints() >= 0
                && !now.isAfter(WebhookKeys.expiry(certificate))
                && isOurs(certificate.getSubjectX500Principal());
    }

    private static boolean isOurs(X500Principal name) {
        return List.of(name.getName(X500Principal.RFC2253).split(",")).contains("O=" + ORGANIZATION);
    }
}
