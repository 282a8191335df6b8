package dev.metallbj.controller.service.request;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.controller.allocator.Families;
import java.util.List;

/** The IP families that a Service needs, which are those of its cluster IPs (behaviour 4.1). */
public sealed interface ClusterFamilies {
    /** The cluster IPs determine the families. */
    record Known(Families families) implements ClusterFamilies {}

    /** The cluster IPs do not determine the families, for example because they are {@code None}. */
    record Unknown(String problem) implements ClusterFamilies {}

    /**
     * Reads the cluster IPs and the policy.
     *
     * @param service must have at least one cluster IP
     */
    static ClusterFamilies of(ServiceView service) {
        return switch (ParsedAddresses.of(service.clusterIps())) {
            case ParsedAddresses.Malformed bad -> new Unknown(bad.problem());
            case ParsedAddresses.Parsed(List<IpAddress> ips)
            when ips.size() == 1 -> new Known(Families.only(ips.getFirst().family()));
            case ParsedAddresses.Parsed(List<IpAddress> ips) ->
                new Known(dual(service, ips.getFirst().family()));
        };
    }

    private static Families dual(ServiceView service, IpFamily firstClusterIp) {
        return switch (service.ipFamilyPolicy()) {
            case "PreferDualStack" ->
                Families.preferDual(
                        service.ipFamilies().isEmpty()
                                ? firstClusterIp
                                : service.ipFamilies().getFirst());
            case "RequireDualStack" -> Families.DUAL;
            default -> Families.DUAL_BUT_SINGLE_STACK;
        };
    }
}
