package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Optional;

/**
 * The status of a Service.
 *
 * @param conditions this project's conditions, without their times and without the message of a successful assignment.
 *     Other conditions are dropped here, but stay in the cluster because every write is a patch.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ServiceStatus(LoadBalancerStatus loadBalancer, List<Condition> conditions) {

    /** The type of the condition that reports whether the Service has its IPs, and if not, why. */
    public static final String ASSIGNED = "metallb.io/Assigned";

    /** The type of the condition whose message is the home node, as {@code NODE@REVISION}. */
    public static final String HOME = "metallb.io/Home";

    /** The type of the condition whose message lists the current and previous IPs, newest first. */
    public static final String ADDRESS_HISTORY = "metallb.io/AddressHistory";

    /** The status with no fields set. */
    public static final ServiceStatus EMPTY = new ServiceStatus(LoadBalancerStatus.EMPTY, List.of());

    // Replaces null, which the deserializer passes for absent fields.
    public ServiceStatus {
        loadBalancer = Compact.balancer(loadBalancer);
        conditions = Compact.serviceConditions(conditions);
    }

    /** Returns the {@value #ASSIGNED} condition. */
    public Optional<Condition> assigned() {
        return condition(ASSIGNED);
    }

    Optional<String> message(String type) {
        return condition(type).map(Condition::message);
    }

    private Optional<Condition> condition(String type) {
        for (Condition condition : conditions) {
            if (condition.type().equals(type)) {
                return Optional.of(condition);
            }
        }
        return Optional.empty();
    }

    /**
     * The load balancer IPs of a Service.
     *
     * @param ingress in the stored order; the election uses the first entry
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record LoadBalancerStatus(List<LoadBalancerIngress> ingress) {

        /** The status without IPs. */
        public static final LoadBalancerStatus EMPTY = new LoadBalancerStatus(List.of());

        // Replaces null, which the deserializer passes for absent fields.
        public LoadBalancerStatus {
            ingress = Compact.list(ingress);
        }
    }
}
