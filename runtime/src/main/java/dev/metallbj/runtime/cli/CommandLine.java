package dev.metallbj.runtime.cli;

import static java.util.Objects.requireNonNull;

import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Declares a component's flags and parses them as Go does. Thread-safe.
 *
 * <p>The accepted forms are {@code --flag=value}, {@code --flag value}, {@code --bool} and {@code --bool=false}, with
 * one or two dashes. If a flag is repeated, the last value applies. Positional arguments are not allowed.
 */
public final class CommandLine {

    /** The exit code for success, including {@code --help}. */
    public static final int OK = 0;
    /** The exit code when the environment prevents the component from starting, or requires a restart. */
    public static final int FAILED = 1;
    /** The exit code for an invalid command line. */
    public static final int MISUSED = 2;

    private final String program;
    private final String summary;
    private final Map<String, Flag<?>> flags = new LinkedHashMap<>();
    private final Map<String, IgnoredFlag> ignored = new LinkedHashMap<>();

    /**
     * Declares a command line.
     *
     * @param program the name in error messages, for example {@code metallb-controller}
     * @param summary one sentence for {@code --help}
     * @param flags in the order in which {@code --help} lists them
     * @param ignored the flags that are accepted but have no effect
     * @throws IllegalArgumentException if a name is declared twice
     */
    public CommandLine(String program, String summary, List<Flag<?>> flags, List<IgnoredFlag> ignored) {
        this.program = requireNonNull(program);
        this.summary = requireNonNull(summary);
        for (Flag<?> flag : flags) {
            requireUnique(this.flags.put(flag.name(), flag) == null, flag.name());
        }
        for (IgnoredFlag flag : ignored) {
            requireUnique(
                    this.ignored.put(flag.name(), flag) == null && !this.flags.containsKey(flag.name()), flag.name());
        }
    }

    /**
     * Parses the command line and runs the component. Prints help to {@code out} and a one-line error to {@code err}.
     *
     * @return the exit code, which only {@code main} passes to {@link System#exit}
     */
    public int run(String[] args, Map<String, String> environment, PrintStream out, PrintStream err, Program body) {
        try {
            ArgumentParser parser = read(List.of(args), environment);
            if (parser.asksForHelp()) {
                out.print(help());
                return OK;
            }
            return body.run(parser.result());
        } catch (UsageException e) {
            err.println(program + ": " + e.getMessage());
            return MISUSED;
        } catch (StartupException e) {
            err.println(program + ": " + e.getMessage());
            return FAILED;
        }
    }

    /**
     * Parses the command line without printing help.
     *
     * @throws UsageException for an unknown flag, a positional argument, or a missing or invalid value of a flag or an
     *     environment variable
     */
    public Arguments parse(List<String> args, Map<String, String> environment) throws UsageException {
        return read(args, environment).result();
    }

    /**
     * Returns the help text, with each flag's environment variable, default and description. It ends with a newline.
     */
    public String help() {
        return new HelpText(program, summary).write(flags.values(), ignored.values());
    }

    private ArgumentParser read(List<String> args, Map<String, String> environment) throws UsageException {
        ArgumentParser parser = new ArgumentParser(flags, ignored);
        parser.arguments(args);
        if (!parser.asksForHelp()) {
            parser.environment(environment);
        }
        return parser;
    }

    private static void requireUnique(boolean unique, String name) {
        if (!unique) {
            throw new IllegalArgumentException("flag --" + name + " is declared twice");
        }
    }
}
