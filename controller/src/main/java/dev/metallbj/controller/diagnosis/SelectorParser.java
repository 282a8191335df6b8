package dev.metallbj.controller.diagnosis;

import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.LabelSelector.Requirement;
import dev.metallbj.controller.diagnosis.render.RequestException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses a label selector in the syntax of {@code kubectl --selector}. Pure. */
final class SelectorParser {
    private static final Pattern SEPARATOR = Pattern.compile(",(?![^(]*\\))");
    private static final Pattern EXISTS = Pattern.compile("(!?)\\s*([^\\s=!(),]+)");
    private static final Pattern EQUALS = Pattern.compile("([^\\s=!]+)\\s*(==?|!=)\\s*(\\S*)");
    private static final Pattern SET = Pattern.compile("(\\S+)\\s+(in|notin)\\s*\\(([^()]*)\\)");

    private SelectorParser() {}

    /** Returns the selector. An empty string selects everything. */
    static LabelSelector parse(String text) throws RequestException {
        List<Requirement> requirements = new ArrayList<>();
        for (String term : text.isBlank() ? new String[0] : SEPARATOR.split(text, -1)) {
            String prefix = "invalid label selector \"" + term + "\": ";
            try {
                requirements.add(requirement(term.strip())
                        .orElseThrow(() -> RequestException.malformed(
                                prefix + "use key=value, key!=value, key, !key, key in (a,b) or key notin (a,b)")));
            } catch (InvalidTextException e) {
                throw RequestException.malformed(prefix + e.getMessage());
            }
        }
        return new LabelSelector(requirements);
    }

    private static Optional<Requirement> requirement(String term) throws InvalidTextException {
        Matcher match = EXISTS.matcher(term);
        if (match.matches()) {
            return Optional.of(Requirement.ofExpression(
                    match.group(2), match.group(1).isEmpty() ? "Exists" : "DoesNotExist", List.of()));
        }
        if (!match.usePattern(EQUALS).matches() && !match.usePattern(SET).matches()) {
            return Optional.empty();
        }
        String operator = Set.of("!=", "notin").contains(match.group(2)) ? "NotIn" : "In";
        Set<String> values =
                Stream.of(match.group(3).split(",", -1)).map(String::strip).collect(Collectors.toSet());
        return Optional.of(Requirement.ofExpression(match.group(1), operator, values));
    }
}
