package dev.metallbj.controller.diagnosis.row;

import dev.metallbj.controller.diagnosis.check.ServiceStatus;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.snapshot.BgpState;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A Service, as the views show it.
 *
 * @param name {@code namespace/name}
 * @param node the announcing node in layer 2 mode, or an empty string
 * @param links the interfaces on which it announces; empty means all
 * @param routedBy the nodes whose BGP route reaches a router
 * @param text the most important cause, if there is a problem
 * @param problems the IDs of the problems that affect the Service
 * @param notes the IDs of the notes about the Service
 * @param unannounced the IPs that neither protocol announces
 */
public record ServiceRow(
        String name,
        Level level,
        ServiceStatus.State state,
        List<String> addresses,
        String pool,
        String node,
        List<String> links,
        Optional<Instant> since,
        String home,
        List<String> routedBy,
        String text,
        String remedy,
        String status,
        Instant created,
        List<String> peers,
        List<String> ports,
        List<String> problems,
        List<String> notes,
        List<String> unannounced) {

    public static ServiceRow of(ServiceStatus status) {
        ServiceInfo service = status.service();
        Optional<Cause> cause = status.causes().stream()
                .filter(one -> status.isBlocked() || one.level() == status.level())
                .findFirst();

        return new ServiceRow(
                service.name(),
                status.level(),
                status.state(),
                service.addresses(),
                service.pool(),
                status.node(),
                status.announcement().map(OnDemandState.Announcement::links).orElse(List.of()),
                status.announcement().map(OnDemandState.Announcement::since),
                service.homeNode(),
                status.routingNodes(),
                cause.map(Cause::text).orElse(""),
                cause.map(Cause::remedy).orElse(""),
                status.label(),
                service.created(),
                BgpState.Route.peersOf(status.routes().stream()),
                service.ports(),
                ids(status, false),
                ids(status, true),
                status.unannounced());
    }

    private static List<String> ids(ServiceStatus status, boolean ofNotes) {
        return status.causes().isEmpty()
                ? List.of()
                : List.copyOf(status.causes().stream()
                        .filter(cause -> (cause.level() == Level.NOTE) == ofNotes)
                        .filter(cause -> cause.code() != ProblemCode.STATUS_UNKNOWN) // A grace period is no problem.
                        .map(Cause::id)
                        .distinct()
                        .toList());
    }

    /** Returns the interfaces for display. */
    public String describeLinks() {
        return links.isEmpty() && !node.isEmpty() ? "all" : String.join(",", links);
    }
}
