package dev.metallbj.speaker.bgp;

import dev.metallbj.config.bgp.Peer;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.report.NodeReport.Problem;
import dev.metallbj.runtime.report.NodeReport.Severity;
import dev.metallbj.speaker.bgp.peering.PeerListener;
import dev.metallbj.speaker.bgp.peering.PeerStatus;
import dev.metallbj.speaker.bgp.state.Effect;
import dev.metallbj.speaker.bgp.state.SessionState;
import dev.metallbj.speaker.bgp.state.SessionWarning;
import dev.metallbj.speaker.status.BgpStatuses;
import dev.metallbj.speaker.status.ProblemSource;
import dev.metallbj.speaker.status.StatusReporter;
import dev.metallbj.text.EventReason;
import dev.metallbj.text.ProblemFormats;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Reports sessions in the log, Events on the BGPPeer, BGPSessionState objects and node problems. It is called on the
 * session loop and does its work on the {@code bgp-routes} thread.
 */
final class SessionReporter implements PeerListener {
    private static final Logger LOG = LoggerFactory.getLogger(SessionReporter.class);

    private record TrackedSession(PeerStatus status, Instant since) {}

    private final String node;
    private final Executor thread;
    private final BgpCaches caches;
    private final EventRecorder events;
    private final BgpStatuses statuses;
    private final StatusReporter reports;
    private final Runnable onChange;
    private final Map<String, TrackedSession> sessions = new HashMap<>();

    SessionReporter(
            String node,
            Executor thread,
            BgpCaches caches,
            EventRecorder events,
            BgpStatuses statuses,
            StatusReporter reports,
            Runnable onChange) {
        this.node = node;
        this.thread = thread;
        this.caches = caches;
        this.events = events;
        this.statuses = statuses;
        this.reports = reports;
        this.onChange = onChange;
    }

    /** Returns whether the first connection attempt has succeeded or failed. */
    boolean wasAttempted(Peer peer) {
        TrackedSession tracked = sessions.get(peer.name());
        return tracked != null
                && (tracked.status().isUp() || !tracked.status().reason().isEmpty());
    }

    /** Returns whether the session is down for a known reason. It has none during the first connection attempt. */
    boolean hasFailed(Peer peer) {
        TrackedSession tracked = sessions.get(peer.name());
        return tracked != null
                && !tracked.status().isUp()
                && !tracked.status().reason().isEmpty();
    }

    @Override
    public void changed(PeerStatus status) {
        thread.execute(() -> {
            Peer peer = status.peer();
            TrackedSession before = sessions.get(peer.name());
            if (before == null) {
                withPeerKeys(peer, LOG.atInfo().addKeyValue("event", LogEvent.PEER_ADDED))
                        .log("BGP peer added, connecting");
            }
            if (before == null
                    || before.status().state() != status.state()
                    || before.status().bfdUp() != status.bfdUp()) {
                withPeerKeys(peer, LOG.atDebug().addKeyValue("event", LogEvent.SESSION_STATE))
                        .addKeyValue(
                                "from",
                                (before == null
                                                ? SessionState.IDLE
                                                : before.status().state())
                                        .toString())
                        .addKeyValue("to", status.state().toString())
                        .addKeyValue("bfdUp", status.bfdUp())
                        .addKeyValue("reason", status.reason())
                        .log("the state of the BGP or BFD session changed");
            }
            if (status.isUp() && (before == null || before.status().announced() != status.announced())) {
                withPeerKeys(peer, LOG.atInfo().addKeyValue("event", LogEvent.UPDATED_ADVERTISEMENTS))
                        .addKeyValue("numAds", status.announced())
                        .log("routes sent to the BGP peer");
            }
            Instant since = before != null && before.status().isUp() == status.isUp()
                    ? before.since()
                    : Instant.now().truncatedTo(ChronoUnit.SECONDS);
            sessions.put(peer.name(), new TrackedSession(status, since));
            // Report Active throughout the retries. Otherwise, every attempt would cause more writes.
            SessionState state = status.reason().isEmpty() ? status.state() : SessionState.ACTIVE;
            statuses.putSession(new BgpStatuses.SessionSummary(
                    peer, state.toString(), status.bfdUp(), status.announced(), since, status.reason()));
            reportWarnings(peer, before == null ? List.of() : before.status().warnings(), status.warnings());
            onChange.run();
        });
    }

