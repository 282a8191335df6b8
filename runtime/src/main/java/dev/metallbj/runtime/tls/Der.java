package dev.metallbj.runtime.tls;

import java.io.ByteArrayOutputStream;
import java.security.PublicKey;
import java.util.Arrays;

/**
 * The part of DER (X.690) that is needed to write certificates and to convert private keys to PKCS #8 (RFC 5208 section
 * 5). Pure.
 */
final class Der {

    static final int BOOLEAN = 0x01;
    static final int INTEGER = 0x02;
    static final int BIT_STRING = 0x03;
    static final int OCTET_STRING = 0x04;
    static final int NULL = 0x05;
    static final int OBJECT_IDENTIFIER = 0x06;
    static final int UTC_TIME = 0x17;
    static final int GENERALIZED_TIME = 0x18;
    static final int SEQUENCE = 0x30;

    /** The class of context-specific tags. Add the tag number to it. */
    static final int CONTEXT = 0x80;

    /** The bit that marks a field as containing other elements. */
    static final int CONSTRUCTED = 0x20;

    private Der() {}

    /**
     * Wraps a key in a PrivateKeyInfo, with the algorithm identifier of its public key.
     *
     * @param key an RSAPrivateKey (RFC 8017 appendix A.1.2) or an ECPrivateKey (RFC 5915)
     */
    static byte[] privateKeyInfo(PublicKey pair, byte[] key) {
        byte[] version = element(INTEGER, new byte[1]);
        return element(SEQUENCE, version, algorithm(pair.getEncoded()), element(OCTET_STRING, key));
    }

    /** Returns the first element of a SubjectPublicKeyInfo. */
    private static byte[] algorithm(byte[] publicKeyInfo) {
        return elementAt(publicKeyInfo, headerLength(publicKeyInfo, 0));
    }

    /** Returns the second child of an element. The JDK must have encoded the element, because it is not validated. */
    static byte[] second(byte[] element) {
        int first = headerLength(element, 0);
        return elementAt(element, first + elementAt(element, first).length);
    }

    /** Returns the content of an element that the JDK has parsed or encoded. */
    static byte[] content(byte[] element) {
        return Arrays.copyOfRange(element, headerLength(element, 0), element.length);
    }

    private static byte[] elementAt(byte[] der, int start) {
        return Arrays.copyOfRange(der, start, start + headerLength(der, start) + contentLength(der, start));
    }

    private static int headerLength(byte[] der, int at) {
        int length = der[at + 1] & 0xff;
        return length < 0x80 ? 2 : 2 + (length & 0x7f);
    }

    private static int contentLength(byte[] der, int at) {
        int length = der[at + 1] & 0xff;
        if (length < 0x80) {
            return length;
        }
        int value = 0;
        for (int i = 0; i < (length & 0x7f); i++) {
            value = value << 8 | (der[at + 2 + i] & 0xff);
        }
        return value;
    }

    /** Encodes an element whose content is the concatenation of the parts. */
    static byte[] element(int tag, byte[]... content) {
        int length = 0;
        for (byte[] part : content) {
            length += part.length;
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream(length + 4);
        out.write(tag);
        if (length < 0x80) {
            out.write(length);
        } else if (length < 0x100) {
            out.write(0x81);
            out.write(length);
        } else {
            out.write(0x82);
            out.write(length >> 8);
            out.write(length);
        }
        for (byte[] part : content) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }
}
