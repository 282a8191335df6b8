package dev.metallbj.controller.bootstrap.conflict;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The fields of a container that identify what it runs. Pure.
 *
 * @param env the environment variables, of which only {@code name} is used
 * @param ports the ports, of which only the optional {@code name} is used
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record ContainerSpec(
        String name,
        String image,
        List<String> command,
        List<String> args,
        List<Map<String, Object>> env,
        List<Map<String, Object>> ports) {

    // Jackson passes null for absent fields.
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

    /**
     * Returns a flag's value, or an empty string. As in Go, a flag has one or two dashes, and its value follows an
     * equals sign or is the next argument.
     */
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

    /** Returns the image without its tag and digest. */
    String repository() {
        String tagged = image.split("@", 2)[0];
        return tagged.substring(0, tagged.length() - suffix(tagged).length());
    }

    /** Returns the image's tag, or an empty string. */
    String tag() {
        String suffix = suffix(image.split("@", 2)[0]);
        return suffix.isEmpty() ? "" : suffix.substring(1);
    }

    /** Returns the tag with its colon. A colon before the last slash belongs to the registry's port. */
    private static String suffix(String tagged) {
        int colon = tagged.lastIndexOf(':');
        return colon > tagged.lastIndexOf('/') ? tagged.substring(colon) : "";
    }
}
