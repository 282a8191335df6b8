package dev.metallbj.controller.webhook.admission;

import dev.metallbj.text.Truncation;
import java.util.ArrayList;
import java.util.List;

/**
 * Fits warnings to the API server's limits: 256 characters each, 4,096 in total, and no control characters (Kubernetes
 * documentation, "Dynamic Admission Control"). Long warnings are split, and omitted ones are counted. Pure.
 */
final class WarningFormatter {
    private static final int MAX_WARNING_LENGTH = 256;
    private static final int MAX_TOTAL_LENGTH = 4_096;
    private static final String CONTINUED = "... ";

    private WarningFormatter() {}

    /** Returns the warnings that fit, in their original order. */
    static List<String> fit(List<String> warnings) {
        List<String> fitting = new ArrayList<>();
        int left = MAX_TOTAL_LENGTH - omittedNote(warnings.size()).length();
        for (int i = 0; i < warnings.size(); i++) {
            List<String> parts = parts(printable(warnings.get(i)));
            int length = 0;
            for (String part : parts) {
                length += part.length();
            }
            if (length > left) {
                fitting.add(omittedNote(warnings.size() - i));
                return fitting;
            }
            left -= length;
            fitting.addAll(parts);
        }
        return fitting;
    }

    private static String omittedNote(int count) {
        return "and " + count + " more warnings that are not shown";
    }

    private static List<String> parts(String text) {
        List<String> parts = new ArrayList<>();
        String rest = text;
        while (rest.length() > MAX_WARNING_LENGTH) {
            int end = cut(rest);
            parts.add(rest.substring(0, end));
            rest = CONTINUED + rest.substring(end).stripLeading();
        }
        parts.add(rest);
        return parts;
    }

    // Splits at a space if the second half has one, and never inside a surrogate pair.
    private static int cut(String text) {
        int space = text.lastIndexOf(' ', MAX_WARNING_LENGTH);
        if (space > MAX_WARNING_LENGTH / 2) {
            return space;
        }
        return Truncation.prefix(text, MAX_WARNING_LENGTH).length();
    }

    // Warnings travel in an HTTP header, so one with a line break would be dropped.
    private static String printable(String text) {
        StringBuilder printable = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean alone = Character.isSurrogate(c) && !isPaired(text, i);
            printable.append(Character.isISOControl(c) || alone ? '?' : c);
        }
        return printable.toString();
    }

    private static boolean isPaired(String text, int at) {
        return Character.isHighSurrogate(text.charAt(at))
                ? at + 1 < text.length() && Character.isLowSurrogate(text.charAt(at + 1))
                : at > 0 && Character.isHighSurrogate(text.charAt(at - 1));
    }
}
