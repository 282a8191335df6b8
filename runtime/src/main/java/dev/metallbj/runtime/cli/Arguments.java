package dev.metallbj.runtime.cli;

import java.util.List;
import java.util.Map;
import org.slf4j.Logger;

/** The values of a parsed command line. Immutable. */
public final class Arguments {

    private final Map<String, Object> values;
    private final List<IgnoredFlag> ignored;

    Arguments(Map<String, Object> values, List<IgnoredFlag> ignored) {
        this.values = Map.copyOf(values);
        this.ignored = List.copyOf(ignored);
    }

    /**
     * Returns a flag's value from the command line, its environment variable or its default, in that order.
     *
     * @throws IllegalArgumentException if the flag was not declared for this command line
     */
    // The cast is safe because this flag's own type parsed the value.
    @SuppressWarnings("unchecked")
    public <T> T get(Flag<T> flag) {
        Object value = values.get(flag.name());
        if (value == null) {
            throw new IllegalArgumentException("flag --" + flag.name() + " is not declared");
        }
        return (T) value;
    }

    /** Returns the flags that the user set but that have no effect, without duplicates. */
    public List<IgnoredFlag> ignored() {
        return ignored;
    }

    /** Logs one line for each flag that has no effect. Call it once, after logging is set up. */
    public void reportIgnored(Logger log) {
        for (IgnoredFlag flag : ignored) {
            log.atInfo()
                    .addKeyValue("flag", "--" + flag.name())
                    .addKeyValue("why", flag.why())
                    .log("flag is accepted for compatibility but has no effect");
        }
    }
}
