package dev.metallbj.speaker.bgp;

import dev.metallbj.config.ConfigProblem;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.crd.bgp.ParsedBgp;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.report.NodeReport.Problem;
import dev.metallbj.runtime.report.NodeReport.Severity;
import dev.metallbj.speaker.status.ProblemSource;
import dev.metallbj.speaker.status.StatusReporter;
import dev.metallbj.text.EventReason;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports errors and warnings about BGP objects in the log and the ConfigurationState, and each new warning in an Event
 * on its object. Runs on the {@code bgp-routes} thread.
 */
final class ConfigurationReporter {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigurationReporter.class);

    private final BgpCaches caches;
    private final EventRecorder events;
    private final StatusReporter reports;
    private List<ConfigProblem> problems = List.of();
    private List<ConfigProblem> warnings = List.of();

    ConfigurationReporter(BgpCaches caches, EventRecorder events, StatusReporter reports) {
        this.caches = caches;
        this.events = events;
        this.reports = reports;
    }

    void report(ParsedBgp parsed) {
        reports.bgpConfigParsed(
                parsed.problems(),
                parsed.warnings().stream().map(ConfigProblem::toString).toList());
        if (!parsed.problems().isEmpty() && !parsed.problems().equals(problems)) {
            LOG.atWarn()
                    .addKeyValue("event", LogEvent.CONFIGURATION)
                    .addKeyValue("problems", new ParsedConfig.Invalid(parsed.problems()).summary())
                    .log("some BGP objects are invalid: each keeps its last valid version or is"
                            + " ignored; all other objects stay in effect");
        }
        if (!parsed.warnings().equals(warnings)) {
            parsed.warnings().stream()
                    .filter(warning -> !warnings.contains(warning))
                    .forEach(this::warn);
            reports.problems(
                    ProblemSource.BGP_CONFIGURATION,
                    parsed.warnings().stream()
                            .map(ConfigurationReporter::nodeProblem)
                            .toList());
        }
        problems = parsed.problems();
        warnings = parsed.warnings();
    }

    private void warn(ConfigProblem warning) {
        LOG.atWarn()
                .addKeyValue("event", LogEvent.CONFIGURATION)
                .addKeyValue("problems", warning.toString())
                .log("a BGP object contains a likely mistake");
        caches.find(warning.object())
                .ifPresent(object -> events.record(
                        object, EventRecorder.Type.WARNING, EventReason.CONFIGURATION_WARNING, warning.toString()));
    }

    private static Problem nodeProblem(ConfigProblem warning) {
        String[] textAndRemedy = warning.explanation().split("; ", 2);
        return new Problem(
                Severity.WARNING,
                EventReason.CONFIGURATION_WARNING.toString(),
                warning.object() + " " + warning.field(),
                "\"" + warning.value() + "\" " + textAndRemedy[0],
                SessionReporter.capitalize(textAndRemedy[textAndRemedy.length - 1]));
    }
}
