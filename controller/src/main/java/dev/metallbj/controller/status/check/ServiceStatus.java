package dev.metallbj.controller.status.check;

import dev.metallbj.controller.status.problem.Cause;
import dev.metallbj.controller.status.problem.Level;
import dev.metallbj.controller.status.problem.Problem;
import dev.metallbj.controller.status.snapshot.BgpState.Route;
import dev.metallbj.controller.status.snapshot.OnDemandState.Announcement;
import dev.metallbj.controller.status.snapshot.ServiceInfo;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The diagnosed state of one Service.
 *
 * @param announcement the layer 2 announcement of a live node
 * @param routes the BGP routes of live nodes, each with only the peers whose session is up
 * @param causes the faults that affect the Service
 * @param isBlocked whether the first cause is the reason why the Service is pending or not announced
 */
public record ServiceStatus(
        ServiceInfo service,
        State state,
        Optional<Announcement> announcement,
        List<Route> routes,
        List<Cause> causes,
        boolean isBlocked) {
    /** Whether the Service has an IP and is announced. The lowercase names are JSON values. */
    public enum State {
        ANNOUNCED("Announced"),
        WAITING("Pending"),
        SILENT("NotAnnounced"),
        /** The statuses cannot be read, or a speaker has yet to write one. */
        UNKNOWN("Unknown");

        private final String label;

        State(String label) {
            this.label = label;
        }

        /** Returns the word that tables show. */
        public String label() {
            return label;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Level level() {
        Level level = state == State.ANNOUNCED ? Level.OK : Level.UNKNOWN;
        for (Cause cause : causes) {
            level = level.worse(cause.level());
        }
        return level;
    }

    public boolean has(Problem problem) {
        return causes.stream().anyMatch(cause -> cause.id().equals(problem.id()));
    }

    /** Returns the node that announces the Service in layer 2 mode, or an empty string. */
    public String node() {
        return announcement.map(Announcement::node).orElse("");
    }

    public List<String> routingNodes() {
        return routes.isEmpty() ? List.of() : routes.stream().map(Route::node).toList();
    }

    /** Returns whether the node announces the Service, with either protocol. */
    public boolean isOn(String name) {
        return node().equals(name) || routingNodes().contains(name);
    }
}
