package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The status of a Pod.
 *
 * @param phase {@code Pending}, {@code Running}, {@code Succeeded}, {@code Failed} or {@code Unknown}, or empty if
 *     unset
 * @param hostIPs the node's addresses as its kubelet knows them, one per family; only the first before Kubernetes 1.29
 * @param podIP the first of {@code podIPs}, or empty if unset
 * @param podIPs one IP per family
 * @param ready whether the Ready condition is true
 * @param readySince the last transition time of the Ready condition, or empty if unset
 * @param waitingReason the reason of the first waiting container, such as {@code CrashLoopBackOff}, or empty
 * @param crashReason why a container last crashed, such as {@code OOMKilled}, or empty; it remains after the restart
 * @param containerStates {@code waiting}, {@code running} or {@code terminated}, by container name
 * @param restarts the sum of the containers' restart counts
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PodStatus(
        String phase,
        List<PodIP> hostIPs,
        String podIP,
        List<PodIP> podIPs,
        boolean ready,
        String readySince,
        String waitingReason,
        String crashReason,
        Map<String, String> containerStates,
        int restarts) {
    /** The status with no fields set. */
    public static final PodStatus EMPTY = new PodStatus("", List.of(), "", List.of(), false, "", "", "", Map.of(), 0);

    @JsonCreator
    static PodStatus parse(
            @JsonProperty("phase") String phase,
            @JsonProperty("hostIP") String hostIP,
            @JsonProperty("hostIPs") List<PodIP> hostIPs,
            @JsonProperty("podIP") String podIP,
            @JsonProperty("podIPs") List<PodIP> podIPs,
            @JsonProperty("conditions") List<Condition> conditions,
            @JsonProperty("containerStatuses") List<ContainerStatus> containers) {
        // Compact replaces null, which the deserializer passes for absent fields.
        Optional<Condition> ready = Compact.list(conditions).stream()
                .filter(condition -> condition.type().equals("Ready"))
                .findFirst();
        return new PodStatus(
                Compact.text(phase),
                Compact.list(hostIPs).isEmpty() && !Compact.text(hostIP).isEmpty()
                        ? List.of(new PodIP(hostIP))
                        : Compact.list(hostIPs),
                Compact.text(podIP),
                Compact.list(podIPs),
                ready.filter(condition -> condition.status().equals("True")).isPresent(),
                ready.map(Condition::lastTransitionTime).orElse(""),
                Compact.list(containers).stream()
                        .flatMap(container -> container.waitingReason().stream())
                        .findFirst()
                        .orElse(""),
                Compact.list(containers).stream()
                        .flatMap(container -> container.crashReason().stream())
                        .findFirst()
                        .orElse(""),
                Compact.shared(Compact.list(containers).stream()
                        .collect(Collectors.toUnmodifiableMap(
                                container -> Compact.text(container.name()),
                                ContainerStatus::stateName,
                                (first, _) -> first))),
                Compact.list(containers).stream()
                        .mapToInt(ContainerStatus::restartCount)
                        .sum());
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record ContainerStatus(
            @Nullable String name,
            int restartCount,
            @Nullable Map<String, ContainerState> state,
            @Nullable Map<String, ContainerState> lastState) {
        /** The state has one key, or none before the kubelet has reported it. */
        String stateName() {
            return state == null ? "" : state.keySet().stream().findFirst().orElse("");
        }

        Optional<String> waitingReason() {
            return Optional.ofNullable(state)
                    .map(states -> states.get("waiting"))
                    .map(ContainerState::reason);
        }

        /** A clean exit has the reason Completed, and a reboot of the node has the reason Unknown. */
        Optional<String> crashReason() {
            return terminated(state)
                    .or(() -> terminated(lastState))
                    .map(ContainerState::reason)
                    .filter(reason -> !reason.equals("Completed") && !reason.endsWith("Unknown"));
        }

        private static Optional<ContainerState> terminated(@Nullable Map<String, ContainerState> states) {
            return Optional.ofNullable(states).map(known -> known.get("terminated"));
        }
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record ContainerState(@Nullable String reason) {}

    /** An IP address of a Pod or of its node. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record PodIP(String ip) {

        // Replaces null, which the deserializer passes for absent fields.
        public PodIP {
            ip = Compact.text(ip);
        }
    }
}
