package dev.metallbj.runtime.kubernetes.model;

import java.util.UUID;

/**
 * A {@code metadata.uid}, stored as two numbers. The 36-character string would take 72 bytes per object.
 *
 * @param high the upper 64 bits of a UUID
 * @param low the lower 64 bits
 * @param text the original string if it is not a canonical UUID, and otherwise empty
 */
record Uid(long high, long low, String text) {

    static Uid of(String text) {
        try {
            UUID uuid = UUID.fromString(text);
            if (uuid.toString().equals(text)) {
                return new Uid(uuid.getMostSignificantBits(), uuid.getLeastSignificantBits(), "");
            }
        } catch (IllegalArgumentException e) {
            // Keep the original string.
        }
        return new Uid(0, 0, text);
    }

    /** Returns the original string. */
    @Override
    public String toString() {
        boolean isNone = high == 0 && low == 0;
        return isNone ? text : new UUID(high, low).toString();
    }
}
