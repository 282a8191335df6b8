package dev.metallbj.runtime.tls;

import static dev.metallbj.runtime.tls.Der.BIT_STRING;
import static dev.metallbj.runtime.tls.Der.BOOLEAN;
import static dev.metallbj.runtime.tls.Der.CONTEXT;
import static dev.metallbj.runtime.tls.Der.INTEGER;
import static dev.metallbj.runtime.tls.Der.OBJECT_IDENTIFIER;
import static dev.metallbj.runtime.tls.Der.OCTET_STRING;
import static dev.metallbj.runtime.tls.Der.SEQUENCE;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Encodes certificate extensions (RFC 5280 section 4.2) in DER, for {@link CertificateWriter}. Pure. */
public final class CertificateExtensions {

    private static final int SUBJECT_KEY_IDENTIFIER = 14;
    private static final int KEY_USAGE = 15;
    private static final int ALTERNATIVE_NAMES = 17;
    private static final int BASIC_CONSTRAINTS = 19;
    private static final int AUTHORITY_KEY_IDENTIFIER = 35;
    private static final int EXTENDED_KEY_USAGE = 37;

    /** 1.3.6.1.5.5.7.3.1 */
    private static final byte[] SERVER_AUTHENTICATION = {0x2b, 6, 1, 5, 5, 7, 3, 1};

    private static final byte[] TRUE = {(byte) 0xff};

    /** KeyUsage bit strings. The first byte is the number of unused bits. */
    private static final byte[] DIGITAL_SIGNATURE = {7, (byte) 0x80};

    private static final byte[] CERT_AND_CRL_SIGN = {1, 0x06};

    /** GeneralName tags (section 4.2.1.6). */
    private static final int DNS_NAME = 2;

    private static final int IP_ADDRESS = 7;

    private CertificateExtensions() {}

    /** Returns the extensions of a CA that cannot sign other CAs. */
    public static List<byte[]> ofCa() {
        byte[] constraints = Der.element(SEQUENCE, Der.element(BOOLEAN, TRUE), Der.element(INTEGER, new byte[1]));
        return List.of(
                critical(BASIC_CONSTRAINTS, constraints),
                critical(KEY_USAGE, Der.element(BIT_STRING, CERT_AND_CRL_SIGN)));
    }

    /** Returns the extensions of a TLS server certificate. */
    public static List<byte[]> ofServer() {
        byte[] purposes = Der.element(SEQUENCE, Der.element(OBJECT_IDENTIFIER, SERVER_AUTHENTICATION));
        return List.of(
                critical(BASIC_CONSTRAINTS, Der.element(SEQUENCE)),
                critical(KEY_USAGE, Der.element(BIT_STRING, DIGITAL_SIGNATURE)),
                extension(EXTENDED_KEY_USAGE, purposes));
    }

    /** Returns the subject alternative names. */
    public static byte[] names(Collection<String> dnsNames, Collection<InetAddress> addresses) {
        byte[][] names = Stream.concat(
                        dnsNames.stream().map(name -> Der.element(CONTEXT | DNS_NAME, name.getBytes(US_ASCII))),
                        addresses.stream().map(address -> Der.element(CONTEXT | IP_ADDRESS, address.getAddress())))
                .toArray(byte[][]::new);
        return extension(ALTERNATIVE_NAMES, Der.element(SEQUENCE, names));
    }

    /** Returns the subject and authority key identifiers, which distinguish CAs that have the same name. */
    public static List<byte[]> keys(PublicKey subject, byte[] signer) throws GeneralSecurityException {
        return List.of(
                extension(SUBJECT_KEY_IDENTIFIER, Der.element(OCTET_STRING, identifier(subject))),
                extension(AUTHORITY_KEY_IDENTIFIER, Der.element(SEQUENCE, Der.element(CONTEXT, signer))));
    }

    /** Returns a CA's key identifier from its certificate, or computes one if the certificate has none. */
    public static byte[] identifier(X509Certificate ca) throws GeneralSecurityException {
        byte[] extension = ca.getExtensionValue("2.5.29." + SUBJECT_KEY_IDENTIFIER);
        byte[] value = extension == null ? new byte[0] : Der.content(extension);
        // The JDK also accepts a certificate in which this extension is malformed.
        boolean isValid = value.length > 2 && value[0] == OCTET_STRING && value[1] == value.length - 2;
        return isValid ? Arrays.copyOfRange(value, 2, value.length) : identifier(ca.getPublicKey());
    }

    /** Computes a key identifier as the SHA-1 hash of the key's bits (section 4.2.1.2). */
    public static byte[] identifier(PublicKey key) throws GeneralSecurityException {
        byte[] bits = Der.content(Der.second(key.getEncoded()));
        return MessageDigest.getInstance("SHA-1").digest(Arrays.copyOfRange(bits, 1, bits.length));
    }

    private static byte[] critical(int number, byte[] value) {
        return Der.element(SEQUENCE, identifier(number), Der.element(BOOLEAN, TRUE), Der.element(OCTET_STRING, value));
    }

    private static byte[] extension(int number, byte[] value) {
        return Der.element(SEQUENCE, identifier(number), Der.element(OCTET_STRING, value));
    }

    /** Returns the OID 2.5.29.{@code number}, for a number below 128. */
    private static byte[] identifier(int number) {
        return Der.element(OBJECT_IDENTIFIER, new byte[] {0x55, 0x1d, (byte) number});
    }
}
