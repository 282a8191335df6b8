package dev.metallbj.controller.service;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.placement.SpeakerWatch;
import dev.metallbj.controller.placement.choice.HomeMoveTracker;
import dev.metallbj.controller.service.thread.ReconcilerThread;
import dev.metallbj.runtime.kubernetes.Causes;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves home nodes to the nodes that announce the IPs. It observes the Services that speakers report, lets
 * {@link HomeMoveTracker} decide, and limits the rate of the writes, because every speaker and kube-proxy receives each
 * of them. It makes no requests while there are no reports.
 *
 * <p>One instance per leadership term, used on the reconciler thread.
 */
final class HomeMoveScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(HomeMoveScheduler.class);

    /** Together with {@link #BATCH_INTERVAL}, this allows 50 writes per second. */
    private static final int BATCH_SIZE = 10;

    private static final Duration BATCH_INTERVAL = Duration.ofMillis(200);

    /** The number of Services that can be written in one confirmation period. */
    private static final int MAX_OBSERVED = 500;

    private final ReconcilerThread thread;
    private final Executor requests;
    private final SpeakerWatch speakers;
    private final AssignmentLoop loop;
    private final HomeMoveTracker tracker = new HomeMoveTracker();

    /** The nodes that report each Service. The first {@link #MAX_OBSERVED} Services are observed. */
    private final LinkedHashMap<ServiceKey, Set<String>> reporters = new LinkedHashMap<>();

    /** The confirmed announcer of each Service; empty if a user asked the controller to choose a node. */
    private final LinkedHashMap<ServiceKey, Optional<String>> due = new LinkedHashMap<>();

    private boolean delayElapsed;
    private boolean observing;
    private boolean writing;
    private boolean ended;

    /**
     * Starts to observe at once, but moves no home node until {@code delay} has passed.
     *
     * @param requests runs the blocking API requests
     */
    HomeMoveScheduler(
            ReconcilerThread thread, Executor requests, SpeakerWatch speakers, AssignmentLoop loop, Duration delay) {
        this.thread = thread;
        this.requests = requests;
        this.speakers = speakers;
        this.loop = loop;
        thread.execute(() -> speakers.reportingNodes().forEach(this::reportChanged));
        thread.after(delay, this::startWriting);
    }

    private void startWriting() {
        if (!ended) {
            delayElapsed = true;
            loop.rebalanceRequests().forEach(service -> due.putIfAbsent(service, Optional.empty()));
            write();
        }
    }

    /** Reads the report of this node's speaker again. */
    void reportChanged(String node) {
        if (ended) {
            return;
        }
        Set<ServiceKey> reported = speakers.awayFromHome(node);
        reporters.forEach((service, nodes) -> {
            if (!reported.contains(service) && nodes.remove(node)) {
                restartConfirmation(service);
            }
        });
        reporters.values().removeIf(Set::isEmpty);
        reported.forEach(service ->
                reporters.computeIfAbsent(service, _ -> new HashSet<>(2)).add(node));
        if (!observing) {
            observe();
        }
    }

    /** Stops at the end of the term. */
    void end() {
        ended = true;
        reporters.clear();
        due.clear();
    }

    private void restartConfirmation(ServiceKey service) {
        tracker.forget(service);
        cancelMove(service);
    }

    private void cancelMove(ServiceKey service) {
        due.computeIfPresent(service, (_, announcer) -> announcer.isPresent() ? null : announcer);
    }

    private void observe() {
        observing = !reporters.isEmpty();
        if (!observing) {
            return;
        }
        List<ServiceKey> services =
                reporters.keySet().stream().limit(MAX_OBSERVED).toList();
        requests.execute(() -> {
            try {
                Optional<Map<ServiceKey, Set<String>>> announcers =
                        speakers.statuses().announcers(services);
                thread.execute(() -> onObserved(services, announcers));
            } catch (RuntimeException e) {
                LOG.atDebug().addKeyValue("cause", Causes.line(e)).log("cannot list ServiceL2Status objects");
                thread.execute(() -> services.forEach(this::restartConfirmation));
            }
            thread.after(HomeMoveTracker.OBSERVATION_INTERVAL, this::observe);
        });
    }

    /**
     * Handles the result of one observation.
     *
     * @param announcers empty if the statuses cannot be read, in which case only the reports count
     */
    private void onObserved(List<ServiceKey> services, Optional<Map<ServiceKey, Set<String>>> announcers) {
        long now = System.nanoTime();
        for (ServiceKey service : services) {
            Set<String> nodes = reporters.get(service);
            if (nodes == null) {
                continue;
            }
            var seen = new HomeMoveTracker.Observation(
                    loop.homeNode(service),
                    nodes,
                    announcers.map(all -> all.getOrDefault(service, Set.of())).orElse(nodes));
            Optional<String> confirmed = tracker.observe(service, seen, speakers::isLive, now);
            if (confirmed.isPresent()) {
                due.put(service, confirmed);
                continue;
            }
            cancelMove(service);
            if (!tracker.isTracking(service)) {
                reporters.putLast(service, nodes); // A disputed Service must not keep others from being observed.
            }
        }
        write();
    }

    private void write() {
        if (writing || !delayElapsed || due.isEmpty()) {
            return;
        }
        writing = true;
        for (int i = 0; i < BATCH_SIZE && !due.isEmpty(); i++) {
            Map.Entry<ServiceKey, Optional<String>> next = due.pollFirstEntry();
            tracker.forget(next.getKey());
            loop.correctHome(next.getKey(), next.getValue());
        }
        thread.after(BATCH_INTERVAL, () -> {
            writing = false;
            write();
        });
    }
}
