package dev.metallbj.controller.diagnosis.render;

import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.snapshot.DataGap.Topic;
import java.net.HttpURLConnection;
import java.util.Collection;

/**
 * A request that is malformed, names an object which does not exist, or needs data that is not loaded. The message is
 * one line, for the user.
 */
public final class RequestException extends Exception {
    private static final long serialVersionUID = 1;

    private final int httpStatus;

    private RequestException(String message, int httpStatus) {
        super(message);
        this.httpStatus = httpStatus;
    }

    public static RequestException malformed(String message) {
        return new RequestException(message, HttpURLConnection.HTTP_BAD_REQUEST);
    }

    public static RequestException notFound(String message) {
        return new RequestException(message, HttpURLConnection.HTTP_NOT_FOUND);
    }

    /** Returns the exception for a command whose result would mistake an unloaded cache for an empty one. */
    public static RequestException notLoaded(Topic topic) {
        return new RequestException(
                "the controller has not loaded " + topic.phrase() + "; try again, or run \"kubectl metallb doctor\"",
                HttpURLConnection.HTTP_UNAVAILABLE);
    }

    /** Throws an exception that lists the existing names, unless the name is among them. */
    static void require(String kind, String name, Collection<String> existing) throws RequestException {
        if (!existing.contains(name)) {
            String others = existing.isEmpty() ? "" : "; the " + kind + "s are " + Phrases.and(existing);
            throw notFound(kind + " \"" + name + "\" not found" + others);
        }
    }

    public int httpStatus() {
        return httpStatus;
    }

    /** Returns the plugin's exit code. */
    public int exitCode() {
        return httpStatus == HttpURLConnection.HTTP_BAD_REQUEST ? 2 : 1;
    }
}
