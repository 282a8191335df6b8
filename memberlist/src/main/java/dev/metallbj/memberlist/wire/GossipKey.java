package dev.metallbj.memberlist.wire;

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

    SecretKeySpec spec() {
        return key;
    }

    @Override
    public String toString() {
        return "GossipKey";
    }
}
