package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * A port of a Service.
 *
 * @param name may be empty if the Service has only one port
 * @param protocol {@code TCP}, {@code UDP} or {@code SCTP}
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ServicePort(String name, String protocol, int port) {

    // Replaces null, which the deserializer passes for absent fields.
    public ServicePort {
        name = Compact.text(name);
        protocol = Compact.text(protocol);
    }
}
