package dev.metallbj.runtime.kubernetes.http;

import io.fabric8.kubernetes.client.http.HttpRequest;
import java.net.URI;
import java.util.Optional;

/** Reads the query parameters of API requests. Thread-safe. */
public final class RequestQuery {

    private RequestQuery() {}

    /** Returns the value of a parameter, still URL-encoded. */
    public static Optional<String> parameter(URI uri, String name) {
        String query = uri.getRawQuery();
        if (query != null) {
            for (String part : query.split("&", -1)) {
                if (part.startsWith(name) && part.startsWith("=", name.length())) {
                    return Optional.of(part.substring(name.length() + 1));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns whether the request starts a watch. */
    public static boolean isWatch(HttpRequest request) {
        return parameter(request.uri(), "watch").filter("true"::equals).isPresent();
    }

    /** Returns whether the request reads one page of a paginated list. */
    public static boolean isListPage(HttpRequest request) {
        return parameter(request.uri(), "limit").isPresent() && !isWatch(request);
    }
}
