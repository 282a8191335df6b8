package dev.metallbj.memberlist;

import java.security.SecureRandom;

/**
 * Generates AES-GCM nonces from eight random bytes and a four-byte counter. The random bytes change when the counter
 * wraps. A nonce can therefore repeat only if the same 64 random bits are drawn twice for one key (NIST SP 800-38D
 * section 8.2).
 */
final class NonceGenerator {
    private static final int RANDOM_BYTES = 8;

    private final SecureRandom random = new SecureRandom();
    private final byte[] prefix = new byte[RANDOM_BYTES];
    private final byte[] nonce = new byte[RANDOM_BYTES + Integer.BYTES];
    private int counter;

    /** Returns 12 bytes that are valid until the next call. */
    byte[] next() {
        if (counter == 0) {
            random.nextBytes(prefix);
            System.arraycopy(prefix, 0, nonce, 0, RANDOM_BYTES);
        }
        for (int i = 0; i < Integer.BYTES; i++) {
            nonce[RANDOM_BYTES + i] = (byte) (counter >>> 8 * i);
        }
        counter++;
        return nonce;
    }
}
