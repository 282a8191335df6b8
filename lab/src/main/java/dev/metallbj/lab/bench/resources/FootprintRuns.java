package dev.metallbj.lab.bench.resources;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.AddressWatch;
import dev.metallbj.lab.bench.fixture.AnnouncementCounter;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.webhook.LoopbackWebhook;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/**
 * Starts, measures and stops one component at a time. Not thread-safe.
 *
 * @param lab must have the webhook certificate; the speaker runs on its first node
 * @param nodes all nodes of the cluster, including those without a host
 */
record FootprintRuns(Lab lab, List<LabNode> nodes, Effort effort, Progress progress) {
    /**
     * Measures the controller.
     *
     * @param limited whether to limit it to 100m and 100Mi
     * @param services the number of Services that have an IP once it has settled
     * @param withTarget adds the target to a measure
     */
    Row controller(String scenario, boolean limited, int services, UnaryOperator<Measure> withTarget) {
        Optional<Cgroup> limits = limits("controller", scenario, limited);
        String subject = begin("controller", scenario, limited);
        try (AddressWatch watch = new AddressWatch(lab.kubernetes(), ManyServices.NAMESPACE)) {
            ComponentProcess component = lab.startController(LoopbackWebhook.FLAGS, Map.of(), limits);
            return finish(component, subject, limits, withTarget, () -> watch.count() == services, watch::firstAfter);
        }
    }

    /** Like {@link #controller}, for the first node's speaker, which has settled once it announces its share. */
    Row speaker(String scenario, boolean limited, UnaryOperator<Measure> withTarget) {
        Optional<Cgroup> limits = limits("speaker", scenario, limited);
        String subject = begin("speaker", scenario, limited);
        LabNode node = lab.nodes().getFirst();
        int share = share(node);
        ComponentProcess component = lab.startSpeaker(node, List.of(), Map.of(), limits);
        return finish(
                component,
                subject,
                limits,
                withTarget,
                () -> AnnouncementCounter.count(component) == share,
                begin -> AnnouncementCounter.first(component));
    }

    private int share(LabNode node) {
        try (AddressWatch watch = new AddressWatch(lab.kubernetes(), ManyServices.NAMESPACE)) {
            return AnnouncementCounter.share(node, nodes, watch.addresses().values());
        }
    }

    private String begin(String component, String scenario, boolean limited) {
        String subject = component + ", " + scenario + (limited ? ", 100m + 100Mi" : "");
        progress.step(subject);
        return subject;
    }

    private Optional<Cgroup> limits(String component, String scenario, boolean limited) {
        String name = component + "-" + scenario.replace(' ', '-').replace(",", "");
        return limited ? Optional.of(BenchLab.typicalLimits(lab, name)) : Optional.empty();
    }

    /** Waits longer with limits: work that takes a few seconds on a full core takes half a minute with 100m. */
    private ComponentFootprint.IdlePeriods calm(Optional<Cgroup> limits) {
        int before = limits.isPresent() ? effort.of(45, 7) : effort.of(10, 7);
        return new ComponentFootprint.IdlePeriods(Duration.ofSeconds(before), Duration.ofSeconds(effort.of(30, 5)));
    }

    private Row finish(
            ComponentProcess component,
            String subject,
            Optional<Cgroup> limits,
            UnaryOperator<Measure> withTarget,
            BooleanSupplier settled,
            LongFunction<OptionalLong> first) {
        try {
            List<Measure> measures = new ComponentFootprint(component, limits, calm(limits)).measure(settled, first);
            return new Row(subject, measures.stream().map(withTarget).toList());
        } finally {
            component.stop();
        }
    }
}
