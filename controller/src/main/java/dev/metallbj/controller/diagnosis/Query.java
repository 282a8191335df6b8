package dev.metallbj.controller.diagnosis;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.render.RequestException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The parameters of a request. If a parameter is repeated, the last value counts. */
record Query(Map<String, String> parameters) {
    /** Parses an undecoded query string, which is null if the request has none. */
    static Query parse(@Nullable String raw) throws RequestException {
        Map<String, String> parameters = new HashMap<>();
        for (String parameter : raw == null ? new String[0] : raw.split("&", -1)) {
            String[] parts = parameter.split("=", 2);
            try {
                parameters.put(
                        URLDecoder.decode(parts[0], StandardCharsets.UTF_8),
                        parts.length < 2 ? "" : URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
            } catch (IllegalArgumentException e) {
                throw RequestException.malformed("invalid query string: write % as %25");
            }
        }
        return new Query(parameters);
    }

    /** Returns an empty string if the parameter is missing. */
    String get(String name) {
        return parameters.getOrDefault(name, "");
    }

    boolean has(String name) {
        return !get(name).isEmpty();
    }

    boolean is(String name, String value) {
        return get(name).equals(value);
    }

    String node() throws RequestException {
        return require("node", "worker-1");
    }

    IpAddress address() throws RequestException {
        String text = require("address", "192.0.2.1");
        return IpAddress.tryParse(text)
                .orElseThrow(() -> RequestException.malformed(
                        "\"" + text + "\" is not an IP address, such as 192.0.2.1 or 2001:db8::1"));
    }

    ServiceKey service() throws RequestException {
        String[] parts = require("service", "shop/web").split("/", 2);
        return parts.length == 2
                ? new ServiceKey(parts[0], parts[1])
                : new ServiceKey(has("namespace") ? get("namespace") : "default", parts[0]);
    }

    private String require(String name, String example) throws RequestException {
        if (!has(name)) {
            throw RequestException.malformed("missing parameter " + name + ", for example " + name + "=" + example);
        }
        return get(name);
    }
}
