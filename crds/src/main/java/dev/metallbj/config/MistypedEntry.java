package dev.metallbj.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What somebody may have meant whose entry of {@code spec.addresses} cannot be read. */
final class MistypedEntry {
    /** Entries that a message repeats. */
    private static final int SHOWN = 5;

    private MistypedEntry() {}

    /**
     * An explanation, to be read after the entry; empty if there is nothing special about it.
     *
     * @param text without blanks at its ends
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

    /** By commas, semicolons and blanks; those around a dash or a slash separate nothing. */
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

    /** The first ones that can be read, each as it is to be written. */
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
