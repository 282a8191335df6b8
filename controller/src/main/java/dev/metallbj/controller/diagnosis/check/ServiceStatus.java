package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.Problem;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Route;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState.Announcement;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.text.ProblemFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The diagnosed state of one Service.
 *
 * @param announcement the layer 2 announcement of a live node
 * @param routes the BGP routes of live nodes, each with only the peers whose session is up
 * @param unannounced the IPs that neither protocol announces
 * @param causes the faults that affect the Service, and the notes about it
 * @param isBlocked whether the first cause is the reason why the Service is pending or not announced
 */
public record ServiceStatus(
        ServiceInfo service,
        State state,
        Optional<Announcement> announcement,
        List<Route> routes,
        List<String> unannounced,
        List<Cause> causes,
        boolean isBlocked) {
    /** Whether the Service has IPs and all are announced. The lowercase names are JSON values. */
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
            level = cause.level() == Level.NOTE ? level : level.worse(cause.level());
        }
        return isIdle() && level == Level.UNKNOWN ? Level.NOTE : level;
    }

    /** Returns whether the Service is not announced because it has no Pods, which is usually intended. */
    public boolean isIdle() {
        return isBlocked && causes.getFirst().level() == Level.NOTE;
    }

    /** Returns whether only one of the Service's two IPs is announced. */
    public boolean isPartlyAnnounced() {
        return !unannounced.isEmpty()
                && unannounced.size() < service.addresses().size();
    }

    /** Returns the word that tables show. */
    public String label() {
        return state == State.SILENT && isPartlyAnnounced() ? "PartlyAnnounced" : state.label();
    }

    /** Returns the IPs that at least one protocol announces. */
    public List<String> announced() {
        return unannounced.isEmpty()
                ? service.addresses()
                : service.addresses().stream()
                        .filter(ip -> !unannounced.contains(ip))
                        .toList();
    }

    /** Returns the status as far as it concerns one of the Service's IPs. */
    public ServiceStatus of(IpAddress ip) {
        if (unannounced.stream().anyMatch(other -> ServiceInfo.familyOf(other) == ip.family())) {
            return new ServiceStatus(
                    service,
                    state,
                    Optional.empty(),
                    List.of(),
                    service.addresses(),
                    causesOfUnannounced(ip),
                    isBlocked);
        }
        List<Cause> rest = causes.stream()
                .skip(isBlocked ? 1 : 0)
                .filter(cause -> !isOfOtherIp(cause, ip))
                .toList();
        return new ServiceStatus(service, State.ANNOUNCED, announcement, routes, List.of(), rest, false);
    }

    private List<Cause> causesOfUnannounced(IpAddress ip) {
        List<Cause> own = new ArrayList<>(causes);
        own.removeIf(cause -> isOfOtherIp(cause, ip));
        if (!isBlocked) {
            return own;
        }
        // The reason must stay first. If neither IP is announced, the checks may have explained only the other one.
        Level level = causes.getFirst().level();
        own.sort(Comparator.comparing(cause -> cause.level() != level));
        return !own.isEmpty() && own.getFirst().level() == level ? own : causes;
    }

    /** Returns whether the cause's value is the Service's other IP, or that IP's family. */
    private boolean isOfOtherIp(Cause cause, IpAddress ip) {
        return service.ips().stream()
                .filter(other -> other.family() != ip.family())
                .flatMap(other -> Stream.of(
                        other.toString(),
                        other.family().toString(),
                        ProblemFormats.formatPoolFamily(service.pool(), !other.isV4())))
                .anyMatch(cause.value()::equals);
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
