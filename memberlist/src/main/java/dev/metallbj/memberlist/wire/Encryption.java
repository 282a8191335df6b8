package dev.metallbj.memberlist.wire;

import java.util.Objects;
import java.util.Optional;

/**
 * The encryption settings.
 *
 * @param key empty if the group does not encrypt
 * @param verifyIncoming whether to reject input that is not encrypted with the key (GossipVerifyIncoming); false only
 *     while a group is switching to encryption
 * @param verifyOutgoing whether to encrypt output (GossipVerifyOutgoing)
 */
public record Encryption(Optional<GossipKey> key, boolean verifyIncoming, boolean verifyOutgoing) {
    /** No encryption. */
    public static final Encryption OFF = new Encryption(Optional.empty(), true, true);

    public Encryption {
        Objects.requireNonNull(key);
    }

    /** Returns the settings that require encryption in both directions. */
    public static Encryption with(GossipKey key) {
        return new Encryption(Optional.of(key), true, true);
    }
}
