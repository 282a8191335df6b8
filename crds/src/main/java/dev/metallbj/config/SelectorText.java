package dev.metallbj.config;

import static dev.metallbj.config.ConfigProblem.Rule.BAD_SELECTOR;

/**
 * Validates a label selector in the syntax of {@code kubectl --selector}, such as {@code app=metallb,component in
 * (speaker),!old}. The API server evaluates the selector.
 *
 * <p>The syntax follows "Labels and Selectors" in the Kubernetes documentation, and the apimachinery parser, which also
 * accepts {@code >} and {@code <}.
 */
public final class SelectorText {
    private static final String END = "";
    private static final String SPECIAL = "=!(),<>";

    private final String text;
    private int at;

    private SelectorText(String text) {
        this.text = text;
    }

    /**
     * Checks that the API server would accept the selector. An empty or blank selector matches everything.
     *
     * @throws InvalidTextException for the first error
     */
    public static void check(String text) throws InvalidTextException {
        SelectorText selector = new SelectorText(text);
        if (selector.peek().equals(END)) {
            return;
        }
        selector.requirement();
        while (selector.takeIf(",")) {
            selector.requirement();
        }
        if (!selector.peek().equals(END)) {
            throw selector.unexpected("a comma or the end");
        }
    }

    private void requirement() throws InvalidTextException {
        boolean absent = takeIf("!");
        LabelSyntax.checkKey(word("a label name"));
        if (!absent && !isEndOfRequirement()) {
            operator();
        }
    }

    private void operator() throws InvalidTextException {
        switch (take()) {
            case "=", "==", "!=" -> LabelSyntax.checkValue(isEndOfRequirement() ? "" : word("a label value"));
            case "in", "notin" -> values();
            case ">", "<" -> number();
            default -> throw wrong("has no operator after a label name; it must be =, ==, !=, in or notin");
        }
    }

    private void values() throws InvalidTextException {
        if (!takeIf("(")) {
            throw unexpected("( after in or notin");
        }
        if (takeIf(")")) {
            throw wrong("has no values between ( and ); in and notin need at least one");
        }
        do {
            boolean empty = peek().equals(",") || peek().equals(")");
            LabelSyntax.checkValue(empty ? "" : word("a label value"));
        } while (takeIf(","));
        if (!takeIf(")")) {
            throw unexpected(") after the values");
        }
    }

    private void number() throws InvalidTextException {
        String value = word("an integer");
        try {
            Long.parseLong(value);
        } catch (NumberFormatException e) {
            throw wrong("compares with \"" + value + "\"; > and < need an integer");
        }
    }

    private boolean isEndOfRequirement() {
        String next = peek();
        return next.equals(END) || next.equals(",");
    }

    private String word(String wanted) throws InvalidTextException {
        String next = peek();
        if (next.equals(END) || SPECIAL.indexOf(next.charAt(0)) >= 0) {
            throw unexpected(wanted);
        }
        return take();
    }

    private boolean takeIf(String token) {
        boolean is = peek().equals(token);
        if (is) {
            take();
        }
        return is;
    }

    private String take() {
        String token = peek();
        at += token.length();
        return token;
    }

    /** Skips whitespace and returns the next token: an operator, a parenthesis, a comma or a word. */
    private String peek() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        if (at == text.length()) {
            return END;
        }
        if (text.startsWith("==", at) || text.startsWith("!=", at)) {
            return text.substring(at, at + 2);
        }
        int end = at + 1;
        if (SPECIAL.indexOf(text.charAt(at)) < 0) {
            while (end < text.length() && (SPECIAL + " \t\r\n").indexOf(text.charAt(end)) < 0) {
                end++;
            }
        }
        return text.substring(at, end);
    }

    private InvalidTextException unexpected(String wanted) {
        String next = peek();
        return wrong((next.equals(END) ? "ends" : "has \"" + next + "\"") + " at character " + (at + 1) + "; expected "
                + wanted);
    }

    private static InvalidTextException wrong(String message) {
        return new InvalidTextException(BAD_SELECTOR, message);
    }
}
