package dev.metallbj.speaker.membership.config;

import dev.metallbj.memberlist.wire.GossipKey;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Optional;

/** Derives the gossip key from the secret exactly as MetalLB does, so that both kinds of speakers can gossip. */
public final class GossipKeyDerivation {
    private static final int LENGTH = 32;

    private GossipKeyDerivation() {}

    /**
     * Derives the key of MetalLB 0.14 to 0.16.1, with that of 0.16.2 as the alternate. The older key is the primary one,
     * because MetalLB 0.14 to 0.16.1 has no other, and proof frames derive their key from it.
     *
     * @param secret the file's exact content, including any trailing newline; if empty, gossip is not encrypted
     */
    public static Optional<GossipKey> of(byte[] secret) {
        return secret.length == 0
                ? Optional.empty()
                : Optional.of(GossipKey.of(bytes(secret)).withAlternate(GossipKey.of(sha256(secret))));
    }

    /** Appends the SHA-256 of empty input to the secret and keeps the first 32 bytes. The secret is not hashed. */
    static byte[] bytes(byte[] secret) {
        byte[] key = Arrays.copyOf(secret, LENGTH);
        if (secret.length < LENGTH) {
            System.arraycopy(sha256(new byte[0]), 0, key, secret.length, LENGTH - secret.length);
        }
        return key;
    }

    private static byte[] sha256(byte[] input) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(input);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
