package dev.metallbj.controller.rival;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What one container runs, as a Pod and the template of one say it. Pure.
 *
 * @param name unique in its Pod
 * @param env each with its {@code name}
 * @param ports each with its {@code name}, where it has one
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record ContainerSpec(
        String name,
        String image,
        List<String> command,
        List<String> args,
        List<Map<String, Object>> env,
        List<Map<String, Object>> ports) {

    // The deserialiser passes null for what is absent.
    ContainerSpec {
        name = Objects.requireNonNullElse(name, "");
        image = Objects.requireNonNullElse(image, "");
        command = Objects.requireNonNullElse(command, List.of());
        args = Objects.requireNonNullElse(args, List.of());
        env = Objects.requireNonNullElse(env, List.of());
        ports = Objects.requireNonNullElse(ports, List.of());
    }

    boolean hasVariable(String variable) {
        return env.stream().anyMatch(one -> variable.equals(one.get("name")));
    }

    boolean hasPort(String port) {
        return ports.stream().anyMatch(one -> port.equals(one.get("name")));
    }

    /** The value of a flag, empty without one. Go's flags take one dash or two, and the value behind an equals sign or as the next argument. */
    String flag(String flag) {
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

    /** The image without tag and digest. */
    String repository() {
        String tagged = image.split("@", 2)[0];
        return tagged.substring(0, tagged.length() - suffix(tagged).length());
    }

    /** The image's tag, empty without one. */
    String tag() {
        String suffix = suffix(image.split("@", 2)[0]);
        return suffix.isEmpty() ? "" : suffix.substring(1);
    }

    /** With its colon; the one of a registry's port is none. */
    private static String suffix(String tagged) {
        int colon = tagged.lastIndexOf(':');
        return colon > tagged.lastIndexOf('/') ? tagged.substring(colon) : "";
    }
}
