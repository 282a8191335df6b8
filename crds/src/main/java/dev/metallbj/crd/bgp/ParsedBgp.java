package dev.metallbj.crd.bgp;

import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.bgp.BgpConfig;
import java.util.List;

/**
 * What BGP's objects mean for one node.
 *
 * @param config to be put in force, also when there are problems
 * @param problems what has to be corrected
 * @param warnings what is legal and probably not meant
 */
public record ParsedBgp(BgpConfig config, List<ConfigProblem> problems, List<ConfigProblem> warnings) {
    public ParsedBgp {
        problems = List.copyOf(problems);
        warnings = List.copyOf(warnings);
    }
}
