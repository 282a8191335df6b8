package dev.metallbj.lab.bench.resources;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.AddressWatch;
import dev.metallbj.lab.bench.fixture.AnnouncementCounter;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.Build;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.webhook.LoopbackWebhook;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/**
 * Starts, measures and stops one component at a time, with a CPU limit of 100m and none of its files cached. Not
 * thread-safe.
 *
 * @param lab must have the webhook certificate; the speaker runs on its first node
 * @param nodes all nodes of the cluster, including those without a host
 * @param memoryMiB the memory limit
 */
record FootprintRuns(Lab lab, List<LabNode> nodes, Build build, int memoryMiB, Progress progress) {
    /**
     * Measures the controller.
     *
     * @param services the number of Services that have an IP once it has settled
     */
    Row controller(String scenario, int services) {
        String subject = begin("controller", scenario);
        Cgroup limits = limits(subject);
        try (AddressWatch watch = new AddressWatch(lab.kubernetes(), ManyServices.NAMESPACE)) {
            ComponentProcess component =
                    lab.startController(build.dist(), LoopbackWebhook.FLAGS, Map.of(), Optional.of(limits));
            return finish(component, subject, limits, () -> watch.count() == services, watch::firstAfter);
        }
    }

    /** Like {@link #controller}, for the first node's speaker, which has settled once it announces its share. */
    Row speaker(String scenario) {
        String subject = begin("speaker", scenario);
        Cgroup limits = limits(subject);
        LabNode node = lab.nodes().getFirst();
        int share = share(node);
        ComponentProcess component = lab.startSpeaker(build.dist(), node, List.of(), Map.of(), Optional.of(limits));
        return finish(
                component,
                subject,
                limits,
                () -> AnnouncementCounter.count(component) == share,
                begin -> AnnouncementCounter.first(component));
    }

    private int share(LabNode node) {
        try (AddressWatch watch = new AddressWatch(lab.kubernetes(), ManyServices.NAMESPACE)) {
            return AnnouncementCounter.share(node, nodes, watch.addresses().values());
        }
    }

    private String begin(String component, String scenario) {
        String subject = component + ", " + scenario + ", " + memoryMiB + "Mi, " + build.name();
        progress.step(subject);
        build.evictFromPageCache();
        return subject;
    }

    private Cgroup limits(String subject) {
        return BenchLab.limits(lab, subject.replace(' ', '-').replace(",", ""), (long) memoryMiB << 20);
    }

    private Row finish(
            ComponentProcess component,
            String subject,
            Cgroup limits,
            BooleanSupplier settled,
            LongFunction<OptionalLong> first) {
        try {
            return new Row(subject, new ComponentFootprint(component, limits).measure(settled, first));
        } finally {
            component.stop();
        }
    }
}
