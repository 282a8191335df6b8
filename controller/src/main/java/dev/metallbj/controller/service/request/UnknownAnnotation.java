package dev.metallbj.controller.service.request;

import dev.metallbj.text.EventReason;
import java.util.Locale;

/** Builds the warning for an unrecognized annotation with a MetalLB prefix, which is usually a misspelling. */
public final class UnknownAnnotation {
    /** The similarity above which a known name is suggested. */
    private static final double MIN_SIMILARITY = 0.5;

    private UnknownAnnotation() {}

    /** Describes this unknown annotation key, which includes its prefix. */
    public static ServiceEvent event(String key) {
        return ServiceEvent.warning(EventReason.UNKNOWN_ANNOTATION, message(key));
    }

    /** Describes the annotation with this key, and suggests the one that was probably meant. Any thread. */
    public static String message(String key) {
        String nearest = suggestion(key);
        return "The annotation " + key + " is unknown and has no effect; "
                + (nearest.isEmpty()
                        ? "the known annotations are "
                                + ServiceAnnotations.PREFIX
                                + String.join(", " + ServiceAnnotations.PREFIX, ServiceAnnotations.USER_KEYS)
                        : "did you mean " + ServiceAnnotations.PREFIX + nearest + "?");
    }

    /** Returns the name that was probably meant, without a prefix, or an empty string if none is similar. Any thread. */
    public static String suggestion(String key) {
        String name = normalize(key.substring(key.indexOf('/') + 1));
        String nearest = "";
        double best = MIN_SIMILARITY;
        for (String known : ServiceAnnotations.USER_KEYS) {
            double similarity = similarity(name, normalize(known));
            if (similarity > best) {
                best = similarity;
                nearest = known;
            }
        }
        return nearest;
    }

    /** Drops case and separators, which are the most common mistakes. */
    private static String normalize(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    /**
     * Returns a value from 0 to 1: twice the length of the longest common subsequence, divided by the sum of both
     * lengths.
     */
    private static double similarity(String a, String b) {
        int[] common = new int[b.length() + 1];
        for (int i = 0; i < a.length(); i++) {
            int diagonal = 0;
            for (int j = 0; j < b.length(); j++) {
                int above = common[j + 1];
                common[j + 1] = a.charAt(i) == b.charAt(j) ? diagonal + 1 : Math.max(above, common[j]);
                diagonal = above;
            }
        }
        return 2.0 * common[b.length()] / (a.length() + b.length());
    }
}
