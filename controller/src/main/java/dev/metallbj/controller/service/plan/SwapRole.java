package dev.metallbj.controller.service.plan;

import dev.metallbj.config.IpAddress;
import java.util.List;

/**
 * What a swap requires of one Service; see {@link SwapCoordinator}. Immutable and thread-safe.
 *
 * @param reserved the IPs that it will get, which no other Service may take in the meantime
 * @param releasesFirst whether it releases its IPs although its request cannot be met yet
 */
public record SwapRole(List<IpAddress> reserved, boolean releasesFirst) {
    /** The role of a Service that is in no swap. */
    public static final SwapRole NONE = new SwapRole(List.of(), false);
}
