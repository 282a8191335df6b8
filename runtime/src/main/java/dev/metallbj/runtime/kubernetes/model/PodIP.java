package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/** An IP address of a Pod. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PodIP(String ip) {

    // Replaces null, which the deserializer passes for absent fields.
    public PodIP {
        ip = Compact.text(ip);
    }
}
