package dev.metallbj.lab.bench.resources;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.AddressWatch;
import dev.metallbj.lab.bench.fixture.AnnouncementCounter;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.process.LiveHeap;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Measures the heap that each additional Service retains, by counting the live objects of both running components at
 * different sizes. All Services have IPs, and the speaker announces a third of them. Not thread-safe.
 */
public final class HeapSampler implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Covers the watch event for the last write, and the writes that follow from it. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(2);

    /** Character arrays are the JSON buffers, about 20 KiB per thread. Strings use byte arrays. */
    private static final String BUFFER_CLASS = "[C";

    /** The number of classes to list. */
    private static final int LISTED_CLASSES = 25;

    /** The live objects of both components at one number of Services. */
    public record Count(int services, LiveHeap controller, LiveHeap speaker) {}

    private final Lab lab;
    private final Progress progress;
    private final ManyServices services;
    private final AddressWatch watch;
    private final LabNode node;
    private final ComponentProcess controller;
    private final ComponentProcess speaker;

    /** Starts both components, without any Services. */
    public HeapSampler(Lab lab, Progress progress) {
        this.lab = lab;
        this.progress = progress;
        this.node = lab.nodes().getFirst();
        this.services = ManyServices.empty(lab);
        this.watch = new AddressWatch(lab.kubernetes(), ManyServices.NAMESPACE);
        this.controller = lab.startController();
        this.speaker = lab.startSpeaker(node);
    }

    /** Adds Services up to {@code wanted}, and counts the live objects once both components are idle. */
    public Count count(int wanted) {
        progress.step("adding Services up to " + wanted);
        services.grow(wanted);
        watch.requireCount(wanted, TIMEOUT);
        int share =
                AnnouncementCounter.share(node, lab.nodes(), watch.addresses().values());
        AnnouncementCounter.await(share, TIMEOUT, List.of(speaker));
        Await.require(POLL_INTERVAL, TIMEOUT, () -> statuses() == share, () -> statuses() + " statuses, not " + share);
        Await.pause(SETTLE_TIME);
        Count count = new Count(
                wanted,
                LiveHeap.of(controller.process().pid()),
                LiveHeap.of(speaker.process().pid()));
        progress.step("%,d Services: %,d KiB live in the controller, %,d KiB in the speaker"
                .formatted(wanted, count.controller.total() >> 10, count.speaker.total() >> 10));
        return count;
    }

    /** Returns the bytes per added Service, excluding the buffers of recently active threads. */
    public static double bytes(LiveHeap few, LiveHeap many, int difference) {
        long buffers = many.since(few).getOrDefault(BUFFER_CLASS, 0L);
        return (double) (many.total() - few.total() - buffers) / difference;
    }

    /** Returns the bytes per added Service by class, largest first, such as {@code 48.0 java.lang.String}. */
    public static List<String> byClass(LiveHeap few, LiveHeap many, int difference) {
        List<Map.Entry<String, Long>> all = new ArrayList<>(many.since(few).entrySet());
        all.sort(Map.Entry.comparingByValue(Comparator.reverseOrder()));
        return all.stream()
                .limit(LISTED_CLASSES)
                .map(one -> "%.1f %s".formatted((double) one.getValue() / difference, one.getKey()))
                .toList();
    }

    private long statuses() {
        return lab
                .kubernetes()
                .genericKubernetesResources("metallb.io/v1beta1", "ServiceL2Status")
                .inNamespace(lab.namespace())
                .list()
                .getItems()
                .stream()
                .filter(one -> one.get("status") != null)
                .count();
    }

    @Override
    public void close() {
        watch.close();
        controller.stop();
        speaker.stop();
    }
}
