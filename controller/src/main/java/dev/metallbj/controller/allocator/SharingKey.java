package dev.metallbj.controller.allocator;

/**
 * What two Services must have in common to share an IP (behaviour 3.3).
 *
 * @param key the annotation's value; empty if the Service does not share
 * @param backend the Service's selector if its {@code externalTrafficPolicy} is {@code Local}, because only the nodes
 *     of its endpoints can then serve the IP; empty for {@code Cluster}
 */
public record SharingKey(String key, String backend) {
    /** The key of a Service that does not share its IP. */
    public static final SharingKey NONE = new SharingKey("", "");

    /** Returns whether Services with these two keys may share an IP, provided that their ports differ. */
    public boolean sharesWith(SharingKey other) {
        return !key.isEmpty() && equals(other);
    }
}
