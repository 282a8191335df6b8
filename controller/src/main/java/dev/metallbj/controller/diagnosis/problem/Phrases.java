package dev.metallbj.controller.diagnosis.problem;

import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.text.Truncation;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Formats counts and lists for messages. */
public final class Phrases {
    private static final int MAX_NAMES = 5;

    private Phrases() {}

    /** Returns {@code 1 Service is} or {@code 2 Services are}, given both forms. */
    public static String count(long count, String singular, String plural) {
        return number(count) + " " + (count == 1 ? singular : plural);
    }

    /** Returns {@code 1 node} or {@code 2 nodes}. */
    public static String count(long count, String noun) {
        return count(count, noun, noun + "s");
    }

    public static String number(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** Returns {@code a, b and c}, sorted, or the first names and the number of the others. */
    public static String and(Collection<String> names) {
        List<String> sorted = names.stream().sorted().toList();
        return sorted.size() < 2 || sorted.size() > MAX_NAMES + 1
                ? list(sorted, sorted.size())
                : String.join(", ", sorted.subList(0, sorted.size() - 1)) + " and " + sorted.getLast();
    }

    /** Returns {@link #and} followed by the verb form that agrees with it. */
    public static String and(Collection<String> names, String singular, String plural) {
        return and(names) + " " + (names.size() == 1 ? singular : plural);
    }

    /** Returns {@code a, b, c}, or the first names and the number of the others. */
    public static String list(List<String> names) {
        return list(names, names.size());
    }

    /** Lists the first names of a longer list, which has {@code total} entries. */
    public static String list(List<String> names, int total) {
        return Truncation.list(total <= MAX_NAMES + 1 ? names : names.subList(0, MAX_NAMES), total, ", ");
    }

    /** Returns {@code Kind "a"} or {@code Kinds "a" and "b"}. */
    public static String objects(String kind, Stream<String> names) {
        List<String> quoted = names.map(name -> '"' + name + '"').toList();
        return kind + (quoted.size() == 1 ? " " : "s ") + and(quoted);
    }

    public static String l2Advertisements(List<Layer2Advertisement> advertisements) {
        return objects("L2Advertisement", advertisements.stream().map(Layer2Advertisement::name));
    }

    public static String bgpAdvertisements(List<Advertisement> advertisements) {
        return objects("BGPAdvertisement", advertisements.stream().map(Advertisement::name));
    }

    /** Returns {@code loadBalancerClass "a"}, or {@code no loadBalancerClass} for the empty string. */
    public static String loadBalancerClass(String name) {
        return name.isEmpty() ? "no loadBalancerClass" : "loadBalancerClass \"" + name + "\"";
    }

    /** Formats an age as kubectl does: {@code 45s}, {@code 5m}, {@code 3h} or {@code 12d}. */
    public static String age(Instant since, Instant now) {
        Duration age = Duration.between(since, now);
        if (age.toMinutes() < 2) {
            return Math.max(0, age.toSeconds()) + "s";
        }
        return age.toHours() < 2 ? age.toMinutes() + "m" : age.toDays() < 2 ? age.toHours() + "h" : age.toDays() + "d";
    }

    /** Adds a period unless the text is empty or already ends a sentence. */
    public static String terminate(String text) {
        return text.isEmpty() || text.endsWith(".") || text.endsWith("?") ? text : text + ".";
    }
}