    @Override
    public void report(Peer peer, Effect.Report report) {
        String text = report.text();
        thread.execute(() -> {
            switch (report.kind()) {
                case UP ->
                    emit(
                            peer,
                            LOG.atInfo().addKeyValue("event", LogEvent.SESSION_UP),
                            EventRecorder.Type.NORMAL,
                            EventReason.SESSION_UP,
                            "is up: " + text);
                case ENDED ->
                    emit(
                            peer,
                            LOG.atInfo().addKeyValue("event", LogEvent.SESSION_DOWN),
                            EventRecorder.Type.NORMAL,
                            EventReason.SESSION_DOWN,
                            "was closed: " + text);
                case DOWN ->
                    emit(
                            peer,
                            LOG.atWarn().addKeyValue("event", LogEvent.SESSION_DOWN),
                            EventRecorder.Type.WARNING,
                            EventReason.SESSION_DOWN,
                            "is down: " + text);
                case REFUSED ->
                    emit(
                            peer,
                            LOG.atWarn().addKeyValue("event", LogEvent.SESSION_REFUSED),
                            EventRecorder.Type.WARNING,
                            EventReason.SESSION_REFUSED,
                            "cannot be established: " + text);
                case EXISTS ->
                    emit(
                            peer,
                            LOG.atWarn().addKeyValue("event", LogEvent.SESSION_EXISTS),
                            EventRecorder.Type.WARNING,
                            EventReason.SESSION_EXISTS,
                            "was not started: " + text);

                case NOTIFICATION ->
                    withPeerKeys(peer, LOG.atInfo().addKeyValue("event", LogEvent.PEER_NOTIFICATION))
                            .addKeyValue("code", text)
                            .log("the BGP peer sent a NOTIFICATION");
            }
        });
    }

    @Override
    public void removed(Peer peer) {
        thread.execute(() -> {
            sessions.remove(peer.name());
            publishWarnings();
            statuses.removeSession(peer.name());
            withPeerKeys(peer, LOG.atInfo().addKeyValue("event", LogEvent.PEER_REMOVED))
                    .log("BGP peer removed");
        });
    }

    /** Emits an Event for each new warning, and updates the node's problems. */
    private void reportWarnings(Peer peer, List<SessionWarning> before, List<SessionWarning> now) {
        for (SessionWarning warning : now) {
            if (!before.contains(warning)) {
                emit(
                        peer,
                        LOG.atWarn().addKeyValue("event", LogEvent.SESSION_DEGRADED),
                        EventRecorder.Type.WARNING,
                        warning.reason(),
                        "is degraded: " + warning.text() + ": " + warning.remedy());
            }
        }
        if (!now.equals(before)) {
            publishWarnings();
        }
    }

    private void publishWarnings() {
        List<Problem> problems = new ArrayList<>();
        // A ConfigurationState holds one problem for each kind and subject.
        sessions.forEach((peer, tracked) -> tracked.status().warnings().stream()
                .collect(Collectors.groupingBy(SessionWarning::reason))
                .forEach((reason, warnings) -> problems.add(new Problem(
                        Severity.WARNING,
                        reason.toString(),
                        ProblemFormats.formatPeer(peer),
                        warnings.stream().map(SessionWarning::text).collect(Collectors.joining("; ")),
                        capitalize(warnings.stream().map(SessionWarning::remedy).collect(Collectors.joining("; ")))))));
        reports.problems(ProblemSource.BGP_SESSIONS, problems);
    }

    /** Turns a clause into a sentence, which is the form that the remedy of a node problem has. */
    static String capitalize(String clause) {
        return Character.toUpperCase(clause.charAt(0)) + clause.substring(1);
    }

    private void emit(Peer peer, LoggingEventBuilder line, EventRecorder.Type type, EventReason reason, String what) {
        String message = "the BGP session of node \"" + node + "\" " + what;
        withPeerKeys(peer, line).log(message);
        caches.peer(peer.name()).ifPresent(object -> events.record(object, type, reason, message));
    }

    private static LoggingEventBuilder withPeerKeys(Peer peer, LoggingEventBuilder line) {
        return line.addKeyValue("peer", peer.transport().toString()).addKeyValue("name", peer.name());
    }
}
