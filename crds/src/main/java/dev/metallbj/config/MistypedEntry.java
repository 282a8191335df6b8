package dev.metallbj.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Suggests what the user may have meant by an invalid entry of {@code spec.addresses}. */
final class MistypedEntry {
    /** The maximum number of entries in a message. */
    private static final int SHOWN = 5;

    private MistypedEntry() {}

    /**
     * Returns an explanation that is worded to follow the entry, or empty if no known mistake applies.
     *
     * @param text the trimmed entry
     */
    static Optional<String> explain(String text) {
        Optional<ForeignCharacter> foreign = ForeignCharacter.in(text);
        List<String> entries = split(ForeignCharacter.replaceAll(text));
        List<String> readable = readable(entries);
        boolean all = readable.size() == entries.size();
        if (entries.size() > 1 && (all || hasSeparator(text) && !readable.isEmpty())) {
            return Optional.of(foreign.map(found -> "has " + found + ", and ").orElse("") + "contains " + entries.size()
                    + " entries; make each a separate list item: " + list(all ? readable : entries));
        }
        boolean one = entries.size() == 1 && all;
        if (foreign.isPresent()) {
            return Optional.of(
                    "has " + foreign.get() + "; " + (one ? "use " + readable.getFirst() : AddressEntry.ADVICE));
        }
        return one && !entries.getFirst().equals(text)
                ? Optional.of("has an extra space or separator; use " + readable.getFirst())
                : Optional.empty();
    }

    /** Splits at commas, semicolons and whitespace, except for whitespace around a hyphen or slash. */
    private static List<String> split(String text) {
        List<String> entries = new ArrayList<>();
        StringBuilder entry = new StringBuilder();
        boolean open = false;
        boolean blank = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Blanks.isSpace(c)) {
                blank = true;
                continue;
            }
            boolean joins = c == '-' || c == '/';
            boolean separates = c == ',' || c == ';';
            if (!entry.isEmpty() && (separates || blank && !joins && !open)) {
                entries.add(entry.toString());
                entry.setLength(0);
            }
            if (!separates) {
                entry.append(c);
            }
            open = joins;
            blank = false;
        }
        if (!entry.isEmpty()) {
            entries.add(entry.toString());
        }
        return entries;
    }

    /** Returns the entries before the first invalid one, with single addresses converted to CIDR blocks. */
    private static List<String> readable(List<String> entries) {
        List<String> readable = new ArrayList<>();
        for (String entry : entries) {
            String block = IpAddress.tryParse(entry).map(AddressEntry::single).orElse(entry);
            try {
                AddressEntry.read(block);
                readable.add(block);
            } catch (InvalidTextException wrong) {
                break;
            }
        }
        return readable;
    }

    private static boolean hasSeparator(String text) {
        return text.indexOf(',') >= 0 || text.indexOf(';') >= 0;
    }

    private static String list(List<String> entries) {
        String shown = String.join(", ", entries.subList(0, Math.min(SHOWN, entries.size())));
        return entries.size() > SHOWN ? shown + ", ..." : shown;
    }
}
