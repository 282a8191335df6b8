package dev.metallbj.controller.diagnosis.render;

import dev.metallbj.controller.diagnosis.problem.Phrases;
import java.util.Collection;

/** A request that is malformed, or that names an object which does not exist. The message is one line, for the user. */
public final class RequestException extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean isNotFound;

    private RequestException(String message, boolean isNotFound) {
        super(message);
        this.isNotFound = isNotFound;
    }

    public static RequestException malformed(String message) {
        return new RequestException(message, false);
    }

    public static RequestException notFound(String message) {
        return new RequestException(message, true);
    }

    /** Throws an exception that lists the existing names, unless the name is among them. */
    static void require(String kind, String name, Collection<String> existing) throws RequestException {
        if (!existing.contains(name)) {
            String others = existing.isEmpty() ? "" : "; the " + kind + "s are " + Phrases.and(existing);
            throw notFound(kind + " \"" + name + "\" not found" + others);
        }
    }

    public boolean isNotFound() {
        return isNotFound;
    }
}
