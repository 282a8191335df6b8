package dev.metallbj.config.address;

import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.LeadingZeros;
import dev.metallbj.text.NonAsciiCharacter;
import dev.metallbj.text.Whitespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Suggests what the user may have meant by an invalid entry of {@code spec.addresses}. */
final class TypoExplainer {
    /** The maximum number of entries in a message. */
    private static final int MAX_LISTED_ENTRIES = 5;

    private TypoExplainer() {}

    /**
     * Returns an explanation that is worded to follow the entry, or empty if no known mistake applies.
     *
     * @param text the trimmed entry
     */
    static Optional<String> explain(String text) {
        Optional<NonAsciiCharacter> foreign = NonAsciiCharacter.findFirst(text);
        List<String> entries = split(NonAsciiCharacter.replaceAll(text));
        List<String> valid = parseValidPrefix(entries);
        boolean allValid = valid.size() == entries.size();
        if (entries.size() > 1 && (allValid || hasSeparator(text) && !valid.isEmpty())) {
            return Optional.of(foreign.map(found -> "has " + found + ", and ").orElse("") + "contains " + entries.size()
                    + " entries; make each a separate list item: " + formatList(allValid ? valid : entries));
        }
        boolean isSingleValid = entries.size() == 1 && allValid;
        if (foreign.isPresent()) {
            return Optional.of("has " + foreign.get() + "; "
                    + (isSingleValid ? "use " + valid.getFirst() : AddressEntry.SYNTAX_HINT));
        }
        if (isSingleValid && !entries.getFirst().equals(text)) {
            return Optional.of("has an extra space or separator; use " + valid.getFirst());
        }
        String block = text.contains("/") || text.contains("-") ? text : text + "/32";
        return LeadingZeros.explain(
                block, corrected -> !parseValidPrefix(List.of(corrected)).isEmpty());
    }

    /** Splits at commas, semicolons and whitespace, except for whitespace around a hyphen or slash. */
    private static List<String> split(String text) {
        List<String> entries = new ArrayList<>();
        StringBuilder entry = new StringBuilder();
        boolean afterJoiner = false;
        boolean afterWhitespace = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Whitespace.isSpace(c)) {
                afterWhitespace = true;
                continue;
            }
            boolean joins = c == '-' || c == '/';
            boolean separates = c == ',' || c == ';';
            if (!entry.isEmpty() && (separates || afterWhitespace && !joins && !afterJoiner)) {
                entries.add(entry.toString());
                entry.setLength(0);
            }
            if (!separates) {
                entry.append(c);
            }
            afterJoiner = joins;
            afterWhitespace = false;
        }
        if (!entry.isEmpty()) {
            entries.add(entry.toString());
        }
        return entries;
    }

    /** Returns the entries before the first invalid one, with single addresses converted to CIDR blocks. */
    private static List<String> parseValidPrefix(List<String> entries) {
        List<String> valid = new ArrayList<>();
        for (String entry : entries) {
            String block =
                    IpAddress.tryParse(entry).map(AddressEntry::toHostCidr).orElse(entry);
            try {
                AddressEntry.read(block);
                valid.add(block);
            } catch (InvalidTextException e) {
                break;
            }
        }
        return valid;
    }

    private static boolean hasSeparator(String text) {
        return text.indexOf(',') >= 0 || text.indexOf(';') >= 0;
    }

    private static String formatList(List<String> entries) {
        String shown = String.join(", ", entries.subList(0, Math.min(MAX_LISTED_ENTRIES, entries.size())));
        return entries.size() > MAX_LISTED_ENTRIES ? shown + ", ..." : shown;
    }
}
