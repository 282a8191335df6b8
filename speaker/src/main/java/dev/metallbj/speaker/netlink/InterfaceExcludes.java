package dev.metallbj.speaker.netlink;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The interfaces that are never used, as regular expressions in Go's syntax that may match any part of the name
 * (behaviour 6.3). Immutable.
 */
public final class InterfaceExcludes {
    /** The default list. It omits {@code br-*}, because such bridges often carry the node's own address. */
    public static final List<String> DEFAULT_EXPRESSIONS = List.of(
            "^docker.*",
            "^cbr.*",
            "^dummy.*",
            "^virbr.*",
            "^lxcbr.*",
            "^veth.*",
            "^lo$",
            "^cali.*",
            "^tunl.*",
            "^flannel.*",
            "^kube-ipvs.*",
            "^cni.*",
            "^nodelocaldns.*",
            "^lxc.*",
            "^vxlan\\.calico$",
            "^vxlan-v6\\.calico$");

    private final List<Pattern> patterns;

    private InterfaceExcludes(List<Pattern> patterns) {
        this.patterns = List.copyOf(patterns);
    }

    /**
     * Compiles the valid expressions.
     *
     * @param problems receives one message for each invalid expression, which is skipped
     */
    public static InterfaceExcludes of(List<String> expressions, Consumer<String> problems) {
        List<Pattern> patterns = new ArrayList<>();
        for (String expression : expressions) {
            try {
                patterns.add(Pattern.compile(expression));
            } catch (PatternSyntaxException e) {
                problems.accept("announcedInterfacesToExclude: \"" + expression + "\" is not a regular expression ("
                        + e.getDescription() + ": " + e.getPattern() + "); the other entries are used");
            }
        }
        return new InterfaceExcludes(patterns);
    }

    /** Returns the exclusions of {@link #DEFAULT_EXPRESSIONS}. */
    public static InterfaceExcludes defaults() {
        return of(DEFAULT_EXPRESSIONS, problem -> {
            throw new IllegalStateException(problem);
        });
    }

    public boolean excludes(String interfaceName) {
        for (Pattern pattern : patterns) {
            if (pattern.matcher(interfaceName).find()) {
                return true;
            }
        }
        return false;
    }
}
