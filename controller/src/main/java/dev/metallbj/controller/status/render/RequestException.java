package dev.metallbj.controller.status.render;

import dev.metallbj.controller.status.problem.Phrases;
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

    /** Returns the exception for a name that is not among the existing ones. */
    static RequestException notFound(String kind, String name, Collection<String> existing) {
        return notFound(kind + " \"" + name + "\" not found"
                + (existing.isEmpty() ? "" : "; the " + kind + "s are " + Phrases.and(existing)));
    }

    public boolean isNotFound() {
        return isNotFound;
    }
}
