package dev.metallbj.crd.bgp;

import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.bgp.BgpConfig;
import java.util.List;

/**
 * The result of parsing the BGP resources for one node.
 *
 * @param config the configuration to apply, even if there are problems
 * @param problems the errors that users must correct
 * @param warnings the settings that are valid but probably unintended
 */
public record ParsedBgp(BgpConfig config, List<ConfigProblem> problems, List<ConfigProblem> warnings) {
    public ParsedBgp {
        problems = List.copyOf(problems);
        warnings = List.copyOf(warnings);
    }
}
