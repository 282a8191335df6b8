package dev.metallbj.config;

import dev.metallbj.text.Whitespace;
import java.util.Optional;

/**
 * The home node of a Service's IPs, written as {@code NODE@REVISION} (behaviour 5.9).
 *
 * @param name the node's name; the node may not exist
 * @param revision the resourceVersion at which the node became the home node, so a later home node has a higher one; 0
 *     if the API server's resourceVersions are not numeric
 */
public record HomeNode(String name, long revision) {
    /** The Service annotation. An empty value asks the controller to choose another home node. */
    public static final String ANNOTATION = "metallb.io/home";

    /**
     * Parses the annotation, ignoring surrounding whitespace. The Service's own resourceVersion replaces a revision
     * that is omitted, and one that is higher, which must come from another cluster.
     *
     * @param annotation the annotation's value, or empty if the Service has none
     * @param revision the Service's {@code metadata.resourceVersion}, or 0 if it is not numeric
     * @return empty if the value is empty or malformed
     */
    public static Optional<HomeNode> parse(String annotation, long revision) {
        String text = Whitespace.trim(annotation);
        int at = text.indexOf('@');
        String name = at < 0 ? text : text.substring(0, at);
        if (!LabelSyntax.isSubdomain(name)) {
            return Optional.empty();
        }
        if (at < 0) {
            return Optional.of(new HomeNode(name, revision));
        }
        long written = parseRevision(text, at + 1);
        if (written < 0) {
            return Optional.empty();
        }
        return Optional.of(new HomeNode(name, revision == 0 ? written : Math.min(written, revision)));
    }

    /** Returns the canonical form. It differs from the input of {@link #parse} if that had no usable revision. */
    public String text() {
        return name + "@" + revision;
    }

    /** Parses decimal digits. Returns -1 if there are other characters or the number does not fit in a long. */
    private static long parseRevision(String text, int begin) {
        for (int i = begin; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return -1;
            }
        }
        try {
            return Long.parseLong(text, begin, text.length(), 10);
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}
