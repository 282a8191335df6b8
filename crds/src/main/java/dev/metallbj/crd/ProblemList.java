package dev.metallbj.crd;

import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.InvalidTextException;
import java.util.List;

/**
 * Collects the problems of one object.
 *
 * @param object the object, as named in messages
 * @param all the list that receives the problems; it may be shared between objects
 */
public record ProblemList(String object, List<ConfigProblem> all) {
    public void add(ConfigProblem.Rule rule, String field, String value, String explanation) {
        all.add(new ConfigProblem(rule, object, field, value, explanation));
    }

    public void add(InvalidTextException problem, String field, String value) {
        add(problem.rule(), field, value, problem.explanation());
    }
}
