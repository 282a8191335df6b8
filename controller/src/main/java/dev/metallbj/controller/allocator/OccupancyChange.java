package dev.metallbj.controller.allocator;

import dev.metallbj.config.IpAddress;
import java.util.List;
import java.util.Map;

/**
 * How a new revision or the deletion of a Service affects other Services. Immutable and thread-safe.
 *
 * @param released the IPs that it has left, or on which its ports or sharing key have changed, each with the name of its
 *     pool or an empty string
 * @param conflicting the Services that cannot share the IPs in its new status
 */
public record OccupancyChange(ServiceKey service, Map<IpAddress, String> released, List<ServiceKey> conflicting) {}
