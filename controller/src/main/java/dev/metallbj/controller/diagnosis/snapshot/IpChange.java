package dev.metallbj.controller.diagnosis.snapshot;

import dev.metallbj.text.EventReason;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The replacement of a Service's IPs, as the controller's Event describes it.
 *
 * @param lost the IPs that were replaced
 * @param assigned all IPs of the Service after the change
 */
public record IpChange(List<String> lost, List<String> assigned) {
    /** The reason of the Event. */
    public static final String REASON = EventReason.IP_ALLOCATED.toString();

    private static final Pattern MESSAGE = Pattern.compile("Assigned IP \\[\"([^]]+)\"]: replaces \\[\"([^]]+)\"]");

    /** Returns empty for any other Event, including the assignment of a Service's first IP. */
    public static Optional<IpChange> of(EventInfo event) {
        Matcher match = MESSAGE.matcher(event.message());
        return event.reason().equals(REASON) && match.lookingAt()
                ? Optional.of(new IpChange(split(match.group(2)), split(match.group(1))))
                : Optional.empty();
    }

    private static List<String> split(String list) {
        return List.of(list.split("\" \"", -1));
    }

    /** Returns the new IPs. A dual-stack Service may keep one of its two. */
    public List<String> gained() {
        return assigned.stream().filter(this::replacesOne).toList();
    }

    /** Returns all IPs of the Service before the change. */
    public List<String> before() {
        return Stream.concat(lost.stream(), assigned.stream().filter(ip -> !replacesOne(ip)))
                .toList();
    }

    private boolean replacesOne(String ip) {
        return lost.stream().anyMatch(old -> ServiceInfo.familyOf(old) == ServiceInfo.familyOf(ip));
    }
}
