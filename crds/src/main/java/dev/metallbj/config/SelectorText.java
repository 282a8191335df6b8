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
    private static final String SPECIAL_CHARACTERS = "=!(),<>";

    private final String text;
    private int position;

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
        selector.parseRequirement();
        while (selector.takeIf(",")) {
            selector.parseRequirement();
        }
        if (!selector.peek().equals(END)) {
            throw selector.unexpected("a comma or the end");
        }
    }

    private void parseRequirement() throws InvalidTextException {
        boolean absent = takeIf("!");
        LabelSyntax.checkKey(parseWord("a label name"));
        if (!absent && !isEndOfRequirement()) {
            parseOperator();
        }
    }

    private void parseOperator() throws InvalidTextException {
        switch (take()) {
            case "=", "==", "!=" -> LabelSyntax.checkValue(isEndOfRequirement() ? "" : parseWord("a label value"));
            case "in", "notin" -> parseValues();
            case ">", "<" -> parseInteger();
            default -> throw syntaxError("has no operator after a label name; it must be =, ==, !=, in or notin");
        }
    }

    private void parseValues() throws InvalidTextException {
        if (!takeIf("(")) {
            throw unexpected("( after in or notin");
        }
        if (takeIf(")")) {
            throw syntaxError("has no values between ( and ); in and notin need at least one");
        }
        do {
            boolean empty = peek().equals(",") || peek().equals(")");
            LabelSyntax.checkValue(empty ? "" : parseWord("a label value"));
        } while (takeIf(","));
        if (!takeIf(")")) {
            throw unexpected(") after the values");
        }
    }

    private void parseInteger() throws InvalidTextException {
        String value = parseWord("an integer");
        try {
            Long.parseLong(value);
        } catch (NumberFormatException e) {
            throw syntaxError("compares with \"" + value + "\"; > and < need an integer");
        }
    }

    private boolean isEndOfRequirement() {
        String next = peek();
        return next.equals(END) || next.equals(",");
    }

    private String parseWord(String wanted) throws InvalidTextException {
        String next = peek();
        if (next.equals(END) || SPECIAL_CHARACTERS.indexOf(next.charAt(0)) >= 0) {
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
        position += token.length();
        return token;
    }

    /** Skips whitespace and returns the next token: an operator, a parenthesis, a comma or a word. */
    private String peek() {
        while (position < text.length() && " \t\r\n".indexOf(text.charAt(position)) >= 0) {
            position++;
        }
        if (position == text.length()) {
            return END;
        }
        if (text.startsWith("==", position) || text.startsWith("!=", position)) {
            return text.substring(position, position + 2);
        }
        int end = position + 1;
        if (SPECIAL_CHARACTERS.indexOf(text.charAt(position)) < 0) {
            while (end < text.length() && (SPECIAL_CHARACTERS + " \t\r\n").indexOf(text.charAt(end)) < 0) {
                end++;
            }
        }
        return text.substring(position, end);
    }

    private InvalidTextException unexpected(String wanted) {
        String next = peek();
        return syntaxError((next.equals(END) ? "ends" : "has \"" + next + "\"") + " at character " + (position + 1)
                + "; expected " + wanted);
    }

    private static InvalidTextException syntaxError(String message) {
        return new InvalidTextException(BAD_SELECTOR, message);
    }
}
