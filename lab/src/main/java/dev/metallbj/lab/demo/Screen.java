package dev.metallbj.lab.demo;

import java.io.Console;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** Prints the demo's output, wrapped at {@link #COLUMNS} columns and colored only on a terminal. Thread-safe. */
public final class Screen {
    static final int COLUMNS = 100;

    private static final String ERASE_LINE = "\r\033[K";
    private static final int CONTINUATION = 2;

    private final PrintStream out;
    private final boolean terminal;
    private boolean erasable;
    private boolean silent;

    /** Creates a screen that prints escape sequences only if {@code terminal} is true. */
    public Screen(PrintStream out, boolean terminal) {
        this.out = out;
        this.terminal = terminal;
    }

    /** Returns a screen for standard output, and detects whether that is a terminal. */
    @SuppressWarnings("SystemConsoleNull") // JDK 25's default console is null without a terminal
    public static Screen onStandardOutput() {
        Console console = System.console();
        boolean terminal = console != null && console.isTerminal() && !"dumb".equals(System.getenv("TERM"));
        return new Screen(System.out, terminal);
    }

    /** The appearance of a line on a terminal. */
    public enum Style {
        PLAIN(""),
        TITLE("\033[1m"),
        GOOD("\033[32m"),
        BAD("\033[31m");

        private final String start;

        Style(String start) {
            this.start = start;
        }
    }

    /** Returns whether {@link #printErasable} prints anything. */
    boolean isTerminal() {
        return terminal;
    }

    /** Prints a line, and wraps it if it is too long. */
    public synchronized void print(Style style, String line) {
        if (silent) {
            return;
        }
        erase();
        for (String part : fold(line)) {
            boolean colored = terminal && style != Style.PLAIN;
            out.println(colored ? style.start + part + "\033[0m" : part);
        }
        out.flush();
    }

    /** Prints a line without wrapping, so that it can be copied. */
    synchronized void printWhole(String line) {
        if (!silent) {
            erase();
            out.println(line);
            out.flush();
        }
    }

    /** Prints a line that the next one replaces. Does nothing without a terminal. */
    synchronized void printErasable(String line) {
        if (silent || !terminal) {
            return;
        }
        erase();
        out.print(line);
        out.flush();
        erasable = true;
    }

    /** Suppresses all further output. */
    public synchronized void silence() {
        erase();
        silent = true;
    }

    private void erase() {
        if (erasable) {
            out.print(ERASE_LINE);
            erasable = false;
        }
    }

    /** Wraps a line at whitespace or after a comma, and indents the continuation. Never splits a word. */
    static List<String> fold(String line) {
        List<String> parts = new ArrayList<>();
        String rest = line;
        while (rest.length() > COLUMNS) {
            int indent = rest.length() - rest.stripLeading().length();
            int end = lastBreak(rest, indent);
            if (end < 0) {
                break;
            }
            parts.add(rest.substring(0, end).stripTrailing());
            int further = parts.size() == 1 ? indent + CONTINUATION : indent;
            rest = " ".repeat(further) + rest.substring(end).stripLeading();
        }
        parts.add(rest);
        return parts;
    }

    private static int lastBreak(String line, int from) {
        for (int end = COLUMNS; end > from + CONTINUATION; end--) {
            char before = line.charAt(end - 1);
            if (before == ' ' || before == ',' || line.charAt(end) == ' ') {
                return end;
            }
        }
        return -1;
    }
}
