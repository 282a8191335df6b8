package dev.metallbj.controller.bootstrap.values;

import java.util.Arrays;
import java.util.Optional;

/** The kinds that the chart values can contain. Pools come first, because advertisements refer to them. */
enum ObjectKind {
    POOL("IPAddressPool", "ipaddresspools"),
    ADVERTISEMENT("L2Advertisement", "l2advertisements");

    static final String API_VERSION = "metallb.io/v1beta1";

    private final String text;
    private final String plural;

    ObjectKind(String text, String plural) {
        this.text = text;
        this.plural = plural;
    }

    /** Returns the value of the {@code kind} field. */
    String text() {
        return text;
    }

    /** Returns the resource name used in API paths. */
    String plural() {
        return plural;
    }

    /** Parses the value of a {@code kind} field. Returns empty for an unsupported kind. */
    static Optional<ObjectKind> of(String text) {
        return Arrays.stream(values()).filter(kind -> kind.text.equals(text)).findFirst();
    }
}
