package dev.metallbj.controller.overview.watch;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.overview.seen.MissingRight;
import dev.metallbj.controller.overview.seen.SeenAnnouncement;
import dev.metallbj.controller.overview.seen.SeenEvent;
import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.crd.L2Advertisement;
import dev.metallbj.runtime.kubernetes.Selection;
import dev.metallbj.runtime.kubernetes.WatchRights;
import dev.metallbj.runtime.kubernetes.model.EndpointSlice;
import dev.metallbj.runtime.kubernetes.model.Node;
import dev.metallbj.runtime.kubernetes.model.Pod;
import dev.metallbj.runtime.thread.WorkThreads;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What speakers report: which Services they announce, their ConfigurationStates, their Events. Watched from the construction to {@link #close}, as far as the role
 * allows it. Any thread.
 */
final class Reports implements AutoCloseable {
    private static final String WATCH = "watch";
    private static final MissingRight UNREAD = new MissingRight(MissingRight.ANNOUNCEMENTS, "");

    private final List<MissingRight> missing = new ArrayList<>();
    private final ScheduledExecutorService thread = WorkThreads.scheduledOnDemand("reports");

    /** Each with the part of the page that needs it. */
    private final Map<Feed<?>, String> feeds = new LinkedHashMap<>();

    private final Set<ServiceKey> changed = ConcurrentHashMap.newKeySet();
    private final ByService<AnnouncementObject, SeenAnnouncement> announcements =
            new ByService<>(SeenAnnouncement::node, changed::add);
    private final ByName<ConfigurationState, ConfigurationState> states = new ByName<>(state -> state);
    private final LastEvents events = new LastEvents();
    private final AtomicLong changes = new AtomicLong();
    private final CountDownLatch read = new CountDownLatch(1);
    private final KubernetesClient client;
    private final Feed<?> announced;
    private final BgpReports bgp;

    /** Asks what is allowed, on the calling thread, and begins to watch. */
    Reports(KubernetesClient client, String namespace, WatchRights rights) {
        this.client = client;
        check(rights, WATCH, Selection.everywhere(Node.class), "nodes and their state");
        check(rights, WATCH, Selection.in(namespace, Pod.class), "speakers");
        check(rights, WATCH, Selection.in(namespace, L2Advertisement.class), "advertisements");
        check(rights, "list", Selection.everywhere(EndpointSlice.class), "why nobody answers for a Service");
        watch(Selection.in(namespace, ConfigurationState.class), states, "what speakers report about their nodes");
        bgp = new BgpReports(this::watch, namespace, changed::add);
        announced = watch(Selection.in(namespace, AnnouncementObject.class), announcements, MissingRight.ANNOUNCEMENTS);
        watch(
                Selection.everywhere(EventObject.class).where("source", "metallb-speaker"),
                events,
                "when addresses moved, and why");
        thread.execute(read::countDown);
    }

    private void check(WatchRights rights, String verb, Selection<?> selection, String part) {
        try {
            if (!rights.isAllowed(verb, selection)) {
                missing.add(new MissingRight(part, verb + " " + WatchRights.words(selection)));
            }
        } catch (IOException | KubernetesClientException away) {
            // An API server that is away is a finding of its own.
        }
    }

    private <T extends HasMetadata> Feed<T> watch(Selection<T> selection, Feed.Sink<T> sink, String part) {
        Feed<T> feed = new Feed<>(client, selection, sink, thread, changes::incrementAndGet);
        feeds.put(feed, part);
        feed.start();
        return feed;
    }

    /** Waits until everything has been read or tried once; returns whether it has. */
    boolean await(Duration limit) throws InterruptedException {
        return read.await(limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** What may not be read; also who announces, as long as that has not been read. */
    List<MissingRight> missing() {
        List<MissingRight> all = new ArrayList<>(missing);
        feeds.forEach((feed, part) -> {
            if (feed.state() == Feed.State.FORBIDDEN) {
                all.add(new MissingRight(part, feed.right()));
            }
        });
        if (announced.state() != Feed.State.READ || bgp.lacksRoutes()) {
            all.add(UNREAD);
        }
        return all;
    }

    /** The same as long as nothing is reported. */
    long changes() {
        return changes.get();
    }

    /** The Services about which something was reported since the last call. */
    Set<ServiceKey> takeChanged() {
        Set<ServiceKey> taken = new HashSet<>();
        changed.removeIf(taken::add);
        return taken;
    }

    Map<ServiceKey, List<SeenAnnouncement>> announcements() {
        return announcements.all();
    }

    BgpReports bgp() {
        return bgp;
    }

    /** By the names of the objects. */
    Map<String, ConfigurationState> states() {
        return states.all();
    }

    /** The newest first. */
    List<SeenEvent> events() {
        return events.all();
    }

    @Override
    public void close() {
        feeds.keySet().forEach(Feed::close);
        thread.shutdownNow();
    }
}
