package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * An address of a Node.
 *
 * @param type {@code InternalIP}, {@code ExternalIP} or {@code Hostname}
 * @param address an IP address or a name
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record NodeAddress(String type, String address) {

    // Replaces null, which the deserializer passes for absent fields.
    public NodeAddress {
        type = Compact.text(type);
        address = Compact.text(address);
    }
}
