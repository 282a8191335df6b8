package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * The status of a Pod.
 *
 * @param phase {@code Pending}, {@code Running}, {@code Succeeded}, {@code Failed} or {@code Unknown}, or empty if
 *     unset
 * @param podIP the first of {@code podIPs}, or empty if unset
 * @param podIPs one IP per family
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PodStatus(String phase, String podIP, List<PodIP> podIPs) {

    /** The status with no fields set. */
    public static final PodStatus EMPTY = new PodStatus("", "", List.of());

    // Replaces null, which the deserializer passes for absent fields.
    public PodStatus {
        phase = Compact.text(phase);
        podIP = Compact.text(podIP);
        podIPs = Compact.list(podIPs);
    }
}
