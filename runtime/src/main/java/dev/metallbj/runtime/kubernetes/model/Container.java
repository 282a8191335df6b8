package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a container that identify what it runs.
 *
 * @param name unique within the Pod
 * @param image the image reference, with registry and tag
 * @param env the environment variables, without their values
 * @param ports the names of the ports, which may be empty
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Container(
        String name, String image, List<String> command, List<String> args, List<Variable> env, List<Named> ports) {

    // Replaces null, which the deserializer passes for absent fields.
    public Container {
        name = Compact.text(name);
        image = Compact.text(image);
        command = Compact.list(command);
        args = Compact.list(args);
        env = Compact.list(env);
        ports = Compact.list(ports);
    }

    /**
     * An environment variable.
     *
     * @param fieldPath the field of the Pod from which the kubelet sets it, such as {@code status.podIP}, or empty
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Variable(String name, String fieldPath) {
        @JsonCreator
        static Variable parse(@JsonProperty("name") String name, @JsonProperty("valueFrom") @Nullable Source source) {
            FieldRef field = source == null ? null : source.fieldRef();
            return new Variable(Compact.text(name), field == null ? "" : Compact.text(field.fieldPath()));
        }
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Source(@Nullable FieldRef fieldRef) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record FieldRef(String fieldPath) {}

    /** A port. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Named(String name) {
        public Named {
            name = Compact.text(name);
        }
    }

    /** Returns whether the container sets this environment variable. */
    public boolean hasVariable(String variable) {
        return env.stream().anyMatch(each -> each.name().equals(variable));
    }

    /** Returns whether a flag gets its value from the Pod's status, through this environment variable. */
    public boolean readsFromStatus(String flag, String variable) {
        return flag(flag).isEmpty()
                && env.stream()
                        .filter(each -> each.name().equals(variable))
                        .reduce((_, later) -> later)
                        .filter(each -> each.fieldPath().startsWith("status."))
                        .isPresent();
    }

    /** Returns whether the container has a port of this name. */
    public boolean hasPort(String port) {
        return ports.contains(new Named(port));
    }

    /**
     * Returns whether this is a speaker or controller container of MetalLB's chart or manifests. Each of this project's
     * has the namespace in its environment or a named probe port.
     */
    public boolean runsMetalLb() {
        return (hasVariable("METALLB_NODE_NAME") || hasVariable("METALLB_DEPLOYMENT"))
                && !hasVariable("METALLB_NAMESPACE")
                && !hasPort("health");
    }

    /**
     * Returns a flag's value, or an empty string. As in Go, a flag has one or two dashes, and its value follows an
     * equals sign or is the next argument.
     */
    public String flag(String flag) {
        List<String> arguments = new ArrayList<>(command);
        arguments.addAll(args);
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i).replaceFirst("^--?", "");
            if (argument.startsWith(flag + "=")) {
                return argument.substring(flag.length() + 1);
            }
            if (argument.equals(flag) && i + 1 < arguments.size()) {
                return arguments.get(i + 1);
            }
        }
        return "";
    }

    /** Returns the image without its tag and digest. */
    public String repository() {
        String tagged = image.split("@", 2)[0];
        return tagged.substring(0, tagged.length() - suffix(tagged).length());
    }

    /** Returns the image's tag, or an empty string. */
    public String tag() {
        String suffix = suffix(image.split("@", 2)[0]);
        return suffix.isEmpty() ? "" : suffix.substring(1);
    }

    /** Returns the tag with its colon. A colon before the last slash belongs to the registry's port. */
    private static String suffix(String tagged) {
        int colon = tagged.lastIndexOf(':');
        return colon > tagged.lastIndexOf('/') ? tagged.substring(colon) : "";
    }
}
