package dev.metallbj.runtime.cli;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Parses one command line. Not thread-safe. */
final class ArgumentParser {

    private final Map<String, Flag<?>> flags;
    private final Map<String, IgnoredFlag> ignored;
    private final Map<String, Object> values = new HashMap<>();
    private final List<IgnoredFlag> givenIgnored = new ArrayList<>();
    private boolean help;

    ArgumentParser(Map<String, Flag<?>> flags, Map<String, IgnoredFlag> ignored) {
        this.flags = flags;
        this.ignored = ignored;
    }

    /** Parses the arguments, and stops at {@code --help}. */
    void arguments(List<String> args) throws UsageException {
        int at = 0;
        while (at < args.size() && !help) {
            Token token = Token.of(args.get(at), at + 1 < args.size() ? args.get(at + 1) : null);
            at += flag(token) ? 2 : 1;
        }
    }

    /** Reads the environment variables of the flags that were not given. */
    void environment(Map<String, String> environment) throws UsageException {
        for (Flag<?> flag : flags.values()) {
            String text = flag.environment().isEmpty() ? null : environment.get(flag.environment());
            // An empty variable counts as unset, because manifests fill variables from optional fields.
            if (!values.containsKey(flag.name()) && text != null && !text.isEmpty()) {
                values.put(flag.name(), value(flag, "environment variable " + flag.environment(), text));
            }
        }
    }

    boolean asksForHelp() {
        return help;
    }

    Arguments result() {
        for (Flag<?> flag : flags.values()) {
            values.putIfAbsent(flag.name(), requireNonNull(flag.fallback()));
        }
        return new Arguments(values, givenIgnored);
    }

    /** Returns whether the flag took the next argument as its value. */
    private boolean flag(Token token) throws UsageException {
        Flag<?> flag = flags.get(token.name());
        IgnoredFlag ignoredFlag = ignored.get(token.name());
        if (flag != null) {
            boolean alone = flag.type().standsAlone();
            values.put(flag.name(), value(flag, "--" + flag.name(), token.text(alone)));
            return token.takesNext(alone);
        }
        if (ignoredFlag != null) {
            token.text(ignoredFlag.bool());
            if (!givenIgnored.contains(ignoredFlag)) {
                givenIgnored.add(ignoredFlag);
            }
            return token.takesNext(ignoredFlag.bool());
        }
        if (token.name().equals("help") || token.name().equals("h")) {
            help = true;
            return false;
        }
        throw new UsageException("unknown flag --" + token.name() + "; --help lists all flags");
    }

    private static Object value(Flag<?> flag, String where, String text) throws UsageException {
        try {
            return requireNonNull(flag.type().reader().apply(text));
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new UsageException("invalid value \""
                    + text
                    + "\" for "
                    + where
                    + ": must be "
                    + flag.type().expected());
        }
    }
}
