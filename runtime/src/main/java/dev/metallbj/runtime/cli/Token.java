package dev.metallbj.runtime.cli;

import org.jspecify.annotations.Nullable;

/**
 * A command-line argument, split into its parts.
 *
 * @param name the flag's name without dashes
 * @param attached the value after {@code =}, or null if there is none
 * @param next the following argument, or null if this is the last one
 */
record Token(
        String name, @Nullable String attached, @Nullable String next) {

    static Token of(String argument, @Nullable String next) throws UsageException {
        int dashes = argument.startsWith("--") ? 2 : argument.startsWith("-") ? 1 : 0;
        String rest = argument.substring(dashes);
        if (dashes == 0 || rest.isEmpty() || rest.startsWith("-") || rest.startsWith("=")) {
            throw new UsageException("unexpected argument \"" + argument + "\": flags have the form --name=value");
        }
        int equals = rest.indexOf('=');
        return equals < 0
                ? new Token(rest, null, next)
                : new Token(rest.substring(0, equals), rest.substring(equals + 1), next);
    }

    /** Returns whether the next argument is this flag's value. As in Go, that is never the case for a boolean flag. */
    boolean takesNext(boolean bool) {
        return attached == null && !bool;
    }

    String text(boolean bool) throws UsageException {
        if (attached != null) {
            return attached;
        }
        if (bool) {
            return "true";
        }
        if (next == null) {
            throw new UsageException("flag --" + name + " needs a value: use --" + name + "=value");
        }
        return next;
    }
}
