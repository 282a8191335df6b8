package dev.metallbj.runtime.report;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Describes how a Service moved to its announcing node, in the annotations of the {@code nodeAssigned} Event (behaviour
 * 4.10). The Event itself has the Service, the node and the time. An {@code announceFailed} Event describes the move
 * to no node in the same way, without a cause. Pure.
 *
 * @param from the previous node, or empty if there was none or it is unknown
 * @param silent how long no node replied, in whole milliseconds; zero for a handover without a gap, and empty if it is
 *     unknown
 */
public record Move(Optional<String> from, Cause cause, Optional<Duration> silent) {
    private static final String FROM = "metallb.io/moved-from";
    private static final String CAUSE = "metallb.io/move-cause";
    private static final String SILENT = "metallb.io/silent-millis";

    /** The reason for a move. The annotation has the name in lower case. */
    public enum Cause {
        /** The Service or its IPs have not been announced before. */
        NEW,
        /** This node's speaker has started, and the previous node is unknown. */
        START,
        /** The previous node has failed. */
        FAILOVER,
        /** The previous node's speaker has stopped, as in a drain, or that node is no longer eligible. */
        DRAIN,
        /** The Service has returned to its home node. */
        RETURN,
        /** A user has requested this node. */
        ASKED,
        /** Another election input has changed, such as a label or the endpoints. Unknown causes also map to this. */
        RULES
    }

    /** Returns the annotations for the Event. */
    public Map<String, String> annotations() {
        Map<String, String> all = new LinkedHashMap<>();
        from.ifPresent(node -> all.put(FROM, node));
        all.put(CAUSE, cause.name().toLowerCase(Locale.ROOT));
        silent.ifPresent(time -> all.put(SILENT, Long.toString(time.toMillis())));
        return all;
    }

    /**
     * Returns the annotations for the Event of a Service that no node announces.
     *
     * @param from the node that announced it last; empty if none is known
     * @param silent how long ago that node stopped; zero if that is unknown
     */
    public static Map<String, String> withdrawalAnnotations(String from, Duration silent) {
        return from.isEmpty() ? Map.of() : Map.of(FROM, from, SILENT, Long.toString(silent.toMillis()));
    }

    /** Parses an Event's annotations. Returns empty for the Events of MetalLB and earlier versions, which have none. */
    public static Optional<Move> of(Map<String, String> annotations) {
        if (!annotations.containsKey(CAUSE) && !annotations.containsKey(FROM)) {
            return Optional.empty();
        }
        return Optional.of(new Move(
                Optional.ofNullable(annotations.get(FROM)),
                cause(annotations.getOrDefault(CAUSE, "")),
                Optional.ofNullable(annotations.get(SILENT)).map(text -> Duration.ofMillis(millis(text)))));
    }

    private static Cause cause(String text) {
        for (Cause candidate : Cause.values()) {
            if (candidate.name().toLowerCase(Locale.ROOT).equals(text)) {
                return candidate;
            }
        }
        return Cause.RULES;
    }

    /** Accepts any string, because users can edit Events. */
    private static long millis(String text) {
        try {
            return Math.max(0, Long.parseLong(text));
        } catch (NumberFormatException _) {
            return 0;
        }
    }
}
