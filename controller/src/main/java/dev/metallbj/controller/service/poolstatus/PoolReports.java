package dev.metallbj.controller.service.poolstatus;

import dev.metallbj.controller.allocator.PoolCounters;
import dev.metallbj.controller.leader.Term;
import dev.metallbj.controller.service.TermListener;
import dev.metallbj.controller.service.pool.ConfigSource;
import dev.metallbj.controller.service.thread.ReconcilerThread;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.runtime.report.BatchedWrites;
import dev.metallbj.runtime.report.ConfigurationReport;
import dev.metallbj.runtime.thread.WorkThreads;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Publishes the usage of each pool ({@link PoolStatuses}) and the validity of the configuration ({@link
 * ConfigurationReport}). A standby receives the same updates, but only the leader writes. Runs on the reconciler
 * thread.
 */
public final class PoolReports implements TermListener, ConfigSource.Observer {

    private final PoolStatuses statuses;
    private final ConfigurationReport configuration;

    /**
     * Creates an instance that writes nothing until a term begins.
     *
     * @param client used only for a watch, because writes go through the term
     * @param namespace the controller's namespace
     */
    public PoolReports(KubernetesClient client, ReconcilerThread thread, String namespace) {
        BatchedWrites.Scheduling machine = new BatchedWrites.Scheduling(
                thread,
                thread::after,
                WorkThreads.onDemand("pool-reports", 1),
                System::nanoTime,
                () -> ThreadLocalRandom.current().nextDouble());
        statuses = new PoolStatuses(machine);
        configuration = new ConfigurationReport(
                client, namespace, ConfigurationReport.Component.CONTROLLER, List::of, machine, InstantSource.system());
    }

    @Override
    public void begun(Term term) {
        statuses.begin(term);
        configuration.begin(term);
    }

    @Override
    public void poolsCounted(SortedMap<String, PoolCounters> pools) {
        statuses.counted(pools);
    }

    @Override
    public void ended() {
        statuses.end();
        configuration.end();
    }

    @Override
    public void poolsChanged(List<IPAddressPool> pools) {
        statuses.poolsChanged(pools);
    }

    @Override
    public void configParsed(ParsedConfig parsed) {
        configuration.read(parsed);
    }
}
