package dev.metallbj.controller.diagnosis.snapshot;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.bootstrap.migration.MigrationState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The part of a snapshot that is read only while the status page or the plugin is in use.
 *
 * @param isWatched false if none of it was read, as for the metric
 * @param announcements the ServiceL2Statuses of each Service; there are several during a move
 * @param endpoints returns the endpoints of a Service, or empty if they are unknown
 * @param events the speakers' recent Events, newest first
 * @param gaps the data that is missing from the snapshot
 */
public record OnDemandState(
        boolean isWatched,
        Map<ServiceKey, List<Announcement>> announcements,
        Function<ServiceKey, Optional<EndpointInfo>> endpoints,
        BgpState bgp,
        List<EventInfo> events,
        Polled polled,
        List<DataGap> gaps) {
    public static final OnDemandState NOT_WATCHED = new OnDemandState(
            false, Map.of(), _ -> Optional.empty(), BgpState.NONE, List.of(), Polled.NOTHING, List.of());

    /**
     * A ServiceL2Status.
     *
     * @param links the interface names; empty means all interfaces
     */
    public record Announcement(String node, List<String> links, Instant since) {}

    /**
     * The facts that are polled, not watched.
     *
     * @param otherControllers a description of each conflicting controller, by name
     * @param webhookError why the API server cannot verify the webhook's certificate
     */
    public record Polled(
            Optional<DaemonSetInfo> daemonSet,
            Map<String, String> otherControllers,
            Optional<String> webhookError,
            MigrationState migration,
            List<DataGap> gaps) {
        public static final Polled NOTHING =
                new Polled(Optional.empty(), Map.of(), Optional.empty(), MigrationState.COMPLETE, List.of());
    }

    /** The speaker DaemonSet, with the desired and the current number of Pods. */
    public record DaemonSetInfo(String name, int desired, int current) {}

    /** Returns whether this data was read completely. */
    public boolean knows(DataGap.Topic topic) {
        return isWatched && gaps.stream().noneMatch(gap -> gap.topic() == topic);
    }
}
