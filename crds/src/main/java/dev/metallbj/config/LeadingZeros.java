package dev.metallbj.config;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Explains IPv4 addresses such as {@code 192.0.2.010}, which some programs read as octal and others as decimal. */
public final class LeadingZeros {
    /** The zeros at the start of a number that has a dot on at least one side. */
    private static final Pattern ZEROS =
            Pattern.compile("(?<=\\.)0{1,8}(?=[0-9])|(?<!\\p{XDigit})0{1,8}(?=[0-9]{1,3}\\.)");

    private LeadingZeros() {}

    /** Returns an explanation that is worded to follow the address, or empty if it has other mistakes or none. */
    public static Optional<String> explain(String address) {
        return explain(address, corrected -> IpAddress.tryParse(corrected).isPresent());
    }

    /** Like {@link #explain(String)}, for a string that contains addresses and is checked by {@code isValid}. */
    public static Optional<String> explain(String text, Predicate<String> isValid) {
        String corrected = ZEROS.matcher(text).replaceAll("");
        return corrected.equals(text) || !isValid.test(corrected)
                ? Optional.empty()
                : Optional.of("has a leading zero, which some programs read as an octal number; use " + corrected);
    }
}
