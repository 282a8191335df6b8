package dev.metallbj.config;

/** The IP families, with the names that Kubernetes uses in {@code spec.ipFamilies}. */
public enum IpFamily {
    IPV4("IPv4", 4),
    IPV6("IPv6", 16);

    private final String text;
    private final int byteLength;

    IpFamily(String text, int byteLength) {
        this.text = text;
        this.byteLength = byteLength;
    }

    /** Returns the length of an address in bytes: 4 or 16. */
    public int byteLength() {
        return byteLength;
    }

    /** Returns {@code IPv4} or {@code IPv6}. */
    @Override
    public String toString() {
        return text;
    }
}
