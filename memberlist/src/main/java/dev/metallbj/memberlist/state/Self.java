package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.Versions;

/**
 * The local node's initial identity.
 *
 * @param name unique in the group
 * @param endpoint where it listens and is reachable
 * @param meta at most 512 bytes
 * @param versions the protocol versions that it advertises
 */
public record Self(String name, Endpoint endpoint, Bytes meta, Versions versions) {
    static final int MAX_META = 512;

    public Self {
        checkMeta(meta);
        if (name.isEmpty()) {
            throw new IllegalArgumentException("a node needs a name");
        }
    }

    /**
     * Checks the length of a member's metadata.
     *
     * @throws IllegalArgumentException if it is longer than 512 bytes
     */
    public static void checkMeta(Bytes meta) {
        if (meta.length() > MAX_META) {
            throw new IllegalArgumentException("metadata has at most " + MAX_META + " bytes, not " + meta.length());
        }
    }
}
