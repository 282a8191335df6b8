package dev.metallbj.runtime.kubernetes;

/** Compares resourceVersions, which are etcd revisions if they are numbers. */
public final class ResourceVersions {
    private ResourceVersions() {}

    /** Returns whether {@code version} is newer than {@code other}. Returns false if either is not a number. */
    public static boolean isNewer(String version, String other) {
        try {
            return Long.parseLong(version) > Long.parseLong(other);
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
