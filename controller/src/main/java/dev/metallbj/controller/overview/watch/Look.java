package dev.metallbj.controller.overview.watch;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.overview.Finding;
import dev.metallbj.controller.overview.Observed;
import dev.metallbj.controller.overview.Overview;
import dev.metallbj.controller.overview.Picture;
import dev.metallbj.controller.overview.bgp.Sessions;
import dev.metallbj.controller.overview.seen.SeenEvent;
import dev.metallbj.election.Endpoints;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The time in which somebody looks: from its construction to {@link #close} everything is known that can be. Any thread; one question after the other. */
final class Look implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Look.class);

    /** All checks look at all Services. */
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(1);

    /** Some faults are only a matter of time, as a speaker that stays away. */
    private static final Duration TO_CHECK_AGAIN = Duration.ofSeconds(10);

    /** Endpoints of Services that nobody answers for are read again after so long. */
    private static final Duration BETWEEN_READINGS = Duration.ofSeconds(5);

    /** Services of which they are read at once; each is a request. */
    private static final int READ_AT_ONCE = 10;

    private final Sources sources;
    private final Inspector inspector;
    private final Clock clock;
    private final Reports reports;
    private final Observer observer;
    private final EndpointReader endpointReader;
    private final EventReader eventReader;
    private final Overview overview;
    private final Set<ServiceKey> changed = ConcurrentHashMap.newKeySet();
    /** Whether findings may be others although nothing that is watched has changed. */
    private volatile boolean isOutdated;

    // From here on: guarded by this.
    /** Of Services that nobody answers for; what was read last is at the end. */
    private final Map<ServiceKey, Endpoints> endpoints = new LinkedHashMap<>();

    private List<Finding> findings = List.of();
    private Set<String> speaking = Set.of();
    private long changes = -1;
    private boolean isChecked;
    private Instant checked = Instant.EPOCH;
    private Instant readEndpoints = Instant.EPOCH;
    private boolean areReadable = true;

    /**
     * Begins to watch; asks the API server for its rights on the calling thread.
     *
     * @param name of the revisions
     */
    Look(
            Sources sources,
            EndpointReader endpointReader,
            EventReader eventReader,
            Function<Runnable, Inspector> doctor,
            Clock clock,
            String name) {
        this.sources = sources;
        this.clock = clock;
        reports = new Reports(sources.client(), sources.namespace(), sources.rights());
        observer = new Observer(sources, reports);
        this.endpointReader = endpointReader;
        this.eventReader = eventReader;
        overview = new Overview(name);
        inspector = doctor.apply(() -> isOutdated = true);
        sources.services().follow(changed::add);
    }

    /** Waits until everything has been read once, or not longer than this. */
    void await(Duration limit) throws InterruptedException {
        reports.await(limit);
        inspector.awaitFirst(limit);
    }

    /** What has changed since that revision. */
    synchronized Picture since(String revision) {
        refresh();
        return overview.since(revision);
    }

    /** All that is known now. */
    synchronized Moment now(Wanted wanted) {
        Observed seen = observer.now(clock.instant(), Map.of());
        Observed more = seen.withEndpoints(read(wanted.endpoints().apply(seen)));
        if (wanted.events().isPresent()) {
            more = more.withEvents(events(wanted.events().get(), more));
        }
        return new Moment(more, inspector.findings(more));
    }

    private List<SeenEvent> events(ServiceKey service, Observed seen) {
        try {
            return eventReader.of(service);
        } catch (KubernetesClientException refused) {
            LOG.atDebug().setCause(refused).log("events cannot be read");
            return seen.events();
        }
    }

    private Map<ServiceKey, Endpoints> read(Collection<ServiceKey> services) {
        try {
            return endpointReader.read(services);
        } catch (KubernetesClientException refused) {
            LOG.atDebug().setCause(refused).log("endpoints cannot be read");
            return Map.of();
        }
    }

    private void refresh() {
        Instant now = clock.instant();
        Set<ServiceKey> due = new HashSet<>();
        changed.removeIf(due::add);
        due.addAll(reports.takeChanged());
        due.addAll(overview.overdue(now));
        long changesNow = observer.changes();
        if (!due.isEmpty() || changesNow != changes || isCheckDue(now)) {
            take(now, due);
            changes = changesNow;
        }
        Set<ServiceKey> explained = readSilent(now);
        if (!explained.isEmpty()) {
            overview.take(observer.now(now, endpoints), explained, findings);
        }
    }

    private boolean isCheckDue(Instant now) {
        isChecked &= !isOutdated && now.isBefore(checked.plus(TO_CHECK_AGAIN));
        return !isChecked && !now.isBefore(checked.plus(BETWEEN_CHECKS));
    }

    private void take(Instant now, Set<ServiceKey> due) {
        Observed seen = observer.now(now, endpoints);
        isChecked = !now.isBefore(checked.plus(BETWEEN_CHECKS));
        if (isChecked) {
            isOutdated = false;
            findings = inspector.findings(seen);
            checked = now;
        }
        Set<String> speakingNow = speaking(seen);
        if (changes < 0 || !speakingNow.equals(speaking)) {
            overview.takeAll(seen, findings);
        } else {
            overview.take(seen, due, findings);
        }
        speaking = speakingNow;
    }

    /** What a Service's row depends on beside itself. */
    private static Set<String> speaking(Observed seen) {
        Set<String> alive = new HashSet<>();
        seen.nodes().values().forEach(node -> alive.add(node.name() + (node.isReady() ? " ready" : "")));
        seen.speakers().values().stream().filter(one -> one.isReady()).forEach(one -> alive.add(" " + one.node()));
        alive.add(seen.knowsAnnouncements() ? " known" : "");
        Sessions.all(seen).stream()
                .filter(one -> !one.isUp())
                .forEach(one -> alive.add(one.node() + " without " + one.peer()));
        return alive;
    }

    /** Why nobody answers is mostly a matter of endpoints. Returns the Services to be explained anew: advertisements and peers may have changed too. */
    private Set<ServiceKey> readSilent(Instant now) {
        Set<ServiceKey> silent = overview.silent();
        endpoints.keySet().retainAll(silent);
        boolean areFew = areReadable && silent.size() <= READ_AT_ONCE && endpoints.size() < silent.size();
        if (silent.isEmpty() || !areFew && now.isBefore(readEndpoints.plus(BETWEEN_READINGS))) {
            return Set.of();
        }
        readEndpoints = now;
        List<ServiceKey> some = new ArrayList<>();
        silent.stream()
                .filter(one -> !endpoints.containsKey(one))
                .limit(READ_AT_ONCE)
                .forEach(some::add);
        endpoints.keySet().stream().limit(READ_AT_ONCE - some.size()).forEach(some::add);
        Map<ServiceKey, Endpoints> read = read(some);
        areReadable = !read.isEmpty();
        read.forEach((service, present) -> {
            endpoints.remove(service);
            endpoints.put(service, present);
        });
        return read.keySet();
    }

    @Override
    public void close() {
        sources.services().follow(_ -> {});
        inspector.close();
        reports.close();
    }
}
