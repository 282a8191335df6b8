package dev.metallbj.memberlist.wire;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The group's AES key. {@link #toString} does not reveal it. */
public final class GossipKey {
    private final SecretKeySpec key;

    private GossipKey(SecretKeySpec key) {
        this.key = key;
    }

    /**
     * Creates a key.
     *
     * @throws IllegalArgumentException if the length is not 16, 24 or 32 bytes
     */
    public static GossipKey of(byte[] key) {
        if (key.length != 16 && key.length != 24 && key.length != 32) {
            throw new IllegalArgumentException("an AES key has 16, 24 or 32 bytes, not " + key.length);
        }
        return new GossipKey(new SecretKeySpec(key, "AES"));
    }

    /**
     * Derives 32 bytes of key material for another purpose, with HMAC-SHA256. The result does not reveal this key.
     *
     * @param purpose a constant that is different for each use
     */
    public byte[] derive(String purpose) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(key);
            return mac.doFinal(purpose.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has HmacSHA256", e);
        }
    }

    SecretKeySpec spec() {
        return key;
    }

    @Override
    public String toString() {
        return "GossipKey";
    }
}
