package dev.metallbj.runtime.kubernetes;

/** Compares resourceVersions, which are etcd revisions if they are numbers. */
public final class ResourceVersions {
    private ResourceVersions() {}

    /** Returns the resourceVersion as a number, or 0 if it is not one. The API does not guarantee numbers. */
    public static long number(String version) {
        try {
            return Long.parseLong(version);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** Returns whether {@code version} is newer than {@code other}. Returns false if either is not a number. */
    public static boolean isNewer(String version, String other) {
        try {
            return Long.parseLong(version) > Long.parseLong(other);
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
