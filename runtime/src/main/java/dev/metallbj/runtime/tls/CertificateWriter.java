package dev.metallbj.runtime.tls;

import static dev.metallbj.runtime.tls.Der.BIT_STRING;
import static dev.metallbj.runtime.tls.Der.CONSTRUCTED;
import static dev.metallbj.runtime.tls.Der.CONTEXT;
import static dev.metallbj.runtime.tls.Der.GENERALIZED_TIME;
import static dev.metallbj.runtime.tls.Der.INTEGER;
import static dev.metallbj.runtime.tls.Der.OBJECT_IDENTIFIER;
import static dev.metallbj.runtime.tls.Der.SEQUENCE;
import static dev.metallbj.runtime.tls.Der.UTC_TIME;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import javax.security.auth.x500.X500Principal;

/**
 * Creates and signs X.509 version 3 certificates (RFC 5280) for ECDSA P-256 keys (RFC 5480). Thread-safe.
 *
 * <p>The JDK has no API for this, and a library would occupy 7 MiB until the controller restarts.
 */
public final class CertificateWriter {

    private static final byte[] VERSION_3 = {2};

    /** 1.2.840.10045.4.3.2 */
    private static final byte[] ECDSA_WITH_SHA256 = {0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 4, 3, 2};

    /** 1.2.840.113549.1.1.11 */
    private static final byte[] SHA256_WITH_RSA = {0x2a, (byte) 0x86, 0x48, (byte) 0x86, (byte) 0xf7, 0x0d, 1, 1, 11};

    private static final byte[] NO_PARAMETERS = Der.element(Der.NULL);

    /** A serial number must be positive, unpredictable and at most 20 octets long. */
    private static final int SERIAL_BITS = 127;

    /** From this year on, times have a four-digit year (section 4.1.2.5). */
    private static final int FIRST_GENERALIZED_TIME_YEAR = 2050;

    private CertificateWriter() {}

    /**
     * The content of a certificate.
     *
     * @param key the subject's public key
     * @param begin the start of the validity, in 1950 or later; it is truncated to seconds
     * @param end the end of the validity, with the same restrictions
     * @param extensions from {@link CertificateExtensions}
     */
    public record Content(X500Principal subject, PublicKey key, Instant begin, Instant end, List<byte[]> extensions) {}

    /** Generates a key pair, which takes a few milliseconds of CPU time. */
    public static KeyPair newKey() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    /**
     * Creates and signs a certificate.
     *
     * @param issuer the CA, or the subject for a self-signed certificate
     * @param signer the issuer's EC or RSA key
     * @throws GeneralSecurityException if the key cannot sign
     */
    public static X509Certificate write(Content content, X500Principal issuer, PrivateKey signer)
            throws GeneralSecurityException {
        boolean isEc = signer.getAlgorithm().equals("EC");
        byte[] algorithm = isEc
                ? Der.element(SEQUENCE, Der.element(OBJECT_IDENTIFIER, ECDSA_WITH_SHA256))
                : Der.element(SEQUENCE, Der.element(OBJECT_IDENTIFIER, SHA256_WITH_RSA), NO_PARAMETERS);
        byte[] serial = new BigInteger(SERIAL_BITS, new SecureRandom())
                .add(BigInteger.ONE)
                .toByteArray();
        byte[] signed = Der.element(
                SEQUENCE,
                Der.element(CONTEXT | CONSTRUCTED, Der.element(INTEGER, VERSION_3)),
                Der.element(INTEGER, serial),
                algorithm,
                issuer.getEncoded(),
                Der.element(SEQUENCE, time(content.begin), time(content.end)),
                content.subject.getEncoded(),
                content.key.getEncoded(),
                Der.element(
                        CONTEXT | CONSTRUCTED | 3, Der.element(SEQUENCE, content.extensions.toArray(byte[][]::new))));
        Signature signature = Signature.getInstance(isEc ? "SHA256withECDSA" : "SHA256withRSA");
        signature.initSign(signer);
        signature.update(signed);
        byte[] whole = Der.element(SEQUENCE, signed, algorithm, Der.element(BIT_STRING, new byte[1], signature.sign()));
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(whole));
    }

    private static byte[] time(Instant time) {
        ZonedDateTime utc = time.atZone(ZoneOffset.UTC);
        boolean isLong = utc.getYear() >= FIRST_GENERALIZED_TIME_YEAR;
        DateTimeFormatter format =
                DateTimeFormatter.ofPattern(isLong ? "uuuuMMddHHmmss'Z'" : "uuMMddHHmmss'Z'", Locale.ROOT);
        return Der.element(
                isLong ? GENERALIZED_TIME : UTC_TIME, format.format(utc).getBytes(US_ASCII));
    }
}
