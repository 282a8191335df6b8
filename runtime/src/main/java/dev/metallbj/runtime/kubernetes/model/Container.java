package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * A container of a Pod.
 *
 * @param name unique within the Pod
 * @param image the image reference, with registry and tag
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Container(String name, String image) {

    // Replaces null, which the deserializer passes for absent fields.
    public Container {
        name = Compact.text(name);
        image = Compact.text(image);
    }
}
