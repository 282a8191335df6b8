package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/** The status of one port of an ingress entry. The error is empty if there is none. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record IngressPort(int port, String protocol, String error) {

    // Replaces null, which the deserializer passes for absent fields.
    public IngressPort {
        protocol = Compact.text(protocol);
        error = Compact.text(error);
    }
}
