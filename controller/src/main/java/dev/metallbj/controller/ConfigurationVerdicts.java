package dev.metallbj.controller;

import dev.metallbj.config.ConfigProblem;
import dev.metallbj.controller.service.pool.ConfigSource;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.ParsedConfig;
import java.util.List;
import java.util.Optional;

/**
 * Combines the validity of the stored pools with that of the chart values, for the controller's ConfigurationState. A
 * rejected object is never stored, so the pools alone would appear valid. Runs on the reconciler thread.
 */
final class ConfigurationVerdicts implements ConfigSource.Observer {

    private final ConfigSource.Observer reports;
    private Optional<ParsedConfig> pools = Optional.empty();
    private List<ConfigProblem> valuesProblems = List.of();

    ConfigurationVerdicts(ConfigSource.Observer reports) {
        this.reports = reports;
    }

    @Override
    public void poolsChanged(List<IPAddressPool> stored) {
        reports.poolsChanged(stored);
    }

    @Override
    public void configParsed(ParsedConfig parsed) {
        pools = Optional.of(parsed);
        reports.configParsed(parsed.with(valuesProblems, List.of()));
    }

    /** Records the rejected objects of the chart values. */
    void valuesValidated(List<ConfigProblem> problems) {
        valuesProblems = problems;
        pools.ifPresent(this::configParsed);
    }
}
