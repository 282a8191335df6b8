package dev.metallbj.runtime.tls;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * A certificate chain and its private key. Immutable.
 *
 * @param chain the chain, starting with the leaf certificate
 * @param key the leaf certificate's private key
 */
public record TlsIdentity(List<X509Certificate> chain, PrivateKey key) {

    /** Copies the chain. */
    public TlsIdentity {
        chain = List.copyOf(chain);
    }

    /**
     * PEM data and its origin.
     *
     * @param source the file or Secret key, which error messages start with
     */
    public record PemText(String source, String text) {}

    /**
     * Parses PEM data (RFC 7468). The key must be unencrypted, in PKCS #8, PKCS #1 or SEC 1 format.
     *
     * @throws GeneralSecurityException if the data is invalid, or the key does not match the certificate
     */
    public static TlsIdentity of(PemText certificates, PemText key) throws GeneralSecurityException {
        List<X509Certificate> chain = certificates(certificates);
        PublicKey publicKey = chain.getFirst().getPublicKey();
        PrivateKey read = key(key, publicKey);
        if (!isPair(publicKey, read)) {
            throw new GeneralSecurityException(
                    key.source() + ": does not match the certificate in " + certificates.source());
        }
        return new TlsIdentity(chain, read);
    }

    /** Returns the leaf certificate. */
    public X509Certificate certificate() {
        return chain.getFirst();
    }

    /**
     * Parses all certificates in PEM data.
     *
     * @return at least one certificate
     * @throws GeneralSecurityException if the data is invalid or has no certificate
     */
    public static List<X509Certificate> certificates(PemText pem) throws GeneralSecurityException {
        List<X509Certificate> chain = new ArrayList<>();
        try {
            byte[] text = pem.text().getBytes(StandardCharsets.UTF_8);
            for (var certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(text))) {
                chain.add((X509Certificate) certificate);
            }
        } catch (GeneralSecurityException e) {
            throw new GeneralSecurityException(pem.source() + ": expected PEM certificates, " + e.getMessage(), e);
        }
        if (chain.isEmpty()) {
            throw new GeneralSecurityException(pem.source() + ": contains no certificate");
        }
        return List.copyOf(chain);
    }

    private static PrivateKey key(PemText pem, PublicKey publicKey) throws GeneralSecurityException {
        byte[] pkcs8 = pkcs8(pem, publicKey);
        try {
            return KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        } catch (GeneralSecurityException e) {
            throw new GeneralSecurityException(
                    pem.source() + ": no " + publicKey.getAlgorithm() + " key, which the certificate needs", e);
        }
    }

    private static byte[] pkcs8(PemText pem, PublicKey publicKey) throws GeneralSecurityException {
        if (pem.text().contains("-----BEGIN PRIVATE KEY-----")) {
            return body(pem, "PRIVATE KEY");
        }
        // These formats lack the algorithm identifier, so it is taken from the certificate's public key.
        if (pem.text().contains("-----BEGIN RSA PRIVATE KEY-----")) {
            return Der.privateKeyInfo(publicKey, body(pem, "RSA PRIVATE KEY"));
        }
        if (pem.text().contains("-----BEGIN EC PRIVATE KEY-----")) {
            return Der.privateKeyInfo(publicKey, body(pem, "EC PRIVATE KEY"));
        }
        throw new GeneralSecurityException(
                pem.source() + ": expected an unencrypted PEM block PRIVATE KEY, RSA PRIVATE KEY or EC PRIVATE KEY");
    }

    private static byte[] body(PemText pem, String label) throws GeneralSecurityException {
        String begin = "-----BEGIN " + label + "-----";
        int from = pem.text().indexOf(begin) + begin.length();
        int to = pem.text().indexOf("-----END " + label + "-----", from);
        if (to < 0) {
            throw new GeneralSecurityException(pem.source() + ": END line of " + label + " is missing");
        }
        try {
            return Base64.getMimeDecoder().decode(pem.text().substring(from, to));
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException(pem.source() + ": " + label + " is not base64", e);
        }
    }

    /** Returns whether the public key verifies the private key's signature. Unknown algorithms are assumed to match. */
    private static boolean isPair(PublicKey publicKey, PrivateKey privateKey) throws GeneralSecurityException {
        String algorithm = switch (privateKey.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            case "EdDSA" -> "EdDSA";
            default -> "";
        };
        if (algorithm.isEmpty()) {
            return true;
        }
        byte[] text = {1, 2, 3};
        Signature signing = Signature.getInstance(algorithm);
        signing.initSign(privateKey);
        signing.update(text);
        byte[] signature = signing.sign();
        Signature verifying = Signature.getInstance(algorithm);
        verifying.initVerify(publicKey);
        verifying.update(text);
        return verifying.verify(signature);
    }
}
